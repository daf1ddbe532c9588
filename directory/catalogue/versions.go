package catalogue

import (
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
)

// PlanOfVersions tells what versions and withdrawals change that are numbered and dated already. It leaves none out.
// Stale is true if one of the procedures was published again since they were numbered.
func PlanOfVersions(
	next []directory.Procedure, ended []directory.Withdrawal, t Tables, nodes []directory.OfficeCode,
) (out Plan, stale bool) {
	lives := t.lives()
	for _, p := range next {
		known := lives[p.Code]
		c := Change{
			Kind: Added, Code: p.Code, Name: p.Name, Old: known.newest().Version, Version: p.Version,
			From: p.Valid.From, Touches: t.Touches(p.Code, nodes), next: p,
		}
		if c.Old > 0 {
			c.Kind, c.Differs = Changed, known.differ(known.on(c.From), p, c.From, t)
			if _, gone := t.withdrawn(known.newest(), "9999-12-31"); gone {
				c.Kind = Revived
			}
		}
		c.Differs = inFull(c.Differs, known.on(c.From), p, t)
		out.Changes, stale = append(out.Changes, c), stale || c.Version <= c.Old
	}
	for _, w := range ended {
		old := lives[w.Code].newest()
		c := Change{
			Kind: Ended, Code: w.Code, Name: old.Name, Old: old.Version, From: w.From,
			Touches: t.Touches(w.Code, nodes),
		}
		out.Changes, stale = append(out.Changes, c), stale || w.Version < old.Version
	}
	return out, stale
}

// inFull adds what the differences shorten or leave out, so that nobody approves words that they were not shown.
// Old is zero for a procedure that is added.
func inFull(told []Difference, old, p directory.Procedure, t Tables) []Difference {
	d := &differ{t: t, out: told}
	if old.Code == "" {
		d.outline(p)
	}
	for _, s := range p.Route {
		if stepOf(old.Route, s.ID) < 0 {
			at, budget := d.doneAt(s), budgetText(s)
			d.add(DiffInFull, s.Name, directory.Text{},
				directory.Text{VI: at.VI + ", " + budget.VI, EN: at.In("en") + ", " + budget.EN})
		}
	}
	shown, before := p.Name.VI, wording(old)
	for _, x := range d.out {
		shown += "\n" + x.Words("vi")
	}
	for _, x := range wording(p) {
		if !strings.Contains(shown, x.New.VI) && !slices.Contains(before, x) {
			d.out = append(d.out, x)
		}
	}
	var was, is any
	if json.Unmarshal(old.Form, &was) == nil && json.Unmarshal(p.Form, &is) == nil {
		for _, c := range diffJSON("form", was, is) {
			d.state(theForm.VI, theForm.EN, same(c.String()))
		}
	}
	return d.out
}

func (d *differ) state(vi, en string, value directory.Text) {
	d.add(DiffInFull, directory.Text{VI: vi, EN: en}, directory.Text{}, value)
}

// outline tells what a procedure that is added demands and promises.
func (d *differ) outline(p directory.Procedure) {
	d.state("lĩnh vực", "field", d.field(p.Field))
	d.state("cơ quan giải quyết", "in charge", d.inCharge(p.Level, p.Office))
	d.state("thời hạn giải quyết", "time limit", inBoth(p.Limit))
	d.list(DiffSubjects, nil, p.Subjects)
	if p.Valid.To != "" {
		d.state("hiệu lực đến", "valid until", same(DateWords(p.Valid.To)))
	}
	d.fees(nil, p.Fees)
	d.requirements(nil, p.Requirements)
}

// wording lists the texts of a procedure, each language by itself.
func wording(p directory.Procedure) []Difference {
	var d differ
	say := func(vi, en string, texts ...directory.Text) {
		for _, t := range texts {
			d.state(vi, en, same(oneLine(t.VI)))
			d.state(vi+" (tiếng Anh)", en+" (English)", same(oneLine(t.EN)))
		}
	}
	say("tên", "name", p.Name)
	say("kết quả", "result", p.Result)
	say("yêu cầu, điều kiện", "conditions", p.Conditions)
	for _, act := range p.LegalBasis {
		say("căn cứ pháp lý", "legal basis", directory.Text{VI: act})
	}
	say("từ khóa tìm kiếm", "search words", directory.Text{VI: strings.Join(p.Synonyms, "; ")})
	for _, f := range p.Fees {
		say("khoản thu", "fee", f.Name, f.Note)
	}
	for _, q := range p.Requirements {
		say("thành phần hồ sơ", "requirement", q.Name, q.Note)
	}
	for _, s := range p.Route {
		say("bước", "step", s.Name)
	}
	return d.out
}

package provincecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/office/console"
)

// embeddedUpdate is what the chosen State brings.
func (e *Editor) embeddedUpdate(
	std cli.Stdio, have catalogue.Tables, from directory.Date,
) (u builtin.Update, err error) {
	if *e.state == khanhhoa.TwoTiers {
		u, err = builtin.UpdateOf(have, from)
	} else {
		u.Publication, err = builtin.ToPublish(*e.state, have, from)
	}
	if err != nil {
		return u, err
	}

	e.warnOfForms(std, u.Procedures, have)
	return u, nil
}

// keptReasons are the reasons in the order in which they are told, with what to do.
var keptReasons = []struct {
	why    builtin.Reason
	vi, en string
}{
	{builtin.Changed, "tỉnh đã sửa nên giữ nguyên; hãy tự đưa phần đính chính vào",
		"the province has changed it, so it stays; merge the corrections yourself"},
	{builtin.Withdrawn, "tỉnh đã bãi bỏ nên không khôi phục", "the province has withdrawn it, so it stays withdrawn"},
	{builtin.InTariff,
		"biểu phí của tỉnh không khớp các khoản thu đã đính chính; hãy sửa phụ lục tariffs rồi công bố lại",
		"the province's tariffs do not fit its corrected fees; fix the configuration table “tariffs” and publish again"},
	{builtin.InGuide,
		"phụ lục guides, courses hoặc cases của tỉnh còn dùng giấy tờ hoặc bước sẽ bị bỏ; hãy sửa rồi công bố lại",
		"the province's guides, courses or cases name a document or step that would go; fix it and publish again"},
	{builtin.Dropped,
		"không còn trong bộ dữ liệu có sẵn, nhưng người dân vẫn nộp được đến khi bãi bỏ bằng motcua catalogue withdraw",
		"the State no longer has it, but people can file it until you run motcua catalogue withdraw"},
}

// warnOfKept names what a publication leaves as it is. It leaves the standard output to what scripts read.
func (e *Editor) warnOfKept(std cli.Stdio, u builtin.Update) {
	warning := e.SeverityWords(catalogue.Warning)
	for _, r := range keptReasons {
		var codes []string
		for _, k := range u.Kept {
			if k.Why == r.why {
				codes = append(codes, k.Published.Code)
			}
		}
		if len(codes) > 0 {
			fmt.Fprintf(std.Err, "%s %s: %s\n", warning, strings.Join(codes, ", "), e.say(r.vi, r.en))
		}
	}
	for _, k := range u.Kept {
		if k.Note.VI != "" {
			fmt.Fprintf(std.Err, "%s %s: %s\n", warning, k.Published.Code, k.Note.In(*e.Lang))
		}
	}
	if len(u.Kept)+len(u.KeptLines) > 0 {
		e.sayf(std.Err,
			"Giữ nguyên %d thủ tục và %d dòng phụ lục; xem bằng motcua catalogue diff --state 2025.\n",
			"%d procedures and %d lines of configuration tables stay as they are; "+
				"motcua catalogue diff --state 2025 shows them.\n",
			len(u.Kept), len(u.KeptLines))
	}
}

// keptProcedure is a [builtin.Kept] in words.
type keptProcedure struct {
	Code        string         `json:"code"`
	Name        directory.Text `json:"name"`
	Why         builtin.Reason `json:"why"`
	Advice      string         `json:"advice"`
	Note        directory.Text `json:"note,omitzero"`
	Own         []string       `json:"own_changes,omitempty"`
	Corrections []string       `json:"corrections,omitempty"`
}

func (e *Editor) keptInWords(u builtin.Update, t catalogue.Tables) []keptProcedure {
	words := func(old, next directory.Procedure) (out []string) {
		next.Valid.From = old.Valid.From
		for _, d := range catalogue.Diff(old, next, t) {
			out = append(out, d.Words(*e.Lang))
		}
		return out
	}
	out := []keptProcedure{}
	for _, r := range keptReasons {
		for _, k := range u.Kept {
			if k.Why != r.why {
				continue
			}
			p := keptProcedure{Code: k.Published.Code, Name: k.Published.Name, Why: k.Why, Advice: e.say(r.vi, r.en)}
			p.Note = k.Note
			if k.Base.Version == 0 {
				k.Base = k.Published
			}
			if k.Why != builtin.Withdrawn && k.Why != builtin.Dropped {
				p.Own, p.Corrections = words(k.Base, k.Published), words(k.Base, k.Carried)
			}
			out = append(out, p)
		}
	}
	return out
}

// diffEmbedded tells what publishing the State of 2025 would change, and what it would leave to the editor.
func (e *Editor) diffEmbedded(ctx context.Context, std cli.Stdio, from string) error {
	if err := cli.RequireData(e.C.Name, *e.Data); err != nil {
		return err
	}
	t, err := e.Tables(ctx)
	if err != nil {
		return err
	}
	day, err := parseDate(from, t.On)
	if err != nil {
		return cli.Usagef("catalogue diff: --from: %v", err)
	}
	u, err := e.provinceUpdate(std, t, max(day, t.On))
	if err != nil {
		return err
	}
	t = t.With(catalogue.Catalogue{Levels: u.Levels, Offices: u.Offices, Fields: u.Fields})
	plan, kept, annexes := planOfUpdate(u, t, e.Nodes), e.keptInWords(u, t), changesOfAnnexes(u, t)
	if *e.Json {
		out := e.jsonPlan(plan)
		out["annexes"], out["kept"], out["kept_lines"] = annexes, kept, append([]string{}, u.KeptLines...)
		return cli.PrintJSON(std.Out, out)
	}
	e.printPlan(std, plan)
	for _, a := range annexes {
		e.sayf(std.Out, "* phụ lục %s: %d thay đổi\n",
			"* configuration table %s: %d changes\n", a.Name, a.Changes)
	}
	e.printKept(std.Out, kept, u.KeptLines)
	return nil
}

func planOfUpdate(u builtin.Update, t catalogue.Tables, nodes []directory.OfficeCode) catalogue.Plan {
	plan, _ := catalogue.PlanOfVersions(u.Procedures, nil, t, nodes)
	plan.Levels, plan.Offices, plan.Fields = u.Levels, u.Offices, u.Fields
	plan.Unchanged = len(t.Newest()) - len(u.Kept)
	for i, c := range plan.Changes {
		if c.Old > 0 {
			plan.Unchanged--
		}
		plan.Changes[i].Differs = slices.DeleteFunc(c.Differs, func(d catalogue.Difference) bool {
			return c.Old == 0 || d.What == catalogue.DiffInFull // every text of every procedure is too much to read
		})
	}
	console.WordForms(&plan, t)
	return plan
}

// annexChanges counts what changes in an annex.
type annexChanges struct {
	Name    string `json:"annex"`
	Changes int    `json:"changes"`
}

func changesOfAnnexes(u builtin.Update, t catalogue.Tables) []annexChanges {
	out := []annexChanges{}
	for _, a := range u.Annexes {
		kind, err := console.AnnexKindOf(a.Name)
		if err != nil { // the record of the update is no editor's business
			continue
		}
		changes, _ := catalogue.DiffAnnex(kind.BodyOn(t, max(a.From, t.On)), a) // both bodies are JSON
		out = append(out, annexChanges{a.Name, len(changes)})
	}
	return out
}

func (e *Editor) printKept(w io.Writer, kept []keptProcedure, lines []string) {
	for _, p := range kept {
		fmt.Fprintf(w, "! %s %s: %s\n", p.Code, p.Name.In(*e.Lang), p.Advice)
		if p.Note.VI != "" {
			fmt.Fprintf(w, "    %s\n", p.Note.In(*e.Lang))
		}
		for _, s := range p.Own {
			e.sayf(w, "    tỉnh sửa: %s\n", "    the province: %s\n", s)
		}
		for _, s := range p.Corrections {
			e.sayf(w, "    đính chính: %s\n", "    correction: %s\n", s)
		}
	}
	for _, line := range lines {
		e.sayf(w, "! phụ lục %s: giữ nguyên, khác với bản có sẵn\n",
			"! configuration table %s: stays, and differs from the embedded data set\n", line)
	}
	if len(kept)+len(lines) > 0 {
		e.sayf(w,
			"Giữ nguyên %d thủ tục và %d dòng phụ lục. Lấy bản có sẵn: motcua catalogue export --state 2025 [--annex TÊN]\n",
			"%d procedures and %d lines of configuration tables stay. For the embedded version: "+
				"motcua catalogue export --state 2025 [--annex NAME]\n", len(kept), len(lines))
	}
}

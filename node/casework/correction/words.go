package correction

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// Change is one value before and after, in words. "" is no value.
type Change struct {
	// ID names the value: applicant.name, filer.phone, authority.number, subject, sets, papers.ID, answers.ID.
	ID, Label string
	Was, Now  string
}

// OfAnswer tells whether the value is an answer of the form.
func (c Change) OfAnswer() bool { return strings.HasPrefix(c.ID, "answers") }

// OfSubstance tells whether a result may bear the value: it is no phone number, e-mail address or paper received.
func (c Change) OfSubstance() bool {
	contact := !c.OfAnswer() && (strings.HasSuffix(c.ID, ".phone") || strings.HasSuffix(c.ID, ".email"))
	return !contact && c.ID != "sets" && !strings.HasPrefix(c.ID, "papers.")
}

// Words says the change in one line, without its label.
func (c Change) Words(l i18n.Lang) string {
	switch {
	case c.Was == "":
		return l.T("rectify.added", c.Now)
	case c.Now == "":
		return l.T("rectify.removed", c.Was)
	}
	return l.T("rectify.changed", c.Was, c.Now)
}

// Changes lists what differs, in the order of the dossier's page.
func Changes(l i18n.Lang, p directory.Procedure, was, now dossier.Details) []Change {
	all := slices.Concat(
		personChanges(l, "applicant", "", was.Applicant, now.Applicant),
		personChanges(l, "filer", l.T("counter.filer")+" – ", was.Filer, now.Filer),
		[]Change{
			{"authority.kind", l.T("counter.ground"), groundWords(l, was.Authority), groundWords(l, now.Authority)},
			{"authority.number", l.T("counter.ground_number"), was.Authority.Number, now.Authority.Number},
			{"authority.date", l.T("counter.ground_date"), DayWords(l, was.Authority.Date), DayWords(l, now.Authority.Date)},
			{"authority.relation", l.T("counter.relation"), was.Authority.Relation, now.Authority.Relation},
			{"subject", l.T("counter.matter"), was.Subject, now.Subject},
			{"sets", l.T("counter.sets"), strconv.Itoa(int(max(was.Sets, 1))), strconv.Itoa(int(max(now.Sets, 1)))},
		},
		paperChanges(l, p, was.Papers, now.Papers), answerChanges(l, p, was.Answers, now.Answers),
	)
	return slices.DeleteFunc(all, func(c Change) bool { return c.Was == c.Now })
}

// Net lists what several corrections come to together: each value before the first, and after the last.
func Net(l i18n.Lang, p directory.Procedure, all []dossier.Correction) (out []Change) {
	for _, c := range all {
		for _, next := range Changes(l, p, c.Was, c.Now) {
			if i := slices.IndexFunc(out, func(o Change) bool { return o.ID == next.ID }); i >= 0 {
				out[i].Now = next.Now
			} else {
				out = append(out, next)
			}
		}
	}
	return slices.DeleteFunc(out, func(c Change) bool { return c.Was == c.Now })
}

func personChanges(l i18n.Lang, id, prefix string, was, now dossier.Applicant) []Change {
	return []Change{
		{id + ".name", prefix + l.T("register.name"), was.Name, now.Name},
		{id + ".identity", prefix + l.T("rectify.identity"), l.Identity(was.Identity), l.Identity(now.Identity)},
		{id + ".phone", prefix + l.T("register.phone"), was.Phone, now.Phone},
		{id + ".email", prefix + l.T("register.email"), was.Email, now.Email},
		{id + ".address", prefix + l.T("register.address"), was.Address, now.Address},
	}
}

var groundKeys = map[dossier.AuthorityKind]string{
	dossier.Authorised: "counter.ground.authorised", dossier.Related: "counter.ground.related",
	dossier.Representing: "counter.ground.representing",
}

func groundWords(l i18n.Lang, a dossier.Authority) string {
	if a.Kind == 0 {
		return ""
	}
	return l.T(groundKeys[a.Kind])
}

// DayWords writes a day that may be missing.
func DayWords(l i18n.Lang, d directory.Date) string {
	if d == "" {
		return ""
	}
	return l.Day(d)
}

// PaperWords says how a paper was received, one fact after the other.
func PaperWords(l i18n.Lang, h dossier.Handed) (out []string) {
	counts := []uint8{h.Originals, h.Certified, h.Copies}
	for i, key := range []string{"counter.count.originals", "counter.count.certified", "counter.count.plain"} {
		if counts[i] > 0 {
			out = append(out, l.T(key)+": "+strconv.Itoa(int(counts[i])))
		}
	}
	if h.Shown {
		out = append(out, l.T("counter.shown"))
	}
	if h.Held {
		out = append(out, l.T("counter.was_held"))
	}
	return out
}

func paperChanges(l i18n.Lang, p directory.Procedure, was, now []dossier.Handed) (out []Change) {
	words := func(all []dossier.Handed, of dossier.Handed) string {
		var facts []string
		for _, h := range all {
			if h.Requirement == of.Requirement && h.Title == of.Title {
				facts = append(facts, PaperWords(l, h)...)
			}
		}
		return strings.Join(facts, ", ")
	}
	for _, h := range slices.Concat(was, now) {
		c := Change{"papers." + h.Requirement + h.Title, cmp.Or(h.Title, h.Requirement), words(was, h), words(now, h)}
		for _, r := range p.Requirements {
			if r.ID == h.Requirement {
				c.Label = r.Name.In(string(l))
			}
		}
		if !slices.Contains(out, c) {
			out = append(out, c)
		}
	}
	return out
}

func answerChanges(l i18n.Lang, p directory.Procedure, was, now []byte) (out []Change) {
	if len(now) == 0 {
		return nil
	}
	f, err := form.Compile(p.Form)
	if err != nil {
		return []Change{{"answers", l.T("counter.form"), string(was), string(now)}}
	}
	before, after := answerWords(l, f, was), answerWords(l, f, now)
	for _, c := range after {
		if i := slices.IndexFunc(before, func(o Change) bool { return o.ID == c.ID }); i >= 0 {
			c.Was = before[i].Now
			before = slices.Delete(before, i, i+1)
		}
		out = append(out, c)
	}
	for _, c := range before { // the question is asked no more
		out = append(out, Change{c.ID, c.Label, c.Now, ""})
	}
	return out
}

// answerWords has the answers as values of now. Several sections ask for a name, so a label begins with its heading.
func answerWords(l i18n.Lang, f *form.Form, answers []byte) (out []Change) {
	heading := l.T("counter.form")
	for _, r := range f.Show(answers) {
		heading = cmp.Or(r.Section.In(string(l)), heading)
		if q, _ := f.Field(r.ID); q.Kind == form.Boolean && form.At(answers, r.ID) == "" {
			r.Value = directory.Text{} // nobody has entered a "no"
		}
		label := heading + " – " + r.Label.In(string(l))
		out = append(out, Change{ID: "answers." + r.ID, Label: label, Now: r.Value.In(string(l))})
	}
	return out
}

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
)

// Chapter is a part of what page and command tell of a reform, in the same words.
type Chapter struct {
	Title, Text string
	Items       []Item
}

// Item is one subject of a chapter, with what is said of it.
type Item struct {
	Subject string
	Lines   []string
	Grave   bool
}

func (c *Chapter) add(subject string, lines ...string) {
	if len(lines) > 0 {
		c.Items = append(c.Items, Item{Subject: subject, Lines: lines})
	}
}

type previewWords struct {
	reform.Preview
	l i18n.Lang
}

// BriefChapters is how many chapters of a preview come before its details.
const BriefChapters = 2

// PreviewChapters words a preview: the whole in figures, what nobody inherits, and then the details.
func PreviewChapters(l i18n.Lang, p reform.Preview) []Chapter {
	w := previewWords{p, l}
	details := slices.DeleteFunc([]Chapter{w.closing(), w.staying(), w.procedures()},
		func(c Chapter) bool { return len(c.Items) == 0 })
	return append([]Chapter{w.whole(), w.gaps()}, details...)
}

// short leaves out the words with which nearly every office begins.
func short(l i18n.Lang, name directory.Text) string {
	return strings.TrimPrefix(strings.Replace(name.In(string(l)), "Ủy ban nhân dân", "UBND", 1),
		"People’s Committee of ")
}

func (w previewWords) name(code string) string {
	if name, known := w.Names[code]; known {
		return short(w.l, name)
	}
	return cmp.Or(code, w.l.T("reform.nobody"))
}

func names[T ~string](w previewWords, codes []T) string {
	var out []string
	for _, code := range codes {
		out = append(out, w.name(string(code)))
	}
	return cmp.Or(strings.Join(out, "; "), w.name(""))
}

func (w previewWords) whole() Chapter {
	c := Chapter{Title: w.l.T("reform.act."+string(w.Act)) + ": " + w.l.Day(w.On)}
	if c.Text = w.l.T("reform.does." + string(w.Act)); w.Replaces {
		c.Text = w.l.T("reform.replaces")
	}
	if w.To != "" {
		c.Title += " → " + w.l.Day(w.To)
	}
	for _, e := range w.Levels {
		c.add(w.name(string(e.Level)), fmt.Sprint(e.Before, " → ", e.After))
	}
	var decrees []string
	counts := map[string]int{}
	for _, e := range w.Offices {
		decrees = append(decrees, e.Decision)
		countEffect(counts, e)
	}
	for i, e := range w.Procedures {
		if i == 0 || e.Procedure != w.Procedures[i-1].Procedure {
			counts["procedures"]++
		}
	}
	for what := range strings.FieldsSeq("closed opened renamed dossiers asked staff unposted stay portals procedures") {
		if n := counts[what]; n > 0 {
			c.add(w.l.T("reform.count."+what), w.l.Number(int64(n)))
		}
	}
	sorting.Sort(decrees)
	c.add(w.l.T("centre.f.decision"), slices.Compact(decrees)...)
	return c
}

func countEffect(counts map[string]int, e reform.OfficeEffect) {
	switch {
	case e.Before.Open && !e.After.Open:
		counts["closed"]++
		counts["dossiers"] += e.Dossiers
		counts["asked"] += e.Asked
		if e.Portal != "" {
			counts["portals"]++
		}
	case !e.Before.Open && e.After.Open:
		counts["opened"]++
		for _, n := range e.Before.Staff {
			counts["stay"] += n
		}
	case e.Before.Name != e.After.Name:
		counts["renamed"]++
	}
	for to, n := range e.After.Staff {
		if to == "" {
			counts["unposted"] += n
		} else {
			counts["staff"] += n
		}
	}
}

func (w previewWords) gaps() Chapter {
	c, about := Chapter{Title: w.l.T("reform.gaps")}, map[reform.GapKind][]string{}
	for _, g := range w.Gaps {
		about[g.Kind] = append(about[g.Kind], g.About)
	}
	for _, grave := range []bool{true, false} {
		for _, k := range sorting.Keys(about) {
			if k.Grave() == grave {
				c.Items = append(c.Items, Item{w.l.T("reform.gap." + string(k)), []string{names(w, about[k])}, grave})
			}
		}
	}
	if !w.Doubtful() {
		c.Text = w.l.T("reform.no_gaps")
	}
	return c
}

func (w previewWords) subject(e reform.OfficeEffect) string {
	return short(w.l, cmp.Or(e.Before.Name, e.After.Name)) + " (" + string(e.Office) + ")"
}

func (w previewWords) closing() Chapter {
	c := Chapter{Title: w.l.T("reform.count.closed")}
	for _, e := range w.Offices {
		if e.After.Open {
			continue
		}
		lines := []string{"→ " + names(w, e.After.To)}
		for _, s := range e.After.Shares {
			what := strings.Join(strings.Fields(s.Procedure+" "+s.Field+" "+s.Area), " ")
			lines = append(lines, what+" → "+w.name(string(s.To)))
		}
		if len(e.After.To) > 1 {
			lines = append(lines, w.l.T("reform.keeper", w.name(string(e.After.To[0]))))
		}
		if e.Dossiers+e.Asked > 0 {
			lines = append(lines, w.l.T("reform.dossiers", e.Dossiers, e.Asked))
		}
		for _, to := range sorting.Keys(e.After.Staff) {
			lines = append(lines, w.l.T("reform.staff", e.After.Staff[to], w.name(string(to))))
		}
		if e.Portal != "" && len(e.After.To) > 0 {
			lines = append(lines, w.l.T("reform.portal", e.Portal))
		}
		c.add(w.subject(e), lines...)
	}
	return c
}

func (w previewWords) staying() Chapter {
	c := Chapter{Title: w.l.T("reform.staying")}
	for _, e := range w.Offices {
		var lines []string
		say := func(differs bool, label, value string) {
			if differs && e.After.Open {
				lines = append(lines, label+": "+cmp.Or(value, "–"))
			}
		}
		was, is := e.Before, e.After
		if !was.Open && is.Open {
			lines = append(lines, w.l.T("reform.is_open"))
		}
		say(was.Name != is.Name, w.l.T("centre.f.name"), short(w.l, is.Name))
		say(was.Place != is.Place && was.Name == is.Name, w.l.T("centre.f.place"), short(w.l, is.Place))
		say(was.Parent != is.Parent, w.l.T("centre.f.parent"), w.name(string(is.Parent)))
		say(was.Contact.Address != is.Contact.Address, w.l.T("centre.f.address"), is.Contact.Address.VI)
		say(was.Contact.Phone != is.Contact.Phone, w.l.T("centre.f.phone"), is.Contact.Phone)
		say(len(is.To) > 0, w.l.T("reform.part"), names(w, is.To))
		c.add(w.subject(e), lines...)
	}
	return c
}

func (w previewWords) procedures() Chapter {
	c := Chapter{Title: w.l.T("reform.count.procedures")}
	for i, e := range w.Procedures {
		line := cmp.Or(short(w.l, e.Step), w.l.T("reform.in_charge")) + ": " + names(w, e.From) + " → " + names(w, e.To)
		if i == 0 || e.Procedure != w.Procedures[i-1].Procedure {
			c.add(e.Procedure+" "+short(w.l, e.Name), line)
		} else {
			last := &c.Items[len(c.Items)-1]
			last.Lines = append(last.Lines, line)
		}
	}
	return c
}

// StatusChapter words the decisions about a plan, and how far its offices have come.
func StatusChapter(l i18n.Lang, s reform.Status) Chapter {
	c := Chapter{Title: l.T("reform.of", l.Day(s.Plan.On))}
	switch {
	case !s.Stands():
		c.Text = l.T("reform.taken_back")
	case s.Unposted > 0:
		c.Text = l.T("reform.posting")
	}
	for _, step := range s.Steps {
		c.add(l.T("reform.act."+string(step.Act)), step.Decision,
			l.T("reform.step", l.Time(time.UnixMilli(step.At)), l.Day(step.On)))
	}
	at := map[reform.Stage][]string{}
	for _, o := range s.Offices {
		name := short(l, o.Name)
		if o.Left > 0 {
			name += fmt.Sprintf(" (%d)", o.Left)
		}
		at[o.Stage] = append(at[o.Stage], name)
	}
	for _, stage := range []reform.Stage{reform.Behind, reform.Unheard, reform.Handing} {
		if all := at[stage]; len(all) > 0 {
			c.Items = append(c.Items,
				Item{l.T("reform.stage." + string(stage)), []string{strings.Join(all, "; ")}, true})
		}
	}
	for _, stage := range []reform.Stage{reform.Ready, reform.Finished, reform.Retired, reform.Unenrolled} {
		if n := len(at[stage]); n > 0 {
			c.add(l.T("reform.stage."+string(stage)), l.Number(int64(n)))
		}
	}
	if len(s.Awaited) > 0 && len(at[reform.Finished]) > 0 {
		c.add(l.T("reform.awaited"), names(previewWords{l: l}, s.Awaited))
	}
	return c
}

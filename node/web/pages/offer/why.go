package offer

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/dossier/eligibility"
	"motcua/node/web/ui"
)

// born words a whole or partial date of birth.
func born(date string) string {
	parts := strings.Split(date, "-")
	slices.Reverse(parts)
	return strings.Join(parts, "/")
}

// why says what has made somebody due.
func why(l i18n.Lang, c eligibility.Case) string { return i18n.Upper(predicate(l, c)) }

// reason is why as a whole sentence, for a reader who may not be the subject.
func reason(l i18n.Lang, c eligibility.Case) string {
	return c.Cause.Person.Name + " " + predicate(l, c) + "."
}

func predicate(l i18n.Lang, c eligibility.Case) string {
	var parts []string
	switch day := l.Day(c.Day); {
	case c.Rule.Age > 0 && len(c.Cause.Person.Born) < len(c.Day):
		parts = append(parts, l.T("offers.why_year", born(c.Cause.Person.Born), c.Rule.Age, day))
	case c.Rule.Age > 0:
		parts = append(parts, l.T("offers.why_age", c.Rule.Age, day))
	case c.Rule.Months > 0:
		parts = append(parts, l.T("offers.why_ends", l.Day(c.Cause.Day), day))
	default:
		parts = append(parts, l.T("offers.why_event", factWords(l, c.Cause), day))
	}
	for _, f := range c.Grounds {
		parts = append(parts, factWords(l, f))
	}
	return strings.Join(parts, ", ")
}

// factWords names a fact. One that the province has added is named by its dossier.
func factWords(l i18n.Lang, f *eligibility.Fact) string {
	if words, err := l.Message("offers.fact." + f.Kind); err == nil {
		return words
	}
	return l.T("offers.source_dossier", f.Code)
}

// sources says where the office has the facts of a case from.
func sources(l i18n.Lang, c eligibility.Case) string {
	var names []string
	for _, f := range append([]*eligibility.Fact{c.Cause}, c.Grounds...) {
		name := l.T("offers.source_list")
		if !f.Listed() {
			name = l.T("offers.source_dossier", f.Code)
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return l.T("offers.source", strings.Join(names, ", "))
}

// addressee names who is asked.
func addressee(l i18n.Lang, c eligibility.Case) string {
	return cmp.Or(c.To.Name, l.T("offers.family", c.Cause.Person.Name))
}

// standing says what has become of a case, and in small print when and by whom.
func standing(l i18n.Lang, it offer.Item) ui.Cell {
	o := it.Offer
	noted := func(key string) ui.Cell {
		if o.Answered == "" {
			return ui.Cell{Text: l.T(key)}
		}
		return ui.Cell{Text: l.T(key), Small: i18n.Address(l.Day(o.Answered), cmp.Or(o.Noter, l.T("offers.online")))}
	}
	stopped := func(key string) ui.Cell {
		if it.NotedBy == "" {
			return noted(key)
		}
		return ui.Cell{Text: l.T(key), Small: i18n.Address(l.Day(it.Noted), it.NotedBy)}
	}
	switch {
	case it.State == offer.Filed:
		return filedCell(l, it)
	case it.Dead:
		return stopped("offers.is_dead")
	case o.Answer == offer.Done:
		return ui.Cell{Text: l.T("offers.is_done", o.Decision), Small: i18n.Address(l.Day(o.Answered), o.Noter)}
	case o.Answer == offer.SetAside:
		return noted("offers.is_unfit")
	case it.Silenced:
		return stopped("offers.is_silenced")
	case o.Answer == offer.No:
		return noted("offers.is_declined")
	case it.State == offer.Doubtful:
		return ui.Cell{Text: l.T("offers.is_doubtful"), Late: true}
	case it.Progress.Failed:
		return ui.Cell{Text: l.T("offers.is_failed"), Late: true}
	case it.Rule.Action == eligibility.Task:
		return ui.Cell{Text: l.T("offers.is_task"), Late: true}
	case it.State == offer.Due:
		return ui.Cell{Text: l.T("offers.is_due")}
	case o.Way == offer.ByMessage && it.Progress.Delivered == "":
		return ui.Cell{Text: l.T("offers.is_queued"), Small: i18n.Address(l.Day(o.Day), o.By)}
	}
	return ui.Cell{Text: l.T("offers.way." + string(o.Way)), Small: i18n.Address(l.Day(o.Day), o.By)}
}

func filedCell(l i18n.Lang, it offer.Item) ui.Cell {
	out := ui.Cell{Text: l.T("offers.is_filed")}
	if f := it.Filed; f != nil {
		switch out.Small = f.Code; f.Standing {
		case eligibility.Granted:
			out.Text = l.T("offers.is_served")
		case eligibility.Rejected:
			out.Text = l.T("offers.is_rejected")
		}
	}
	return out
}

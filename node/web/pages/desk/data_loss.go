package desk

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Loss tells which kinds of records come back after a loss of data, and what to do about the others.
type Loss struct {
	Deposited, Regained string // titles
	Tag                 ui.Tag // whether the deposited ones are back
	Meaning             string
	Lost                []ui.Row // titles, and their advice
	Other               []ui.Row // the same for lesser records

	Restore ledger.RestorePoint // the last one; zero for none
}

// newLoss words the declarations of the tables.
func newLoss(l i18n.Lang, tables []lifecycle.Table, status tombstone.Status) *Loss {
	titles := map[lifecycle.LossKind][]string{}
	advice := map[string][]string{} // by title
	for _, t := range tables {
		title := t.Title.In(string(l))
		if todo := t.Loss.Advice.In(string(l)); todo != "" {
			advice[title] = appendOnce(advice[title], todo)
			titles[lifecycle.LossLost] = appendOnce(titles[lifecycle.LossLost], title)
			if t.Loss.Kind == lifecycle.LossDeposited {
				title = l.T("data.loss.in_part", title)
			}
		}
		titles[t.Loss.Kind] = appendOnce(titles[t.Loss.Kind], title)
	}
	regained := titles[lifecycle.LossRegained]
	for i, title := range regained {
		if advice[title] != nil {
			regained[i] = l.T("data.loss.in_part", title)
		}
	}
	main, other := mainRecords(l, tables, titles[lifecycle.LossLost])
	p := &Loss{
		Deposited: strings.Join(titles[lifecycle.LossDeposited], "; "),
		Regained:  strings.Join(regained, "; "),
		Lost:      byAdvice(main, advice),
		Other:     byAdvice(other, advice),
	}
	p.Tag, p.Meaning = depositWords(l, status)
	return p
}

// mainRecords parts titles: the dossiers and then the records with a class of retention, and all others.
func mainRecords(l i18n.Lang, tables []lifecycle.Table, titles []string) (main, other []string) {
	for _, t := range tables {
		switch title := t.Title.In(string(l)); {
		case !slices.Contains(titles, title):
		case t.Place == store.CorePlace("dossiers"):
			main = slices.Insert(main, 0, title)
		case t.Kept.Kind == lifecycle.KeptScheduled:
			main = appendOnce(main, title)
		}
	}
	isMain := func(title string) bool { return slices.Contains(main, title) }
	return main, slices.DeleteFunc(slices.Clone(titles), isMain)
}

// byAdvice gives titles with the same advice one row.
func byAdvice(titles []string, advice map[string][]string) (rows []ui.Row) {
	for _, title := range titles {
		todo := strings.Join(advice[title], " ")
		if i := slices.IndexFunc(rows, func(r ui.Row) bool { return r.Value == todo }); i >= 0 {
			rows[i].Label += "; " + title
		} else {
			rows = append(rows, ui.Row{Label: title, Value: todo})
		}
	}
	return rows
}

func depositWords(l i18n.Lang, status tombstone.Status) (tag ui.Tag, meaning string) {
	switch status {
	case tombstone.Complete:
		return site.Tag(l, "data.loss.back", i18n.Good), l.T("data.loss.back_do")
	case tombstone.Waiting:
		return site.Tag(l, "data.loss.waiting", i18n.Wait), l.T("data.loss.waiting_do")
	case tombstone.Settled:
		return site.Tag(l, "data.settled", i18n.Wait), ""
	}
	return site.Tag(l, "data.loss.unreadable", i18n.Bad), l.T("data.loss.unreadable_do")
}

func appendOnce(all []string, s string) []string {
	if slices.Contains(all, s) {
		return all
	}
	return append(all, s)
}

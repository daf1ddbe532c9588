package console

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/dossier/eligibility"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// trialPath is below that of a draft.
const trialPath = "/trial"

// tryRules asks every office how many people the draft's rules of offers would find.
func tryRules(d draftRequest) error {
	i := slices.IndexFunc(d.draft.Annexes, func(a directory.Annex) bool { return a.Name == eligibility.Annex })
	if i < 0 {
		return site.ErrNotFound
	}
	body := d.draft.Annexes[i].Body
	rules, _ := eligibility.Read(body) // a draft takes no annex with an error
	on := max(d.draft.Terms.From, d.Date())
	page := trialPage(d.Lang, on, d.url(d.at))
	if !d.posted() {
		return d.board(page, "", nil)
	}
	if _, err := d.Post(); err != nil {
		return err
	}
	all, err := d.outreach.Try(d.ctx, d.who, body, on)
	if err != nil {
		return err
	}
	d.OwnPath = site.ProvincePath + d.at + trialPath
	return d.board(withTrial(d.Lang, page, rules, all, d.officeName), "", nil)
}

func trialPage(l i18n.Lang, on directory.Date, draft string) ui.Board {
	return ui.Board{Heading: l.T("trial.title"), Back: draft, Sections: []ui.BoardSection{{
		Text: l.T("trial.text", l.Day(on), offer.Few), Action: draft + trialPath, Button: l.T("trial.do"),
	}}}
}

// withTrial adds the answers: by rule, and by office.
func withTrial(
	l i18n.Lang, page ui.Board, rules eligibility.Body, all []offer.Tried, name func(directory.OfficeCode) string,
) ui.Board {
	byRule := ui.BoardSection{
		Title: l.T("trial.by_rule"),
		Heads: []string{l.T("trial.rule"), l.T("trial.at_least"), l.T("trial.few", offer.Few)},
	}
	byOffice := ui.BoardSection{Title: l.T("trial.by_office"), Heads: ui.Heads(l, "trial.office", "trial.answer")}
	answered := slices.DeleteFunc(slices.Clone(all), func(t offer.Tried) bool { return t.Err != nil })
	for i, r := range rules.Rules {
		due, few := 0, 0
		for _, t := range answered {
			if due += t.Due[i]; t.Due[i] == 0 {
				few++
			}
		}
		byRule.Lines = append(byRule.Lines, lineOfCells(ui.Cell{Text: r.Name.In(string(l)), Small: r.ID},
			ui.Cell{Text: l.Number(int64(due))}, ui.Cell{Text: l.Number(int64(few))}))
	}
	for _, t := range all {
		byOffice.Lines = append(byOffice.Lines, lineOfCells(ui.Cell{Text: name(t.Office)}, trialAnswer(l, rules, t)))
	}
	page.Answer = l.T("trial.answered", len(answered), len(all))
	page.Sections = append([]ui.BoardSection{byRule, byOffice}, page.Sections...)
	return page
}

func trialAnswer(l i18n.Lang, rules eligibility.Body, t offer.Tried) ui.Cell {
	switch directory.CodeOf(t.Err) {
	case "":
	case directory.Newer, directory.NotFound:
		return ui.Cell{Text: l.T("trial.older"), Late: true}
	case directory.Exhausted:
		return ui.Cell{Text: l.T("trial.too_many"), Late: true}
	default:
		return ui.Cell{Text: l.T("trial.silent"), Late: true}
	}
	var counts []string
	for i, n := range t.Due {
		if n > 0 {
			counts = append(counts, rules.Rules[i].Name.In(string(l))+": "+l.Number(int64(n)))
		}
	}
	return ui.Cell{Text: cmp.Or(strings.Join(counts, "; "), l.T("trial.all_few", offer.Few))}
}

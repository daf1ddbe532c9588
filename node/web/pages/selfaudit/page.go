package selfaudit

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/records/selfaudit"
	"motcua/node/records/selfaudit/dossieraudit"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (p *auditPages) show(c *site.Request, a directory.Account) error {
	if err := p.requireLeader(a); err != nil {
		return err
	}
	underWay := p.long.UnderWay() // first: it may end while the last report is read
	report, complete, err := p.currentReport(c.R.Context())
	if err != nil {
		return err
	}
	l := c.Lang
	page := ui.Board{Form: site.NewForm(), Heading: l.T("selfcheck.title"), Answer: report.Verdict(l)}
	page.Alarm = report.NeedsAttention()
	page.Sections = []ui.BoardSection{{Action: c.Base() + path, Button: l.T("selfcheck.again")}}
	if !complete {
		page.Answer += " " + l.T("money.incomplete")
	}
	if underWay {
		page.Answer = l.T("selfcheck.under_way")
		page.Sections = nil
	}

	err = p.auditor.Store.View(func(t *store.Tx) error {
		for _, r := range report.Checks {
			if r.Count()+r.Open > 0 || r.Error != "" {
				page.Sections = append(page.Sections, differences(c, t, r))
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	if !underWay && slices.ContainsFunc(report.Checks, needsRebuild) {
		page.Sections = append(page.Sections, ui.BoardSection{
			ID: "rebuild", Title: l.T("selfcheck.rebuild"), Text: l.T("selfcheck.rebuild_text"),
			Action: c.Base() + path + "/rebuild", Button: l.T("selfcheck.rebuild"),
		})
	}
	page.Sections = append(page.Sections, overview(c, report))
	return c.Show(page)
}

// currentReport is the last report, with the matters of money that are open at this moment. If those are not known
// completely, it is the last report as it was.
func (p *auditPages) currentReport(ctx context.Context) (_ selfaudit.Report, complete bool, _ error) {
	report, err := p.auditor.Last()
	if err != nil {
		return report, false, err
	}

	open, complete, err := p.money.Open(ctx)
	if err == nil && !complete {
		return report, false, nil
	}

	i := slices.IndexFunc(report.Checks, func(r selfaudit.Result) bool { return r.Name == money.CheckName })
	if i < 0 {
		i = len(report.Checks)
		report.Checks = append(report.Checks, selfaudit.Result{Title: i18n.Both("money.check")})
	}
	if err != nil {
		report.Checks[i].Error = err.Error()
		report.Failed++
	}
	money.Report(&report.Checks[i].Findings, open)
	report.Open = len(open)
	return report, true, nil
}

func needsRebuild(r selfaudit.Result) bool {
	return slices.ContainsFunc(r.Differences, func(d consistency.Difference) bool {
		return d.Page == dossieraudit.RebuildPage
	})
}

func differences(c *site.Request, t *store.Tx, r selfaudit.Result) ui.BoardSection {
	l := c.Lang
	s := ui.BoardSection{
		Title: c.In(r.Title),
		Heads: ui.Heads(l, "selfcheck.records", "selfcheck.what", "selfcheck.remedy"),
	}
	for _, d := range slices.Concat(r.Differences, r.Matters) {
		records := ui.Cell{Text: "–", URL: dossierURL(c, t, d), Code: true}
		if len(d.Records) > 0 {
			records.Text = d.Records[0]
			records.Small = strings.Join(d.Records[1:], ", ")
		}
		remedy := ui.Cell{Text: c.In(d.Remedy)}
		if d.Page != "" {
			remedy.URL = c.Base() + d.Page
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{records, {Text: c.In(d.What)}, remedy}})
	}
	if r.Unlisted() > 0 {
		s.Notes = []string{l.N("selfcheck.more", r.Unlisted())}
	}
	if r.Error != "" {
		s.Text = l.T("selfcheck.failed_text")
	}
	return s
}

// dossierURL is empty if the difference has no dossier that can be opened.
func dossierURL(c *site.Request, t *store.Tx, d consistency.Difference) string {
	switch row, err := t.Rows().Get(d.Chain); {
	case err != nil:
		return ""
	case row.Kind == store.RowSubmission:
		return c.Base() + "/desk/submissions/" + ledger.LineCode(row)
	}
	return c.DeskURL(d.Chain)
}

func overview(c *site.Request, report selfaudit.Report) ui.BoardSection {
	l := c.Lang
	s := ui.BoardSection{
		Title: l.T("selfcheck.checks"), Text: l.T("selfcheck.checks_text"), Narrow: true,
		Heads: ui.Heads(l, "selfcheck.check", "selfcheck.compared", "selfcheck.result"),
	}
	for _, r := range report.Checks {
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: c.In(r.Title)},
			{Text: l.Number(int64(r.Compared))},
			{Text: r.Verdict(l), Late: r.Count()+r.Open > 0 || r.Error != ""},
		}})
	}
	return s
}

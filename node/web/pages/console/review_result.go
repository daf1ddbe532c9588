package console

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/document/wordform"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// reviewResults tells what fills each blank of an order's result templates.
func reviewResults(w *reviewWords, o admin.Order, r console.Review) {
	after := r.Tables
	after.Procedures = slices.Concat(after.Procedures, o.Procedures)
	for _, a := range o.Annexes {
		code, ok := resulttemplate.ProcedureOf(a.Name)
		if !ok {
			continue
		}
		subject := annexName(w.Lang, a.Name)
		t, ok := resulttemplate.ReadTemplate(a.Body)
		if !ok {
			w.changes.add(subject, w.Lang.T("review_result.ended"))
			continue
		}
		w.changes.add(subject, t.Title)
		file := originalCell(w.stewardRequest, t.Original.File, "ket-qua-"+code)
		w.changes = append(w.changes, lineOfCells(ui.Cell{}, file))
		if w.isProposal { // a draft has its trial print on the check page
			trial := ui.Cell{Text: w.Lang.T("word.trial", "PDF"), URL: w.url(w.at + "/result/" + code)}
			w.changes = append(w.changes, lineOfCells(ui.Cell{}, trial))
		}
		before, _ := directory.AnnexOn(after.Annexes, a.Name, cmp.Or(a.From, after.On))
		if old, ok := resulttemplate.ReadTemplate(before.Body); ok {
			w.changes.add("", w.Lang.T("review_result.replaces", old.Title))
		}
		reviewBlanks(w, subject, t, after.Newest()[code])
	}
}

func reviewBlanks(w *reviewWords, subject string, t resulttemplate.Template, p directory.Procedure) {
	prints := func(id string) bool {
		return slices.ContainsFunc(t.Original.Ties, func(tie wordform.Tie) bool { return tie.ID == id })
	}
	labels := map[string]string{}
	for _, s := range resultdraft.Sources(p) {
		labels[s.ID] = w.In(s.Label)
	}
	for _, b := range t.Blanks {
		words := w.Lang.T("review_result.typed")
		if label := cmp.Or(labels[b.From], labels[strings.TrimSuffix(b.From, ".count")]); label != "" {
			words = w.Lang.T("review_result.taken", label)
		}
		w.changes.add(b.Label, words)
	}
	for _, v := range resulttemplate.OfficeValues() {
		if prints(v.ID) {
			w.changes.add(w.In(v.Label), w.Lang.T("review_result.office"))
		}
	}
	if !prints(wordform.Number) || !prints(wordform.Today) {
		w.doubts.add(subject, w.Lang.T("review_result.unnumbered"))
	}
	if len(t.LeftOut) > 0 {
		w.doubts.add(subject, w.Lang.T("draft_field.left_out", strings.Join(t.LeftOut, "; ")))
	}
}

// printProposedResult sends the trial print of a proposal's result template.
func printProposedResult(s stewardRequest) error {
	c, err := openProposed(s, s.R.PathValue("id"))
	if err != nil {
		return err
	}
	for _, a := range c.Order.Annexes {
		if t, ok := resulttemplate.ReadTemplate(a.Body); ok &&
			a.Name == resulttemplate.TemplateAnnex(s.R.PathValue("procedure")) {
			return sendResultTrial(s, t, "/proposals/"+c.ID)
		}
	}
	return site.ErrNotFound
}

func sendResultTrial(s stewardRequest, t resulttemplate.Template, back string) error {
	file, err := s.centre.ReadFile(s.ctx, s.who, t.Original.File)
	if err != nil {
		return err
	}
	var printed []byte
	err = site.InPool(s.Request, func() (err error) {
		printed, err = console.ResultTrial(t).PDF(file)
		return err
	})
	if _, words := console.WordRefusal(s.Lang, err); words != "" {
		return s.board(ui.Board{Heading: s.Lang.T("word.no_pdf"), Answer: words, Back: s.url(back)}, "", nil)
	}
	if err != nil {
		return err
	}
	return site.SendPDF(s.Request, "in-thu.pdf", printed)
}

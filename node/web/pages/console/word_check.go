package console

import (
	"net/url"
	"slices"
	"strconv"

	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/office/console"
	"motcua/node/store/blob"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// checkWord shows the original beside its questions, and saves what the editor changes.
func checkWord(w wordRequest) error {
	if w.check == nil {
		return w.toPage("")
	}
	if !w.posted() {
		var open []ui.Problem
		if w.HasParam("open") {
			open = w.questions().unsettled()
		}
		return w.showCheck(nil, open)
	}
	v, err := w.Post()
	if err != nil {
		return err
	}
	if v.Get("original") != w.check.File.ID.String() {
		return w.showCheck(nil, ui.FaultAt(w.Lang, "", "word.other_file"))
	}
	if problems := w.questions().Apply(v); problems != nil {
		return w.showCheck(v, problems)
	}
	if v.Has("trial") {
		err = w.sendTrial(v.Get("trial"))
	} else {
		err = w.saveCheck(v)
	}
	if err != nil {
		return w.showCheck(v, w.wordFaults(err))
	}
	return nil
}

func (w wordRequest) questions() WordQuestions {
	return QuestionsOf(w.Lang, w.check, w.entry.Procedure)
}

func (w wordRequest) outline() (blocks []docx.Block, err error) {
	err = w.withFile(func(file []byte) error {
		f, err := docx.Open(file)
		if err == nil {
			blocks, err = f.Outline()
		}
		return err
	})
	return blocks, err
}

// showCheck shows the questions also when the original cannot be read at the moment, so that nothing typed is lost.
func (w wordRequest) showCheck(typed url.Values, problems []ui.Problem) error {
	blocks, err := w.outline()
	p := w.questions().page(blocks, typed, append(problems, w.wordFaults(err)...))
	p.Once = site.NewOnce()
	p.Over = w.heading("centre.form").Over
	p.Back = w.here("")
	p.Address = w.pageURL("")
	p.Saved = w.HasParam("saved")
	p.Losses = w.losses()
	return w.Show(p)
}

// losses word what the procedure would lose. It lists none while they cannot be told: the confirmation needs them.
func (w wordRequest) losses() (out []string) {
	if w.purpose != wordimport.Application {
		return nil
	}
	t, err := tablesInForce(w.stewardRequest)
	if err != nil {
		return nil
	}

	replaced, _ := w.replaced(t)
	for _, line := range replaced.Lines {
		out = append(out, line.Cells[0].Text)
	}
	return out
}

// saveCheck saves, and leads on. After an error the check is still as it was typed.
func (w wordRequest) saveCheck(v url.Values) error {
	next := "/check?saved"
	if v.Has("finish") {
		next = "/confirm"
	}
	once := w.PostID()
	if w.draft.Once == once {
		return w.toPage(next)
	}
	if v.Get("revision") != strconv.Itoa(w.check.Revision) {
		return console.ErrChanged
	}
	typed := *w.check
	if v.Has("add") || site.Typed(v, "missed") != "" {
		number, err := w.addMissed(v)
		if err != nil {
			return err
		}
		next = "/check?saved#q-" + strconv.Itoa(number)
	}
	w.check.Revision++
	w.check.Confirmed = false
	w.draft.Once = once
	if err := w.saveDraft(); err != nil {
		*w.check = typed
		return err
	}
	return w.toPage(next)
}

// addMissed adds a question for the chosen paragraph, and returns its number.
func (w wordRequest) addMissed(v url.Values) (int, error) {
	blocks, err := w.outline()
	if err != nil {
		return 0, err
	}
	label := site.Typed(v, "missed")
	paragraph := findParagraph(blocks, v.Get("paragraph"))
	if label == "" || paragraph == nil {
		return 0, w.fault("missed", "word.add_how")
	}
	known := map[string]bool{}
	for _, q := range w.check.Draft.Questions {
		known[q.ID] = true
	}
	draft := w.check.Draft.Add(*paragraph, label)
	i := slices.IndexFunc(draft.Questions, func(q wordimport.Question) bool { return !known[q.ID] })
	if i < 0 || console.TiesOf(draft).Validate() != nil {
		return 0, w.fault("missed", "word.add_full")
	}
	w.check.Draft = draft
	return i + 1, nil
}

func findParagraph(blocks []docx.Block, index string) *docx.Paragraph {
	for _, b := range blocks {
		if b.Paragraph != nil && strconv.Itoa(b.Paragraph.Index) == index {
			return b.Paragraph
		}
		for _, cell := range slices.Concat(b.Rows...) {
			if p := findParagraph(cell.Blocks, index); p != nil {
				return p
			}
		}
	}
	return nil
}

// sendTrial prints the check as it was typed, and saves nothing.
func (w wordRequest) sendTrial(format string) error {
	if format == "docx" {
		b, err := w.trial(w.check.Trial().DOCX)
		if err != nil {
			return err
		}
		return site.SendBytes(w.Request, "in-thu.docx", blob.DOCX, b)
	}
	b, err := w.trial(w.check.Trial().PDF)
	if err != nil {
		return err
	}
	return site.SendPDF(w.Request, "in-thu.pdf", b)
}

func (w wordRequest) trial(fill func([]byte) ([]byte, error)) (b []byte, err error) {
	err = w.withFile(func(file []byte) (err error) {
		b, err = fill(file)
		return err
	})
	return b, err
}

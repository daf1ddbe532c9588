package console

import (
	"net/url"
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/web/ui"
)

// wordPage shows a Word file beside the questions that were read from it.
type wordPage struct {
	ui.Form
	Heading, Over, Back string
	Address             string // of the page where the file is chosen
	FileName, Original  string // Original is the file's digest
	Revision            int
	Counts              string
	Saved               bool
	Doubtful            []int // numbers of questions

	Paper     []paperBlock
	About     []ui.Field
	Missed    ui.Field
	Questions []wordQuestion
	Untied    []ui.Field // the questions of the replaced form that have no blank
	Losses    []string
}

func (wordPage) PageFile() string             { return "word-check" }
func (p wordPage) PageTitle(i18n.Lang) string { return p.Heading }

// wordMark is how a question is shown at its blanks and above its controls.
type wordMark struct {
	Number       int
	Mark         wordimport.Mark
	Symbol, Says string
}

var markSymbols = map[wordimport.Mark]string{wordimport.Taken: "✓", wordimport.Doubtful: "?", wordimport.LeftOut: "×"}

func markOf(l i18n.Lang, number int, m wordimport.Mark) wordMark {
	return wordMark{Number: number, Mark: m, Symbol: markSymbols[m], Says: l.T("word.mark." + string(m))}
}

// wordQuestion is the controls of one question.
type wordQuestion struct {
	wordMark
	OnPaper      bool
	Section      string // where it differs from that of the question before
	Notes        []string
	Decision     ui.Field
	Fields, More []ui.Field
	Open         bool // one of More is wrong, or adds an option
}

func (w WordQuestions) page(blocks []docx.Block, typed url.Values, problems []ui.Problem) wordPage {
	paper := newPaper(w.l, w.Draft, typed.Get("paragraph"))
	p := wordPage{
		Problems: problems, Heading: w.l.T("word.title." + string(w.Purpose)),
		FileName: w.File.Name, Original: w.File.ID.String(), Revision: w.Revision, Counts: w.counts(),
		Paper: paper.blocks(blocks), About: textFields(w.ownTexts(), problems),
		Missed: textFields([]wordText{w.missedText(typed.Get("missed"))}, problems)[0],
		Untied: w.stayFields(),
	}
	for i, q := range w.Draft.Questions {
		shown := w.question(q, problems)
		shown.wordMark = markOf(w.l, i+1, q.Mark)
		shown.OnPaper = paper.shown[i+1]
		if i == 0 || q.Section != w.Draft.Questions[i-1].Section {
			shown.Section = q.Section
		}
		if q.Mark == wordimport.Doubtful {
			p.Doubtful = append(p.Doubtful, i+1)
		}
		p.Questions = append(p.Questions, shown)
	}
	return p
}

func textFields(texts []wordText, problems []ui.Problem) (out []ui.Field) {
	for _, t := range texts {
		out = append(out, t.field())
	}
	return ui.Beside(out, problems)
}

func (w WordQuestions) question(q wordimport.Question, problems []ui.Problem) wordQuestion {
	decision := ui.Field{Name: controlOf("mark", q), Options: []ui.Option{
		{Value: string(wordimport.Taken), Label: w.l.T("word.take"), Chosen: q.Mark == wordimport.Taken},
		{Value: string(wordimport.LeftOut), Label: w.l.T("word.leave"), Chosen: q.Mark == wordimport.LeftOut},
	}}
	out := wordQuestion{Notes: w.notes(q), Decision: ui.Beside([]ui.Field{decision}, problems)[0]}
	if w.printedOnly(q) {
		return out
	}
	if w.kept(q) != nil {
		out.Fields, out.More = w.tieFields(q), w.boxFields(q)
		out.Open = slices.ContainsFunc(out.More, func(f ui.Field) bool { return f.Options[0].Chosen })
		return out
	}

	texts := w.textsOf(&q)
	fields := []ui.Field{texts[0].field(), w.kindField(q)}
	must := wordTick(controlOf("must", q), w.l.T("word.must"), q.Required)
	if w.Purpose == wordimport.Result {
		fields = append(fields, w.sourceField(q), must)
	} else {
		fields = append(fields, w.tieFields(q)...)
		fields = append(fields, must, wordTick(controlOf("statistics", q), w.l.T("word.statistics"), q.Statistics))
	}

	out.Fields = ui.Beside(fields, problems)
	out.More = textFields(texts[1:], problems)
	out.Open = slices.ContainsFunc(out.More, func(f ui.Field) bool { return f.Error != "" })
	return out
}

func (w WordQuestions) notes(q wordimport.Question) (out []string) {
	if w.printedOnly(q) {
		out = append(out, w.l.T("word.printed_only", q.Label))
	} else if (q.Mark == wordimport.LeftOut || w.kept(q) != nil) && q.Label != "" { // its controls are hidden
		out = append(out, "“"+q.Label+"”.")
	}
	if q.Why != "" {
		out = append(out, w.l.T("word.why."+string(q.Why)))
	}
	if q.Column {
		out = append(out, w.l.T("word.column"))
	}
	if q.When != nil && w.kept(q) == nil {
		out = append(out, w.l.T("word.behind_box"))
	}
	for _, o := range q.Options {
		out = append(out, "□ "+o.Label)
	}
	return out
}

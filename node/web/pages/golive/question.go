package golive

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// questionPath is the page that asks any officer whether the paper agrees with the last numbers.
const questionPath = numbersPath + "/check"

// leadToQuestion shows an open question once to each officer. Programs and forms pass, and their numbers skip.
func (p *checklistPages) leadToQuestion(c *site.Request, d *site.Detour) error {
	navigates := c.R.Method == http.MethodGet && strings.Contains(c.R.Header.Get("Accept"), "application/xhtml+xml")
	if !navigates || d.Path != "" || site.PathOf(c) == "/desk/resume" {
		return nil
	}
	q := numbering.QuestionOf(p.store)
	if !q.IsOpen() || c.Clock.Ready() != nil {
		return nil
	}

	start := fmt.Sprint(q.Since, q.Gap)
	if before, _ := p.asked.Swap(d.Account.ID, start); before != start {
		d.Path = questionPath + "?next=" + url.QueryEscape(c.R.URL.RequestURI())
	}
	return nil
}

// remindOfQuestion puts an open question above every other page of the desk.
func (p *checklistPages) remindOfQuestion(c *site.Request, f *ui.Frame) error {
	if c.AtWork && site.PathOf(c) != questionPath && numbering.QuestionOf(p.store).IsOpen() {
		to := c.Link(questionPath, "numbers.title")
		f.Alarms = append(f.Alarms, ui.Alarm{Text: c.Lang.T("numbers.open"), Do: to})
	}
	return nil
}

// question takes an answer. One can be changed for as long as the doubt lasts.
func (p *checklistPages) question(c *site.Request, a directory.Account) error {
	in, err := site.PostedForm(c)
	if err != nil {
		return err
	}

	q, say := numbering.QuestionOf(p.store), numbering.Say(in.Get("say"))
	switch {
	case q.Gap == 0, in.Get("shown") != fmt.Sprint(q.Gap): // each start adds to it, so no answer counts for a later one
		return p.showQuestion(c, q, nil)
	case say != numbering.Agrees && say != numbering.Differs:
		return p.showQuestion(c, q, ui.FaultAt(c.Lang, "say", "numbers.choose"))
	}

	if err := p.auditor.Answer(c.R.Context(), a.Name, say); err != nil {
		return err
	}
	if say == numbering.Differs {
		return c.RedirectDone(numbersPath, "old_copy")
	}
	next := cmp.Or(strings.TrimPrefix(c.Next(in.Get("next")), c.Base()), "/desk")
	return c.Redirect(next)
}

func (p *checklistPages) showQuestion(c *site.Request, q numbering.Question, faults []ui.Problem) error {
	l := c.Lang
	rows, errRows := p.lastNumbers(c)
	answers, err := p.answers(l)
	if err = errors.Join(errRows, err); err != nil {
		return err
	}

	page := ui.TillPage{Heading: l.T("numbers.title"), Text: l.T("numbers.sure"), Rows: rows, Lists: answers}
	if q.Gap != 0 {
		say := ui.Field{Name: "say", Label: l.T("numbers.question"), Kind: ui.RadioField, Options: []ui.Option{
			{Value: string(numbering.Agrees), Label: l.T("numbers.agrees")},
			{Value: string(numbering.Differs), Label: l.T("numbers.differs")},
		}}
		page.Text = l.T("numbers.unsure")
		page.Ask = &ui.TillForm{Button: l.T("numbers.do"), Fields: []ui.Field{say}, Hidden: []ui.Row{
			{Label: "shown", Value: fmt.Sprint(q.Gap)}, {Label: "next", Value: c.R.FormValue("next")},
		}}
	}
	return site.ShowTill(c, page, faults)
}

// answers lists the last ten, with who gave them.
func (p *checklistPages) answers(l i18n.Lang) ([]ui.TillList, error) {
	latest, err := lifecycle.List(p.store, numbering.Answers, "", 10)
	if len(latest) == 0 {
		return nil, err
	}

	list := ui.TillList{
		Title: l.T("numbers.answers"), Heads: ui.Heads(l, "numbers.when", "numbers.who", "numbers.answer"),
	}
	for _, a := range latest {
		when, said := l.Time(time.UnixMilli(a.At)), l.T("numbers."+string(a.Say))
		list.Rows = append(list.Rows, []ui.Cell{{Text: when}, {Text: a.By}, {Text: said}})
	}
	return []ui.TillList{list}, err
}

// lastNumbers lists the series that have given a number this year, and today's dossier codes.
func (p *checklistPages) lastNumbers(c *site.Request) (rows []ui.Row, _ error) {
	add := func(name string, last uint32) {
		if last > 0 {
			rows = append(rows, ui.Row{Label: name, Value: fmt.Sprint(last)})
		}
	}

	all, errSeries := p.allSeries(c, true)
	for _, s := range all {
		add(s.name, s.known)
	}
	forms := p.press.Forms(c.Date()).Forms
	err := p.store.View(func(t *store.Tx) error {
		code, err := p.auditor.LastCode(t)
		add(c.Lang.T("numbers.code"), code)
		for _, k := range append(letter.Kinds(), letter.Rectified) {
			if !strings.Contains(forms[k].Number, "{n}") { // no paper shows its count
				continue
			}
			last, errSlip := t.Prints().Last(string(c.Here), thisYear(c), k)
			add(c.Lang.T("letter."+string(k)), last)
			err = errors.Join(err, errSlip)
		}
		return err
	})
	return rows, errors.Join(errSeries, err)
}

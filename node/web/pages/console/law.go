package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// watchLaw reads the list of acts in force, and what rests on those that it changes.
func watchLaw(s stewardRequest) (law.Book, lawBoards, error) {
	if !s.has(directory.Editor) {
		return law.Book{}, lawBoards{}, site.ErrNotFound
	}
	t, nodes, err := console.RecentTables(s.ctx, s.tool, s.Date())
	if err != nil {
		return law.Book{}, lawBoards{}, err
	}
	b := law.Among(t.Annexes, t.On)
	return b, lawBoardsOf(s, console.WatchLaw(b, t, nodes), t.Procedures), nil
}

func lawBoardsOf(s stewardRequest, r law.Report, all []directory.Procedure) lawBoards {
	p := lawBoards{lang: s.Lang, base: s.url(""), report: r, office: s.officeName, names: map[string]directory.Text{}}
	for _, x := range all {
		p.names[x.Code] = x.Name
	}
	return p
}

func showLaw(s stewardRequest) error {
	b, p, err := watchLaw(s)
	if err != nil {
		return err
	}
	return s.board(p.overview(b), "catalogue law", nil)
}

func showAct(s stewardRequest) error {
	b, p, err := watchLaw(s)
	if err != nil {
		return err
	}
	number, _ := law.Number(s.R.FormValue("number"))
	a, listed := b.Act(number)
	if p.report = p.report.About(number); !listed && len(p.report.Impacts) == 0 {
		return site.ErrNotFound
	}
	a.Number = cmp.Or(a.Number, number)
	s.OwnPath = site.ProvincePath + actPath(a.Number)
	return s.board(p.act(a, listed), "catalogue law --act "+strconv.Quote(a.Number), nil)
}

func actPath(number string) string { return "/law/act?number=" + url.QueryEscape(number) }

// beginAct begins a draft, and leads to the page that takes the text of an act, or to the form of the one named.
func beginAct(s stewardRequest) error {
	next := "/law"
	if number := s.Param("number"); number != "" {
		next = actPath(number)
	}
	return beginDraft(s, directory.Editor, next)
}

// lawContents is the line of a draft's contents for the acts that it enters or removes.
func lawContents(d draftRequest) (out []ui.TableRow) {
	if d.draft.Law.Empty() {
		return nil
	}
	numbers := slices.Clone(d.draft.Law.Removed)
	for _, a := range d.draft.Law.Entered {
		numbers = append(numbers, a.Number)
	}
	what := ui.Cell{Text: annexName(d.Lang, law.Annex), Small: strings.Join(numbers, ", ")}
	return append(out, lineOfCells(what, ui.Cell{Text: d.Lang.T("centre.remove"), URL: d.url(d.at + "/remove/law")}))
}

// reviewActs words what an order does to the list of acts. In a draft each act leads to its form.
func reviewActs(w *reviewWords, r console.Review) []ui.BoardSection {
	if r.Law == nil {
		return nil
	}
	p := lawBoardsOf(w.stewardRequest, r.Law.Report, r.Tables.Procedures)
	for _, a := range r.Law.Entered {
		name := ui.Cell{Text: law.Name(a.Number, string(w.Lang))}
		if !w.isProposal {
			name.URL = w.url(w.at + actPath(a.Number))
		}
		head := lineOfCells(name, ui.Cell{Text: a.Title})
		head.Sum = true
		w.changes = append(w.changes, head)
		for _, fact := range p.facts(a) {
			w.changes.add(fact.Label, fact.Value)
		}
		for _, c := range a.Changes {
			w.changes.add(w.Lang.T("law.how."+string(c.How)), c.Line())
		}
	}
	for _, a := range r.Law.Removed {
		w.doubts.add(law.Name(a.Number, string(w.Lang)), w.Lang.T("law.removed"))
	}
	return p.impacts()
}

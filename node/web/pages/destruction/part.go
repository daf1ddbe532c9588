package destruction

import (
	"cmp"
	"net/url"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// part shows the dossiers of one class and year of a list.
func (p *pages) part(c *site.Request, a directory.Account, list destruction.List) error {
	n, _ := strconv.Atoi(c.R.PathValue("part"))
	if n < 1 || n > len(list.Parts) || list.Parts[n-1].Book != "" {
		return site.ErrNotFound
	}
	all, err := p.Lines(a, list, n-1)
	if err != nil {
		return err
	}
	v := partView{List: list, part: n - 1, only: c.HasParam("marked"), workbook: site.WantsWorkbook(c)}
	all = v.choose(all)
	if err := site.FitsWorkbook(c, len(all)); err != nil {
		return err
	}
	v.lines, v.pager = site.PagedOrWhole(c, partPath(list.Number, n-1), "lines", all)
	v.procedure = func(i destruction.Item) string {
		procedure, _ := p.Catalogue.Procedure(i.Procedure, i.Version)
		return cmp.Or(c.Short(procedure), i.Procedure)
	}
	return p.downloads.ShowOrExportBoard(c, list.Number, v.page(c.Lang))
}

// partView is a page of a part's dossiers.
type partView struct {
	destruction.List
	part           int
	only, workbook bool // only the marked are shown
	all, marked    int
	lines          []destruction.Line
	pager          ui.Pager
	procedure      func(destruction.Item) string
}

// choose counts the lines that stay or have a warning, and returns those to be shown.
func (v *partView) choose(all []destruction.Line) []destruction.Line {
	var marked []destruction.Line
	for _, line := range all {
		if line.Kept != "" || line.Hold != "" || line.Unarchived {
			marked = append(marked, line)
		}
	}
	if v.all, v.marked = len(all), len(marked); v.only {
		return marked
	}
	return all
}

func (v partView) page(l i18n.Lang) ui.Board {
	s := ui.BoardSection{
		ID: "lines", Book: true, Pages: &v.pager, Empty: l.T("records.none_marked"),
		Heads: ui.Heads(l, "records.col.code", "records.col.procedure", "records.col.ended", "records.col.state"),
	}
	mayTakeOut := v.Open() && !v.workbook
	if mayTakeOut {
		s.Heads = append(s.Heads, l.T("acts.title"))
	}
	for _, line := range v.lines {
		code, takeOut := ui.Cell{Text: line.Code, Code: true}, ui.Cell{}
		if !line.Destroyed && line.Hold != destruction.Gone && line.Kept != destruction.Gone &&
			v.State() != destruction.CalledOff {
			code.URL = address(l, "/desk/dossiers/"+line.Chain.String())
		}
		if !line.Destroyed && line.Kept == "" {
			query := url.Values{"code": {line.Code}}.Encode()
			takeOut = ui.Cell{Text: l.T("records.take_this"), URL: address(l, listPath(v.Number)+"/take-out?"+query)}
		}
		cells := []ui.Cell{
			code, {Text: v.procedure(line.Item)}, {Text: l.Date(env.Millis(line.Ended))}, v.state(l, line), takeOut,
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: cells[:len(s.Heads)]})
	}
	part, at := v.Parts[v.part], address(l, partPath(v.Number, v.part))
	return ui.Board{
		Heading: l.T("records.part", partWords(part).Name(l), part.Year), Over: l.T("records.list_numbered", v.Number),
		Back: address(l, listPath(v.Number)), Sections: []ui.BoardSection{s},
		Terms: []ui.View{
			{URL: at, Label: l.T("records.all", count(l, v.all)), Here: !v.only},
			{URL: at + "?marked", Label: l.T("records.marked", count(l, v.marked)), Here: v.only},
		},
	}
}

func (v partView) state(l i18n.Lang, line destruction.Line) ui.Cell {
	switch {
	case line.Destroyed:
		return ui.Cell{Text: l.T("records.state.destroyed")}
	case line.Kept == destruction.TakenOut:
		return ui.Cell{Text: reason(l, line.Kept), Small: line.By + ": " + line.Why}
	case line.Kept != "" || line.Hold != "":
		return ui.Cell{Text: l.T("records.stays", i18n.Lower(reason(l, cmp.Or(line.Kept, line.Hold))))}
	case !v.Open():
		return ui.Cell{Text: reason(l, destruction.Stopped)}
	case line.Unarchived:
		return ui.Cell{Text: l.T("records.not_archived"), Late: true}
	}
	return ui.Cell{Text: l.T("records.to_destroy")}
}

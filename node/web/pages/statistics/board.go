package statistics

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Board lists the codes of an office's results that are ready, or of its apologies.
type Board struct {
	Title, Lead, Path string
	Fields            []ui.Field
	Code, Office      string
	AsOf              []string
	Empty             string
	Codes             []ui.Row // a code, and what is said of it
	Pages             ui.Pager
	Other             ui.Link
}

func (Board) PageFile() string             { return "public_board" }
func (p Board) PageTitle(i18n.Lang) string { return p.Title }

func (h *figurePages) ready(c *site.Request) error {
	l := c.Lang
	out := Board{
		Title: l.T("public.ready"), Lead: l.T("public.ready_text"), Path: "/figures/ready", Empty: l.T("public.none_ready"),
		Other: ui.Link{URL: "/figures/apologies", Label: l.T("public.apologies")},
	}
	return h.showBoard(c, out, func(b publish.Board) (rows []ui.Row) {
		for _, code := range b.Ready {
			rows = append(rows, ui.Row{Label: code})
		}
		return rows
	})
}

func (h *figurePages) apologies(c *site.Request) error {
	l := c.Lang
	out := Board{
		Title: l.T("public.apologies"), Lead: l.T("public.apologies_text", publish.ApologyDays), Path: "/figures/apologies",
		Empty: l.T("public.no_apology"), Other: ui.Link{URL: "/figures/ready", Label: l.T("public.ready")},
	}
	return h.showBoard(c, out, func(b publish.Board) (rows []ui.Row) {
		for _, a := range b.Apologies {
			says := l.T("public.still_open")
			if a.Settled {
				says = l.T("audit.figure.settled")
			} else if a.Due != "" {
				says = l.T("public.new_date", l.Day(a.Due))
			}
			rows = append(rows, ui.Row{Label: a.Code, Value: says})
		}
		return rows
	})
}

func (h *figurePages) showBoard(c *site.Request, out Board, rowsOf func(publish.Board) []ui.Row) error {
	q := c.R.URL.Query()
	typed := signedqr.CodeIn(site.Typed(q, "code"))
	sought, office := input.Code(typed), cmp.Or(directory.OfficeCode(q.Get("office")), c.Here)
	if normal, ok := dossier.NormalCode(typed); ok {
		sought = normal
	}
	if code, err := dossier.ParseCode(sought); err == nil { // a whole code names its office, or that one's successors
		if heirs := directory.Standing(code.Office, c.Date(), h.lookup.Offices.Office); len(heirs) > 0 &&
			!slices.Contains(heirs, office) && h.lookup.Enrolled(c, heirs[0]) {
			office = heirs[0]
		}
	}
	if !h.lookup.Enrolled(c, office) {
		return site.ErrNotFound
	}
	b, asking, err := h.service.Board(office)
	if err != nil {
		return err
	}
	c.ValidWhile(func() bool {
		now, _, err := h.service.Board(office)
		return err == nil && now.At == b.At
	})

	out.Code, out.Office, out.AsOf = string(office), h.lookup.OfficeName(c, office), boardAge(c.Lang, b, asking)
	out.Other.URL = c.Base() + out.Other.URL + "?office=" + out.Code
	out.Fields = boardFields(c.Lang, site.DeskOptions(c, "", out.Code), typed)
	if b.At == 0 {
		out.Empty = ""
	} else if sought != "" {
		out.Empty = c.Lang.T("public.no_such_code")
	}
	rows := slices.DeleteFunc(rowsOf(b), func(r ui.Row) bool { return !strings.Contains(r.Label, sought) })
	out.Codes, out.Pages = site.Paged(c, out.Path, "page", rows)
	return c.Show(out)
}

func boardFields(l i18n.Lang, offices []ui.Option, typed string) []ui.Field {
	return []ui.Field{
		{Name: "office", Label: l.T("public.office"), Kind: ui.SelectField, Options: offices},
		{Name: "code", Label: l.T("public.code_part"), Kind: ui.TextField, Value: typed, Auto: "off", Optional: true},
	}
}

func boardAge(l i18n.Lang, b publish.Board, asking bool) []string {
	out := []string{l.T("public.as_of", l.Time(b.AsOf()))}
	if b.At == 0 {
		out[0] = l.T("public.never_heard")
	}
	if asking {
		out = append(out, l.T("public.asking"))
	}
	if b.Cut {
		out = append(out, l.T("public.cut", l.Number(publish.MaxCodes)))
	}
	return out
}

package console

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/refresh"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	refreshPath      = "/refresh"
	maxRefreshed     = 200      // procedures in one draft
	maxRecordsUpload = 32 << 20 // bytes
)

var errNoEditor = directory.Errorf("open page", directory.Denied, "it is for the catalogue's editor")

func sourceRows(s stewardRequest) (rows []ui.Row, _ error) {
	sources, err := s.centre.PortalSources()
	for _, name := range sorting.Keys(sources) {
		rows = append(rows, ui.Row{Label: cmp.Or(name, s.Lang.T("refresh.bridge")), Value: s.Lang.Time(sources[name])})
	}
	return rows, err
}

// offerRefresh tells editors on their first page when records have come. Comparing them is left to their own page.
func offerRefresh(s stewardRequest) []ui.BoardSection {
	rows, _ := sourceRows(s) // that page shows the error
	if len(rows) == 0 || !s.has(directory.Editor) {
		return nil
	}
	links := []ui.Link{s.link("refresh.open", refreshPath)}
	return []ui.BoardSection{{Title: s.Lang.T("refresh.title"), Rows: rows, Links: links}}
}

// showRefresh shows the proposal of all departments, of one, or of one procedure. A post makes a draft of it.
func showRefresh(s stewardRequest) error {
	if !s.has(directory.Editor) {
		return errNoEditor
	}
	posts, err := site.PostedForm(s.Request)
	if err != nil {
		return err
	}
	sources, err := sourceRows(s)
	if err != nil {
		return err
	}

	b := ui.Board{Heading: s.Lang.T("refresh.title"), Answer: s.Lang.T("refresh.none")}
	if len(sources) > 0 {
		r, err := askedRefresh(s)
		if err != nil {
			return err
		}
		draft := refreshDraft(s, r)
		if posts != nil && draft != nil {
			return saveRefresh(s, draft)
		}
		b = refreshBoard(s, r, draft != nil)
	}

	b.Sections = append(b.Sections, ui.BoardSection{Title: s.Lang.T("refresh.source"), Rows: sources, Links: []ui.Link{
		s.link("refresh.upload.records", refreshPath+"/records"), s.link("refresh.upload.ended", refreshPath+"/ended"),
	}})
	return s.board(b, "catalogue refresh", nil)
}

// refreshCache holds the last proposal, because reading the whole nation's records takes many seconds.
type refreshCache struct {
	mu   sync.Mutex
	of   digest.Digest // all that it was made from
	last console.Refresh
}

func (c *refreshCache) get(s stewardRequest) (console.Refresh, error) {
	var proposals []directory.Proposal
	errProposals := s.tool.Get(s.ctx, "/proposals", &proposals)
	sources, errSources := s.centre.PortalSources()
	t, _, err := console.Tables(s.ctx, s.tool, s.Date())
	if err := cmp.Or(err, errProposals, errSources); err != nil {
		return console.Refresh{}, err
	}
	state, err := json.Marshal([]any{proposals, sources, t.On, len(t.Procedures), t.Withdrawn, t.Offices, t.Annexes})
	if err != nil {
		return console.Refresh{}, err
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.of == digest.Of(state) {
		return c.last, nil
	}

	var next console.Refresh
	err = site.InPool(s.Request, func() error {
		records, ended, err := s.centre.PortalRecords(t)
		if err == nil {
			next, err = console.RefreshOf(s.ctx, s.tool, t, records, ended)
		}
		return err
	})
	if err == nil {
		c.of = digest.Of(state)
		c.last = next
	}
	return next, err
}

// askedRefresh returns the part of the proposal that the address names.
func askedRefresh(s stewardRequest) (console.Refresh, error) {
	r, err := s.refreshed.get(s)
	q := s.R.URL.Query()
	r = r.Of(directory.OfficeCode(q.Get("department")))
	if code := q.Get("code"); code != "" {
		r.Changes = slices.DeleteFunc(r.Changes, func(c refresh.Change) bool { return c.Code != code })
	}
	return r, err
}

// refreshDraft takes a procedure that is held back only if the address names it: the editor repairs it in the draft.
func refreshDraft(s stewardRequest, r console.Refresh) *console.Draft {
	if s.HasParam("code") && len(r.Changes) == 1 {
		r.Changes = []refresh.Change{r.Changes[0].ToRepair()}
	}
	return r.Draft(s.PostID(), directory.Terms{From: s.Date()}, maxRefreshed)
}

func saveRefresh(s stewardRequest, d *console.Draft) error {
	err := s.centre.Save(s.ctx, s.who, d)
	if err != nil && !errors.Is(err, console.ErrChanged) { // a repeated post finds its draft
		return err
	}
	return s.redirect("/drafts/" + d.ID)
}

func refreshBoard(s stewardRequest, r console.Refresh, isDue bool) ui.Board {
	q := s.R.URL.Query()
	shown := slices.DeleteFunc(slices.Clone(r.Changes), func(c refresh.Change) bool { return !c.IsShown() })
	b := ui.Board{Heading: s.Lang.T("refresh.title"), Answer: s.Lang.T("refresh.lead")}

	var list ui.BoardSection
	if department := directory.OfficeCode(q.Get("department")); department == "" && !q.Has("code") {
		list = refreshDepartments(s, shown)
		list.Notes = []string{r.Summary(s.Lang)}
	} else {
		list = refreshChanges(s, shown)
		list.Title = s.departmentName(department)
		b.Back = s.url(refreshPath)
	}
	list.Empty = s.Lang.T("refresh.nothing")
	b.Sections = []ui.BoardSection{list}

	if isDue {
		b.Sections = append(b.Sections, ui.BoardSection{
			Text:   s.Lang.T("refresh.take_text", maxRefreshed),
			Action: s.url(refreshPath + "?" + q.Encode()), Button: s.Lang.T("refresh.take"),
		})
	}
	return b
}

func departmentURL(s stewardRequest, code directory.OfficeCode) string {
	return s.url(refreshPath + "?department=" + url.QueryEscape(string(code)))
}

func refreshDepartments(s stewardRequest, all []refresh.Change) ui.BoardSection {
	out := ui.BoardSection{Heads: s.heads("editor.department")}
	for _, kind := range refresh.Kinds() {
		out.Heads = append(out.Heads, s.Lang.T("refresh.kind."+string(kind)))
	}

	byDepartment := map[directory.OfficeCode][]refresh.Change{}
	for _, c := range all {
		byDepartment[c.Department] = append(byDepartment[c.Department], c)
	}
	for _, code := range sorting.Keys(byDepartment) {
		line := lineOfCells(ui.Cell{Text: s.departmentName(code), URL: departmentURL(s, code)})
		counts := refresh.Count(byDepartment[code])
		for _, kind := range refresh.Kinds() {
			line.Cells = append(line.Cells, ui.Cell{Text: strconv.Itoa(counts[kind])})
		}
		out.Lines = append(out.Lines, line)
	}
	return out
}

func refreshChanges(s stewardRequest, all []refresh.Change) ui.BoardSection {
	page, pager := site.Paged(s.Request, site.ProvincePath+refreshPath, "changes", all)
	out := ui.BoardSection{ID: "changes", Heads: s.heads("centre.details"), Pages: &pager}

	for _, c := range page {
		name := ui.Cell{Text: s.Lang.T("refresh.kind."+string(c.Kind)) + ": " + c.Code + " " + s.In(c.Name)}
		name.URL = departmentURL(s, c.Department) + "&code=" + url.QueryEscape(c.Code)
		if !c.IsDue() { // the others are read on their screens
			name.Small = strings.Join(c.Words(s.Lang), " ")
		}
		out.Lines = append(out.Lines, lineOfCells(name))
	}
	return out
}

type keepFile func(ctx context.Context, name string, b []byte) error

func uploadForRefresh(s stewardRequest) (err error) {
	kind := s.R.PathValue("kind")
	keep := map[string]keepFile{"records": s.centre.KeepRecords, "ended": s.centre.KeepEnded}[kind]
	switch {
	case !s.has(directory.Editor):
		return errNoEditor
	case keep == nil:
		return site.ErrNotFound
	case s.posted():
		if err = takeUpload(s, keep); err == nil {
			return s.redirect(refreshPath)
		}
	}

	form := s.uploadForm(s.url(refreshPath+"/"+kind), "refresh.open", s.Lang.T("refresh.hint."+kind))
	return s.board(ui.Board{
		Heading: s.Lang.T("refresh.upload." + kind), Back: s.url(refreshPath), Sections: []ui.BoardSection{form},
	}, "catalogue refresh", s.faults(err))
}

func takeUpload(s stewardRequest, keep keepFile) error {
	_, f, err := s.StreamedUpload()
	if err != nil || f == nil {
		return cmp.Or(err, s.missing(site.FileControl, "centre.f.file"))
	}
	b, err := io.ReadAll(io.LimitReader(f.Body, maxRecordsUpload+1))
	if err != nil || len(b) > maxRecordsUpload {
		return cmp.Or(err, console.ErrTooLarge)
	}
	return site.InPool(s.Request, func() error { return keep(s.ctx, f.Name, b) })
}

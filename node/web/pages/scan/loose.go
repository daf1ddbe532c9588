package scan

import (
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Feature is what later features use of scanning.
type Feature struct {
	Slots *Slots
	pages *scanPages
}

// Loose is a paper that a later feature has scanned, and that no dossier gets.
type Loose struct {
	// Open returns the tray, or the reason why somebody may not scan.
	Open func(directory.Account) (*attachment.Tray, error)
	// Page has what is said around the tray: Bar, Back and Loose.
	Page Scan
	// Path is that of the page, below the language. The pictures are below it. Query is kept from post to post.
	Path, Query string
	// Fields ask for the particulars; typed is nil at first. Pages is how many are ticked.
	Fields func(typed map[string]string, pages int) []ui.Field
	// Save gets the chosen pages. It returns the faults of the fields, or an error of package attachment.
	Save func(typed url.Values, chosen attachment.Paper) ([]ui.Problem, error)
	// Saved answers the request that has saved.
	Saved func() error
}

// Serve shows the page of a loose tray, or takes its form.
func (f *Feature) Serve(c *site.Request, a directory.Account, paper Loose) (err error) {
	x := &scanRequest{Request: c, scanPages: f.pages, actor: a, loose: &paper, open: paper.Open}
	if x.tray, err = paper.Open(a); err != nil {
		c.Drain()
		return err
	}
	if c.R.Method == http.MethodPost {
		return x.post()
	}
	return x.showTray()
}

// typedFor is the name under which a tray notes for which of its papers something was typed.
const typedFor = "path"

// describeLoose adds what the later feature says and asks.
func (x *scanRequest) describeLoose(out *Scan, in attachment.Contents) {
	out.Bar, out.Back, out.Loose = x.loose.Page.Bar, x.loose.Page.Back, x.loose.Page.Loose
	if in.Typed[typedFor] != x.loose.Path {
		in.Typed = nil
	}
	chosen := slices.DeleteFunc(slices.Clone(out.Pages), func(p ScanPage) bool { return !p.Chosen })
	out.Fields = ui.Beside(x.loose.Fields(in.Typed, len(chosen)), x.faults)
}

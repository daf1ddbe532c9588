package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/node/catalogue/formfile"
	"motcua/node/catalogue/formprint"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// reviewAttached lists the attachments that an order takes out and adds, each with a link to its file.
func reviewAttached(w *reviewWords, o admin.Order, r console.Review) {
	procedures := r.Tables.Newest()
	for _, p := range o.Procedures {
		procedures[p.Code] = p
	}
	list := func(sign string, rows, except []formfile.Attachment) {
		for _, a := range rows {
			if slices.Contains(except, a) {
				continue
			}
			document := cmp.Or(w.In(formfile.DocumentName(procedures[a.Procedure], a.Requirement)), a.Requirement)
			file := attachedCell(w.stewardRequest, a.File)
			file.Text = sign + file.Text
			file.Small += " · " + w.period(a.Valid)
			subject := ui.Cell{Text: codeAndName(w.stewardRequest, a.Procedure), Small: document}
			w.changes = append(w.changes, lineOfCells(subject, file))
		}
	}
	for _, annex := range o.Annexes {
		if strings.HasPrefix(annex.Name, formfile.AnnexPrefix) {
			published, _ := directory.AnnexOn(r.Tables.Annexes, annex.Name, w.Date())
			before := formfile.ReadTable(published.Body).Files
			after := formfile.ReadTable(annex.Body).Files
			list("− ", before, after)
			list("+ ", after, before)
		}
	}
}

// reviewOriginals links to the Word files into which the forms of an order are printed.
func reviewOriginals(w *reviewWords, o admin.Order) {
	for _, p := range o.Procedures {
		if id, ok := formprint.OriginalOf(p.Form); ok {
			subject := ui.Cell{Text: p.Code, Small: w.Lang.T("centre.form")}
			w.changes = append(w.changes, lineOfCells(subject, originalCell(w.stewardRequest, id, "to-khai-"+p.Code)))
		}
	}
}

func originalCell(s stewardRequest, id digest.Digest, name string) ui.Cell {
	return ui.Cell{Text: s.Lang.T("word.file"), URL: attachedURL(s, id, name)}
}

func attachedURL(s stewardRequest, id digest.Digest, name string) string {
	return s.url("/attached/" + id.String() + "?name=" + url.QueryEscape(name))
}

func attachedCell(s stewardRequest, f formfile.File) ui.Cell {
	if f.ID.IsZero() {
		return ui.Cell{Text: "–"}
	}
	return ui.Cell{Text: f.Name, URL: attachedURL(s, f.ID, f.Name), Small: s.Lang.Size(f.Size)}
}

// sendAttached sends a steward a file, also one that is not published.
func sendAttached(s stewardRequest) error {
	id, err := digest.Parse(s.R.PathValue("file"))
	if err != nil {
		return site.ErrNotFound
	}
	b, err := s.centre.ReadFile(s.ctx, s.who, id)
	if err != nil {
		return err
	}
	f, err := formfile.Describe(s.R.FormValue("name"), b)
	if err != nil {
		return site.ErrNotFound
	}
	return site.SendBytes(s.Request, f.Name, f.MediaType(), b)
}

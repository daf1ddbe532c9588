package privacy

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/overview"
	"motcua/node/records/privacy"
	"motcua/node/web/ui"
)

// records lists the records that have no form of their own, under the titles of their tables.
func (w wording) records(v privacy.Survey) (out []ui.Way) {
	for _, h := range v.Holdings {
		for _, r := range h.Records {
			title := w.in(r.Title)
			i := slices.IndexFunc(out, func(x ui.Way) bool { return x.Title == title })
			if i < 0 {
				i = len(out)
				out = append(out, ui.Way{Title: title})
			}
			out[i].Items = append(out[i].Items, ui.WayItem{Name: cmp.Or(r.Code, title), Note: w.recordNote(h.Office, r)})
		}
	}
	return out
}

func (w wording) in(t directory.Text) string { return t.In(string(w.Lang)) }

func (w wording) recordNote(office directory.OfficeCode, r privacy.Record) string {
	var day string
	if r.At != 0 {
		day = w.Date(r.At.Time())
	}
	kept := w.keep(r.Keep)
	if term := w.in(r.Term); term != "" {
		kept = w.T("rights.term", term)
	}
	return sentences(w.in(r.What), day, w.inheritedFrom(r.From), w.heldAt([]directory.OfficeCode{office}), kept)
}

func (w wording) inheritedFrom(office directory.OfficeCode) string {
	if office == "" {
		return ""
	}
	return w.T("rights.inherited", w.office(office))
}

func (a *archive) addRecords(h privacy.Holding) (all []recordData) {
	for i, r := range h.Records {
		out := recordData{
			Kind: r.Kind, Title: a.in(r.Title), At: r.At, Code: r.Code, What: a.in(r.What), From: r.From,
			Keep: r.Keep, Term: a.in(r.Term),
		}
		if len(r.Files) > 0 && a.data.Part == 1 {
			out.Files = a.addRecordFiles(i, h.Office, r)
		}
		all = append(all, out)
	}
	return all
}

func (a *archive) addRecordFiles(n int, office directory.OfficeCode, r privacy.Record) []fileData {
	title := i18n.Address(a.in(r.Title), r.Code)
	files := &folder{archive: a, name: fmt.Sprintf("giay-to/%s/%03d", plainName(string(office)+"."), n+1), about: title}
	files.fetch = func(f overview.File) ([]byte, error) {
		return a.service.RecordFile(a.c.R.Context(), a.survey.Person, office, r, f)
	}
	out := files.add(r.Files, noWarning)
	list := a.fileList("rights.files", out)
	a.chapters = append(a.chapters, chapter{Title: title, Parts: []ui.Way{{Text: a.recordNote(office, r)}, list}})
	return out
}

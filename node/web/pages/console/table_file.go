package console

import (
	"cmp"
	"net/url"

	editing "motcua/directory/catalogue"
	plans "motcua/directory/reform/workbook"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The kinds of tables that a draft takes. Answers are stored under these names.
const (
	ofProcedures = "procedures"
	ofTariffs    = "tariffs"
	ofReform     = "reform"
)

// newImporters returns one for each kind of table. Their paths are below that of a draft.
func newImporters() map[string]*site.Importer {
	all := map[string]*site.Importer{}
	add := func(kind, path string, choices editing.Choices) {
		options := func(_ i18n.Lang, column string) (out []ui.Option) {
			for _, answer := range choices[column] {
				out = append(out, ui.Option{Value: answer, Label: answer})
			}
			return out
		}
		all[kind] = &site.Importer{Kind: kind, Path: path, MaxBytes: maxCatalogueUpload, Choices: options}
	}

	add(ofProcedures, "/file", editing.ProcedureChoices())
	add(ofTariffs, "/file", editing.TariffChoices())
	add(ofReform, "/reform", plans.Choices())
	return all
}

// postedTable returns an upload, or the file that the posted answers are about.
func postedTable(d draftRequest) (site.Imported, error) {
	importer := cmp.Or(d.importers[d.Param("table")], d.importers[ofProcedures])
	file, err := importer.File(d.Request, d.who)
	switch {
	case err != nil:
		return file, err
	case file.Name == "":
		return file, d.missing(site.FileControl, "centre.f.file")
	case len(file.Body) > maxCatalogueUpload:
		return file, console.ErrTooLarge
	}
	return file, nil
}

// readTable has a file read against the tables in force, with the office's answers for its kind.
func readTable(d draftRequest, kind string, file site.Imported, read func(editing.Tables) error) error {
	t, _, err := console.Tables(d.ctx, d.tool, d.Date())
	if err != nil {
		return err
	}

	return d.importers[kind].Read(d.Request, d.who, file, func(m *editing.Meanings) error {
		t.Meanings = m
		return read(t)
	})
}

// tableQuestions are those about the file that was just read, or that the address names. It is nil for none.
func tableQuestions(d draftRequest) *ui.Meanings {
	if upload := d.Param("upload"); upload != "" {
		d.R.SetPathValue("id", upload)
	}

	kinds := []string{ofProcedures, ofTariffs}
	if mayReform(d) {
		kinds = []string{ofReform}
	}
	for _, kind := range kinds {
		if q := d.importers[kind].Questions(d.Request, d.who); q != nil {
			q.Action = d.url(d.at + d.importers[kind].Path + "?table=" + kind + "&answers")
			return q
		}
	}
	return nil
}

// toPreview leads to the draft that has taken a file, with the questions about that file.
func toPreview(d draftRequest) error {
	if q := tableQuestions(d); q != nil {
		return d.toDraft("?upload=" + url.QueryEscape(q.Upload))
	}
	return d.toDraft("")
}

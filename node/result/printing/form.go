package printing

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
	"motcua/node/store"
)

// PrintForm prints a sheet that is about no dossier, as an office gave it at a moment. It is kept under its name.
// After a loss of data the name may stand for a sheet of another moment, which is kept beside the first.
func (p *Printer) PrintForm(
	ctx context.Context, name string, k letter.Kind, office string, at time.Time, v printtemplate.Values,
) (File, error) {
	d := draft{name: string(k) + "/" + name, kind: k, office: office, at: at, values: v}
	first, err := p.worded(ctx, d.name, p.wording(d))
	if err != nil {
		return File{}, err
	}
	if first.At != at.Unix() {
		d.name += fmt.Sprint("-", at.Unix())
	}
	return printDraft(ctx, p, d, layout.A4)
}

// DropForms deletes the sheets of [Printer.PrintForm] whose names begin with a prefix.
func DropForms(t *store.Tx, prefix string, kinds ...letter.Kind) (err error) {
	for _, k := range kinds {
		name := string(k) + "/" + prefix
		err = errors.Join(err, t.Prints().Drop(pdfPrefix+name), t.Prints().Drop(wordsPrefix+name))
	}
	return err
}

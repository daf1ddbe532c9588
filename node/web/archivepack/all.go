package archivepack

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/overview"
	"motcua/node/records/archive"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/web/ui"
)

// pageSize is how many dossiers or rows of a book are listed in one transaction.
const pageSize = 200

const dossiersFolder = "dossiers/"

// WriteAll writes the office's books, and every dossier in which it has a part, open or closed, as a tar stream.
// A name that comes again continues its file, so memory holds one dossier. What is damaged is named in MISSING.txt.
// README.txt comes last. By is entered in each dossier's access log before that leaves.
func (p Packer) WriteAll(ctx context.Context, w io.Writer, by overview.Look) error {
	j, err := p.packingOf(w, Request{AcceptDamage: true}, archive.HandOver{})
	if err != nil {
		return err
	}
	j.bag.name = "."
	j.bag.payload = dossiersFolder

	if err := j.writeDossiers(ctx, by); err != nil {
		return err
	}
	j.bag.payload = ""
	if err := j.writeBooks(ctx, by); err != nil {
		return fmt.Errorf("export the books: %w", err)
	}

	o := p.Office
	title := fmt.Sprintf("%s (%s), %s", o.Ref(string(o.Code), o.Today()).Name.VI, o.Code, i18n.VI.Time(o.Now()))
	index, err := page{Title: title, Links: []ui.Link{{Label: i18n.VI.T("archive.link.csv"), URL: "index.csv"}}}.html()
	if err != nil {
		return err
	}
	readme := title + "\n\n" + i18n.VI.T("archive.readme_all") + "\n\n" + i18n.EN.T("archive.readme_all") + "\n"
	err = j.bag.addAll([]file{{dossiersFolder + "index.html", index}, {keysFile, j.keys}, {"README.txt", []byte(readme)}})
	if err != nil {
		return err
	}
	return j.bag.close()
}

// add adds to a file. No manifest is kept: each dossier's metadata has the digests of its documents.
func (j *packing) add(path string, b []byte) error {
	j.bag.manifest.Reset()
	_, err := j.bag.write(io.Discard, path, int64(len(b)), bytes.NewReader(b))
	return err
}

func (j *packing) noteMissing(what string, why any) error {
	return j.add("MISSING.txt", fmt.Appendf(nil, "%s: %v\n", what, why))
}

func (j *packing) writeDossiers(ctx context.Context, by overview.Look) error {
	if err := j.add(dossiersFolder+"index.csv", IndexCSV(nil)); err != nil {
		return err
	}

	for after := (digest.Digest{}); ; {
		chains, err := lifecycle.View(j.Office.Store, func(t *store.Tx) ([]digest.Digest, error) {
			return t.Feed().Chains(after, pageSize)
		})
		if err != nil || len(chains) == 0 {
			return err
		}

		for _, chain := range chains {
			j.Office.Blobs.Heavy.BeforeStep(ctx)
			if err := j.writeDossier(ctx, chain, by); err != nil {
				return fmt.Errorf("export dossier %s: %w", chain.Short(), err)
			}
			after = chain
		}
	}
}

func (j *packing) writeDossier(ctx context.Context, chain digest.Digest, by overview.Look) error {
	part, err := lifecycle.View(j.Office.Store, func(t *store.Tx) (ledger.Involvement, error) {
		return j.Office.Ledger.ReadInvolvement(t, chain)
	})
	if ledger.UnlessNotFound(err) != nil {
		return j.noteMissing(chain.Short(), err)
	}
	if err != nil || part.Since < 0 {
		return nil
	}

	name := cmp.Or(part.Root.Code, part.Root.Submission.Code) + "-" + chain.Short() // two dossiers may share a code
	d, err := j.read(ctx, archive.Item{Chain: chain, Code: name})
	switch _, isDamaged := errors.AsType[damaged](err); {
	case errors.Is(err, errGone):
		return nil
	case isDamaged:
		return j.noteMissing(name, err)
	case err == nil && d.meta.lacks():
		err = j.noteMissing(name, d.entry.note())
	}
	if err != nil {
		return err
	}

	if err := j.Office.Looks.RecordCopies(ctx, by, map[digest.Digest]int64{chain: part.Changed()}); err != nil {
		return err
	}
	if err := j.write(ctx, d); err != nil {
		return err
	}
	return j.add(dossiersFolder+"index.csv", csvOf(d.entry.cells()))
}

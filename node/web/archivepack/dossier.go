package archivepack

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/overview"
	"motcua/node/records/archive"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// damaged says why a dossier cannot be packed.
type damaged string

func (d damaged) Error() string { return string(d) }

var errGone = errors.New("it was reopened or destroyed since it was listed")

// packed is a dossier that is ready to be written.
type packed struct {
	row   store.Row
	head  digest.Digest
	meta  Metadata
	entry Entry
	small []file // evidence, metadata and page
}

// read reads a dossier and checks it.
func (j *packing) read(ctx context.Context, it archive.Item) (d *packed, err error) {
	o, d := j.Office, &packed{}
	err = o.Store.View(func(t *store.Tx) (err error) { d.row, err = t.Rows().Get(it.Chain); return err })
	reopened := err == nil && j.handOver.Year != 0 && j.Register().YearOf(j.schedule, d.row) != j.handOver.Year
	if errors.Is(err, store.ErrDestroyed) || reopened {
		return nil, errGone
	}
	var tree ledger.Tree
	var s overview.Overview
	if err == nil {
		tree, err = j.treeOf(d.row)
	}
	if err == nil {
		s, err = o.Portal.OwnSheet(d.row)
	}
	if err != nil {
		o.Log.Error("a dossier for the archive cannot be read", "chain", it.Chain.Short(), "err", err)
		return nil, damaged("its events cannot be read")
	}
	proof, report, err := j.evidence(ctx, it.Chain)
	if err != nil {
		return nil, err
	}
	s.PutSummary(ledger.RowSummary(&d.row)) // the sheet is the applicant's, who is not told of an unsigned result
	v := o.Sheets.View(s)
	d.meta = MetadataOf(v, j.schedule.Dossier(d.row))
	if n := len(tree.Chain); n > 0 {
		d.head = tree.Chain[n-1].ID()
	}
	if !report.Good {
		d.meta.EvidenceFault = string(report.Faults[0].Code)
		report.Files = append(report.Files, filesOf(tree)...) // a check that fails may not have come to all
	}
	if d.meta.Documents, err = j.documents(ctx, tree, v, report); err != nil {
		return nil, err
	}
	d.entry = EntryOf(j.folderOf(it), d.meta)
	described, errMeta := json.MarshalIndent(d.meta, "", "  ")
	page, errPage := j.dossierPage(v, d.meta).html()
	d.small = []file{
		{d.entry.folder + "/evidence" + evidence.Extension, proof}, {d.entry.folder + "/metadata.json", described},
		{d.entry.folder + "/index.html", page},
	}
	return d, errors.Join(errMeta, errPage)
}

// treeOf reads a dossier, or a submission that has no events yet.
func (j *packing) treeOf(row store.Row) (ledger.Tree, error) {
	tree, err := j.Office.Ledger.ReadTree("archive", row.Chain)
	if err == nil || row.Kind == store.RowRoot {
		return tree, err
	}
	err = j.Office.Store.View(func(t *store.Tx) (err error) {
		tree.Root, err = ledger.BeforeChain(t, row.Chain)
		return err
	})
	return tree, err
}

// evidence makes the evidence of a dossier, and checks it as the archive will.
func (j *packing) evidence(ctx context.Context, root digest.Digest) ([]byte, evidence.Report, error) {
	e, err := j.Office.Prover.WithoutEdition(ctx, root)
	if err != nil {
		return nil, evidence.Report{}, err
	}
	r, err := j.tables.Check(e)
	if err != nil {
		return nil, r, err
	}
	if !r.Good && r.Faults[0].Code == evidence.BadEdition {
		return nil, r, directory.Errorf("pack dossier", directory.Conflict,
			"its procedure was corrected while the package was written: write the package again")
	}
	if !r.Good && !j.AcceptDamage {
		return nil, r, damaged(fmt.Sprintf("its evidence does not verify (%s)", r.Faults[0].Code))
	}
	b, err := e.Encode()
	return b, r, err
}

// filesOf lists the results and papers of a dossier as its evidence would.
func filesOf(tree ledger.Tree) (out []evidence.File) {
	results := tree.Results()
	for i, a := range slices.Concat(results, tree.Root.Papers(), tree.Enclosures(), tree.MemoFiles()) {
		out = append(out, evidence.File{Name: a.Name, Digest: a.Plain, Size: a.Size, Result: i < len(results)})
	}
	return out
}

// folderOf names the folder of a dossier by its code. Two dossiers may share one.
func (j *packing) folderOf(it archive.Item) string {
	if n := len(j.items); n > 0 && j.items[n-1].Code == it.Code {
		return slug(it.Code) + "-" + it.Chain.Short()
	}
	return slug(it.Code)
}

// documents describes the files that the evidence names, and reads each through.
func (j *packing) documents(
	ctx context.Context, tree ledger.Tree, v query.Dossier, report evidence.Report,
) ([]document, error) {
	copies := map[digest.Digest][]dossier.Attachment{}
	all := tree.Root.Submission.Attachments
	if len(tree.Chain) > 0 {
		all = ledger.Attachments(append(slices.Collect(maps.Values(tree.Kids)), tree.Chain)...)
	}
	for _, a := range all {
		copies[a.Plain] = append(copies[a.Plain], a)
	}
	out := []document{}
	for _, f := range report.Files {
		same := func(d document) bool { return d.SHA256 == f.Digest && d.Kind == kindOf(f) }
		if i := slices.IndexFunc(out, same); i >= 0 { // two events name it
			out[i].Amended = cmp.Or(out[i].Amended, amended(f))
			continue
		}
		doc, err := j.document(ctx, f, copies[f.Digest], report.FromAsked(f))
		if err != nil {
			return nil, err
		}
		if doc.Absent == absentDamaged && !j.AcceptDamage {
			return nil, damaged(fmt.Sprintf("file %d of it (%s) is damaged or missing", len(out)+1, doc.Kind))
		}
		if doc.Absent == "" {
			doc.Path = fmt.Sprintf("%ss/%02d-%s", doc.Kind, len(out)+1, FileName(doc.Name))
		}
		doc.Title = titleOf(v, copies[f.Digest])
		out = append(out, doc)
	}
	return out, nil
}

// document describes a file, by the first of its sealed copies that is whole. Only the file of an office that
// was asked may never have been here.
func (j *packing) document(
	ctx context.Context, f evidence.File, copies []dossier.Attachment, asked bool,
) (document, error) {
	doc := document{
		Name: f.Name, Kind: kindOf(f), Size: f.Size, SHA256: f.Digest, Amended: amended(f), Absent: absentElsewhere,
	}
	for _, a := range copies {
		doc.sealed, doc.MediaType, doc.Name = a, a.MediaType, env.FileName(a.Name, a.MediaType)
		held, err := lifecycle.View(j.Office.Store, func(t *store.Tx) (bool, error) { return t.BlobHeld(a.Blob) })
		if err != nil {
			return doc, err
		}
		if here, _ := j.Office.Blobs.Has(ctx, a.Blob); !held && !here && asked {
			continue
		}
		err = j.Office.Mender.AreWhole(ctx, []dossier.Attachment{a})
		if _, lost := errors.AsType[*ledger.FileLost](err); !lost && !errors.Is(err, blob.ErrMalware) {
			doc.Absent = ""
			return doc, err
		}
		doc.Absent = absentDamaged
	}
	return doc, ctx.Err()
}

func amended(f evidence.File) string {
	if f.Amended.IsZero() {
		return ""
	}
	return f.Standing.Words(i18n.VI)
}

func kindOf(f evidence.File) string {
	switch {
	case f.Result:
		return "result"
	case f.Message:
		return "message"
	}
	return "paper"
}

// titleOf says what a paper is, as far as anybody has recorded that.
func titleOf(v query.Dossier, copies []dossier.Attachment) string {
	var titles []string
	for _, a := range copies {
		title := ""
		if a.Requirement != "" {
			title = attachment.Requirement(v.Procedure, a.Requirement).Name.VI
		}
		for _, f := range v.Papers {
			if f.Blob == a.Blob && f.Scan != nil {
				title = cmp.Or(f.Scan.Title, title)
			}
		}
		if title != "" && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	return strings.Join(titles, "; ")
}

// room is how many bytes the dossier adds to a package at most.
func (d *packed) room() int64 {
	n := d.entry.room()
	for _, f := range d.small {
		n += fileRoom + int64(len(f.bytes))
	}
	for _, doc := range d.meta.Documents {
		if doc.Absent == "" {
			n += fileRoom + doc.Size
		}
	}
	return n
}

func (j *packing) write(ctx context.Context, d *packed) error {
	for _, doc := range d.meta.Documents {
		if doc.Absent != "" {
			continue
		}
		r, err := j.Office.Mender.OpenWhole(ctx, doc.sealed)
		if err != nil {
			return err
		}
		sum, err := j.bag.add(d.entry.folder+"/"+doc.Path, doc.Size, r)
		if r.Close(); err != nil {
			return err
		}
		if sum != doc.SHA256 {
			return fmt.Errorf("file %s is not the one that its event names", doc.sealed.Blob.Short())
		}
	}
	return j.bag.addAll(d.small)
}

const maxSlug = 48

// FileName is a name that every file system takes, with its ending.
func FileName(name string) string {
	ending := path.Ext(name)
	stem := slug(normalize.Fold(strings.TrimSuffix(name, ending)))
	if len(ending) < 2 || len(ending) > 8 {
		return stem
	}
	return stem + "." + slug(strings.ToLower(ending))
}

// slug keeps ASCII letters, digits and inner dots, with hyphens for all else.
func slug(s string) string {
	words := strings.FieldsFunc(s, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.')
	})
	s = strings.Join(words, "-")
	if s = strings.Trim(s[:min(len(s), maxSlug)], "-."); s == "" {
		return "file"
	}
	return s
}

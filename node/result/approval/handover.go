package approval

import (
	"errors"
	"math"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
)

// PackDraft reads the proposal of a chain that is handed over. Of one that has ended it takes what was typed, for a
// replacement of the result.
func PackDraft(t *store.Tx, row store.Row) (_ []Proposal, files []dossier.Attachment, _ error) {
	p, ok, err := proposals.Get(t, row.Chain.String())
	if !ok {
		return nil, nil, err
	}
	p.Reviewed = Hand{} // the successor has its own heads of division
	if dossier.Status(row.Status).Ended() {
		p.File, p.Own, p.Source = dossier.Attachment{}, false, FromTemplate
		p.Memo.Files = nil
	}
	files = append(files, p.Memo.Files...)
	if !p.File.Blob.IsZero() {
		files = append(files, p.File)
	}
	return []Proposal{p}, files, nil
}

// TakeDraft keeps the proposal of a closed office, unless somebody here has begun one. It bears the name and a number
// of that office, so nobody can sign it before a specialist has saved it again.
func TakeDraft(t *store.Tx, chain digest.Digest, p Proposal) error {
	if _, begun, err := proposals.Get(t, chain.String()); err != nil || begun {
		return err
	}
	p.Version, p.Stage, p.Number, p.Claim = 0, Outdated, "", ""
	if p.Typed != "" {
		t.Feed().AddChanged(chain) // the index of persons may have passed the dossier already
	}
	toSpecialists := func(h *store.Handling) { h.Back = p.Step }
	return errors.Join(put(t, chain, p), t.Rows().Handle(chain, toSpecialists))
}

// PackTemplates reads the templates of an office that has closed. They go with no chain.
func PackTemplates(t *store.Tx, row store.Row) (all []Template, files []dossier.Attachment, err error) {
	if row.Chain.IsZero() {
		all, err = templates.List(t, "", math.MaxInt)
	}
	for _, x := range all {
		files = append(files, x.File)
	}
	return all, files, err
}

// TakeTemplate keeps a template of a closed office, unless this one has its own for that procedure.
func TakeTemplate(t *store.Tx, _ digest.Digest, x Template) error {
	name := templateName(x.Procedure)
	if _, own, err := templates.Get(t, name); err != nil || own {
		return err
	}
	return errors.Join(swapFile(t, dossier.Attachment{}, x.File), templates.Put(t, name, x))
}

package office

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// sharedFrom bounds how many of an applicant's submissions are looked through, the last changed first.
const sharedFrom = 20

// handedInBefore finds the sealed files here that hold the same bytes as some papers, among those that an applicant
// has handed in. It leaves out what is damaged, and finds nothing where the store cannot be read.
func (dr *Drafts) handedInBefore(
	ctx context.Context, c env.Citizen, papers ...dossier.Attachment,
) (out []dossier.Attachment) {
	wanted := map[digest.Digest]int{}
	for _, p := range papers {
		wanted[p.Plain]++
	}
	if len(wanted) == 0 {
		return nil
	}
	earlier, err := lifecycle.View(dr.Store, func(t *store.Tx) ([]dossier.Attachment, error) {
		return papersOf(t, c)
	})
	if err != nil {
		dr.Log.Warn("earlier papers of an applicant not read", "err", err)
	}
	for _, f := range earlier {
		same := func(a dossier.Attachment) bool { return a.Blob == f.Blob }
		if wanted[f.Plain] > 0 && !slices.ContainsFunc(out, same) && dr.Blobs.IsWhole(ctx, f.Blob) {
			out = append(out, f)
			wanted[f.Plain]--
		}
	}
	return out
}

// papersOf returns the papers of an applicant's last submissions. A guest has another id at each visit, so those of
// guests with the same identity number and phone are among them.
func papersOf(t *store.Tx, c env.Citizen) (out []dossier.Attachment, err error) {
	var rows []store.Row
	for _, id := range query.AccountIDs(c) {
		more, _, errList := t.Rows().ByAccount(string(id), "", sharedFrom)
		rows, err = append(rows, more...), errors.Join(err, errList)
	}
	ownRows := len(rows)
	if c.ID.IsGuest() {
		more, errList := ledger.RowsOf(t, c.Identity, sharedFrom)
		rows, err = append(rows, more...), errors.Join(err, errList)
	}
	for i, r := range rows {
		s, errRead := ledger.HandedIn(t, r.Chain)
		if i < ownRows || s.Applicant.Account.IsGuest() && s.Applicant.Phone == c.Phone {
			out = append(out, s.Attachments...)
		}
		err = errors.Join(err, ledger.UnlessNotFound(errRead))
	}
	return out, err
}

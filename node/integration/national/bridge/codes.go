package bridge

import (
	"cmp"
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/lifecycle"
)

// What the payment platform's adapter needs to know of the nation's codes.

// Locate returns the office of a dossier that the nation names, and the code by which that office knows it. The
// office is "" if the code tells none.
func (b *Bridge) Locate(code string) (office directory.OfficeCode, own string, _ error) {
	r, err := lifecycle.Get(b.Store, records, code)
	if r.Office != "" || err != nil {
		return b.Routes.StandsFor(directory.OfficeCode(r.Office)), cmp.Or(r.Dossier.Slip, r.Alias, code), err
	}
	if c, err := dossier.ParseCode(code); err == nil {
		office = b.Routes.StandsFor(c.Office)
	}
	return office, code, nil
}

// Disclose records that the nation is told of a dossier for a payment, and returns the code by which it knows it.
func (br *Branch) Disclose(ctx context.Context, s dossier.State) (code string, _ error) {
	changed := map[digest.Digest]int64{s.Chain: br.Now().UnixMilli()}
	err := br.Looks.RecordCopies(ctx, br.nationsLook("national"), changed)
	return cmp.Or(br.Origin(s.Submission.Code), s.Code), err
}

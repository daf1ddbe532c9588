package office

import (
	"context"

	"motcua/node/dossier"
	"motcua/node/store/ledger"
)

// Link puts a dossier into an account that package customer has found to be the applicant's.
func (ac *Acts) Link(ctx context.Context, h ledger.Held, by dossier.Act, to dossier.Linked) error {
	e, err := dossier.Link(h.State, by, to)
	if err != nil {
		return err
	}
	return ac.append(ctx, h, e, "")
}

package office

import (
	"context"

	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/persons"
)

// Link puts a dossier into an account that package persons has found to be the applicant's.
func (ac *Acts) Link(ctx context.Context, h ledger.Held, by dossier.Act, to dossier.Linked) error {
	e, err := dossier.Link(h.State, by, to)
	if err != nil {
		return err
	}
	return ac.append(ctx, h, e, nil, "")
}

// wirePersons makes the room that knows who has been here.
func (o *Office) wirePersons(c Config) {
	o.Persons = persons.Register{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Lists: &o.Lists, Rights: &o.Rights,
	}
	o.Proofs.Accounts = &o.Accounts
	o.Links = persons.Links{
		Premises: o.Premises, Ledger: &o.Ledger, Peers: c.Peers, Offices: c.Offices, Accounts: &o.Accounts,
		Acts: &o.Acts, Asker: &o.Asker, Proofs: &o.Proofs,
	}
	o.Links.Prepare()
}

package proposal

import (
	"cmp"
	"errors"
	"slices"

	"motcua/node/dossier"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/casework/resultdoc"
	"motcua/node/internal/casework/warning"
	"motcua/node/ledger"
	"motcua/node/store"
)

// secondGrant warns that the beneficiary already draws the allowance. Its fact is the identity number, which finds
// the other dossier: a warning is recorded, and so tells nothing of that one.
const secondGrant warning.Kind = "second_grant"

// maxEarlier bounds the dossiers of one person that are looked through.
const maxEarlier = 100

// requestOf reads what a case decides about an allowance, and for whom: from its draft, or else from the form.
func (ds *Drafts) requestOf(c *Case) (request, identity string) {
	document, _ := resultdoc.On(ds.Catalogue, ds.Today()).For(c.Plan.Procedure.Code)
	for _, e := range document.Entries(ds.facts(c), c.Proposal.Typed.Values()) {
		switch e.ID {
		case "request":
			request = e.Value
		case "identity":
			identity = numberIn(e.Value)
		}
	}
	return request, identity
}

// secondGrantWarnings looks whether the last valid decision for the same person has left the allowance running.
func (ds *Drafts) secondGrantWarnings(c *Case) (warning.List, error) {
	if ds.allowance(c).Rates == nil || c.Proposal.Outcome == dossier.Rejected {
		return nil, nil
	}
	request, identity := ds.requestOf(c)
	if request != "grant" || identity == "" {
		return nil, nil
	}
	others, err := ds.approvedBeside(c, identity)
	for _, other := range others {
		switch decided, whose := ds.requestOf(other); {
		case whose != identity:
		case decided == "end":
			return nil, nil
		case decided != "":
			return warning.List{warning.New(secondGrant, identity)}, nil
		}
	}
	return nil, err
}

// approvedBeside loads the other dossiers of a case's procedure whose approval holds, the last accepted first.
// They are those of a person, and of the case's applicant.
func (ds *Drafts) approvedBeside(c *Case, identity string) (all []*Case, _ error) {
	var rows []store.Row
	err := ds.Store.View(func(t *store.Tx) (err error) {
		for _, number := range slices.Compact([]string{identity, cmp.Or(c.Root.Submission.Applicant.Identity, identity)}) {
			found, errRows := ledger.AcceptedOf(t, number, maxEarlier)
			rows = append(rows, found...)
			err = errors.Join(err, errRows)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	for _, r := range rows {
		if r.Copy || r.Chain == c.Root.Chain || r.Procedure != c.Root.Procedure {
			continue
		}
		h, err := ds.Ledger.Load("warn", r.Chain)
		if err != nil {
			return nil, err
		}
		if h.State.Outcome != dossier.Approved || !slices.ContainsFunc(h.State.Issues, isValid) {
			continue
		}
		other := &Case{Held: h}
		if err := ds.readProposal(other); err != nil {
			return nil, err
		}
		all = append(all, other)
	}
	sorting.SortStableFunc(all, func(a, b *Case) int { return cmp.Compare(b.Root.AcceptedAt(), a.Root.AcceptedAt()) })
	return all, nil
}

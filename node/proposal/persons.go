package proposal

import (
	"context"

	"motcua/node/dossier"
	"motcua/node/internal/casework/personfact"
	"motcua/node/internal/casework/resultdoc"
	"motcua/node/internal/casework/warning"
	"motcua/node/ledger"
)

// warnOfPersons holds a subject against the office's other dossiers. It is here because it reads their drafts.
func (ds *Drafts) warnOfPersons(_ context.Context, s warning.Subject) (warning.List, error) {
	return ds.persons.Check(personfact.Office{Premises: ds.Premises, Typed: ds.typedFor}, s)
}

// personWarnings is [Drafts.warnOfPersons] for a proposal that is not stored.
func (ds *Drafts) personWarnings(c *Case) (warning.List, error) {
	if c.Proposal.Outcome == dossier.Rejected {
		return nil, nil
	}
	typed := func(own, root *dossier.State) (map[string]string, error) {
		if own == &c.State {
			return c.byMeaning(c.Proposal.Typed), nil
		}
		return ds.typedFor(own, root)
	}
	s := warning.Subject{Dossier: &c.State, Root: &c.Root}
	return ds.persons.Check(personfact.Office{Premises: ds.Premises, Typed: typed}, s)
}

// typedFor is what the stored proposal of a chain says, unless the dossier was corrected since.
func (ds *Drafts) typedFor(own, root *dossier.State) (map[string]string, error) {
	c := &Case{Held: ledger.Held{State: *own, Root: *root}}
	if err := ds.readProposal(c); err != nil || c.Proposal.Typed == "" {
		return nil, err
	}

	c.Plan.Procedure, _ = ds.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	c.document, _ = resultdoc.On(ds.Catalogue, ds.Today()).For(root.Procedure)
	if c.Proposal.Corrections < len(root.Corrections) {
		return c.byMeaning(ds.stillTyped(c)), nil
	}
	return c.byMeaning(c.Proposal.Typed), nil
}

// byMeaning also gives the blanks of a template the ids of the fields that they are like.
func (c *Case) byMeaning(typed Typed) map[string]string {
	values := typed.Values()
	for _, f := range c.document.Fields {
		if f.Like != "" && f.Kind != resultdoc.Choice && values[f.ID] != "" {
			values[f.Like] = values[f.ID]
		}
	}
	return values
}

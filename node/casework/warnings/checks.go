package warnings

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/casework/warnings/stated"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// The kinds, with their facts.
const (
	MissingDocument warning.Kind = "missing_document" // its name
	NoDocument      warning.Kind = "no_document"      // the code of the procedure
	TwoNames        warning.Kind = "two_names"        // the identity number
	BirthYear       warning.Kind = "birth_year"       // the given year, the identity number, and its year
)

type checks struct{ *env.Env }

// whileOpen runs a check on the dossiers that may still grant something.
func whileOpen(check func(warning.Subject) (warning.List, error)) warning.Check {
	return func(_ context.Context, s warning.Subject) (warning.List, error) {
		if s.Root == nil || s.Dossier.Ended() || s.Dossier.Outcome == dossier.Rejected {
			return nil, nil
		}
		return check(s)
	}
}

// missingDocuments finds the required documents that have no file, and that no officer has received on paper. Nobody
// lists the documents of a migrated dossier, or of work that is done at the counter.
func (c checks) missingDocuments(s warning.Subject) (found warning.List, _ error) {
	filed := s.Root.Submission
	p, _ := c.Catalogue.Procedure(s.Root.Procedure, s.Root.ProcVersion)
	if filed.Earlier != nil || filed.Intake != nil && dossier.AtOnce(p) {
		return nil, nil
	}
	has := map[string]bool{}
	for _, file := range s.Root.Papers() {
		has[file.Requirement] = true
	}
	for _, paper := range s.Root.Details().Papers {
		has[paper.Requirement] = true
	}

	demands, err := c.termsOf(p, *s.Root)
	if err != nil {
		return nil, err
	}
	if len(has) == 0 && demands.NeedsSomeDocument() {
		found = append(found, warning.New(NoDocument, p.Code))
	}
	for _, r := range demands.Missing(func(id string) bool { return has[id] }) {
		found = append(found, warning.New(MissingDocument, r.Name.VI))
	}
	return c.unlessWaived(s.Root.Chain, found)
}

func (c checks) unlessWaived(root digest.Digest, missing warning.List) (warning.List, error) {
	if len(missing) == 0 {
		return nil, nil
	}
	all, err := Records(c.Store, root)
	for _, r := range all {
		if r.Waives {
			missing = missing.Except(slices.Concat(r.Shown, r.NotShown).IDs())
		}
	}
	return missing, err
}

// termsOf returns the terms of a dossier. Without a case of its own, the one that its portal has sent counts.
func (c checks) termsOf(p directory.Procedure, root dossier.State) (terms.Terms, error) {
	situation := terms.Recorded(root)
	own := c.Routes.Terms(p, situation)
	if own.Chosen() != nil {
		return own, nil
	}

	sent, err := stated.Of(c.Store, root.Chain, root.Submission.Portal)
	if err != nil || len(sent.Needs) == 0 {
		return own, err
	}
	situation.Accepted, situation.Kept = true, &dossier.Case{Needs: sent.Needs}
	return c.Routes.Terms(p, situation), nil
}

// twoNames finds the numbers of parties that bear another name, in this dossier or as the applicant of another.
func (c checks) twoNames(s warning.Subject) (warning.List, error) {
	return c.compareNames(s.Parties, s.Root.Chain)
}

func (c checks) twoNamesOfEntry(_ context.Context, s warning.Subject) (warning.List, error) {
	if s.Entry == nil {
		return nil, nil
	}
	return c.compareNames(s.Parties, s.Entry.Chain)
}

func (c checks) compareNames(parties []warning.Party, own digest.Digest) (found warning.List, err error) {
	names := map[string]string{}
	err = c.Store.View(func(t *store.Tx) (err error) {
		for _, p := range parties {
			if p.Name == "" || p.Identity == "" || directory.KindOf(p.Identity) == directory.Business {
				continue
			}
			name := normalize.Name(p.Name)
			first, seen := names[p.Identity]
			differs := first != name
			if !seen {
				names[p.Identity] = name
				differs, err = namedOtherwise(t, p.Identity, name, own)
			}
			if err != nil {
				return err
			}
			if differs {
				found = append(found, warning.New(TwoNames, p.Identity))
			}
		}
		return nil
	})
	return found, err
}

// maxCompared bounds the dossiers of one person that are compared, the last changed first.
const maxCompared = 20

// namedOtherwise compares a folded name with the accepted dossiers of a number. Of those that are returned only the
// last counts, for people change their names.
func namedOtherwise(t *store.Tx, identity, name string, own digest.Digest) (bool, error) {
	rows, err := ledger.RowsOf(t, identity, maxCompared)
	sawReturned := false
	for _, r := range rows {
		phase := ledger.RowSummary(&r).Phase
		if r.Chain == own || r.Code == "" || r.Copy || phase.WithoutResult() || phase.Ended() && sawReturned {
			continue
		}
		if normalize.Name(r.Applicant) != name {
			return true, nil
		}
		sawReturned = sawReturned || phase.Ended()
	}
	return false, err
}

package query

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/overview"
	"motcua/node/store/ledger"
)

// hideUnchecked takes out of a sheet the results that are given only at a desk. A rejection is always given.
func (pt *Portal) hideUnchecked(s *overview.Overview, d ledger.Tree) {
	if len(s.Results) == 0 || !pt.Routes.NeedsCard(d.Root) {
		return
	}

	issues := d.Issues()
	s.Results = slices.DeleteFunc(s.Results, func(f overview.File) bool {
		result, _ := dossier.IssueOf(issues, f.Blob)
		return !headline.Rejects(s, result.Step)
	})
}

// refuseUnchecked keeps such a result, and a register's file, from an applicant who knows its address.
func (pt *Portal) refuseUnchecked(root, blob digest.Digest) error {
	_, state, _ := pt.Ledger.ChainHere(root) // a submission has no chain, and no result
	if state.Code == "" || !pt.Routes.NeedsCard(state) {
		return nil
	}

	d, err := pt.Ledger.ReadTree("file", root)
	if err != nil {
		return err
	}
	sheet := overview.Of(d.Root, d.Plan, d.Chain, d.Kids)
	result, isResult := dossier.IssueOf(d.Issues(), blob)
	isEntry := slices.ContainsFunc(d.Entries(), func(e dossier.Registered) bool { return e.File.Blob == blob })
	if isResult && !headline.Rejects(&sheet, result.Step) || isEntry {
		return errNoFile
	}
	return nil
}

// refuseWithheld refuses a result that waits for its fee, or for the applicant's card.
func (pt *Portal) refuseWithheld(root, blob digest.Digest) error {
	if err := pt.refuseUnpaid(root, blob); err != nil {
		return err
	}
	return pt.refuseUnchecked(root, blob)
}

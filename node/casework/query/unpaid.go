package query

import (
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// hideUnpaid takes the results that wait for a fee out of the sheet of a row's dossier.
func (pt *Portal) hideUnpaid(s *overview.Overview, d ledger.Tree, row store.Row) {
	if len(s.Results) == 0 {
		return
	}

	fee, issues := pt.unpaidFee(row), d.Issues()
	s.Results = slices.DeleteFunc(s.Results, func(f overview.File) bool {
		result, _ := dossier.IssueOf(issues, f.Blob)
		return fee.Withholds(s.History, result.Step)
	})
}

// hideToldUnpaid is hideUnpaid for the centre's copy. One that release 0.5 has given lists every result.
func hideToldUnpaid(s *overview.Overview) {
	fee := unpaid.OfSheet(s)
	s.Results = slices.DeleteFunc(s.Results, func(f overview.File) bool {
		_, step, _ := strings.Cut(f.Requirement, stepMark)
		return fee.Withholds(s.History, step)
	})
}

// unpaidFee returns the fee of a root row. The row of a copy may know more than its chain: see [ledger.RowBill].
func (pt *Portal) unpaidFee(row store.Row) unpaid.Fee {
	if row.Code == "" || dossier.Status(row.Status).Ended() {
		return unpaid.Fee{}
	}

	if told, _ := ledger.RowBill(row); told != nil && row.Root != string(pt.Code) {
		return unpaid.OfSheet(&overview.Overview{Bill: told})
	}
	return unpaid.OfChain(pt.Ledger, row.Chain)
}

// refuseUnpaid keeps a result that waits for its fee from an applicant who knows its address.
func (pt *Portal) refuseUnpaid(root, blob digest.Digest) error {
	row, err := lifecycle.View(pt.Store, func(t *store.Tx) (store.Row, error) { return t.Rows().Get(root) })
	if err != nil {
		return env.AsNotFound("file", err)
	}

	fee := pt.unpaidFee(row)
	if !fee.Holds() {
		return nil
	}

	d, err := pt.Ledger.ReadTree("file", root)
	if err != nil {
		return err
	}
	result, isResult := dossier.IssueOf(d.Issues(), blob)
	isEntry := slices.ContainsFunc(d.Entries(), func(e dossier.Registered) bool { return e.File.Blob == blob })
	if (isResult || isEntry) && fee.Withholds(overview.Of(d.Root, d.Plan, d.Chain, d.Kids).History, result.Step) {
		return errNoFile
	}
	return nil
}

// refuseUnpaidCopy is refuseUnpaid for the centre's copy.
func (pt *Portal) refuseUnpaidCopy(c env.Citizen, office, code string, id digest.Digest) error {
	copied, _ := pt.Copies.Find(c, office, code)
	isWanted := func(f overview.File) bool { return f.Blob == id }
	if !slices.ContainsFunc(copied.Sheet.Results, isWanted) {
		return nil
	}

	hideToldUnpaid(&copied.Sheet)
	if !slices.ContainsFunc(copied.Sheet.Results, isWanted) {
		return errNoFile
	}
	return nil
}

// putFee tells in a track what its result waits for.
func (t *Track) putFee(fee unpaid.Fee) { t.Owed, t.FeeUnset = fee.Owed, fee.Unset }

// packFee returns the Body of the answer about a track, nil for no fee.
func packFee(fee unpaid.Fee) []byte {
	if !fee.Holds() {
		return nil
	}
	body, _ := cbor.Marshal(fee) // numbers always encode
	return body
}

// unpackFee reads what packFee has written. An answer without that tells of no fee.
func unpackFee(body []byte) (fee unpaid.Fee) {
	_ = cbor.Unmarshal(body, &fee)
	return fee
}

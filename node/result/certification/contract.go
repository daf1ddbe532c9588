package certification

import (
	"errors"
	"regexp"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification/plots"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// citedYear finds the year in "125/2026" and in "125 ngày 05/02/2026".
var citedYear = regexp.MustCompile(`\D(20\d\d)\b`)

func isAmendable(e certentry.Entry) bool { return e.Deed != nil && e.Void() == nil }

// Contracts finds what an amendment may change, in all books that are kept here: by a number, of this year unless it
// names another, and by a party's identity number. A will is found only by its number.
func (b *Books) Contracts(actor directory.Account, number, identity string) (out []certentry.Entry, err error) {
	ref := certentry.Ref{Series: b.Current(certentry.Transactions), Number: certentry.NumberIn(number)}
	if years := citedYear.FindAllStringSubmatch(number, -1); years != nil {
		ref.Year, _ = strconv.Atoi(years[len(years)-1][1]) // four digits
	}
	search := func(t *store.Tx) error {
		if t.InheritedFrom() != "" && !b.isKeeper(b.writer(t)) {
			return nil
		}
		numbered, err := find(t, ref)
		if err != nil && !errors.Is(err, ErrNoEntry) {
			return err
		}
		if isAmendable(numbered) {
			out = append(out, numbered)
		}
		named, err := entriesOfSubject(t, lifecycle.Subject{Identity: identity})
		for _, e := range named {
			if isAmendable(e) && e.Ref != ref && e.Kind != certentry.Will {
				out = append(out, e)
			}
		}
		return err
	}
	err = b.view(actor, func(t *store.Tx) error { return eachOffice(t, search) })
	return out[:min(len(out), MaxListed)], err
}

// ContractOf reads the entry that an amendment has chosen, zero for none. It refuses one that does not hold.
func (b *Books) ContractOf(e certentry.Entry) (contract certentry.Entry, err error) {
	if e.Contract == (certentry.Contract{}) {
		return contract, nil
	}
	contract, err = lifecycle.View(b.Store, func(t *store.Tx) (certentry.Entry, error) {
		return b.contractOf(t, e)
	})
	if err == nil && (e.Kind != certentry.Amendment || !isAmendable(contract)) {
		err = refusal(RuleEntry, "certify.no_contract")
	}
	return contract, err
}

// contractOf is zero where the entry has no contract, or that is not kept here.
func (b *Books) contractOf(t *store.Tx, e certentry.Entry) (certentry.Entry, error) {
	office := e.Contract.Office
	if office == b.Code {
		office = ""
	} else if office == "" || !b.isKeeper(office) {
		return certentry.Entry{}, nil
	}
	contract, err := find(t.Inherited(string(office)), e.Contract.Ref)
	if errors.Is(err, ErrNoEntry) {
		err = nil
	}
	return contract, err
}

// amend notes an amendment beside its contract, and makes its mention name that contract and its plots.
func (b *Books) amend(t *store.Tx, e certentry.Entry, m *plots.Mention) error {
	contract, err := b.contractOf(t, e)
	if err != nil || contract.Deed == nil {
		return err
	}
	r := certentry.Remark{Kind: certentry.Amended, At: e.At, By: e.Clerk.Name, Text: m.Number}
	m.Kind = i18n.Both("certify.amending", b.NumberOf(contract))
	if e.Contract.Cancels {
		r.Kind = certentry.Cancelled
		m.Kind = i18n.Both("certify.cancelling", b.NumberOf(contract))
	}
	if contract.Kind == certentry.Will {
		m.Plots = nil
	} else if len(m.Plots) == 0 {
		m.Plots = contract.Deed.Plots
	}
	return addRemark(t, &contract, r)
}

// reinstate notes beside a contract that its amendment was struck out.
func (b *Books) reinstate(t *store.Tx, e certentry.Entry) error {
	contract, err := b.contractOf(t, e)
	if err != nil || contract.Deed == nil {
		return err
	}
	r := certentry.Remark{Kind: certentry.Reinstated, At: e.Void().At, By: e.Void().By, Text: b.NumberOf(e)}
	return addRemark(t, &contract, r)
}

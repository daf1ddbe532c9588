package premises

import (
	"time"

	"motcua/crypto/identity"
	"motcua/directory"
	"motcua/replication"
)

// Strict tells whether the province demands vouchers. The edition says so, also offline.
func (pr *Premises) Strict() bool {
	_, on := pr.Catalogue.Annex(directory.StrictAnnex, pr.Today())
	return on
}

// Voucher checks that a voucher holds at every office: a directory server has signed it, it is not over, and the node
// where the person signed in is not revoked. It asks nobody. The error is directory.ErrVoucher.
func (pr *Premises) Voucher(text string) (directory.Voucher, error) {
	v, err := directory.ReadVoucher(text, pr.trustedKeys, pr.Now())
	if err != nil || v.Local || pr.trustedKeys(string(v.Office)) == nil {
		return directory.Voucher{}, directory.ErrVoucher
	}
	return v, nil
}

// ShownVoucher checks a proof that another office has made of a voucher, as of a time. It asks nobody. The error is
// directory.ErrVoucher.
func (pr *Premises) ShownVoucher(proof, audience string, at time.Time) (directory.Voucher, error) {
	v, err := directory.ReadShownVoucher(proof, audience, pr.trustedKeys, at)
	if err != nil || v.Local {
		return directory.Voucher{}, directory.ErrVoucher
	}
	return v, nil
}

// trustedKeys returns the keys of a server or node, nil if it is unknown or revoked.
func (pr *Premises) trustedKeys(name string) *identity.Keys {
	p, err := pr.Directory.Resolve(replication.Name(name))
	if err != nil || !p.Revoked.IsZero() {
		return nil
	}
	return p.Keys
}

package env

import (
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/replication"
)

// IsOfficersVoucher tells whether a voucher lets this office's desk ask about strangers.
func (pr *Env) IsOfficersVoucher(text string) bool {
	v, err := pr.readVoucher(text)
	return err == nil && v.Person == client.OfficerOf(pr.Code)
}

// ShowsOfficer tells whether a proof is made of the voucher of an office's staff. It asks nobody.
func (pr *Env) ShowsOfficer(proof, audience string, of directory.OfficeCode) bool {
	v, err := directory.ReadShownVoucher(proof, audience, pr.trustedKeys, pr.Now())
	return err == nil && v.Person == client.OfficerOf(of)
}

// Voucher checks that a voucher holds at every office: a directory server has signed it, it is not over, and the node
// where the person signed in is not revoked. It asks nobody. The error is directory.ErrVoucher.
func (pr *Env) Voucher(text string) (directory.Voucher, error) {
	v, err := pr.readVoucher(text)
	if err != nil || v.Local || pr.trustedKeys(string(v.Office)) == nil {
		return directory.Voucher{}, directory.ErrVoucher
	}
	return v, nil
}

// maxVouchers bounds the vouchers whose signature is remembered.
const maxVouchers = 256

// verifiedVoucher is a voucher with the keys under which its signature was good.
type verifiedVoucher struct {
	voucher directory.Voucher
	keys    *machinekey.Keys
}

// readVoucher is [directory.ReadVoucher], but checks a signature only once. Each page of a citizen brings the voucher.
func (pr *Env) readVoucher(text string) (directory.Voucher, error) {
	known, ok := pr.vouchers.Get(text)
	if v := known.voucher; ok && pr.Now().Unix() < v.Expires && pr.trustedKeys(v.Server) == known.keys {
		return v, nil
	}

	var keys *machinekey.Keys
	v, err := directory.ReadVoucher(text, func(server string) *machinekey.Keys {
		keys = pr.trustedKeys(server)
		return keys
	}, pr.Now())
	if err == nil {
		pr.vouchers.Add(text, verifiedVoucher{v, keys})
	}
	return v, err
}

// ShownVoucher checks a proof that another office has made of a voucher, as of a time. It asks nobody. The error is
// directory.ErrVoucher.
func (pr *Env) ShownVoucher(proof, audience string, at time.Time) (directory.Voucher, error) {
	v, err := directory.ReadShownVoucher(proof, audience, pr.trustedKeys, at)
	if err != nil || v.Local {
		return directory.Voucher{}, directory.ErrVoucher
	}
	return v, nil
}

// trustedKeys returns the keys of a server or node, nil if it is unknown or revoked.
func (pr *Env) trustedKeys(name string) *machinekey.Keys {
	p, err := pr.Directory.Resolve(replication.Name(name))
	if err != nil || !p.Revoked.IsZero() {
		return nil
	}
	return p.Keys
}

package server

import (
	"motcua/directory"
	"motcua/node/casework/attachment/malware"
)

// Protection has the facts about an office's security that the doctor judges.
type Protection struct {
	Policy        directory.FactorPolicy `json:"policy"`            // as this node last heard it
	Scanner       *malware.Status        `json:"scanner,omitempty"` // nil where files are not scanned
	PlainPhones   bool                   `json:"plain_phones"`      // phones send scans by plain HTTP
	SigningAdmins int                    `json:"signing_admins"`    // staff who are both admin and signatory
}

// protectionOf returns nil if the staff list is damaged, which the status tells elsewhere.
func protectionOf(n *parts) *Protection {
	o := n.office
	staff, err := o.Rights.Staff()
	if err != nil {
		return nil
	}

	p := &Protection{Policy: o.Accounts.SecurityPolicy(), Scanner: n.scanner.Status(), PlainPhones: n.cfg.Phones != nil}
	for _, a := range staff {
		if a.Has(o.Code, directory.Admin, o.Today()) && a.Has(o.Code, directory.Signatory, o.Today()) {
			p.SigningAdmins++
		}
	}
	return p
}

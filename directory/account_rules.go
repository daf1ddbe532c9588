package directory

import (
	"cmp"
	"fmt"
	"net/netip"
)

// SecurityRules are the part of the security policy that is not about second factors. They bind staff alone.
// [FactorPolicy.Security] gives the limits that are zero their defaults. Only the rules for passwords can be off.
type SecurityRules struct {
	// IdleMinutes is when an unused desk locks. AdminIdleMinutes shortens that for admins.
	IdleMinutes      int `cbor:"1,keyasint,omitempty" json:"idle_minutes"`
	AdminIdleMinutes int `cbor:"2,keyasint,omitempty" json:"admin_idle_minutes"`
	// PasswordLength is the least number of characters.
	PasswordLength int `cbor:"3,keyasint,omitempty" json:"password_length"`
	// An admin changes the password after PasswordDays, and to none of the last PasswordHistory.
	PasswordDays    int `cbor:"4,keyasint,omitempty" json:"password_days"`
	PasswordHistory int `cbor:"5,keyasint,omitempty" json:"password_history"`
	// DormantDays is after how many unused days an office's admin must wake an account.
	DormantDays int `cbor:"6,keyasint,omitempty" json:"dormant_days"`
	// OfflineDays is for how many days without the directory an office trusts the passwords and roles that it knows.
	OfflineDays int `cbor:"9,keyasint,omitempty" json:"offline_days,omitempty"`
	// Networks are those from which desks open. The desk of an office that has none opens from anywhere.
	Networks []DeskNetwork `cbor:"7,keyasint,omitempty" json:"networks,omitempty"`

	// TwoPersons and DeskVouchers always hold. Up to 0.7 they were switches: logs have them, and nodes of 0.7 read them.
	TwoPersons   bool `cbor:"8,keyasint,omitempty" json:"two_persons,omitempty"`
	DeskVouchers bool `cbor:"10,keyasint,omitempty" json:"desk_vouchers,omitempty"`
}

// DeskNetwork is a network from which an office's desk opens.
type DeskNetwork struct {
	Office OfficeCode `cbor:"1,keyasint,omitempty" json:"office,omitempty"` // "" for every office
	Prefix string     `cbor:"2,keyasint" json:"prefix"`                     // as in 192.168.1.0/24
}

const maxDeskNetworks = 1000

// RecommendedRules returns the values that TCVN 14423:2026 suggests for level 3. They name no networks.
func RecommendedRules() SecurityRules {
	return SecurityRules{PasswordLength: 14, PasswordDays: 60, PasswordHistory: 10}.withDefaults()
}

func (r SecurityRules) withDefaults() SecurityRules {
	r.IdleMinutes = cmp.Or(r.IdleMinutes, 15)
	r.AdminIdleMinutes = cmp.Or(r.AdminIdleMinutes, 5)
	r.DormantDays = cmp.Or(r.DormantDays, 45)
	r.OfflineDays = cmp.Or(r.OfflineDays, 7)
	r.TwoPersons = true
	r.DeskVouchers = true
	return r
}

// NetworksOf returns the networks of one office, with those of every office.
func (r SecurityRules) NetworksOf(office OfficeCode) (out []DeskNetwork) {
	for _, n := range r.Networks {
		if n.Office == "" || n.Office == office {
			out = append(out, n)
		}
	}
	return out
}

// Validate refuses malformed networks, and numbers under which nobody could work.
func (r SecurityRules) Validate() error {
	for _, rule := range []struct {
		name               string
		value, least, most int
	}{
		{"idle minutes", r.IdleMinutes, 2, 720},
		{"admin idle minutes", r.AdminIdleMinutes, 2, 720},
		{"password length", r.PasswordLength, 10, 64},
		{"password days", r.PasswordDays, 7, 730},
		{"password history", r.PasswordHistory, 1, 10},
		{"dormant days", r.DormantDays, 14, 730},
		{"offline days", r.OfflineDays, 1, 365},
	} {
		if rule.value != 0 && (rule.value < rule.least || rule.value > rule.most) {
			return fmt.Errorf("%s: %d, want %d to %d", rule.name, rule.value, rule.least, rule.most)
		}
	}

	if len(r.Networks) > maxDeskNetworks {
		return fmt.Errorf("more than %d networks", maxDeskNetworks)
	}
	for _, n := range r.Networks {
		if p, err := netip.ParsePrefix(n.Prefix); err != nil || p.Addr().Is4In6() {
			return fmt.Errorf("network %.60q: write it as 192.168.1.0/24, or one address as 192.168.1.7/32", n.Prefix)
		}
		if err := n.Office.Validate(); n.Office != "" && err != nil {
			return fmt.Errorf("network %s: %w", n.Prefix, err)
		}
	}
	return nil
}

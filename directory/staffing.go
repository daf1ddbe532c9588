package directory

import (
	"encoding/json"
	"slices"
)

// StaffingAnnex names the annex in which the province says what accounts the admins of offices may make.
const StaffingAnnex = "staffing"

// Staffing is the body of that annex.
type Staffing struct {
	// Roles are those that such an account may begin with. Only desk and specialist count.
	Roles []Role `json:"roles"`
	// Most is how many members of staff an office may reach in this way; 0 leaves accounts to province IT.
	Most int `json:"most"`
	// Offices have another bound than Most.
	Offices map[OfficeCode]int `json:"offices"`
}

// BuiltinStaffing is the body that holds while none is published. The directory's servers judge by it, so it changes
// only with an upgrade level.
func BuiltinStaffing() []byte {
	return []byte(`{"roles":["desk","specialist"],"most":60,"offices":{}}`)
}

// StaffingOf reads the annex, or the built-in body if none was published. One that cannot be read allows nothing.
func StaffingOf(a Annex, published bool) (s Staffing) {
	if !published {
		a.Body = BuiltinStaffing()
	}
	if json.Unmarshal(a.Body, &s) != nil {
		return Staffing{}
	}
	s.Roles = slices.DeleteFunc(s.Roles, func(r Role) bool { return r != DeskOfficer && r != Specialist })
	return s
}

// Room is how many more accounts an office may make. Who is disabled or has no role left does not count.
func (s Staffing) Room(office OfficeCode, staff []Account, on Date) int {
	room, own := s.Offices[office]
	if !own {
		room = s.Most
	}
	lasts := func(g Grant) bool { return g.Office == office && (g.Valid.To == "" || g.Valid.To >= on) }
	for _, a := range staff {
		if !a.Disabled && slices.ContainsFunc(a.Grants, lasts) {
			room--
		}
	}
	return max(room, 0)
}

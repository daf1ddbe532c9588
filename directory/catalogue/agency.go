package catalogue

import (
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// nextAgency matches a comma before the name of an agency. Other commas are part of a name: "Văn hóa, Thể thao".
var nextAgency = lazy.Regexp(`,\s*((?:Sở|Bộ|Cục|Chi [cC]ục|Chi nhánh|Ban|Phòng|Văn phòng|Trung tâm|Cơ quan|` +
	`Công an|Cảng vụ|Ủy ban|Uỷ ban|UBND|Chủ tịch|Giám đốc|Tổ chức|Đơn vị)\s)`)

// divided takes apart the texts that name several agencies. One that the editor's map names stays whole.
func (m *Map) divided(texts []string) (out []string) {
	for _, s := range texts {
		if _, mapped := m.agencies[normalize.Fold(s)]; !mapped {
			s = nextAgency().ReplaceAllString(s, "\n$1")
		}
		out = append(out, strings.Split(s, "\n")...)
	}
	return distinctTexts(out)
}

// The departments that units belong to, folded: that of today, then that before March 2025.
var (
	ofLand        = []string{"so nong nghiep va moi truong", "so tai nguyen va moi truong"}
	ofAgriculture = []string{"so nong nghiep va moi truong", "so nong nghiep va phat trien nong thon"}
	ofZones       = []string{"ban quan ly khu", "ban quan ly cac khu"}
)

// subunits are the bodies that records name and that are part of a department. The ministry of a record says nothing
// of them: mortgages on land are in the field of the Ministry of Justice, and the land office registers them.
var subunits = []struct {
	name   string
	owners []string
}{
	{"van phong dang ky dat dai", append([]string{"van phong dang ky dat dai"}, ofLand...)},
	{"chi cuc kiem lam", ofAgriculture},
	{"chi cuc thuy san", ofAgriculture},
	{"chi cuc trong trot", ofAgriculture},
	{"chi cuc chan nuoi", ofAgriculture},
	{"ban quan ly khu", ofZones},
	{"ban quan ly cac khu", ofZones},
	{"trung tam tro giup phap ly", []string{"so tu phap"}},
}

// ownerOf finds the open office that a unit, or a branch of it, is part of.
func (m *Map) ownerOf(agency string) (place, bool) {
	w := strings.TrimPrefix(normalize.Fold(agency), "chi nhanh ")
	for _, u := range subunits {
		if !strings.HasPrefix(w+" ", u.name+" ") {
			continue
		}
		for _, owner := range u.owners {
			for _, o := range m.tables.Offices {
				if o.Valid.Contains(m.tables.On) && strings.HasPrefix(normalize.Fold(o.NameOn(m.tables.On).VI), owner) {
					return place{office: o.Code, level: o.Level, unit: agency}, true
				}
			}
		}
	}
	return place{}, false
}

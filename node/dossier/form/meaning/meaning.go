// Package meaning is the vocabulary of forms: it knows by the id of a question what its answer says, such as the name
// of the deceased. It is pure.
//
// Each meaning has one id that any form can use. Released forms spell some of them otherwise, and a dot counts as an
// underscore: "deceased.name" and "veteran_name" both mean "deceased_name". Spellings are only ever added, because
// stored answers keep theirs.
package meaning

import (
	"slices"
	"strings"
	"sync"

	"motcua/directory"
)

// Kind is the kind of answer that a meaning needs.
type Kind string

// The kinds. The first four are the facts of a person. They and Commune are named as the shared blocks of forms.
const (
	Name     Kind = "name"
	Identity Kind = "identity"
	Born     Kind = "born"
	Sex      Kind = "sex"
	Commune  Kind = "commune"
	Date     Kind = "date"
	Count    Kind = "count"
	Choice   Kind = "choice"
	Text     Kind = "text"
)

// The ids of the meanings that are no fact of a person. Package tariff reads the first three by itself.
const (
	DayOfDeath      = "deceased_on"
	Copies          = "copies"
	Pages           = "pages"
	Relation        = "requester_relation"
	PlotCommune     = "parcel_site_commune"
	PlotStreet      = "parcel_site_street"
	PlotNumber      = "parcel_number"
	PlotSheet       = "parcel_sheet"
	PlotArea        = "parcel_area"
	PlotCommuneName = PlotCommune + "_name" // no question: it is stored beside the commune's code
	Serial          = "certificate_serial"
	Business        = "business_name"
)

// The ids of two questions that tell which group of a land form is the applicant's. [All] does not offer them.
const (
	OwnRole = "role"  // its options are ids of groups
	Giver   = "giver" // the name of who gives the land away
)

// OldPlots is the id of the table of the plots that are to be split or joined.
const OldPlots = "old"

// Self is the option of [Relation] for a requester who is the person concerned.
const Self = "self"

// Meaning is what the answer to a question says.
type Meaning struct {
	ID   string // for a question that stands in no group
	Name directory.Text
	Kind Kind
	Role Role // whom it tells of, "" for nobody

	spellings []string // ID comes first
}

// All lists the meanings, those of one person together.
func All() []Meaning { return slices.Clone(vocabulary()) }

// Of finds the meaning of a question by its id.
func Of(question string) (Meaning, bool) {
	m, ok := bySpelling()[flat(question)]
	return m, ok
}

// Is tells whether a question has the meaning of that id.
func Is(question, id string) bool {
	m, ok := Of(question)
	return ok && m.ID == id
}

func flat(question string) string { return strings.ReplaceAll(question, ".", "_") }

var vocabulary = sync.OnceValue(func() (all []Meaning) {
	add := func(kind Kind, role Role, vi, en string, spellings ...string) {
		all = append(all, Meaning{spellings[0], directory.Text{VI: vi, EN: en}, kind, role, spellings})
	}

	for _, r := range roles {
		for _, f := range facts {
			add(f.kind, r.role, r.vi+": "+f.vi, r.en+": "+f.en, r.spellings(f.kind)...)
		}

		switch r.role {
		case Requester:
			add(Choice, Requester, r.vi+": quan hệ với người có việc", r.en+": relation to the person concerned", Relation)
		case Deceased:
			add(Date, Deceased, r.vi+": ngày chết", r.en+": day of death", DayOfDeath, "death_day")
		}
	}

	add(Commune, "", "Xã, phường có thửa đất", "Commune of the plot",
		PlotCommune, "property_site_commune", "site_place_commune")
	add(Text, "", "Tên xã có thửa đất", "Name of the plot's commune",
		PlotCommuneName, "property_site_commune_name", "site_place_commune_name")
	add(Text, "", "Số phát hành Giấy chứng nhận", "Serial of the certificate", Serial, "property_serial")
	add(Text, "", "Địa chỉ thửa đất", "Address of the plot", PlotStreet, "property_site_street", "site_place_street")
	add(Text, "", "Thửa đất số", "Parcel number", PlotNumber, "parcel", "property_parcel", "site_parcel")
	add(Text, "", "Tờ bản đồ số", "Map sheet", PlotSheet, "map_sheet", "property_sheet", "site_sheet")
	add(Text, "", "Diện tích đất (m²)", "Area of the plot (m²)", PlotArea, "site_area")
	add(Text, "", "Tên cơ sở kinh doanh", "Name of the business", Business, "business", "company", "trader")
	add(Count, "", "Số bản", "Number of copies", Copies)
	add(Count, "", "Số trang mỗi bản", "Pages of each copy", Pages)
	return all
})

var bySpelling = sync.OnceValue(func() map[string]Meaning {
	index := map[string]Meaning{}
	for _, m := range vocabulary() {
		for _, id := range m.spellings {
			index[id] = m
		}
	}
	return index
})

package khanhhoa

import (
	"cmp"
	"strings"

	"motcua/directory"
)

// nationalCodes is 2025/national_codes.json. Its maps begin at the codes of [Offices2025].
type nationalCodes struct {
	Codes map[directory.OfficeCode]directory.OfficeCode `json:"codes"`
	// Provisional codes were not found in the source. They end in letters, so no real office has them.
	Provisional map[directory.OfficeCode]directory.OfficeCode `json:"provisional"`
	// Land is the land registration office and its branches.
	Land []department `json:"land"`
}

// NationalOffices are the offices of [Offices2025] under the National Portal's codes, and the land registration office
// with its branches. A code that ends in letters is provisional: the real one is not known.
func NationalOffices() []directory.Office {
	national := read[nationalCodes]("2025/national_codes.json")
	all := Offices2025()
	for i, o := range all {
		all[i].Code = cmp.Or(national.Codes[o.Code], national.Provisional[o.Code])
	}

	for _, d := range national.Land {
		all = append(all, d.office(d.Code[:strings.LastIndex(string(d.Code), ".")]))
	}
	return all
}

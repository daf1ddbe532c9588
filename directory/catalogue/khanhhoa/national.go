package khanhhoa

import (
	"strings"

	"motcua/directory"
)

// nationalCodes is 2025/national_codes.json. Its map begins at the codes of [Offices2025].
type nationalCodes struct {
	Codes map[directory.OfficeCode]directory.OfficeCode `json:"codes"`
	// Land is the land registration office and its branches.
	Land []department `json:"land"`
}

// NationalOffices are the offices of [Offices2025] under the National Portal's codes, and the land registration office
// with its branches.
func NationalOffices() []directory.Office {
	national := read[nationalCodes]("2025/national_codes.json")
	all := Offices2025()
	for i, o := range all {
		all[i].Code = national.Codes[o.Code]
	}

	for _, d := range national.Land {
		all = append(all, d.office(d.Code[:strings.LastIndex(string(d.Code), ".")]))
	}
	return all
}

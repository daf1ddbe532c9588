package khanhhoa

import (
	"encoding/json"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
)

// list2025 asks for the rows that package summary carries. It names the entries of the field files that Khánh Hòa's
// list lacks, and those that have left the Portal by duynghiaqn/Crawler-TTHC (01c0068f, 13 November 2026).
func list2025() summary.List { return read[summary.List]("2025/annexes/list.json") }

// listElsewhere fits an annex to another province, which lacks some procedures, if it is one of the list. What Khánh
// Hòa's list lacks says nothing there.
func listElsewhere(a directory.Annex, absent []string) json.RawMessage {
	var list summary.List
	if !slices.Contains(summary.ListNames(), a.Name) || json.Unmarshal(a.Body, &list) != nil {
		return a.Body
	}

	list.Unlisted = nil
	list.Without = absent
	return list.Part(a.Name).JSON()
}

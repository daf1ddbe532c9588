package simulator_test

import (
	"net/http"
	"slices"

	"motcua/directory"
)

// reformsRecord is what the State has ordered.
type reformsRecord struct {
	plans     []*toldPlan // that were published, also those that were taken back
	retired   []directory.OfficeCode
	losses    int // that the hand-overs have made good
	holds     []*toldHold
	lists     []*toldList
	destroyed []*toldDossier
}

// reformsTheme closes offices, and holds, archives and destroys their records.
func reformsTheme() theme {
	return theme{
		actions: []move{
			{name: "hold", weight: 5, do: (*turn).holdDossier},
			{name: "hold-year", weight: 1, do: (*turn).holdYear},
			{name: "lift-hold", weight: 2, do: (*turn).liftHold},
			{name: "call-off-list", weight: 1, do: (*turn).callOffList},
			{name: "archive", weight: 2, do: (*turn).archiveYear},
		},
		upheavals: []move{
			{name: "merger", weight: 6, do: (*turn).mergeCommune},
			{name: "split", weight: 2, do: (*turn).splitCommune},
			{name: "cancel-reform", weight: 1, do: (*turn).cancelReform},
			{name: "undo-reform", weight: 5, do: (*turn).undoReform},
			{name: "switch-off-closed", weight: 3, do: (*turn).switchOffClosed},
			{name: "destruction", weight: 6, do: (*turn).destroyRecords},
			{name: "list-for-destruction", weight: 2, do: func(t *turn) { t.approveList() }},
		},
		laws: []law{
			{name: "a dossier has one keeper", atRest: true, check: (*turn).checkKeepers},
			{name: "a hold lasts until it is lifted", check: (*turn).checkHolds},
			{name: "what is destroyed is nowhere", atRest: true, check: (*turn).checkDestroyed},
		},
		publish:   publishShortRetention,
		midnight:  (*turn).noteDecisionsInForce,
		morning:   (*turn).retireAfterGrace,
		afterStep: (*turn).followHandOvers,
		mend:      (*turn).mendReforms,
	}
}

func (t *turn) noteDecisionsInForce() {
	t.noteClosings()
	t.noteDoomed()
}

func (t *turn) mendReforms() {
	t.finishHandOvers()
	t.carryOutLists()
}

func (s *simulation) isClosed(code directory.OfficeCode) bool { return s.successors[code] != "" }

func (s *simulation) isRetired(code directory.OfficeCode) bool {
	return slices.Contains(s.reforms.retired, code)
}

// lacksLostBook tells whether a successor has no such book of an office that may have lost all of its entries.
func (b *browser) lacksLostBook(of directory.OfficeCode) bool {
	return b.status == http.StatusNotFound && b.office != of && b.t.hasLostWork(of)
}

// tableRows are the texts of the cells of all tables on the page.
func (b *browser) tableRows() (rows [][]string) {
	for tr := range b.page.Main().All("tr") {
		var cells []string
		for cell := range tr.All("th", "td") {
			cells = append(cells, cell.Text())
		}
		rows = append(rows, cells)
	}
	return rows
}

package ui

// Print offers a sheet by its addresses: as PDF for A4, and for a roll and as a page where it has those.
type Print struct {
	Label, Hint    string
	A4, Roll, Page string
}

package ui

// Figure leads to the dossiers that it counts.
type Figure struct {
	N          int
	Label, URL string
}

// Fact is something that numbers tell beside the table. Of a share, Part is the percentage of the second number that
// the first is.
type Fact struct {
	Label, Part, Text string
	Numbers           []Figure
}

package ui

import "slices"

// CounterScript sends the counter's forms without leaving their page.
func CounterScript() Style { return ScriptNamed("counter") }

// Growing is a form of the counter. It comes back with what the office has looked up, until it is complete.
type Growing struct {
	Form
	Hidden []Row // what was looked up and shown, by name
	Given  []Given
	Sums   []Row // what sending it will come to
	Button string
	Next   string // what is still to be typed
	Ready  bool   // the next Enter stores it
	AtEnd  bool   // the button has the focus
	Advice string // stands in the place of Ready while no paper is confirmed
	Warns  bool   // Advice is a warning

	Confirms Row // its value is posted by the button if that also confirms the papers
}

// Script is the address of [CounterScript].
func (Growing) Script() string { return CounterScript().Path }

// Given is a dossier that was just received.
type Given struct {
	Heading, Code, URL string
	Facts              []string
	Sheets             []Print // Enter prints the first
	Links              []Link
}

// Part is some fields that stand side by side.
type Part struct {
	Title  string
	Fields []Field
	Notes  []Tag
	Offers []Field // ticks below the notes; each fills in a field
	Papers []PaperRow
	Folded bool   // behind its title
	Quiet  bool   // the Tab key unfolds it
	Key    string // the access key that unfolds it, "" for none
	Pane   int    // in which section of the screen it stands, from 0
	// Hint stands beside the title of a folded part. That of a quiet part says what its fields hold, a fact a line.
	Hint string
}

// InPane returns the parts of one pane.
func InPane(all []Part, pane int) []Part {
	return slices.DeleteFunc(slices.Clone(all), func(p Part) bool { return p.Pane != pane })
}

// PaperRow is a paper with its numbers of originals, certified copies and plain copies.
type PaperRow struct {
	Paper  Field // a tick, or the title of a paper that the procedure does not list
	Counts []Field
	Held   string // address of what the office has already; then there are no Counts

	Shown bool // it is given back: all Counts are 0
	// Lacks is set for a paper that the main button confirms. The row is then text, and this tick takes it out.
	Lacks *Field
	// Serial asks for the number of a certificate or licence. An optional one is in sight only with the counts.
	Serial *Field

	FormFile Link // the prescribed form
}

// Controls are all fields of the part, to be changed in place.
func (p Part) Controls() (out []*Field) {
	for i := range p.Papers {
		out = append(out, &p.Papers[i].Paper)
		if serial := p.Papers[i].Serial; serial != nil {
			out = append(out, serial)
		}
		for j := range p.Papers[i].Counts {
			out = append(out, &p.Papers[i].Counts[j])
		}
	}
	for i := range p.Fields {
		out = append(out, p.Fields[i].All()...)
	}
	return out
}

// Stop is the option at which the keyboard stops: the chosen one, or else the first.
func (f Field) Stop() int {
	return max(0, ChosenAt(f.Options))
}

package ui

// HandSigning offers to print some unsigned papers, and to confirm that they are signed. Confirming is the filled
// button only once something is on paper.
type HandSigning struct {
	Once      string
	Refs      []string // of the papers that are printed
	Unprinted []string
	Return    string // the chain whose return page follows; "" for the pile
	ToPile    bool   // some papers want their scans, so it only leads to the pile
}

// Add adds a paper.
func (h *HandSigning) Add(ref string, toPrint bool) {
	if toPrint {
		h.Unprinted = append(h.Unprinted, ref)
	} else {
		h.Refs = append(h.Refs, ref)
	}
}

// Confirmed are what the button for all confirms. Beside printed papers, it leaves out those that nobody holds.
func (h HandSigning) Confirmed() []string {
	if len(h.Refs) > 0 {
		return h.Refs
	}
	return h.Unprinted
}

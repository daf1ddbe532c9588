package officetest

import (
	"maps"

	"motcua/directory"
)

// Merge closes an office, and hands its dossiers and books to the first of its successors. Earlier closings stay.
func (p *Province) Merge(from directory.OfficeCode, successors ...directory.OfficeCode) {
	p.T.Helper()
	earlier := p.Closed
	now := p.Now
	p.CloseOffices(nil)
	maps.Copy(p.Closed, earlier)
	p.Closed[from] = successors
	if now.After(p.Now) {
		p.Now = now
	}
	p.HandOver(from, successors[0])
	p.FinishHandOvers()
}

// UndoMerger reopens an office, and lets its books return.
func (p *Province) UndoMerger(office directory.OfficeCode) {
	p.T.Helper()
	if p.Reopened == nil {
		p.Reopened = map[directory.OfficeCode][]directory.OfficeCode{}
	}
	p.Reopened[office] = p.Closed[office]
	delete(p.Closed, office)
	p.FinishHandOvers()
}

// FinishHandOvers runs every office's hand-over and carries the transfers, until nothing more is sent.
func (p *Province) FinishHandOvers() {
	p.T.Helper()
	for quiet := 0; quiet < 2; quiet++ { // one round may only find that a receiver has lost something
		for _, n := range p.Offices {
			Must(p.T, n.Giver.GiveAll(p.T.Context()))
		}
		if p.Carry() > 0 {
			quiet = -1
		}
	}
}

package terms

import (
	"fmt"
	"slices"

	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// MayChangeFees tells whether an event of a kind can change the answers or the case of an accepted dossier.
func MayChangeFees(k action.Kind) bool {
	return k == action.CaseCorrected || k == action.Rectified || k == action.Supplemented
}

// BilledState returns a root chain as it was when its bill was last set. It is false if nobody has set one, or if
// nothing was corrected since.
func BilledState(chain []dossier.Signed) (billed dossier.State, corrected bool, err error) {
	for i, e := range slices.Backward(chain) {
		corrected = corrected || MayChangeFees(e.Event.Kind)
		if e.Event.Kind != action.Charged {
			continue
		}
		if !corrected {
			break
		}

		billed, err = dossier.Replay(chain[:i+1])
		if err != nil {
			return billed, false, fmt.Errorf("replay the dossier up to its bill: %w", err)
		}
		return billed, true, nil
	}
	return billed, false, nil
}

// SameFees tells whether a bill that fits these terms fits the others too.
func (t Terms) SameFees(other Terms) bool {
	sameLine := func(x, y tariff.Line) bool { return x.Place == y.Place && x.Full == y.Full && x.Open == y.Open }
	if t.Fees.Earned != other.Fees.Earned || !slices.EqualFunc(t.Fees.Lines, other.Fees.Lines, sameLine) {
		return false
	}

	byOfficer := t.Fees.Open() || slices.ContainsFunc(t.Fees.Lines, tariff.Line.LacksPages)
	return !byOfficer || t.SameCounts(other)
}

// SameCounts tells whether two forms ask for as many copies and pages.
func (t Terms) SameCounts(other Terms) bool {
	return t.Pricing.Copies == other.Pricing.Copies && t.Pricing.Pages == other.Pricing.Pages
}

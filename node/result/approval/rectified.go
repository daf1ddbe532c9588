package approval

import (
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// The doubts that corrections of the dossier raise.
const (
	OldValue        Doubt = "old_value"        // the draft bears a value that the dossier has corrected
	OldFile         Doubt = "old_file"         // the uploaded draft is older than a correction
	CorrectionWaits Doubt = "correction_waits" // this office has sent a correction that the root has not answered
)

// Corrected lists the values that were corrected since the proposal was saved. Where the draft still bears an old
// value, it lists all that were ever corrected.
func (c *Case) Corrected(l i18n.Lang) []correction.Change {
	p, all := c.Proposal, c.Root.Corrections
	switch {
	case p.Stage == Missing || p.By.At == 0:
		return nil
	case slices.Contains(p.Doubts, OldValue), slices.Contains(p.Doubts, OldFile):
		return slices.DeleteFunc(correction.Net(l, c.Plan.Procedure, all), func(ch correction.Change) bool {
			return ch.Was == "" && p.Corrections >= len(all)
		})
	}
	return correction.Net(l, c.Plan.Procedure, all[min(p.Corrections, len(all)):])
}

// judgeCorrections outdates a proposal that was saved before a correction of something that a result can bear.
func (c *Case) judgeCorrections(t *store.Tx) (err error) {
	p, all := &c.Proposal, c.Root.Corrections
	if p.Stage == Proposed || p.Stage == Drafted {
		since := correction.Net(i18n.VI, c.Plan.Procedure, all[min(p.Corrections, len(all)):])
		if slices.ContainsFunc(since, correction.Change.OfSubstance) {
			p.Stage = Outdated
		}
	}
	if !c.State.IsChild {
		return nil
	}
	sent, err := correction.Open(t, c.State.Chain)
	if sent.Waits() {
		p.Doubts = append(p.Doubts, CorrectionWaits)
	}
	return err
}

// uploadIsOld tells whether a value was replaced after the draft was uploaded. Its words cannot always tell: it may be
// a scan, and "Nam" or a year stands in a draft by chance.
func (c *Case) uploadIsOld() bool {
	replaced := func(ch correction.Change) bool { return ch.OfSubstance() && ch.Was != "" }
	return slices.ContainsFunc(c.Corrected(i18n.VI), replaced)
}

// changedSinceEntry tells whether the dossier was supplemented, or corrected in substance, after the last entry in a
// register. Between a child and its root, only the clocks tell what came first.
func (c *Case) changedSinceEntry() bool {
	for _, e := range slices.Backward(c.Chain) {
		if e.Event.Kind == action.Supplemented {
			return true
		}
		if e.Event.Kind != action.Registered {
			continue
		}
		since := slices.DeleteFunc(slices.Clone(c.Root.Corrections), func(k dossier.Correction) bool {
			return c.State.IsChild && k.At < e.Event.At || !c.State.IsChild && k.Seq < e.Event.Seq
		})
		n := len(c.Root.Supplements)
		return c.State.IsChild && n > 0 && c.Root.Supplements[n-1].At > e.Event.At ||
			slices.ContainsFunc(correction.Net(i18n.VI, c.Plan.Procedure, since), correction.Change.OfSubstance)
	}
	return false
}

// leastOldValue is the length from which a value, in characters, does not stand in a draft by chance.
const leastOldValue = 5

// bearsOldValue tells whether the words of a draft have a value that was corrected. Marks count, capitals and blanks
// do not.
func bearsOldValue(words string, root dossier.State, p directory.Procedure) bool {
	tight := func(s string) string { return strings.ToUpper(strings.Join(strings.Fields(s), "")) }
	words = tight(words)
	return slices.ContainsFunc(correction.Net(i18n.VI, p, root.Corrections), func(ch correction.Change) bool {
		was, now, rest := tight(ch.Was), tight(ch.Now), words
		if strings.Contains(now, was) {
			rest = strings.ReplaceAll(words, now, " ")
		}
		return !strings.HasPrefix(ch.ID, "papers.") && utf8.RuneCountInString(was) >= leastOldValue &&
			strings.Contains(rest, was)
	})
}

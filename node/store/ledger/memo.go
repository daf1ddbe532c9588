package ledger

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
)

// This file finds the memorandums and written opinions of a dossier, and says where a memorandum is expected. Package
// approval drafts and issues them.

// Memo is a memo with the event that records it.
type Memo struct {
	dossier.Memo
	Event dossier.Event
}

// MemoChains reads a root chain and all that this node holds below it. It reads nothing if nobody was asked.
func MemoChains(s *store.Store, root dossier.State) (all [][]dossier.Signed, _ error) {
	if len(root.Children) == 0 {
		return nil, nil
	}

	err := s.View(func(t *store.Tx) error {
		top, _, err := ReadChain(t, root.Chain)
		if err != nil {
			return err
		}
		all, err = Below(t, root)
		all = slices.Insert(all, 0, top)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the chains of %s: %w", root.Code, err)
	}
	return all, nil
}

// MemosInForce lists the memos in some chains, the oldest first. A memorandum replaces earlier ones of its office for
// the same decision.
func MemosInForce(chains [][]dossier.Signed) (out []Memo) {
	events := slices.Concat(chains...)
	sorting.SortStableFunc(events, func(a, b dossier.Signed) int { return cmp.Compare(a.Event.At, b.Event.At) })

	for _, e := range events {
		if e.Event.Kind != action.MemoIssued {
			continue
		}
		m, _ := dossier.BodyOf[dossier.Memo](e.Event) // it was verified when it was stored
		printed := slices.IndexFunc(out, func(old Memo) bool {
			return old.Event.Chain == e.Event.Chain && old.Opinion.Number == m.Opinion.Number
		})
		if m.IsCopy() && printed >= 0 {
			out[printed].Files = m.Files
			continue
		}

		out = slices.DeleteFunc(out, func(old Memo) bool {
			sameAuthor := old.Event.Chain == e.Event.Chain || m.Step != "" && old.Event.Office == e.Event.Office
			return sameAuthor && old.Step == m.Step
		})
		out = append(out, Memo{m, e.Event})
	}
	return out
}

// MemoDecision is the decision that the office of step i is asked for, after the check before it. It is "" for none.
func MemoDecision(pl dossier.Plan, i int) string {
	route := pl.Procedure.Route
	if i < 1 || route[i-1].Kind != directory.StepCheck || dossier.IsDeskCheck(route[i-1]) {
		return ""
	}

	for j := i; j <= pl.Stretch(i) && pl.How(j).Outside == ""; j++ {
		if route[j].Kind == directory.StepDecide {
			return route[j].ID
		}
	}
	return ""
}

// ExpectsMemo tells whether an office asks another for a decision by memorandum: the highest office, or one of its own
// level. Between other levels, as from a commune to a department, a plain forwarding is correct.
func ExpectsMemo(here *env.Env, from, to string) bool {
	sender, _ := here.Directory.Office(directory.OfficeCode(from))
	decider, _ := here.Directory.Office(directory.OfficeCode(to))
	return decider.Parent == "" || decider.Level == sender.Level
}

// MemoGoesWithReport tells whether step i is the last check of a child chain, and a memorandum is expected after it.
// The office that has asked for the check passes that on with the dossier.
func MemoGoesWithReport(here *env.Env, h Held, i int) bool {
	route := h.Plan.Procedure.Route
	isLast := h.State.IsChild && route[i].ID == h.State.Last && i+1 < len(route)
	if !isLast || MemoDecision(h.Plan, i+1) == "" {
		return false
	}

	to := h.Plan.Places[i+1]
	return to != h.State.Office && to != h.Root.Answers() && ExpectsMemo(here, h.State.Office, to)
}

// MayReturnMemo tells whether a child chain was asked for a decision where a memorandum is expected, and has not
// decided. It is false beside parallel steps, which the route may have passed since.
func MayReturnMemo(here *env.Env, pl dossier.Plan, child dossier.State) bool {
	first := status.StepIndex(pl.Procedure.Route, child.First)
	if child.Outcome != 0 || MemoDecision(pl, first) == "" {
		return false
	}

	after := min(pl.Stretch(first)+1, len(pl.Places)-1)
	parallel := pl.How(first).Parallel || pl.How(after).Parallel
	return !parallel && ExpectsMemo(here, pl.Places[first-1], child.Office)
}

package dossier

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/dossier/action"
)

// The office in charge apologises for a dossier that another counter has received, and adds documents to it. It writes
// on its own chain, so it needs no connection. That chain goes up at once, and the root's node records the same.
//
//	counter    Requested ───────────── Scanned ──── Extended
//	in charge  └ Received … ScanAdded ┘ Apologised ┘
//
// The callers check that the child is that of the office in charge.

// apologised is the letter of apology. Its dates are the dossier's, in Unix seconds.
type apologised struct {
	Due    int64  `cbor:"1,keyasint"`
	Reason string `cbor:"2,keyasint"`
	Was    int64  `cbor:"3,keyasint"`
}

func (b apologised) Validate() error { return Extended{Due: b.Due, Reason: b.Reason}.Validate() }
func (b apologised) facts() Facts    { return Facts{Until: b.Due, Was: b.Was, Note: b.Reason} }

// MayInCharge is the rule that forbids [action.Extended] or [action.Scanned] on a child chain, nil for none.
func MayInCharge(k action.Kind, root, child State, pl Plan, a Act) *Rule {
	if k == action.Extended {
		return cmp.Or(permit(action.Apologised, child, pl, a), unless(!root.Extended, RuleExtended))
	}
	if len(root.Scans)+len(UnrecordedScans(root, child)) >= MaxScans {
		return rule(RuleManyScans)
	}
	return permit(action.ScanAdded, child, pl, a)
}

// ExtendInCharge is [Extend] on a child chain.
func ExtendInCharge(root, child State, pl Plan, a Act, due int64, reason string) (Event, error) {
	b := apologised{Due: due, Reason: strings.TrimSpace(reason), Was: max(root.Due, child.Due)}
	r := cmp.Or(MayInCharge(action.Extended, root, child, pl, a), unless(b.Reason != "", RuleReason),
		unless(due > b.Was && due > a.At/1000, RuleDate))
	if r != nil {
		return Event{}, r
	}
	return a.event(child, action.Apologised, b)
}

// AddScanInCharge is [AddScan] on a child chain.
func AddScanInCharge(root, child State, pl Plan, a Act, in Scanned) (Event, error) {
	papers := slices.Concat(root.Papers(), UnrecordedScans(root, child))
	if r := cmp.Or(MayInCharge(action.Scanned, root, child, pl, a), in.refusedAmong(papers, pl)); r != nil {
		return Event{}, r
	}
	return a.event(child, action.ScanAdded, in)
}

// UnrecordedScans are the files that a child has added, and that this state of its root does not have.
func UnrecordedScans(root, child State) (out []Attachment) {
	for _, v := range child.Scans {
		if !slices.ContainsFunc(root.Scans, func(r Scan) bool { return r.From.ID == v.ID }) {
			out = append(out, v.File)
		}
	}
	return out
}

// NoteInCharge records on the root an apology or a scan of a verified child. It is false for any other event, and for
// one that the root has or cannot take. The node does it by itself.
func NoteInCharge(root, child State, pl Plan, a Act, e Signed) (out Event, noted bool, err error) {
	from := Asker{ID: e.ID(), Office: e.Event.Office, Officer: e.Event.Actor.Name}
	switch e.Event.Kind {
	case action.Apologised:
		if root.Ended() || root.Extended || child.Due <= root.Due {
			return out, false, nil
		}
		from.ID = child.Chain
		out, err = a.event(root, action.Extended, Extended{Due: child.Due, Reason: FactsOf(e.Event).Note, From: from})
	case action.ScanAdded:
		b, _ := BodyOf[Scanned](e.Event) // its chain is verified
		b.From = from
		known := slices.ContainsFunc(root.Scans, func(r Scan) bool { return r.From == from })
		if known || len(root.Scans) >= MaxScans || b.refusedAmong(root.Papers(), pl) != nil {
			return out, false, nil
		}
		out, err = a.event(root, action.Scanned, b)
	default:
		return out, false, nil
	}
	return out, err == nil, err
}

func foldApologised(s State, e Signed, b apologised) (State, error) {
	if !s.IsChild || s.Extended || b.Due <= s.Due || b.Due > MaxAt/1000 {
		return s, chainError("the office in charge puts a due date off once")
	}
	s.PutOff = PutOff{e.Event.At, s.Due}
	s.Due, s.Extended = b.Due, true
	return s, nil
}

func foldScanAdded(s State, e Signed, b Scanned) (State, error) {
	if !s.IsChild || len(s.Scans) >= MaxScans {
		return s, chainError("a child adds at most %d scans", MaxScans)
	}
	s.Scans = append(slices.Clip(s.Scans), Scan{Scanned: b, ID: e.ID(), By: e.Event.Actor.Name, At: e.Event.At})
	return s, nil
}

package dossier

import (
	"cmp"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// Progress is what cannot wait for a child's report, because the applicant or the due date depends on it. A child
// sends its chain whenever this changes. Its asker records it, which changes the asker's own Progress: so it rises to
// the root. It is a whole state, not a difference, so parcels may be lost or overtake each other.
type Progress struct {
	Holder string   `cbor:"1,keyasint,omitempty"` // the office that the child has passed the dossier on to
	Duties []Duty   `cbor:"2,keyasint,omitempty"`
	Ready  []string `cbor:"3,keyasint,omitempty"` // the steps whose partial results are there
	// Amended counts the results that were corrected or recalled while any is Ready, so that other files are news.
	Amended uint32 `cbor:"230,keyasint,omitempty"`
}

// Equal tells whether both say the same.
func (p Progress) Equal(q Progress) bool {
	return p.Holder == q.Holder && slices.Equal(p.Duties, q.Duties) && slices.Equal(p.Ready, q.Ready) &&
		p.Amended == q.Amended
}

// Progressed records news of a child: its Progress, or an opinion that comes after it has lapsed.
type Progressed struct {
	Child    digest.Digest `cbor:"1,keyasint"`
	Head     digest.Digest `cbor:"2,keyasint"` // ID of the child's last event
	Length   uint64        `cbor:"3,keyasint"`
	Progress Progress      `cbor:"4,keyasint,omitzero"`
	Opinion  Opinion       `cbor:"5,keyasint,omitzero"`
	// Where a duty has ended: the due dates of this chain and of the child from here on, Unix seconds, and since when
	// the clock stood, Unix milliseconds.
	Due     int64 `cbor:"6,keyasint,omitempty"`
	PartDue int64 `cbor:"7,keyasint,omitempty"`
	Since   int64 `cbor:"8,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b Progressed) Validate() error {
	p := b.Progress
	errs := []error{Noted{Child: b.Child, Head: b.Head, Opinion: b.Opinion}.Validate(), validStep(p.Ready...)}
	if p.Holder != "" {
		errs = append(errs, directory.OfficeCode(p.Holder).Validate())
	}
	for _, d := range p.Duties {
		errs = append(errs, validNames(d.Body))
	}
	return errors.Join(errs...)
}

func (b Progressed) facts() Facts {
	return Facts{Follows: b.Head, Due: b.Due, Since: b.Since, Verdict: b.Opinion.Verdict, Note: b.Opinion.Text}
}

// Holder is the office that does the steps which it was asked for: itself, or whom it has passed them on to.
func (c Child) Holder() string { return cmp.Or(c.Progress.Holder, c.To) }

// Progress is what a chain has to tell its asker before its report.
func (p Plan) Progress(s State) (out Progress) {
	if s.Question != "" {
		return out
	}
	if c, open := s.Open(); open {
		out.Holder = c.Holder()
	}
	out.Duties, out.Ready = Duties(s), p.ready(s)
	if len(out.Ready) > 0 {
		out.Amended = amendments(s)
	}
	return out
}

func amendments(s State) (n uint32) {
	for _, is := range s.Issues {
		if !is.Amended.IsZero() {
			n++
		}
	}
	for _, c := range s.Children {
		n += c.Progress.Amended
	}
	return n
}

// HasNews tells whether a child is to send its chain to its asker after an event of a kind.
func (p Plan) HasNews(before, next State, k action.Kind) bool {
	urgent := k == action.AmendmentNoted || k == action.Apologised || k == action.ScanAdded
	return next.Ended() || urgent || !p.Progress(next).Equal(p.Progress(before))
}

// NoteProgress takes note of what is new in a verified child chain, which need not have ended. It is false where
// nothing is. The node does it by itself.
func NoteProgress(s, child State, pl Plan, a Act, resume Resume) (Event, bool, error) {
	i := childIndex(s, child.Chain)
	if i < 0 {
		return Event{}, false, rule(RuleNoRequest)
	}
	c := s.Children[i]
	if r := cmp.Or(permit(action.Progressed, s, pl, a), answers(s, c, child)); r != nil {
		return Event{}, false, r
	}
	b := Progressed{Child: c.ID, Head: child.Head, Length: child.Length, Progress: pl.Progress(child)}
	if c.Lapsed {
		b.Opinion = child.Opinion
	} else if child.Ended() { // its report says that the dossier is back
		b.Progress.Holder = c.Progress.Holder
	}
	if child.Length <= c.Heard || b.Progress.Equal(c.Progress) && b.Opinion.Verdict == 0 {
		return Event{}, false, nil
	}
	if stops := endedDuties(c, b.Progress, a.At); len(stops) > 0 {
		b.Due, b.PartDue, b.Since = resume.after(s, stops...), resume.after(State{Due: c.Due}, stops...), stops[0].From
	}
	e, err := a.event(s, action.Progressed, b)
	return e, err == nil, err
}

// endedDuties are the stops of the clock whose end a child tells for the first time. A wrong clock there can put them
// neither before the request nor after now.
func endedDuties(c Child, told Progress, now int64) (out []Stretch) {
	for _, d := range told.Duties {
		known := slices.ContainsFunc(c.Progress.Duties, func(k Duty) bool { return k.ID == d.ID && k.To != 0 })
		if d.To != 0 && !known {
			out = append(out, Stretch{max(d.From, c.At), min(d.To, now)})
		}
	}
	return out
}

func foldProgressed(s State, e Signed, b Progressed) (State, error) {
	i := childIndex(s, b.Child)
	if i < 0 || b.Length <= s.Children[i].Heard {
		return s, chainError("news of no child, or older than the last")
	}
	c := s.editChild(i)
	stops := endedDuties(*c, b.Progress, e.Event.At)
	if b.Due != 0 && (len(stops) == 0 || b.Due < s.Due) {
		return s, chainError("only the end of a duty moves the due date, and never forward")
	}
	c.Progress, c.Heard, c.Opinion = b.Progress, b.Length, cmp.Or(c.Opinion, b.Opinion)
	c.Due, s.Due = max(c.Due, b.PartDue), max(s.Due, b.Due)
	s, _ = withStops(s, stops...)
	return s, nil
}

package dossier

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/catalogue/course"
	"motcua/node/base/sorting"
	"motcua/node/dossier/action"
)

// The clock stands while the tax office sets a financial duty and the applicant meets it. It stands on the chain that
// asked the tax office, and on every chain above it: see [Progress].
//
//	DutyAsked ── tax office ── Answered ── applicant ── DutySettled

// Duty is a stop of the clock for a financial duty. Its moments are Unix milliseconds, 0 before.
type Duty struct {
	ID       digest.Digest `cbor:"1,keyasint"` // of the referral
	Body     string        `cbor:"2,keyasint"`
	From     int64         `cbor:"3,keyasint"`
	NoticeAt int64         `cbor:"4,keyasint,omitempty"` // since when the applicant has it
	To       int64         `cbor:"5,keyasint,omitempty"`
	Amount   uint64        `cbor:"6,keyasint,omitempty"` // đồng
}

// Settlement is how a financial duty ends. Append only.
type Settlement uint8

// The settlements.
const (
	DutyPaid     Settlement = 1
	DutyDeferred Settlement = 2 // it is recorded as a debt (ghi nợ)
	DutyExempt   Settlement = 3 // or nothing is owed
	DutyDropped  Settlement = 4 // the letter is taken back; its step is not done
)

// DutySettled ends the financial duty of a chain. The clock goes on.
type DutySettled struct {
	How   Settlement   `cbor:"1,keyasint"`
	Proof string       `cbor:"2,keyasint,omitempty"` // the receipt's number, or the decision
	Files []Attachment `cbor:"3,keyasint,omitempty"`
	Step  string       `cbor:"4,keyasint,omitempty"` // that is done by it
	Due   int64        `cbor:"5,keyasint"`           // of the chain from here on, Unix seconds
	Since int64        `cbor:"6,keyasint"`           // when the clock stopped, Unix milliseconds
}

// Validate checks form and bounds.
func (b DutySettled) Validate() error {
	switch {
	case b.How > DutyDropped:
		return newer("settlement", b.How)
	case b.How == 0:
		return errors.New("no settlement")
	}
	return errors.Join(validText("proof", b.Proof, false), validFiles(b.Files), validNames(b.Step))
}

func (b DutySettled) files() []Attachment { return b.Files }

func (b DutySettled) facts() Facts {
	return Facts{Step: b.Step, Note: b.Proof, Due: b.Due, Since: b.Since, Settlement: b.How}
}

// Duties are those of a chain, and those that its children have told it of.
func Duties(s State) (out []Duty) {
	for _, r := range s.Referrals {
		if !r.Duty {
			continue
		}
		d := Duty{ID: r.ID, Body: r.Body, From: r.At, To: cmp.Or(r.ClosedAt, s.EndedAt)}
		if r.Answer.Opinion.Verdict == Agrees {
			d.NoticeAt, d.Amount = r.AnsweredAt, r.Answer.Amount
		}
		out = append(out, d)
	}
	for _, c := range s.Children {
		for _, d := range c.Progress.Duties {
			d.To = cmp.Or(d.To, c.NotedAt, s.EndedAt)
			out = append(out, d)
		}
	}
	return out
}

// OpenDuty is the duty for which the clock stands, zero for none.
func OpenDuty(s State) Duty {
	for _, d := range Duties(s) {
		if d.To == 0 {
			return d
		}
	}
	return Duty{}
}

// Stands is since when the clock stands for a financial duty, Unix milliseconds; 0 where it does not.
func Stands(s State) int64 { return OpenDuty(s).From }

// MayOweDuty tells whether the tax office may set a financial duty in a procedure.
func (p Plan) MayOweDuty() bool {
	return p.Course.Duty || slices.ContainsFunc(p.Course.Steps, func(st course.Step) bool { return st.Duty })
}

func ownDuty(s State) int {
	return slices.IndexFunc(s.Referrals, func(r Referral) bool { return r.Duty && r.Open() })
}

func owesDuty(s State) bool { return ownDuty(s) >= 0 }

// pausedInDuty tells whether the applicant was asked while the clock stood for a duty that is still open. The end of
// the duty gives that time back. The end of the pause could not: the due date may have passed meanwhile.
func pausedInDuty(s State) bool { return owesDuty(s) && s.Referrals[ownDuty(s)].At < s.Pause.At }

// Resume gives the due date (Unix seconds) of a clock that stood for a while, by the published calendar.
type Resume func(due int64, stood Stretch) int64

// withStops adds to State.Stood the parts of some stretches in which the clock did not stand already, so that no
// minute is given back twice. It returns those parts too.
func withStops(s State, stops ...Stretch) (_ State, added []Stretch) {
	for _, x := range stops {
		parts := x.Without(Uncounted(s)...)
		added, s.Stood = append(added, parts...), slices.Concat(s.Stood, parts)
		sorting.SortFunc(s.Stood, func(a, b Stretch) int { return cmp.Compare(a.From, b.From) })
	}
	return s, added
}

// after is the due date of a chain once its clock has stood for some stretches.
func (resume Resume) after(s State, stops ...Stretch) int64 {
	_, added := withStops(s, stops...)
	for _, x := range added {
		s.Due = resume(s.Due, x)
	}
	return s.Due
}

// Settle ends the financial duty of a chain. Of in it reads How, Proof and Files.
func Settle(s State, pl Plan, a Act, in DutySettled, resume Resume) (Event, error) {
	if r := permit(action.DutySettled, s, pl, a); r != nil {
		return Event{}, r
	}
	if in.Proof = strings.TrimSpace(in.Proof); in.Proof == "" && len(in.Files) == 0 {
		return Event{}, rule(RuleSource)
	}
	r := s.Referrals[ownDuty(s)]
	in.Step, in.Since, in.Due = r.Step, r.At, resume.after(s, Stretch{r.At, a.At})
	if in.How == DutyDropped {
		in.Step = ""
	}
	return a.event(s, action.DutySettled, in)
}

func foldDutySettled(s State, e Signed, b DutySettled) (State, error) {
	i := ownDuty(s)
	if i < 0 || b.Due < s.Due {
		return s, chainError("only an open duty is settled, and that brings no date forward")
	}
	s.Referrals = slices.Clone(s.Referrals)
	r := &s.Referrals[i]
	r.ClosedAt, r.Lapsed, s.Due = e.Event.At, b.How == DutyDropped, b.Due
	if b.Step != "" {
		s.DoneAt = e.Event.At
	}
	if sent, ok := OpenDispatch(s); ok { // its office has waited for the applicant too
		s.Referrals[referralIndex(s, sent.ID)].Due = max(sent.Due, s.Due)
	}
	s, _ = withStops(s, Stretch{r.At, r.ClosedAt})
	return s, nil
}

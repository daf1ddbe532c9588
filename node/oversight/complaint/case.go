package complaint

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// Kind is the kind of a case. It is stored, and so are acts and findings.
type Kind string

// The kinds.
const (
	Feedback  Kind = "feedback"
	Complaint Kind = "complaint"
	Appeal    Kind = "appeal" // a complaint in its second instance
)

// Act is what an entry records.
type Act string

// The acts of the sender.
const (
	File     Act = "file"
	Add      Act = "add"
	Withdraw Act = "withdraw"
	Like     Act = "like"
	Dislike  Act = "dislike"
)

// The acts of the office.
const (
	TakeUp  Act = "take_up" // thụ lý
	Answer  Act = "answer"
	AskMore Act = "ask"
	Extend  Act = "extend"
	PassOn  Act = "pass_on"
	Decline Act = "decline"
	Suspend Act = "suspend" // tạm đình chỉ
	Resume  Act = "resume"
)

// SendersActs are those of the sender after the first, in the order in which a page offers them.
func SendersActs() []Act { return []Act{Add, Like, Dislike, Withdraw} }

// OfficeActs are those of the office, in that order too.
func OfficeActs() []Act {
	return []Act{TakeUp, Answer, AskMore, Extend, Suspend, Resume, PassOn, Decline}
}

// NeedsText tells whether the act needs words.
func (a Act) NeedsText() bool { return a != TakeUp && a != Withdraw && a != Like && a != Dislike }

// Finding is whether the sender was right.
type Finding string

// The findings.
const (
	Right  Finding = "right"
	Partly Finding = "partly"
	Wrong  Finding = "wrong"
	Noted  Finding = "noted" // feedback that is a proposal or a question
)

// Findings are those that an answer to this kind may have.
func (k Kind) Findings() []Finding {
	if k == Feedback {
		return []Finding{Right, Partly, Wrong, Noted}
	}
	return []Finding{Right, Partly, Wrong}
}

// Entry is one act on a case.
type Entry struct {
	Act     Act     `cbor:"1,keyasint"`
	At      int64   `cbor:"2,keyasint"` // Unix milliseconds
	Office  string  `cbor:"3,keyasint"` // that wrote it
	By      string  `cbor:"4,keyasint,omitempty"`
	Text    string  `cbor:"5,keyasint,omitempty"`
	To      string  `cbor:"6,keyasint,omitempty"` // of File and PassOn
	Finding Finding `cbor:"7,keyasint,omitempty"`
	Due     int64   `cbor:"8,keyasint,omitempty"` // of the office's next act, Unix seconds
	Late    bool    `cbor:"9,keyasint,omitempty"` // this act of the office was
}

// Head is what never changes of a case.
type Head struct {
	Code    string            `cbor:"1,keyasint"`
	Kind    Kind              `cbor:"2,keyasint"`
	Sender  dossier.Applicant `cbor:"3,keyasint"`
	Dossier string            `cbor:"4,keyasint,omitempty"` // the code that the sender gave
	Earlier string            `cbor:"5,keyasint,omitempty"` // the code of the case that it takes further
	Lang    i18n.Lang         `cbor:"6,keyasint"`
}

// Case is one piece of feedback or one complaint, with all that was done about it.
type Case struct {
	Head    `cbor:"1,keyasint"`
	Entries []Entry `cbor:"2,keyasint"` // the first is of File
}

// maxEntries is the length from which a case can only be passed on, or brought to its end.
const maxEntries = 20

// Last is the last entry of one of some acts; its Act is "" if there is none.
func (c Case) Last(acts ...Act) Entry {
	for _, e := range slices.Backward(c.Entries) {
		if slices.Contains(acts, e.Act) {
			return e
		}
	}
	return Entry{}
}

// Arrival is the entry that brought the case to the office that holds it.
func (c Case) Arrival() Entry { return c.Last(File, PassOn) }

// Holder is the office that has to answer.
func (c Case) Holder() string { return c.Arrival().To }

// End is the entry that closed the case.
func (c Case) End() Entry { return c.Last(Answer, Decline, Withdraw) }

// Open tells whether the case waits for its answer.
func (c Case) Open() bool { return c.End().Act == "" }

// AwaitsTakeUp tells whether the next date is that for taking a complaint up, not for the answer.
func (c Case) AwaitsTakeUp() bool { return c.Kind != Feedback && c.Last(PassOn, TakeUp).Act != TakeUp }

// Due is by when the office has to act. It does not hold while the case is suspended.
func (c Case) Due() time.Time { return time.Unix(c.Entries[len(c.Entries)-1].Due, 0) }

// Overdue tells whether the office is late at a moment.
func (c Case) Overdue(now time.Time) bool { return c.Open() && !c.Suspended() && now.After(c.Due()) }

// WasLate tells whether an act of the office that holds the case came late.
func (c Case) WasLate() bool {
	return slices.ContainsFunc(c.Entries, func(e Entry) bool { return e.Late && e.Office == c.Holder() })
}

// GoesFurther tells whether the sender may take the case to the office above. After an appeal, a court is next.
func (c Case) GoesFurther(now time.Time) bool {
	return c.Kind != Appeal && (c.Overdue(now) || !c.Open() && c.End().Act != Withdraw)
}

// Takes tells whether an act may come next.
func (c Case) Takes(a Act) bool {
	if c.Suspended() && slices.Contains([]Act{TakeUp, Answer, Extend, Decline, Suspend}, a) {
		return false
	}
	switch a {
	case Suspend: // it leaves room for passing the case on
		return c.Open() && c.Last(PassOn, TakeUp).Act == TakeUp && len(c.Entries) < maxEntries*3/2
	case Resume:
		return c.Suspended()
	case Like, Dislike:
		return c.End().Act == Answer && c.Last(Like, Dislike).Act == ""
	case PassOn: // however much the sender has added
		return c.Open() && len(c.Entries) < 2*maxEntries
	case Add, AskMore:
		return c.Open() && len(c.Entries) < maxEntries
	case Withdraw:
		return c.Open()
	case TakeUp:
		return c.Open() && c.AwaitsTakeUp()
	case Decline:
		return c.Open() && (c.Kind == Feedback || c.AwaitsTakeUp())
	case Answer:
		return c.Open() && !c.AwaitsTakeUp()
	case Extend:
		return c.Open() && c.Last(PassOn, TakeUp, Extend).Act == TakeUp
	}
	return false
}

// with returns the case after an entry.
func (c Case) with(e Entry) (Case, error) {
	moves := e.Act == File || e.Act == PassOn
	switch first := len(c.Entries) == 0; {
	case first != (e.Act == File), !first && (!c.Takes(e.Act) || e.Office != c.Holder()):
		return c, form.Wrong("", "complaint.moved_on")
	case e.Text == "" && e.Act.NeedsText(), len(e.Text) > dossier.MaxNote, len(e.By) > dossier.MaxName:
		return c, form.Wrong("words", "complaint.no_words")
	case moves && (directory.OfficeCode(e.To).Validate() != nil || e.To == c.Holder()):
		return c, form.Wrong("office", "fault.office")
	case (e.Act == Answer) != slices.Contains(c.Kind.Findings(), e.Finding):
		return c, form.Wrong("finding", "complaint.no_finding")
	}
	c.Entries = append(slices.Clip(c.Entries), e)
	return c, nil
}

// Validate replays a case that came from another node.
func (c Case) Validate() (err error) {
	code, office, _ := ParseCode(c.Code)
	who := c.Sender
	longest := max(len(who.Name), len(who.Phone), len(who.Email), len(who.Address), len(c.Dossier), len(c.Earlier))
	if code != c.Code || len(c.Entries) == 0 || c.Entries[0].To != office || longest > dossier.MaxName {
		return errors.New("a case without its code or first entry, or with too long a detail")
	}
	so, known := Case{Head: c.Head}, slices.Concat(SendersActs(), OfficeActs(), []Act{File})
	for _, e := range c.Entries {
		if !slices.Contains(known, e.Act) || c.Kind != Feedback && c.Kind != Complaint && c.Kind != Appeal {
			return fmt.Errorf("act %.20q on a case of kind %.20q: %w", e.Act, c.Kind, cbor.ErrNewer)
		}
		if so, err = so.with(e); err != nil {
			return err
		}
	}
	return nil
}

// public is the case without the ways to reach its sender.
func (c Case) public() Case {
	c.Sender = dossier.Applicant{Name: c.Sender.Name}
	return c
}

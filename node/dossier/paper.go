package dossier

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// An original that is signed by hand has to reach the desk that returns the result. Until that desk confirms it, the
// applicant is not called. A result that goes by post is followed until it is delivered, back or lost.

// RuleNoPaper refuses to follow an original that is not on its way.
const RuleNoPaper RuleCode = "no_paper"

// ReturnDesk is the office whose desk hands the result out, or gives it to the post.
func ReturnDesk(s *State) string { return cmp.Or(DeliveryOf(*s).Desk, s.Office) }

// PaperHolder is the office that has the signed originals of a root chain, "" if there are none.
func PaperHolder(s *State) string {
	signedHere := s.PaperAt == "" && slices.ContainsFunc(s.Issues, s.OwesPaper)
	if signedHere || slices.Contains(s.Former, s.PaperAt) {
		return s.Office
	}
	return s.PaperAt
}

// OwesPaper tells that a result of a root's dossier holds, and that the applicant is to get its signed sheet.
func (s State) OwesPaper(is Issue) bool {
	holds := is.Amended.IsZero() && !is.Undone && !is.Unsigned
	return holds && slices.ContainsFunc(s.AsWished(is).Files, Attachment.OnPaper)
}

// AsWished returns a result of a root's dossier. For who has asked for the original, a copy is only a scan.
func (s State) AsWished(is Issue) Issue {
	if i := slices.IndexFunc(is.Files, Attachment.IsCopy); i >= 0 && s.Submission.Delivery.Original {
		is.Files = slices.Clone(is.Files)
		is.Files[i].Requirement = PaperScan
	}
	return is
}

// AsksOriginal tells whether an event records the wish for the original.
func AsksOriginal(e Event) bool {
	if e.Kind != action.DeliveryChosen {
		return false
	}
	chosen, _ := BodyOf[DeliveryChosen](e) // zero if it cannot be read
	return chosen.Delivery.Original
}

// PaperTravels tells whether an original has still to reach the [ReturnDesk].
func PaperTravels(s *State) bool {
	if s.IsChild || s.Ended() {
		return false
	}
	holder := PaperHolder(s)
	return holder != "" && holder != ReturnDesk(s)
}

func paperDue(t *attempt) *Rule {
	if PaperTravels(&t.State) && (t.concluded() || partWaits(t)) {
		return nil
	}
	return said(RuleNoPaper,
		"Hồ sơ này không có bản giấy nào đang chuyển đến nơi trả kết quả.",
		"No original of this dossier is on its way to the desk that returns it.")
}

// paperArrived says that a desk has the originals.
type paperArrived struct {
	Desk string `cbor:"1,keyasint"`
	Note string `cbor:"2,keyasint,omitempty"`
	By   string `cbor:"3,keyasint,omitempty"` // the officer of another desk
}

func (b paperArrived) Validate() error {
	return errors.Join(directory.OfficeCode(b.Desk).Validate(), validText("note", b.Note, false), validNames(b.By))
}

func (b paperArrived) facts() Facts { return Facts{To: b.Desk, Note: b.Note, By: b.By} }

func (paperArrived) fromText(s State, _ Plan, note string) (eventBody, *Rule) {
	return paperArrived{Desk: ReturnDesk(&s), Note: note}, nil
}

// NoteArrival records that an officer of another desk has confirmed the originals. The node does it by itself.
func NoteArrival(s State, pl Plan, a Act, officer string) (Event, error) {
	if why := permit(action.PaperArrived, s, pl, a); why != nil {
		return Event{}, why
	}
	return a.event(s, action.PaperArrived, paperArrived{Desk: ReturnDesk(&s), By: officer})
}

func foldPaperArrived(s State, _ Signed, b paperArrived) (State, error) {
	if s.IsChild {
		return s, chainError("only the root office returns a result")
	}
	s.PaperAt = b.Desk
	return s, nil
}

// Mail is what is known of a result that was returned by post.
type Mail struct {
	Last   action.Kind // of the post; 0 if it is not followed, or was collected after all
	Item   string      // the tracking number
	SentAt int64       // when the carrier got it, Unix milliseconds
	// Address is "" unless it was sent again, to another address than the applicant had given.
	Address string

	former string // the tracking numbers of earlier attempts, each after a space
	events int
}

// WasSentAs tells whether a tracking number is that of an attempt before the last.
func (m Mail) WasSentAs(number string) bool {
	return number != m.Item && slices.Contains(strings.Fields(m.former), number)
}

// SendAgain records that the carrier has got a result which was back or lost. Address is "" for the same as before.
func SendAgain(s State, pl Plan, a Act, number, address string) (Event, error) {
	if why := cmp.Or(permit(action.Mailed, s, pl, a), unless(s.Mail.events < maxMailEvents, RuleOften)); why != nil {
		return Event{}, why
	}
	return a.event(s, action.Mailed, mailed{Item: number, Address: address})
}

// maxMailEvents bounds what is recorded of one result's way through the post.
const maxMailEvents = 30

// mailed is the body of the events of the post.
type mailed struct {
	Item    string `cbor:"1,keyasint,omitempty"`
	Address string `cbor:"2,keyasint,omitempty"`
}

func (b mailed) Validate() error {
	return errors.Join(validNames(b.Item), validText("address", b.Address, false))
}

func (b mailed) facts() Facts { return Facts{Note: b.Item} }

func (mailed) fromText(s State, _ Plan, item string) (eventBody, *Rule) {
	return mailed{Item: item}, unless(s.Mail.events < maxMailEvents, RuleOften)
}

func sentByPost(t *attempt) *Rule {
	if t.Status == StatusReturned && t.Method == ByPost {
		return nil
	}
	return said(RuleNoPaper,
		"Kết quả của hồ sơ này không gửi qua bưu chính.",
		"The result of this dossier was not sent by post.")
}

// foldMail keeps the tracking number through an event without one, unless the result is sent again.
func foldMail(s State, e Signed, b mailed) (State, error) {
	if s.Status != StatusReturned || s.Method != ByPost {
		return s, chainError("only a result that was returned by post is followed there")
	}

	kind := e.Event.Kind
	if kind == action.Mailed && s.Mail.Last != action.Mailed {
		s.Mail.former += " " + s.Mail.Item
		s.Mail.Item = ""
		s.Mail.SentAt = e.Event.At
	}
	s.Mail.Last = kind
	if kind == action.StillMailed {
		s.Mail.Last = action.Mailed
	}
	s.Mail.Item = cmp.Or(b.Item, s.Mail.Item)
	s.Mail.Address = cmp.Or(b.Address, s.Mail.Address)
	s.Mail.events++
	return s, nil
}

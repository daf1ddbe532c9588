package dossier

import (
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// RuleNotAtOnce refuses to finish at the counter what has to go its route.
const RuleNotAtOnce RuleCode = "not_at_once"

// Served ends a dossier whose result is signed on the person's own paper and handed back at the counter.
type Served struct {
	Note string `cbor:"1,keyasint,omitempty"` // such as the number in the book, and who signed
}

// Validate checks form and bounds.
func (b Served) Validate() error { return validText("note", b.Note, false) }

func (b Served) facts() Facts { return Facts{Note: b.Note} }

func (b Served) fromText(s State, pl Plan, note string) (eventBody, *Rule) {
	if !pl.Bill(s).Settled() {
		return nil, said(RuleOwed,
			"Thu phí hoặc ghi miễn phí trước khi trả kết quả.",
			"Take the fee, or record the exemption, before the result is handed over.")
	}
	return Served{Note: note}, nil
}

// AtOnce tells whether a counter may finish a procedure by itself: it is due on the same day, needs no other office,
// and by its name certifies or copies. A birth or a marriage is due on the same day too, but needs its signatory.
func AtOnce(p directory.Procedure) bool {
	if p.Limit.Amount != 0 || p.Interlinked() {
		return false
	}
	name := strings.TrimPrefix(strings.Join(normalize.Words(p.Name.VI), " "), "thu tuc ")
	return strings.HasPrefix(name, "chung thuc ") || strings.HasPrefix(name, "cap ban sao ")
}

// atCounter tells whether a dossier was received on paper by the office in charge, and is not decided.
func (s State) atCounter() bool {
	return s.Submission.Channel() == InPerson && s.Submission.ForAnother() == "" && s.Outcome == 0 && !s.Paused()
}

// EndsAtCounter tells whether a counter may finish a dossier now. A certification that goes into its book may end
// before its limit, once its posting is over.
func EndsAtCounter(s State, pl Plan, a Act) bool {
	booked := a.Booked && !pl.Procedure.Interlinked() && !PostingAhead(s, pl)
	return s.atCounter() && (AtOnce(pl.Procedure) || booked)
}

func doneAtOnce(t *attempt) *Rule {
	if EndsAtCounter(t.State, t.plan, t.by) {
		return nil
	}
	return said(RuleNotAtOnce,
		"Chỉ trả ngay tại quầy việc chứng thực, cấp bản sao nộp trực tiếp. Hãy xử lý hồ sơ này theo quy trình.",
		"Only certifications and copies asked for in person are finished at the counter. This one goes its route.")
}

func foldServed(s State, e Signed, _ Served) (State, error) {
	if !s.atCounter() {
		return s, chainError("only what was received at this counter ends there")
	}
	s.Status, s.Method, s.Outcome, s.Served = StatusReturned, AtDesk, Approved, true
	s.DecidedAt, s.DoneAt = e.Event.At, e.Event.At
	return s, s.free()
}

package status

import "cmp"

// Phase is how far a dossier has come, or how it has ended. The API returns it. Append only.
type Phase string

// The phases that are released status codes too.
const (
	Submitted   Phase = "submitted"
	Resubmitted Phase = "resubmitted" // completed by its applicant before the acceptance
	Accepted    Phase = "accepted"
	Processing  Phase = "processing"
	Waiting     Phase = "waiting" // for another office or an outside body
	Supplement  Phase = "supplement"
	Decided     Phase = "decided" // and steps remain
	Ready       Phase = "done"    // only the return is left
	Returned    Phase = "returned"
	Refused     Phase = "refused"
	Stopped     Phase = "stopped"
	Requested   Phase = "requested" // of a part: its office has not taken it in hand
	Reported    Phase = "reported"  // of a part: it is done
)

// The phases that no status code tells.
const (
	Unanswered       Phase = "unanswered"        // the last day for a supplement has passed
	Unsigned         Phase = "unsigned"          // all steps are done, and the result is still to be signed by hand
	OnItsWay         Phase = "on_its_way"        // it is signed by hand, and has not reached the desk that returns it
	Recalled         Phase = "recalled"          // all steps are done, and every result is recalled before the return
	Uncertified      Phase = "uncertified"       // entered in a book of certification, and still to be signed
	Void             Phase = "void"              // all its entries in those books are struck out or recalled
	Untold           Phase = "untold"            // handed over without its entries in those books
	ProcedureChanged Phase = "procedure_changed" // it goes on under the right procedure
	InError          Phase = "in_error"          // it was received for the wrong person
	Continued        Phase = "continued"         // it goes on in another system
	SentBack         Phase = "sent_back"         // of a part: the applicant must be asked for something first
	MemoReturned     Phase = "memo_returned"     // of a part: another memorandum is needed first
	Closed           Phase = "closed"            // it has ended without a result here, and the cause is not known
)

// stage groups the phases by what readers ask of them.
type stage uint8

const (
	inProgress stage = iota
	filed            // not accepted or refused yet
	asked            // its applicant is to complete it
	ready            // its result is signed, and not returned yet
	handedOut        // it has ended with a result, which may be a rejection
	failed           // it has ended without a result
	replaced         // it has ended, and goes on under another code
	ended            // in any other way
)

// Words are the keys of a text, and its colour as package i18n names it.
type Words struct {
	Label string
	Means string // what it means for the applicant
	Do    string // what the applicant should do
	Tone  string
}

// row is all that is known of a phase.
type row struct {
	stage stage
	turn  Turn
	clock Clock
	words Words
	list  Words // the shorter label of the desk's lists; zero where it is the same
}

func said(key, tone string) Words { return Words{key, key + ".means", key + ".do", tone} }

func listed(key, tone string) Words { return Words{Label: key, Tone: tone} }

// phases is the one table of phases. Whatever differs from phase to phase is a column here.
var phases = map[Phase]row{
	Submitted:   {filed, Desk, NotStarted, said("state.submitted", "info"), listed("row.new", "info")},
	Resubmitted: {filed, Desk, NotStarted, said("state.resubmitted", "info"), listed("row.completed", "info")},
	Supplement:  {asked, Applicant, PausedForReply, said("state.supplement", "wait"), listed("row.asked", "quiet")},
	Unanswered:  {asked, Desk, PausedForReply, said("state.unanswered", "bad"), listed("row.unanswered", "wait")},

	Requested:   {inProgress, Desk, Running, said("state.requested", "wait"), listed("row.arrived", "wait")},
	Accepted:    {inProgress, Officer, Running, said("state.accepted", "info"), Words{}},
	Processing:  {inProgress, Officer, Running, said("state.processing", "info"), Words{}},
	Waiting:     {inProgress, Other, Running, said("state.waiting", "wait"), listed("state.waiting", "quiet")},
	Decided:     {inProgress, Officer, Running, said("state.decided", "info"), Words{}},
	Unsigned:    {inProgress, Signatory, Running, said("state.unsigned", "wait"), listed("by_hand.row", "wait")},
	Uncertified: {inProgress, Signatory, Running, said("state.uncertified", "wait"), Words{}},
	Recalled:    {inProgress, Signatory, Over, said("state.recalled", "bad"), Words{}},

	// A result may be a rejection, so its words are not green.
	OnItsWay: {ready, Desk, Over, said("state.on_its_way", "wait"), listed("row.on_its_way", "wait")},
	Ready:    {ready, Applicant, Over, said("state.done", "info"), listed("row.return", "good")},
	Returned: {handedOut, Nobody, Over, said("state.returned", "info"), Words{}},

	Refused: {failed, Nobody, Over, said("state.refused", "bad"), Words{}},
	Stopped: {failed, Nobody, Over, said("state.stopped", "quiet"), Words{}},
	Void:    {failed, Nobody, Over, said("state.void", "bad"), Words{}},

	ProcedureChanged: {replaced, Nobody, Over, said("state.changed", "info"), Words{}},
	InError:          {replaced, Nobody, Over, said("state.in_error", "quiet"), Words{}},
	Continued:        {replaced, Nobody, Over, said("state.continued", "info"), Words{}},

	Reported: {ended, Nobody, Over, said("state.reported", "quiet"), Words{}},
	SentBack: {ended, Nobody, Over, said("state.sent_back", "quiet"), Words{}},
	Untold:   {ended, Nobody, Over, said("state.untold", "quiet"), Words{}},
	Closed:   {ended, Nobody, Over, said("state.closed", "quiet"), Words{}},

	MemoReturned: {ended, Nobody, Over, said("state.memo_returned", "quiet"), Words{}},
}

// postWords take the place of the words of [Returned].
var postWords = map[Post]Words{
	InThePost: said("state.in_the_post", "info"),
	CameBack:  said("state.came_back", "wait"),
	Lost:      said("state.lost", "wait"),
	PostVoid:  {"state.recalled", "post.void", "state.recalled.ask", "bad"},
}

// row is that of a phase. One that a later version has written reads as in progress, and its words say so.
func (p Phase) row() row {
	r, known := phases[p]
	if !known {
		r.words = said("state.unknown", "quiet")
	}
	return r
}

// Known tells whether this version has the phase.
func (p Phase) Known() bool {
	_, known := phases[p]
	return known
}

// Words say a summary to an applicant, and on the page of a dossier.
func (s Summary) Words() Words {
	words := s.worded().words
	if s.Partial && s.Phase == Returned { // release 0.5 reports an unsigned certification so too
		words.Do = Untold.row().words.Do
	}
	return words
}

// ListWords say a summary in the desk's lists.
func (s Summary) ListWords() Words {
	row := s.worded()
	return cmp.Or(row.list, row.words)
}

// worded is the row whose words a summary has. A result that waits for its signature matters more than a step.
func (s Summary) worded() row {
	overtaken := s.Phase.Asked() || s.Phase.WithoutResult()
	if s.Unsigned && !overtaken {
		return Unsigned.row()
	}
	if s.AwaitsDuty() {
		return row{words: said("state.duty", "wait")}
	}
	if words, followed := postWords[s.Post]; followed {
		return row{words: words}
	}
	return s.Phase.row()
}

// Filed tells whether a submission waits to be accepted or refused.
func (p Phase) Filed() bool { return p.row().stage == filed }

// Asked tells whether the applicant is asked to complete the dossier, also after the last day.
func (p Phase) Asked() bool { return p.row().stage == asked }

// InProgress tells whether an office works on the dossier, or is to sign its result.
func (p Phase) InProgress() bool { return p.row().stage == inProgress }

// StepsDone tells whether only the return is left, and perhaps a signature or another result before it.
func (p Phase) StepsDone() bool { return p.ToReturn() || p == Unsigned || p == Recalled }

// ToReturn tells whether the result is signed, and waits at the desk that returns it or is on its way there.
func (p Phase) ToReturn() bool { return p.row().stage == ready }

// HasResult tells whether the result is to be returned, or has been. A rejection is a result too.
func (p Phase) HasResult() bool { return p.ToReturn() || p.row().stage == handedOut }

// Ended tells whether nobody has anything left to do for the dossier.
func (p Phase) Ended() bool { return p.row().stage >= handedOut }

// Failed tells whether the dossier has ended without a result, and goes on nowhere.
func (p Phase) Failed() bool { return p.row().stage == failed }

// WithoutResult tells whether the dossier has ended here without a result. It may go on elsewhere.
func (p Phase) WithoutResult() bool { return p.Failed() || p.Replaced() || p == Closed }

// LacksCertification tells whether a dossier has ended at the counter, and its entries are unsigned or void.
func (p Phase) LacksCertification() bool { return p == Uncertified || p == Void }

// Replaced tells whether the dossier has ended, and goes on under another code.
func (p Phase) Replaced() bool { return p.row().stage == replaced }

// Uncounted tells whether the dossier counts in no statistic: another does in its place.
func (p Phase) Uncounted() bool { return p == ProcedureChanged || p == InError }

package dossier

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

// Status is where a chain stands. It crosses the wire in tracks. Append only.
type Status string

// The statuses.
const (
	StatusSubmitted  Status = "submitted"  // handed in; no chain yet, but where it was handed over
	StatusProcessing Status = "processing" // steps are being worked on
	StatusAccepted   Status = "accepted"   // root: accepted, no step done yet
	StatusWaiting    Status = "waiting"    // root: another office has been asked
	StatusDecided    Status = "decided"    // a decision was made, steps remain
	StatusDone       Status = "done"       // root: only the return remains; see StatusIn
	StatusReturned   Status = "returned"   // root: ended
	StatusRefused    Status = "refused"    // root: not accepted; ended
	StatusRequested  Status = "requested"  // child: asked of the other office, which has not taken it in hand
	StatusReported   Status = "reported"   // child: ended
	StatusSupplement Status = "supplement" // root: the applicant has been asked to complete it; see StatusIn
	StatusStopped    Status = "stopped"    // root: ended without a result
	// StatusResubmitted is a submission that its applicant has completed. To the directory it must be another than
	// submitted, which it takes for older; see StatusIn.
	StatusResubmitted Status = "resubmitted"
)

// Stretch is from one moment to another, Unix milliseconds.
type Stretch struct{ From, To int64 }

// Finished is a step that was done on a chain.
type Finished struct {
	Step    string
	Kind    action.Kind // action.StepDone or action.Decided
	Outcome Outcome     // of a decision
	Results int         // number of files of a decision
}

// State is a chain folded. The zero State is that of a chain that has not begun. Values share no memory that Apply
// changes.
type State struct {
	Chain  digest.Digest
	Head   digest.Digest // ID of the last event
	End    digest.Digest // ID of the event that ended it, zero before
	Length uint64
	Office string   // the one writer
	Origin string   // who accepted, refused or received it: the first writer, but of a submission that was handed over
	Former []string // the writers before it, the first of them first
	// Successor is the office that it was handed over to and that has not taken it; "" for none. As long, nobody writes.
	Successor string
	// Keeper is the office that it was handed to after its end, "" for none. It alone writes, and only to amend it.
	// The chain shows it from its first event on; before that only the two offices know.
	Keeper string
	// AfterLoss is for the next event, if that gives a result: see [Event.AfterLoss]. The chain does not show it.
	AfterLoss int64
	// At orders the states of a chain, and never falls. It is the date of the last event in Unix milliseconds, unless
	// an earlier one is dated ahead of that: then BackAt is. See Dated.
	At, BackAt int64
	EndedAt    int64 // Unix milliseconds, 0 before
	Status     Status

	Procedure   string
	ProcVersion uint32
	Begun       int64  // when Origin did, Unix milliseconds
	Due         int64  // Unix seconds, 0 for a refused submission and while [State.OnItsWay]
	Done        string // id of the last step done, on this chain or by a child; "" for none
	DoneAt      int64  // when it was, or the decision, Unix milliseconds, 0 before
	Outcome     Outcome
	Reason      string // of the last decision, or of the refusal
	DecidedAt   int64  // of the last decision, Unix milliseconds, 0 before
	Results     []Attachment
	Issues      []Issue      // the same, with what has become of them
	Entries     []Registered // in a ministry's register, the last of each step
	Undoable    []Undoable   // the last of them is taken back first
	Steps       []Finished   // on this chain, in their order

	Down []Downtime // when a system was down, and time did not count

	// Of the work with others.
	Children      []Child
	Referrals     []Referral
	Remarks       []Remarked       // on public postings
	PartsReturned map[string]int64 // when the result of a step was handed out early, Unix milliseconds

	// Of a root chain.
	Code        string
	Calendar    uint32
	ArrivedAt   int64           // at the office in charge, where another received it; Unix milliseconds
	Submission  Submission      // its answers are those of now: see Supplements
	Case        *Case           // as it was accepted, or last corrected
	Method      string          // of the return
	Served      bool            // it was finished at the counter, on paper
	Pause       Pause           // what the applicant is asked for now
	LastAsk     digest.Digest   // ID of the last event that asked him
	Partly      []digest.Digest // what LastAsk was before each reply that left something open
	Asks        int             // how often the applicant was asked since the acceptance
	Supplements []Supplement    // what the applicant has supplied since the submission
	Scans       []Scan          // what the office has digitised
	Extended    bool            // the due date was put off
	PutOff      PutOff          // how, where it was
	Stood       []Stretch       // when the clock stood for the applicant or a duty; see Pause for now
	Cause       Cause           // of the end without a result
	Bill        Bill            // what officers have said and recorded of the fee; see Plan.Bill

	FiledWithoutTerms bool // its acceptance has named documents, time limit and fee

	Corrections []Correction // by the office, oldest first; Submission has the values of now
	// SlipFrom is the Seq of the event that last made the slips before it void, 0 for none.
	SlipFrom uint64
	// claimedUnchecked tells that an account which nobody had verified has taken it from a guest or a slip.
	claimedUnchecked bool

	Messages []RecordedMessage // between the applicant and the officers, oldest first

	ChangedTo string // the code of the dossier that has taken its place, under the right procedure
	// ReceivedAgainAs is the code of the right person's dossier, where this one was received in error.
	ReceivedAgainAs string
	// Continuation is where it goes on, of a dossier that has ended as [EnteredElsewhere].
	Continuation Continuation

	Stopping    Stopping
	Reopenings  int
	ResumedAt   int64         // when it was last reopened, or a step taken back; Unix milliseconds
	Choices     int           // how often the delivery was changed
	Collected   Collected     // zero where the applicant took the result at the root's desk
	CollectedIn digest.Digest // ID of that event

	// PaperAt is the office that has the originals, as it was last recorded; "" if it never was. See [PaperTravels].
	PaperAt string
	Mail    Mail // of a result that was returned by post

	lastAct digest.Digest

	// Of a child chain.
	IsChild bool
	Root    digest.Digest
	Request digest.Digest
	First   string
	Last    string

	Asker    digest.Digest // the chain that asked: Root, or another child
	Nests    bool          // it asks other offices for some of its steps
	Question string        // what it is consulted on; it has no steps then
	Opinion  Opinion       // its answer
	Granted  []string      // as in [Child]

	MemoReturned bool // it has ended by sending a memorandum back

	// Wished is what an asked office misses: of a child that was sent back, and of its root until the applicant is asked.
	Wished []Want
}

// Dated is the date of the last event, Unix milliseconds.
func (s State) Dated() int64 { return cmp.Or(s.BackAt, s.At) }

// Ended tells whether nothing can follow but what is about the fee or the papers.
func (s State) Ended() bool { return s.Status.Ended() }

// Ended tells whether a chain with this status has ended.
func (s Status) Ended() bool {
	return s == StatusReturned || s == StatusRefused || s == StatusReported || s == StatusStopped
}

// AcceptedAt is when it was accepted, Unix milliseconds; 0 for a submission that was not.
func (s State) AcceptedAt() int64 {
	if s.Code == "" {
		return 0 // refused, withdrawn or waiting
	}
	if e := s.Submission.Earlier; e != nil {
		return e.Accepted
	}
	return cmp.Or(s.Submission.FirstReceived(), s.Begun)
}

// Holds tells whether an office may go on with the chain: it is the one writer, and has not handed it over.
func (s State) Holds(office string) bool {
	return s.Office == office && s.Successor == "" && s.Keeper == ""
}

// Answers is the office that has the chain, or is about to: the one to ask and to write to.
func (s State) Answers() string { return cmp.Or(s.Successor, s.Keeper, s.Office) }

// ErrChain is wrapped by every error about an event that does not follow from those before it.
var ErrChain = errors.New("event does not follow")

// chainError returns an [ErrChain] that says which rule of a chain is broken.
func chainError(format string, args ...any) error {
	return fmt.Errorf("%s: %w", fmt.Sprintf(format, args...), ErrChain)
}

// Apply folds the next event into the state of its chain. It refuses, with an error that wraps ErrChain or
// ErrMalformed, an event that does not hang on the head, that another office wrote, that goes back in time without
// saying so, or that its kind does not allow here. It does not check signatures: see Verify.
func Apply(s State, e Signed) (State, error) {
	v := e.Event
	if err := follows(s, v); err != nil {
		return s, fmt.Errorf("event %d of chain %s: %w", v.Seq, v.Chain.Short(), err)
	}
	if v.KeptFor != "" {
		if !s.Ended() || v.KeptFor != s.Office {
			return s, chainError("event %d of chain %s: it has not ended at %q", v.Seq, v.Chain.Short(), v.KeptFor)
		}
		s.Keeper = v.Office
	}
	if s.Length == 0 {
		s.Chain, s.Office, s.Origin, s.Begun = v.Chain, v.Office, v.Office, v.At
	}
	next, err := foldEvent(s, e)
	if err != nil {
		return s, fmt.Errorf("event %d of chain %s, kind %d: %w", v.Seq, v.Chain.Short(), v.Kind, err)
	}
	next.AfterLoss = 0
	next.PaperAt = cmp.Or(v.PaperAt, next.PaperAt)
	next.Head, next.Length, next.At, next.BackAt = e.ID(), s.Length+1, v.At, 0
	if isAct(v.Kind) {
		next.lastAct = next.Head
	}
	if v.Back || s.BackAt != 0 && v.At <= s.At {
		next.At, next.BackAt = s.At+1, v.At
	}
	if next.Ended() && !s.Ended() {
		next.End, next.EndedAt = next.Head, v.At
	}
	return next, nil
}

// Replay folds a whole chain.
func Replay(chain []Signed) (State, error) {
	var s State
	for _, e := range chain {
		var err error
		if s, err = Apply(s, e); err != nil {
			return State{}, err
		}
	}
	if s.Length == 0 {
		return State{}, chainError("empty chain")
	}
	return s, nil
}

// follows checks the place of an event behind a state.
func follows(s State, e Event) error {
	switch place := action.Of(e.Kind).Place; {
	case e.Seq != s.Length:
		return chainError("stands at place %d, want %d", e.Seq, s.Length)
	case e.Prev != s.Head:
		return chainError("hangs on %s, the head is %s", e.Prev.Short(), s.Head.Short())
	case e.KeptFor == "" && s.Keeper != "", e.KeptFor != "" && !byKeeper(e.Kind):
		return chainError("a chain that was handed over after its end is only amended, by its keeper")
	case e.Office == "" || s.Length > 0 && e.Office != s.Answers() && e.KeptFor == "":
		return chainError("written by %q, the chain is %q's", e.Office, s.Answers())
	case (e.Kind == action.Taken) != (s.Successor != ""):
		return chainError("a hand-over is followed by its taking, and nothing else is")
	case s.Length > 0 && e.Chain != s.Chain:
		return chainError("of another chain")
	case !inPlace(s, place):
		return chainError("only the first event starts a chain, and a submission is accepted or refused before " +
			"anything else")
	case e.At < s.Dated() && !e.Back:
		return chainError("dated before the event it follows")
	case e.Back && (e.At <= 0 || s.Dated()-e.At <= clocksApart):
		return chainError("it says that the event before is dated ahead, which is not so")
	case s.Ended() && place < action.BeyondEnd:
		return chainError("the chain has ended")
	}
	return nil
}

// inPlace tells whether an event of such a place can stand behind a state.
func inPlace(s State, p action.Place) bool {
	switch begins := p == action.First || p == action.Admission; {
	case s.Length == 0:
		return begins
	case s.Status == StatusSubmitted:
		return p == action.Admission || p == action.UntilEnd || p == action.AnyTime
	default:
		return !begins
	}
}

// take puts the submission of a root chain into the state, if the chain is that of the submission.
func (s State) take(e Signed, r signed.Record) (State, error) {
	sub, err := ReadSubmission(r)
	if err != nil {
		return s, err
	}
	if r.ID() != s.Chain || s.Length == 0 && sub.Office != e.Event.Office {
		return s, chainError("the submission is of another chain or office")
	}
	if s.Length == 0 { // else it is there already, perhaps completed since
		s.Submission, s.Procedure, s.ProcVersion = sub, sub.Procedure, sub.ProcVersion
	}
	s.Origin, s.Begun = e.Event.Office, e.Event.At
	return s, nil
}

func foldAccepted(s State, e Signed, b Accepted) (State, error) {
	c, err := ParseCode(b.Code)
	if err != nil || string(c.Office) != e.Event.Office || c.String() != b.Code {
		return s, chainError("code %q is not the office's", b.Code)
	}
	s.Code, s.Due, s.Calendar, s.Status = b.Code, b.Due, b.Calendar, StatusAccepted
	s.Case = b.Case
	if s, err = s.take(e, b.Submission); err != nil {
		return s, err
	}
	if s, err = s.underTerms(b); err == nil && b.OnArrival && s.Submission.ForAnother() == "" {
		err = chainError("only what is received for another office has no due date")
	}
	return s.Submission.Earlier.resume(s), err
}

func foldSubmitted(s State, e Signed, b Submitted) (State, error) {
	s.Status = StatusSubmitted
	return s.take(e, b.Submission)
}

func foldRefused(s State, e Signed, b Refused) (State, error) {
	s.Reason, s.Status, s.Pause = b.Reason, StatusRefused, Pause{}
	return s.take(e, b.Submission)
}

func foldReceived(s State, _ Signed, b Received) (State, error) {
	s.IsChild, s.Root, s.Request, s.Due = true, b.Root, b.Request, b.Due
	s.First, s.Last, s.Procedure, s.ProcVersion = b.First, b.Last, b.Procedure, b.ProcVersion
	s.Asker, s.Nests, s.Question = cmp.Or(b.Asker, b.Root), b.Nests, b.Question
	s.Status, s.Granted = StatusProcessing, b.Granted
	return s, nil
}

func foldStepDone(s State, e Signed, b StepDone) (State, error) {
	s.Done, s.DoneAt, s.Status = b.Step, e.Event.At, StatusProcessing
	s.Steps = append(slices.Clip(s.Steps), Finished{Step: b.Step, Kind: action.StepDone})
	return s, s.free()
}

func foldDecided(s State, e Signed, b Decided) (State, error) {
	s.DecidedAt, s.DoneAt = e.Event.At, e.Event.At
	s.Done, s.Status, s.Outcome, s.Reason = b.Step, StatusDecided, b.Outcome, b.Reason
	s = s.issued(e, b.Step, b.Results)
	s.Steps = append(slices.Clip(s.Steps), Finished{b.Step, action.Decided, b.Outcome, len(b.Results)})
	return s, s.free()
}

func foldReported(s State, e Signed, _ Reported) (State, error) {
	if !s.IsChild {
		return s, chainError("only a child reports")
	}
	s.Status, s.Wished = StatusReported, nil
	return handedOut(s, everyStep, e.Event.At), allAnswered(s)
}

func foldReturned(s State, e Signed, b Returned) (State, error) {
	if s.IsChild {
		return s, chainError("only the root office returns a result")
	}
	if s.Head != s.CollectedIn { // that was of a part, or of another result
		s.Collected = Collected{}
	}
	s.Status, s.Method = StatusReturned, b.Method
	if b.Method != Electronic {
		s = handedOut(s, everyStep, e.Event.At)
	}
	return s, allAnswered(s)
}

func foldHandedOver(s State, _ Signed, b HandedOver) (State, error) {
	if b.To == s.Office {
		return s, chainError("handed over to the office that has it")
	}
	s.Successor = b.To
	return s, nil
}

func foldTaken(s State, e Signed, b Taken) (State, error) {
	if b.From != s.Office {
		return s, chainError("taken from %q, the chain is %q's", b.From, s.Office)
	}
	s.Former = append(slices.Clip(s.Former), s.Office)
	s.Office, s.Successor = e.Event.Office, ""
	return s, nil
}

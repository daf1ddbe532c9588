package action

import "motcua/directory"

type roles = []directory.Role

const (
	desk       = directory.DeskOfficer
	specialist = directory.Specialist
	signatory  = directory.Signatory
)

// anyChain is every chain that an office works on.
const anyChain = Root | Child | Consultation

// table says of each act who may do it, what it needs of the dossier, which form asks for it, and which letter and
// notice follow. [Entry] explains the columns. The acts stand in the order in which a page offers them.
var table = []Entry{
	{
		Kind: Accepted, Event: "accepted", Name: "accept", On: Submission, Group: Intake, Place: Admission,
		Roles:  roles{desk},
		Needs:  []Need{ClockRuns},
		Letter: "receipt", Notice: "accepted", Portal: true,
	},
	{
		Kind: Refused, Event: "refused", Name: "refuse", On: Submission, Group: Intake, Place: Admission,
		Roles:  roles{desk},
		Letter: "refuse", Notice: "refused", Portal: true,
	},
	{ // It is offered on a request, which has no chain yet.
		Kind: Received, Event: "received", Name: "receive", Group: Route, Place: First,
		Roles: roles{desk, specialist, signatory},
		Form:  Form{Lead: true},
	},
	{
		Kind: StepDone, Event: "step_done", Name: "step", On: Root | Child, Group: Route, Place: InProgress,
		Roles:  roles{specialist, desk, signatory},
		Needs:  []Need{ClockRuns, Admitted, RouteFree, SameProcedure, StepHere, StepInside, CheckStep},
		Lastly: []Need{PostingOver},
		Form:   Form{Fields: []Field{Note}, Text: "note", OfStep: true},
		Detail: StepName,
	},
	{
		Kind: Requested, Event: "requested", Name: "forward", On: Root | Nesting, Group: Route, Place: InProgress,
		Roles: roles{specialist, desk, signatory}, ByNode: true, // finished work, and what was sent back
		Needs:  []Need{ClockRuns, Admitted, MayForward, RouteFree, SameProcedure, StepElsewhere},
		Form:   Form{Fields: []Field{Note}, Text: "note", Lead: true},
		Detail: ToOffice,
	},
	{
		Kind: Decided, Event: "decided", Name: "decide", On: Root | Child, Group: Route, Place: InProgress,
		Roles:  roles{signatory},
		Needs:  []Need{ClockRuns, Admitted, RouteFree, SameProcedure, StepHere, StepInside, DecideStep},
		Form:   Form{Fields: []Field{Decision, Result}, Text: "reason", OfStep: true, Factor: true},
		Letter: "reject", // an approval has its result instead
	},
	{
		Kind: Reported, Event: "reported", Name: "report", On: Child, Group: Route, Place: InProgress,
		Roles: roles{specialist, desk, signatory}, ByNode: true, // once the result is issued
		Needs: []Need{ClockRuns, Admitted, IsChild, HasSteps, NoRequest, SameProcedure, StepsDone},
		Form:  Form{Fields: []Field{Note}, Text: "note", Lead: true},
	},
	{
		Kind: PaperArrived, Event: "paper_arrived", Name: "confirm_arrival", On: Root, Group: Aside, Place: InProgress,
		Roles: roles{desk}, ByNode: true, // where another desk has confirmed it
		Needs:  []Need{Admitted, IsRoot, PaperDue},
		Form:   Form{Fields: []Field{Note}, Text: "note", Lead: true},
		Detail: ToOffice,
	},
	{
		Kind: Returned, Event: "returned", Name: "return", On: Root, Group: Route, Place: InProgress,
		Roles:  roles{desk},
		Needs:  []Need{ClockRuns, Admitted, IsRoot, NoRequest, SameProcedure, StepHere, ReturnStep},
		Form:   Form{Fields: []Field{Delivery, Collector}, Text: "method", Lead: true},
		Notice: "returned",
	},

	{
		Kind: Opined, Event: "opined", Name: "opine", On: Consultation, Group: Route, Place: InProgress,
		Roles: roles{signatory, specialist},
		Needs: []Need{IsChild, IsConsulted, NoRequest},
		Form:  Form{Fields: []Field{Opinion, Enclosure}, Text: "reason", Lead: true},
	},
	{ // The signing queue issues it, together with Requested, Referred or Opined.
		Kind: MemoIssued, Event: "memo_issued", Place: InProgress,
		Roles:  roles{signatory},
		Needs:  []Need{Admitted},
		Detail: ToOffice,
	},
	{
		Kind: PartReturned, Event: "part_returned", Name: "return_part", On: Root, Group: Aside, Place: InProgress,
		Roles: roles{desk},
		Needs: []Need{Admitted, IsRoot, SameProcedure, WorkLeft, PartWaits},
		Form:  Form{Fields: []Field{Part}, Text: "reason", Lead: true},
	},
	{
		Kind: Answered, Event: "answered", Name: "answer", On: anyChain, Group: Aside, Place: InProgress,
		Roles: roles{specialist, desk, signatory},
		Needs: []Need{Admitted, SameProcedure, LetterOut},
		Form:  Form{Fields: []Field{Awaited, Opinion, Enclosure}, Text: "reason", Lead: true},
	},
	{
		Kind: DutySettled, Event: "duty_settled", Name: "settle_duty", On: Root | Child, Group: Aside,
		Place: InProgress,
		Roles: roles{desk, specialist, signatory},
		Needs: []Need{Admitted, SameProcedure, DutyOpen},
		Form:  Form{Fields: []Field{Settlement, Enclosure}, Text: "reason", Lead: true},
	},
	{
		Kind: Served, Event: "served", Name: "serve", On: Root, Group: Aside, Place: InProgress,
		Roles: roles{desk},
		Needs: []Need{ClockRuns, Admitted, IsRoot, NoRequest, SameProcedure, AtOnce},
		Form:  Form{Fields: []Field{Note}, Text: "note", Lead: true},
	},
	{
		Kind: SentBack, Event: "sent_back", Name: "send_back", On: Child, Group: Aside, Place: InProgress,
		Roles: roles{specialist, desk, signatory},
		Needs: []Need{ClockRuns, Admitted, IsChild, NoRequest, SameProcedure, StepLeft},
		Form:  Form{Fields: []Field{Wants, Note}, Text: "note", Lead: true},
	},
	{ // Package ledger says where a memorandum is expected.
		Kind: MemoReturned, Event: "memo_returned", Name: "return_memo", On: Child, Group: Aside, Place: InProgress,
		Roles: roles{specialist, signatory},
		Needs: []Need{Admitted, IsChild, HasSteps, NoRequest, NotStopping, SameProcedure, StepLeft},
		Form:  Form{Fields: []Field{Reason}, Text: "reason", Lead: true},
	},
	{
		Kind: Asked, Event: "asked", Name: "ask", On: Submission | Root, Group: Aside, Place: UntilEnd,
		Roles: roles{specialist, desk, signatory}, Again: roles{signatory},
		Needs:  []Need{IsRoot, ClockRuns, WorkLeft, NotAway},
		Form:   Form{Fields: []Field{Wants, ReplyDay, Ground, Note}, Text: "note", Lead: true},
		Letter: "ask", Notice: "asked", Portal: true,
	},
	{
		Kind: Supplemented, Event: "supplemented", Name: "complete", On: Submission | Root, Group: Aside,
		Place: UntilEnd,
		Roles: roles{desk, signatory}, ByNode: true, // where the applicant replied at a portal
		Needs:  []Need{IsRoot, ReplyAwaited},
		Form:   Form{Fields: []Field{Brought}, Text: "note", Lead: true},
		Notice: "completed", Portal: true,
	},
	{
		Kind: Consulted, Event: "consulted", Name: "consult", On: anyChain, Group: Aside, Place: InProgress,
		Roles:  roles{specialist, signatory},
		Needs:  []Need{ClockRuns, Admitted, NotAway, NotStopping, SameProcedure, WorthAsking, FewAsked},
		Form:   Form{Fields: []Field{Question, Consultees}, Text: "note", Lead: true},
		Detail: ToOffice,
	},
	{
		Kind: Referred, Event: "referred", Name: "refer", On: anyChain, Group: Aside, Place: InProgress,
		Roles: roles{specialist, desk, signatory},
		Needs: []Need{ClockRuns, Admitted, NotAway, NotStopping, SameProcedure, WorthAsking, FewLetters},
		Form:  Form{Fields: []Field{Addressee, Question}, Text: "note", Lead: true},
	},
	{
		Kind: DutyAsked, Event: "duty_asked", Name: "ask_duty", On: Root | Child, Group: Aside, Place: InProgress,
		Roles: roles{specialist, signatory},
		Needs: []Need{ClockRuns, Admitted, RouteFree, SameProcedure, StepHere, WorthAsking, HasDuty, FewDuties},
		Form:  Form{Fields: []Field{Addressee, Question}, Text: "note", Lead: true},
	},
	{
		Kind: Lapsed, Event: "lapsed", Name: "lapse", On: anyChain, Group: Aside, Place: InProgress,
		Roles: roles{specialist, signatory}, ByNode: true, // where silence is consent
		Needs: []Need{Admitted, MayLapse},
		Form:  Form{Fields: []Field{Awaited, OptionalReason}, Text: "reason", Lead: true},
	},
	{
		Kind: Remarked, Event: "remarked", Name: "remark", On: Root | Child, Group: Aside, Place: InProgress,
		Roles: roles{desk, specialist, signatory},
		Needs: []Need{Admitted, SameProcedure, StepHere, IsPosted},
		Form:  Form{Fields: []Field{Remark}, Text: "note", Lead: true},
	},
	{ // Its form is that of Extended.
		Kind: Apologised, Event: "apologised", Place: InProgress,
		Roles:  roles{signatory},
		Needs:  []Need{IsChild, NoDuty, NotExtended},
		Detail: DueDate,
	},
	{ // Its form is that of Scanned.
		Kind: ScanAdded, Event: "scan_added", Place: InProgress,
		Roles: roles{desk, specialist, signatory},
		Needs: []Need{IsChild, SameProcedure},
	},
	{Kind: Rescheduled, Event: "rescheduled", Place: UntilEnd, ByNode: true},
	{Kind: Progressed, Event: "progressed", Place: BeyondEnd, ByNode: true},
	{
		Kind: Extended, Event: "extended", Name: "extend", On: Root, Group: Aside, Place: UntilEnd,
		Roles:  roles{signatory},
		Needs:  []Need{IsRoot, ClockRuns, Admitted, ClockStarted, WorkLeft, NoDuty, NotExtended},
		Form:   Form{Fields: []Field{DueDay, Ground, Reason}, Text: "reason", Lead: true},
		Detail: DueDate, Letter: "extend", Notice: "extended",
	},
	{
		Kind: Stopped, Event: "stopped", Name: "stop", On: Submission | Root, Group: Aside, Place: UntilEnd,
		Roles: roles{desk, signatory}, ByNode: true, // where the applicant withdrew at a portal
		Needs: []Need{IsRoot, Stoppable, NotStopping},
		Form: Form{
			Fields: []Field{Cause, Requester, Ground, OptionalReason}, Text: "reason", Lead: true, Danger: true,
		},
		Letter: "stop", Notice: "stopped", Portal: true,
	},
	{
		Kind: Discontinued, Event: "discontinued", Name: "discontinue", On: Root, Group: Aside, Place: InProgress,
		Roles: roles{signatory}, ByNode: true, // where the stop has waited
		Needs:  []Need{IsRoot, Admitted, WorkLeft, NotStopping},
		Form:   Form{Fields: []Field{StopGround, Reason}, Text: "reason", Lead: true, Danger: true, Factor: true},
		Letter: "discontinue", Notice: "stopped",
	},
	{ // Its form is the counter's, which accepts the right dossier in the same commit.
		Kind: ProcedureChanged, Event: "procedure_changed", Place: InProgress,
		Roles: roles{desk}, ByNode: true,
		Needs: []Need{IsRoot, HasCode, WorkLeft},
	},
	{
		Kind: EndedInError, Event: "ended_in_error", Name: "in_error", On: Root, Group: Aside, Place: InProgress,
		Roles: roles{desk, signatory}, ByNode: true, // where the stop has waited
		Needs:  []Need{IsRoot, HasCode, Stoppable, NotStopping},
		Lastly: []Need{NotOverdue},
		Form:   Form{Fields: []Field{Reason}, Text: "reason", Lead: true, Danger: true},
		Notice: "stopped", Portal: true,
	},
	{ // Its form is the counter's, which accepts the right dossier in the same commit.
		Kind: ReceivedAgain, Event: "received_again", Place: BeyondEnd,
		Roles: roles{desk},
		Needs: []Need{IsRoot, InError},
	},
	{Kind: StopAsked, Event: "stop_asked", Place: InProgress, ByNode: true, Letter: "withdraw"},
	{Kind: StopDeclined, Event: "stop_declined", Place: InProgress, ByNode: true},
	{
		Kind: CalledOff, Event: "called_off", Place: InProgress, ByNode: true,
		Needs: []Need{IsChild, NotStopping},
	},
	{
		Kind: Reopened, Event: "reopened", Name: "reopen", On: Root, Group: Aside, Place: BeyondEnd,
		Roles:  roles{signatory},
		Needs:  []Need{IsRoot, HasCode, NotInError, SameProcedure, WorkEnded},
		Form:   Form{Fields: []Field{ReopenFrom, Reason}, Text: "reason", Lead: true, Factor: true},
		Detail: DueDate, Letter: "reopen", Notice: "reopened",
	},
	{
		Kind: DeliveryChosen, Event: "delivery_chosen", Name: "delivery", On: Submission | Root, Group: Aside,
		Place: UntilEnd,
		Roles: roles{desk}, ByNode: true, // where it was chosen at a portal or at another desk
		Needs: []Need{IsRoot},
		Form:  Form{Fields: []Field{DeliveryChoice}, Text: "address"},
	},
	{
		Kind: Collected, Event: "collected", Place: BeyondEnd,
		Roles: roles{desk}, ByNode: true, // where another desk handed it out
		Needs:  []Need{IsRoot, HasCode},
		Detail: ToOffice,
	},
	{Kind: Mailed, Event: "mailed", Place: BeyondEnd, Roles: roles{desk}, Needs: []Need{IsRoot, SentByPost}},
	{Kind: Delivered, Event: "delivered", Place: BeyondEnd, Roles: roles{desk}, Needs: []Need{IsRoot, SentByPost}},
	{
		Kind: Undelivered, Event: "undelivered", Place: BeyondEnd,
		Roles:  roles{desk},
		Needs:  []Need{IsRoot, SentByPost},
		Notice: "undelivered",
	},
	{
		Kind: Lost, Event: "lost", Place: BeyondEnd,
		Roles:  roles{desk},
		Needs:  []Need{IsRoot, SentByPost},
		Notice: "lost",
	},
	{Kind: StillMailed, Event: "still_mailed", Place: BeyondEnd, Roles: roles{desk}, Needs: []Need{IsRoot, SentByPost}},

	{
		Kind: Scanned, Event: "scanned", Name: "scan", On: Root, Group: Papers, Place: BeyondEnd,
		Roles: roles{desk, specialist, signatory},
		Needs: []Need{IsRoot, HasCode, SameProcedure},
	},
	{
		Kind: Struck, Event: "struck", Name: "strike", On: Root, Group: Papers, Place: BeyondEnd,
		Roles: roles{desk, specialist, signatory},
		Needs: []Need{IsRoot, HasCode},
	},
	{ // An asked office does it through the root, whose node writes the event.
		Kind: Rectified, Event: "rectified", Name: "rectify", On: Submission | Root | Child, Group: Papers,
		Place: AnyTime,
		Roles: roles{desk, specialist, signatory}, ByNode: true,
		Needs:  []Need{Rectifiable},
		Letter: "rectified", Notice: "rectified", Portal: true,
	},
	{
		Kind: CaseCorrected, Event: "case_corrected", Name: "case", On: Root, Group: Aside, Place: UntilEnd,
		Roles:  roles{desk, specialist, signatory},
		Needs:  []Need{IsRoot, ClockRuns, Admitted, ClockStarted, WorkLeft, NoDuty},
		Form:   Form{Fields: []Field{CaseAnswers, Reason}, Text: "reason", Lead: true},
		Detail: DueDate, Letter: "rectified", Notice: "case", Portal: true,
	},
	{
		Kind: SlipRenewed, Event: "slip_renewed", Name: "new_slip", On: Root, Group: Aside, Place: BeyondEnd,
		Roles:  roles{desk},
		Needs:  []Need{IsRoot, HasCode, NotInError},
		Form:   Form{Fields: []Field{Reason, CardSeen}, Text: "reason", Lead: true},
		Letter: "receipt", Portal: true,
	},

	{
		Kind: Registered, Event: "registered", Name: "register", On: Root | Child, Group: Aside, Place: BeyondEnd,
		Roles: roles{specialist, signatory},
		Needs: []Need{Admitted, SameProcedure, EntryDue},
		Form:  Form{Fields: []Field{RegisterEntry, Note}, Text: "note", Lead: true},
	},
	{
		Kind: HandSigned, Event: "hand_signed", Place: BeyondEnd,
		Roles: roles{signatory, desk, specialist, directory.Admin}, // a records clerk may have any of them
		Needs: []Need{Admitted},
	},
	{
		Kind: Corrected, Event: "corrected", Name: "correct", On: Root | Child, Group: Aside, Place: BeyondEnd,
		Roles:  roles{signatory},
		Needs:  []Need{Admitted, Correctable},
		Form:   Form{Fields: []Field{ResultGiven, Reason, Result}, Text: "reason", Lead: true, Factor: true},
		Notice: "amended",
	},
	{
		Kind: Recalled, Event: "recalled", Name: "recall", On: Root | Child, Group: Aside, Place: BeyondEnd,
		Roles:  roles{signatory},
		Needs:  []Need{Admitted, Recallable},
		Form:   Form{Fields: []Field{ResultGiven, Reason}, Text: "reason", Lead: true, Danger: true, Factor: true},
		Letter: "recall", Notice: "amended",
	},
	{
		Kind: StepUndone, Event: "step_undone", Name: "undo_step", On: Root | Child, Group: Aside, Place: InProgress,
		Roles: roles{specialist, desk, signatory},
		Needs: []Need{ClockRuns, Admitted, NoRequest, CheckedLast},
		Form:  Form{Fields: []Field{LastStep, Reason}, Text: "reason", Lead: true},
	},
	{
		Kind: DecisionUndone, Event: "decision_undone", Name: "undo_decision", On: Root | Child, Group: Aside,
		Place:  InProgress,
		Roles:  roles{signatory},
		Needs:  []Need{ClockRuns, Admitted, NoRequest, DecidedLast},
		Form:   Form{Fields: []Field{LastStep, Reason}, Text: "reason", Lead: true, Danger: true, Factor: true},
		Notice: "amended",
	},
	{
		Kind: AmendmentNoted, Event: "amendment_noted", Place: BeyondEnd, ByNode: true,
		Notice: "amended",
	},

	{
		Kind: Paid, Event: "paid", Name: "pay", On: Root, Group: Fee, Place: BeyondEnd,
		Roles: roles{desk}, ByNode: true, // where a bank or the payment platform has given notice
		Needs:  []Need{IsRoot, HasCode, SameProcedure, FeeSaid, FeeLeft, FewPayments},
		Form:   Form{Fields: []Field{Payment}, Text: "number", Lead: true},
		Letter: "paid",
	},
	{
		Kind: Charged, Event: "charged", Name: "charge", On: Root, Group: Fee, Place: BeyondEnd,
		Roles: roles{desk, specialist, signatory}, ByNode: true, // after a correction that has come from elsewhere
		Needs: []Need{IsRoot, HasCode, SameProcedure, HasFees},
		Form:  Form{Fields: []Field{Charges}, Text: "reason", Lead: true},
	},
	{
		Kind: Refunded, Event: "refunded", Name: "refund", On: Root, Group: Fee, Place: BeyondEnd,
		Roles:  roles{desk},
		Needs:  []Need{IsRoot, HasCode, SameProcedure, HasPayment},
		Form:   Form{Fields: []Field{PaymentMade, Reason}, Text: "reason", Lead: true, Danger: true},
		Letter: "refunded", Notice: "refunded",
	},

	{Kind: Submitted, Event: "submitted", Place: First, ByNode: true},
	{
		Kind: Arrived, Event: "arrived", Place: InProgress, ByNode: true,
		Needs:  []Need{Admitted, IsRoot, OpenRequest, OnItsWay},
		Detail: DueDate, Letter: "appoint", Notice: "arrived",
	},
	{
		Kind: Noted, Event: "noted", Place: InProgress, ByNode: true,
		Needs: []Need{Admitted, OpenRequest},
	},
	{
		Kind: Interrupted, Event: "interrupted", Place: InProgress, ByNode: true,
		Needs:  []Need{Admitted, ClockStarted, Unsettled},
		Detail: DueDate, Notice: "extended",
	},
	{
		Kind: Postponed, Event: "postponed", Place: InProgress, ByNode: true,
		Needs:  []Need{Admitted, ClockStarted, Unsettled},
		Detail: DueDate, Notice: "extended",
	},
	{
		Kind: HandedOver, Event: "handed_over", Place: UntilEnd,
		Roles: roles{directory.Admin}, ByNode: true, // once an admin has said so
		Detail: ToOffice,
	},
	{Kind: Revised, Event: "revised", Place: UntilEnd, ByNode: true, Needs: []Need{IsRoot, ClockRuns}, Portal: true},
	{
		Kind: Linked, Event: "linked", Place: AnyTime,
		Roles: roles{desk}, ByNode: true, // where the desk of another office saw the card
		Needs:  []Need{IsRoot},
		Detail: ToOffice,
	},
	{Kind: Taken, Event: "taken", Place: UntilEnd, ByNode: true, Notice: "moved", Portal: true},

	// The node records what was written at a portal or at an asked office. Their forms are those of the thread.
	{Kind: MessageReceived, Event: "message_received", Place: AnyTime, ByNode: true, Needs: []Need{IsRoot}},
	{
		Kind: MessageSent, Event: "message_sent", Place: AnyTime,
		Roles: roles{desk, specialist, signatory}, ByNode: true,
		Needs:  []Need{IsRoot},
		Notice: "message",
	},
	{
		Kind: MessageSettled, Event: "message_settled", Place: AnyTime,
		Roles: roles{desk, specialist, signatory}, ByNode: true,
		Needs: []Need{IsRoot},
	},
}

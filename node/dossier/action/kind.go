package action

// Kind is the kind of an act's event. It is signed and stored. Append only; never reuse a number.
type Kind uint16

// The kinds of events.
const (
	Accepted     Kind = 1  // root: the office takes the dossier, gives code and due date
	Refused      Kind = 2  // root: the office does not take it, and says why; ends the chain
	StepDone     Kind = 3  // a check step is done
	Requested    Kind = 4  // work is asked of another office: a child
	Reported     Kind = 5  // child: the work is done and its result goes up; ends the child chain
	Noted        Kind = 6  // root: a child's report has arrived and been verified
	Decided      Kind = 7  // a decision with its result
	Returned     Kind = 8  // root: the result was handed to the applicant; ends the chain
	Received     Kind = 9  // child: the asked office takes the request in hand
	HandedOver   Kind = 10 // the office, which has closed, hands the chain over: its last event
	Taken        Kind = 11 // the office named there has the chain and goes on with it: its first event
	Submitted    Kind = 12 // root: a submission is entered, to be handed over or completed; it is decided later
	Asked        Kind = 13 // root: the applicant is asked to complete the dossier; the clock stands
	Supplemented Kind = 14 // root: the reply is in; the clock goes on
	Extended     Kind = 15 // root: a later due date, with the reason that the apology gives
	Stopped      Kind = 16 // root: withdrawn, or not completed in time; ends the chain without a result
	SentBack     Kind = 17 // child: the applicant must be asked for something; ends the child chain
	Charged      Kind = 18 // root: what the applicant owes
	Paid         Kind = 19 // root: money was received, with the number of its receipt
	Refunded     Kind = 20 // root: a payment is taken back
	Arrived      Kind = 21 // root: the office in charge has what another counter received; sets the due date
	Served       Kind = 22 // root: done on paper at the counter and handed back; ends the chain
	Linked       Kind = 24 // root: what a counter received goes into the account of the person concerned
	Interrupted  Kind = 80 // the time in which a system was down does not count, by a head's order
	Postponed    Kind = 81 // the due date has fallen on a day that was declared off later
)

// Revised is the kind by which an applicant corrects a submission that nobody has accepted yet.
const Revised Kind = 180

// Registered records the number and file that a ministry's register has given.
const Registered Kind = 190

// HandSigned confirms that the sheet of a result is signed by hand and stamped.
const HandSigned Kind = 350

// MemoIssued records a memorandum or a written opinion to another office.
const MemoIssued Kind = 420

// MemoReturned ends a child chain that sends a memorandum back. Nothing is asked of the applicant.
const MemoReturned Kind = 421

// The kinds of events that follow a result on paper.
const (
	PaperArrived Kind = 430 // root: the desk that returns the result has its original
	Mailed       Kind = 431 // root: the public post has the result, or has given it a tracking number
	Delivered    Kind = 432 // root: the post has delivered it
	Undelivered  Kind = 433 // root: it has come back
	Lost         Kind = 434 // root: the post has lost it
	StillMailed  Kind = 435 // root: the post still has it; the outcome before was wrong
)

// Rectified is the kind by which an office corrects or completes person, contact, answers or papers received.
const Rectified Kind = 340

// CaseCorrected is the kind by which an office gives a dossier another case, with its documents, fees and due date.
const CaseCorrected Kind = 341

// SlipRenewed is the kind by which a desk gives another slip, and makes the earlier ones void.
const SlipRenewed Kind = 343

// ProcedureChanged ends a dossier that is received again under the right procedure.
const ProcedureChanged Kind = 360

// The kinds of events of a dossier that was received for the wrong person.
const (
	EndedInError  Kind = 361 // root: ends the chain, and makes the slip void
	ReceivedAgain Kind = 362 // root: the counter has received the right person's dossier
)

// Rescheduled is the kind by which an asked office takes the due date that a corrected case gives its part.
const Rescheduled Kind = 342

// The kinds of events of the office in charge, where another counter has the root chain.
const (
	Apologised Kind = 415 // child: a later due date, which the root records as Extended
	ScanAdded  Kind = 416 // child: a document, which the root records as Scanned
)

// The kinds of events that record the messages between the applicant and the officers.
const (
	MessageReceived Kind = 400 // root: the applicant has written
	MessageSent     Kind = 401 // root: an officer has written
	MessageSettled  Kind = 402 // root: an officer says that what the applicant wrote needs no answer
)

// The kinds of events that take back what was finished in error.
const (
	StepUndone     Kind = 100 // the last check step is open again
	DecisionUndone Kind = 101 // the last decision is open again, and its result is recalled
)

// The kinds of events about papers.
const (
	Scanned Kind = 25 // root: a paper is digitised, or taken from another dossier of the person
	Struck  Kind = 26 // root: a scan does not belong to the dossier

	Corrected      Kind = 32 // a result is given in the place of an earlier one
	Recalled       Kind = 33 // a result is taken back
	AmendmentNoted Kind = 34 // root: a child has done one of these after its report
)

// The kinds of events about the work with other offices and outside bodies.
const (
	Consulted    Kind = 110 // another office is asked for its opinion: a child
	Opined       Kind = 111 // child: the opinion goes up; ends the child chain
	Referred     Kind = 112 // a letter goes to a body outside the federation
	Answered     Kind = 113 // its answer is typed or scanned in
	Lapsed       Kind = 114 // an answer is waited for no longer; silence is consent where the law says so
	DutyAsked    Kind = 115 // a letter asks the tax office to set a financial duty; the clock stands
	DutySettled  Kind = 116 // the duty is met; the clock goes on
	Progressed   Kind = 117 // news of a child that is not its report
	PartReturned Kind = 118 // root: one of several results is handed out early
	Remarked     Kind = 119 // somebody has objected to what is posted in public
)

// The kinds of events that stop and reopen a dossier, and return its result anywhere.
const (
	Reopened       Kind = 130 // root: what was stopped, rejected or returned goes on
	Discontinued   Kind = 131 // root: stopped on the office's own grounds, or after StopAsked; ends the chain
	StopAsked      Kind = 132 // a stop waits for the offices that have a part
	CalledOff      Kind = 133 // child: its dossier is being stopped; ends the child chain
	StopDeclined   Kind = 134 // a decision came before the stop
	DeliveryChosen Kind = 135 // root: where and how the result is to be returned
	Collected      Kind = 136 // root: who took the result, where, and by what right
)

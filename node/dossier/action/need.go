package action

// Need is something that must hold for an act. Package dossier checks it, and has the rule that refuses the act.
// No entry lists what all acts need: that the office holds the chain, and that the event has its [Place] there.
type Need string

// Needs of the chain.
const (
	IsRoot        Need = "it is a root chain"
	IsChild       Need = "it is a child chain"
	Admitted      Need = "it is no submission that waits"
	HasCode       Need = "it was accepted"
	ClockRuns     Need = "it does not wait for the applicant"
	ReplyAwaited  Need = "it waits for the applicant, or a late reply arrives from a portal"
	NoRequest     Need = "it waits for no other office or outside body"
	OpenRequest   Need = "it waits for another office"
	SameProcedure Need = "the plan is of its procedure and version"
	WorkLeft      Need = "more than the return is left"
	Unsettled     Need = "more than the return is left, or its result is unsigned"
	Stoppable     Need = "it waits for the applicant, or is undecided"
	NotStopping   Need = "no stop waits for another office"
	WorkEnded     Need = "it has ended, or only the return is left"
	NotExtended   Need = "the due date was never put off"
	OnItsWay      Need = "it was received for another office, and has not arrived there"
	ClockStarted  Need = "it has a due date"
	Rectifiable   Need = "it is no consultation, and has not ended unless a signatory acts"
	NotInError    Need = "it was not received for the wrong person"
	InError       Need = "it was received for the wrong person, and not again for the right one"
	NotOverdue    Need = "its due date has not passed, unless a signatory acts"
	AtOnce        Need = "it is work that the counter which received it finishes by itself"
)

// Needs of the route. Those about the step at hand also need that a step is left.
const (
	StepsDone     Need = "no step is left"
	StepLeft      Need = "a step is left"
	StepHere      Need = "the step is this office's"
	StepElsewhere Need = "the step is another office's"
	CheckStep     Need = "the step is a check"
	DecideStep    Need = "the step is a decision"
	ReturnStep    Need = "the step is the return"
	PostingOver   Need = "the step's public posting has lasted its time"
)

// Needs of the work with other offices and outside bodies.
const (
	RouteFree   Need = "the step at hand waits for nobody"
	NotAway     Need = "the dossier as a whole is with no other office"
	MayForward  Need = "it is a root chain, or a child that was asked to pass steps on"
	IsConsulted Need = "it was asked for an opinion"
	HasSteps    Need = "it was not asked for an opinion"
	StepInside  Need = "the step is no outside body's"
	WorthAsking Need = "it has still to check, decide or give its opinion"
	FewAsked    Need = "it has room for another question"
	FewLetters  Need = "it has room for another letter, or the route calls for one"
	FewDuties   Need = "it has room for another duty, or the route calls for one"
	LetterOut   Need = "a letter to an outside body has no answer"
	MayLapse    Need = "it waits for an opinion or an outside body"
	HasDuty     Need = "the tax office may be asked"
	NoDuty      Need = "the clock stands for no financial duty, here or below"
	DutyOpen    Need = "its clock stands for a financial duty"
	PartWaits   Need = "a partial result is ready and not handed out"
	IsPosted    Need = "the step is a public posting"
)

// Needs of the results.
const (
	Correctable Need = "it has given a result that no other has replaced"
	EntryDue    Need = "the decision that a ministry's register issues is this office's, and is ahead or holds"
	Recallable  Need = "it has given a result that holds"
	PaperDue    Need = "a result could be handed out, but its original is on its way"
	SentByPost  Need = "its result was returned by post"
)

// Needs of the bill.
const (
	HasFees     Need = "the procedure has a fee"
	FeeSaid     Need = "what is owed is known"
	FeeLeft     Need = "something is left to pay"
	FewPayments Need = "the bill has room for a payment"
	HasPayment  Need = "a payment stands"
)

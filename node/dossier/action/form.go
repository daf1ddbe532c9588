package action

// Form is what the page of an act asks for. The acts of [Intake] have no page of their own, and so no Form.
type Form struct {
	Fields []Field
	// Text is the name of the control with the person's own words. A text that the rules refuse is said beside it.
	Text   string
	Lead   bool // a sentence stands above the fields
	OfStep bool // the heading names the step at hand
	Danger bool // the button warns
	Factor bool // it binds the office: who has a second factor is asked for it again after a while
}

// Field is one question of a form, or several that belong together. Package web shows and reads it.
type Field string

// The fields of stopping, reopening and returning.
const (
	StopGround     Field = "stop ground"
	ReopenFrom     Field = "reopen from"
	DeliveryChoice Field = "delivery choice" // method, desk and address
	Collector      Field = "collector"       // who takes a result, and by what right
)

// The other fields.
const (
	Note           Field = "note"            // optional; its control is "note"
	Reason         Field = "reason"          // the applicant reads it; its control is "reason"
	OptionalReason Field = "optional reason" // the same, and may be empty
	CardSeen       Field = "card seen"       // a tick, where nobody has checked the applicant
	Ground         Field = "ground"          // one of the standard reasons of its letter
	Requester      Field = "requester"       // who asks for it, if not the applicant
	Decision       Field = "decision"        // outcome and reason
	Result         Field = "result"          // a file, or what is to be signed
	RegisterEntry  Field = "register entry"  // number, volume, day and file from a ministry's register
	ResultGiven    Field = "result given"    // one that this chain has given
	Delivery       Field = "delivery"        // how a result is returned, and why before the fee is settled
	Wants          Field = "wants"           // what is missing or wrong
	ReplyDay       Field = "reply day"       // the last day for the applicant
	Brought        Field = "brought"         // the answers and papers that were asked for, and a note
	CaseAnswers    Field = "case answers"
	DueDay         Field = "due day"
	Cause          Field = "cause"   // of an end without a result
	Charges        Field = "charges" // an amount for each fee, and the reason for a relief
	Payment        Field = "payment" // amount, means and receipt
	PaymentMade    Field = "payment made"
)

// The fields of the work with other offices and outside bodies.
const (
	Question   Field = "question"   // its control is "note"
	Consultees Field = "consultees" // offices, each with its day
	Addressee  Field = "addressee"  // an outside body, and its day
	Awaited    Field = "awaited"    // one of those whose answer is expected
	Opinion    Field = "opinion"    // verdict, words and number; of a tax notice the amount
	Settlement Field = "settlement" // how a financial duty has ended, and what shows it
	Enclosure  Field = "enclosure"  // a file, optional
	Part       Field = "part"       // a partial result, how it is handed out, and to whom
	Remark     Field = "remark"     // its control is "note"
)

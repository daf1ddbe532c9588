package overview

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/status"
)

// Overview is a dossier as its applicant may see it, at the office that answers for it or at any other.
type Overview struct {
	Version     uint8             `cbor:"1,keyasint"` // 1
	Chain       digest.Digest     `cbor:"2,keyasint"`
	Code        string            `cbor:"3,keyasint,omitempty"` // "" before acceptance
	Alias       string            `cbor:"4,keyasint"`           // submission code
	Status      dossier.Status    `cbor:"5,keyasint"`
	ProcCode    string            `cbor:"6,keyasint"`
	ProcVersion uint32            `cbor:"7,keyasint"`
	Office      Ref               `cbor:"8,keyasint"`  // answers to the applicant
	Holder      Ref               `cbor:"9,keyasint"`  // works on it
	Portal      Ref               `cbor:"10,keyasint"` // where it was handed in
	Applicant   dossier.Applicant `cbor:"11,keyasint"`
	Answers     []byte            `cbor:"12,keyasint"` // JSON object, for the procedure's form
	Submitted   Millis            `cbor:"13,keyasint"`
	Accepted    Millis            `cbor:"14,keyasint,omitempty"`
	Due         Seconds           `cbor:"15,keyasint,omitempty"`
	Decided     Millis            `cbor:"16,keyasint,omitempty"`
	Returned    Millis            `cbor:"17,keyasint,omitempty"`
	Outcome     dossier.Outcome   `cbor:"18,keyasint,omitempty"`
	Reason      string            `cbor:"19,keyasint,omitempty"`
	Papers      []File            `cbor:"20,keyasint"`
	Results     []File            `cbor:"21,keyasint"`
	Steps       []Step            `cbor:"22,keyasint"` // by the route
	History     []Event           `cbor:"23,keyasint"`
	LookLog     []Look            `cbor:"24,keyasint"`
	Written     Millis            `cbor:"25,keyasint"`           // up to when the sheet is known to be true
	Ask         Ask               `cbor:"26,keyasint,omitzero"`  // zero for nothing
	Cause       dossier.Cause     `cbor:"27,keyasint,omitempty"` // of an end without a result

	Exchanges []Exchange   `cbor:"110,keyasint,omitempty"`
	Parts     []Part       `cbor:"111,keyasint,omitempty"`
	Duty      dossier.Duty `cbor:"112,keyasint,omitzero"` // for which the clock stands

	// Bill is what it costs, nil where nothing does, and FeeAccount where to transfer it, as the office that answers
	// for it says.
	Bill       *dossier.Bill   `cbor:"28,keyasint,omitempty"`
	FeeAccount *vietqr.Account `cbor:"29,keyasint,omitempty"`
	Intake     *dossier.Intake `cbor:"30,keyasint,omitempty"` // of what a counter received
	Arrived    Millis          `cbor:"31,keyasint,omitempty"` // at the office in charge, where another received it

	Delivery dossier.Delivery `cbor:"130,keyasint,omitzero"` // as chosen; see its method Wished

	Filer  *dossier.Filer   `cbor:"170,keyasint,omitempty"` // of what was filed online for another
	Reused []dossier.Reused `cbor:"171,keyasint,omitempty"`

	Earlier *dossier.Earlier `cbor:"205,keyasint,omitempty"` // of what was moved in

	Corrections []dossier.Correction `cbor:"340,keyasint,omitempty"` // by the office, oldest first

	// The codes of the dossiers before and after a change of procedure.
	ChangedFrom string `cbor:"360,keyasint,omitempty"`
	ChangedTo   string `cbor:"361,keyasint,omitempty"`

	Messages []Message `cbor:"400,keyasint,omitempty"`

	Chosen map[string]string `cbor:"500,keyasint,omitempty"` // about the case, as it was filed
	Case   *dossier.Case     `cbor:"501,keyasint,omitempty"` // of an accepted dossier

	// Exact is as in a [status.Record]. Ask [Overview.Summary].
	Exact *status.Summary `cbor:"610,keyasint,omitempty"`

	Local *localterms.Entry `cbor:"980,keyasint,omitempty"` // the procedure, where the office has entered it

	InCharge string `cbor:"990,keyasint,omitempty"` // as in a submission

	Checked dossier.Checker `cbor:"1260,keyasint,omitempty"` // as in a submission; ask CheckedBy

	FiledWithoutTerms bool `cbor:"-"` // as in the state; it does not travel, since release 0.6 refuses unknown keys
}

// ForAnother is [dossier.Submission.ForAnother].
func (s *Overview) ForAnother() string {
	return dossier.Submission{Intake: s.Intake, InCharge: s.InCharge}.ForAnother()
}

// Summary says where the dossier stands, without what the books of certification say: those speak through the Steps.
func (s *Overview) Summary() status.Summary { return status.FromRecord(s.record()) }

// PutSummary makes the sheet tell a summary. It comes after Holder, Due, Ask and Reason are set.
func (s *Overview) PutSummary(summary status.Summary) {
	s.Status = summary.Code
	s.Exact = s.record().Beyond(summary)
}

func (s *Overview) record() status.Record {
	ending := dossier.State{Status: s.Status, Cause: s.Cause, Reason: s.Reason}
	r := status.Record{
		Code: s.Status, Office: string(s.Office.Code), Holder: string(s.Holder.Code),
		Due: int64(cmp.Or(s.Ask.Until, s.Due)), ChangedTo: s.ChangedTo, GoesOn: ending.GoesOn(), Exact: s.Exact,
	}

	for _, step := range s.Steps {
		if step.State == StepSent {
			r.Body = cmp.Or(r.Body, step.Body)
		}
	}
	return r
}

// Details are what an office can correct, as they are now.
func (s Overview) Details() dossier.Details {
	return dossier.DetailsOf(dossier.Submission{
		Applicant: s.Applicant, Answers: s.Answers, Intake: s.Intake, Filer: s.Filer,
	}, s.Corrections)
}

// Ask is what the applicant is asked for. The clock stands meanwhile.
type Ask struct {
	ID    digest.Digest  `cbor:"1,keyasint"` // of the event
	Since Millis         `cbor:"2,keyasint"`
	Until Seconds        `cbor:"3,keyasint"`
	Wants []dossier.Want `cbor:"4,keyasint"`
	Note  string         `cbor:"5,keyasint,omitempty"`
}

// CheckedBy is [dossier.Submission.CheckedBy].
func (s *Overview) CheckedBy() dossier.Checker {
	return dossier.Submission{Applicant: s.Applicant, Intake: s.Intake, Checked: s.Checked}.CheckedBy()
}

// OfSubmission is the sheet of a submission that is no dossier yet.
func OfSubmission(id digest.Digest, s dossier.Submission) Overview {
	return Overview{
		Version: 1, Chain: id, Alias: s.Code, Status: dossier.StatusSubmitted,
		ProcCode: s.Procedure, ProcVersion: s.ProcVersion,
		Office: RefTo(s.Office), Holder: RefTo(s.Office), Portal: RefTo(s.Portal),
		Applicant: s.Applicant, Answers: s.Answers, Papers: Files(s.Attachments), Delivery: s.Delivery,
		Filer: s.Filer, Reused: s.Reused, Earlier: s.Earlier, Chosen: s.Chosen, Local: s.Local,
		Submitted: Millis(s.At), Written: Millis(s.At), Intake: s.Intake, InCharge: s.InCharge, Checked: s.Checked,
	}
}

// Of is the sheet of a root chain that replays to s, with the chains of the offices that it asked. The caller adds
// what it has from its ledger: Holder, Results, LookLog, Bill and FeeAccount.
func Of(s dossier.State, pl dossier.Plan, chain []dossier.Signed, kids map[digest.Digest][]dossier.Signed) Overview {
	out := OfSubmission(s.Chain, s.Submission)
	out.Code, out.Office, out.Written = s.Code, RefTo(s.Office), Millis(s.Dated())
	out.Accepted, out.Due, out.Decided = Millis(s.AcceptedAt()), Seconds(s.Due), Millis(s.DecidedAt)
	out.Outcome, out.Reason, out.Cause, out.Arrived = s.Outcome, s.Reason, s.Cause, Millis(s.ArrivedAt)
	out.Corrections, out.Messages = s.Corrections, Messages(s)
	out.Case = s.Case
	out.FiledWithoutTerms = s.FiledWithoutTerms
	out.ChangedTo = s.ChangedTo
	if c := s.Submission.Changed; c != nil {
		out.ChangedFrom = c.Code
	}
	if out.Earlier != nil || out.ChangedFrom != "" {
		out.Submitted = out.Accepted
	}
	if status.Ending(&s) == status.Returned {
		out.Returned = Millis(s.EndedAt)
	}
	if p := s.Pause; s.Paused() {
		out.Ask = Ask{ID: p.Ask, Since: Millis(p.At), Until: Seconds(p.Until), Wants: p.Wants, Note: p.Note}
	}
	for _, v := range s.Supplements {
		for _, f := range Files(v.Attachments) {
			f.Added = Millis(v.At)
			out.Papers = append(out.Papers, f)
		}
	}
	out.Papers = append(out.Papers, Scans(s)...)
	out.Steps, out.History = stepsOf(s, pl, doneSteps(pl, chain, kids)), historyOf(chain, kids)
	states := statesOf(s, kids)
	out.Exchanges, out.Duty = exchangesOf(states), dossier.OpenDuty(s)
	markOutside(out.Steps, pl, states)
	out.PutSummary(status.OfChain(&s, &pl))
	return out
}

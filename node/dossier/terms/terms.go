// Package terms says what a procedure demands and promises in one situation: documents, time limit, fees, ways of
// delivery and the persons concerned. It is pure. Portal, counter, slip, warnings, till, return, API and the editor's
// preview all ask [Of], or for prices alone [FeesOf] and [OfDossier].
//
// A case is the answers to a few questions. The form answers those that it asks anyway. Where a question stays open,
// the procedure's own entry holds, so nothing is refused for the lack of a case.
//
// The acceptance records what case and place select, as a [dossier.Case]. From then on that record counts, and not the
// tables.
package terms

import (
	"cmp"
	"maps"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
)

// Situation is what is known of a dossier, a draft or a visitor. Only Day is needed.
type Situation struct {
	Day     directory.Date // of filing
	FeeDay  directory.Date // whose rates hold; "" for Day
	Channel dossier.Channel
	Office  string         // in charge
	Chosen  wizard.Answers // what somebody has answered about the case
	Answers []byte         // of the form, complete or not
	Filer   *dossier.Filer
	// Unchecked says that nobody has checked who the applicant is.
	Unchecked bool

	// Accepted says that Kept counts in the place of Chosen, also where it is nil.
	Accepted bool
	Kept     *dossier.Case

	FiledWithoutTerms bool
}

// Filed is the situation of a submission that nobody has accepted.
func Filed(s dossier.Submission) Situation {
	return Situation{
		Day:     directory.DateOf(time.UnixMilli(s.At)),
		FeeDay:  s.FeeDay(),
		Channel: s.Channel(),
		Office:  cmp.Or(s.ForAnother(), s.Office),
		Chosen:  s.Chosen,
		Answers: s.Answers,
		Filer:   s.Filer,

		Unchecked: s.CheckedBy() == dossier.Nobody,
		// Another system has accepted a migrated dossier, without a case.
		Accepted: s.Earlier != nil,
	}
}

// Recorded is the situation of a root chain.
func Recorded(root dossier.State) Situation {
	s := Filed(root.Submission)
	s.FiledWithoutTerms = root.FiledWithoutTerms
	s.Unchecked = s.Unchecked && !root.WasReturnedWithoutCard() // by a release up to 0.7, perhaps by post
	if root.Code != "" {
		s.Accepted, s.Kept = true, root.Case
	}
	return s
}

// Corrected is the situation of a root chain if its case is selected again, with some other answers.
func Corrected(root dossier.State, chosen wizard.Answers) Situation {
	s := Filed(root.Submission)
	s.Accepted, s.Chosen = false, chosenIn(root.Case)
	maps.Copy(s.Chosen, chosen)
	return s
}

// Terms are what a procedure demands and promises in one situation.
type Terms struct {
	// Procedure is adjusted for filer and case. Its Limit is the time limit.
	Procedure directory.Procedure
	// Case is what an acceptance records, or has recorded. It is nil where nothing is selected.
	Case      *dossier.Case
	HasCases  bool // a question or the place selects something
	Questions []Question
	Documents []Document // without those of other cases

	// Fees are before any relief. Pricing is what they depend on: see [Terms.FeesFor].
	Fees    tariff.Proposal
	Pricing tariff.Case

	Delivery Delivery

	tariffs tariff.Book
}

// Of returns the terms of a procedure in a situation.
func Of(d Definition, s Situation) Terms {
	answers := d.read(s)
	selected, chosen := d.selectCase(s, answers)

	t := d.price(s, selected)
	t.Procedure = Adjust(d.Procedure, s.Filer, selected)
	t.HasCases = len(d.Questions)+len(d.Rules.Longer) > 0
	t.Questions = d.ask(chosen, answers)
	t.Documents = d.documents(t, s, answers)
	t.Delivery = d.delivery()
	t.Delivery.AgainstCard = s.Unchecked && !d.Card.ToFiler
	return t
}

// Adjust returns a procedure of the catalogue with the documents and the time limit of a filer and a case. Either may
// be nil.
func Adjust(p directory.Procedure, filer *dossier.Filer, c *dossier.Case) directory.Procedure {
	return c.Adjust(filer.Adjust(p))
}

// selectCase returns the case of a situation, with the answers that have selected it.
func (d Definition) selectCase(s Situation, answers *formAnswers) (*dossier.Case, wizard.Answers) {
	if s.Accepted {
		return s.Kept, chosenIn(s.Kept)
	}

	chosen := d.choose(s.Chosen, answers)
	return d.caseOf(chosen, d.longerIn(s.Office, chosen[Plot], answers)), chosen
}

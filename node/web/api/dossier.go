package api

import (
	"encoding/json"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/account/apikey"
	"motcua/node/casework/query"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/overview"
)

func (s *service) addDossiers() {
	add(s, operation{
		ID: "listDossiers", Route: "GET /dossiers", Summary: "Search dossiers, or take a list of work",
		Doc: "A list of the desk begins with what is due first. Without one, the last changed comes first. " +
			"A dossier that changes while you page may move past your cursor: follow the events to miss none.",
	}, s.listDossiers)
	add(s, operation{
		ID: "getDossier", Route: "GET /dossiers/{id}", Summary: "Read a dossier, and what may be done with it",
		Doc: "The applicant sees this access with the key's name and purpose. " +
			"Personal data that the key does not see is left out.",
	}, s.getDossier)
	add(s, operation{
		ID: "getState", Route: "GET /dossiers/{id}/state", Summary: "Where a dossier stands, without personal data",
	}, s.getState)
}

type dossierDetail struct {
	state
	SubmissionCode string    `json:"submission_code"`
	AsOf           time.Time `json:"as_of" doc:"Earlier than now where this node has only a copy."`
	Channel        string    `json:"channel" doc:"online, in_person, postal or assisted."`
	Submitted      time.Time `json:"submitted"`
	Accepted       time.Time `json:"accepted,omitzero"`
	Decided        time.Time `json:"decided,omitzero"`
	Returned       time.Time `json:"returned,omitzero"`
	Outcome        string    `json:"outcome,omitempty" doc:"approved or rejected."`
	Reason         string    `json:"reason,omitempty" doc:"Of the decision or refusal."`

	ChangedFrom string `json:"changed_from,omitempty" doc:"The code that it had under a wrong procedure."`

	CheckedBy string `json:"applicant_checked_by" doc:"national_sign_in, clerk or nobody."`

	Terms    *caseTerms     `json:"terms,omitempty" doc:"Of its case, for a key that sees the answers."`
	Delivery deliveryChoice `json:"delivery,omitzero" doc:"How the result is to be returned."`

	Applicant person          `json:"applicant,omitzero" doc:"The person concerned."`
	Filer     person          `json:"filer,omitzero" doc:"Who handed it in for that person."`
	Answers   json.RawMessage `json:"answers,omitempty" doc:"By the procedure's form. A form on paper may have none."`
	Papers    []dossierFile   `json:"papers"`
	Results   []dossierFile   `json:"results"`

	Received    []received   `json:"received,omitempty" doc:"The documents that an officer has received on paper."`
	Corrections []correction `json:"corrections,omitempty" doc:"Oldest first. All other members are as corrected."`
	Sent        *correction  `json:"correction_sent,omitempty" doc:"By this office; the root has not recorded it."`

	Wants      []want    `json:"wants,omitempty" doc:"What the applicant is asked for, or an asked office misses."`
	ReplyUntil time.Time `json:"reply_until,omitzero"`
	Bill       *bill     `json:"bill,omitempty"`

	Entries []registerEntry `json:"register_entries,omitempty" doc:"In ministries' registers."`

	Certifications []certificationLine `json:"certifications,omitempty" doc:"Its numbers in this office's books."`

	Exchanges []exchange      `json:"exchanges,omitempty" doc:"Consultations, and letters to outside bodies."`
	Parts     []partialResult `json:"partial_results,omitempty"`

	Warned []warningRecord `json:"warning_records,omitempty" doc:"The warnings that it had at this office's actions."`

	Steps   []stepState   `json:"steps"`
	History []historyLine `json:"history"`
	Allowed []string      `json:"allowed" doc:"The actions that this key may do now: POST /dossiers/{id}/ACTION."`
}

type person struct {
	Name     string `json:"name" min:"1" max:"600"`
	Identity string `json:"identity,omitempty" doc:"Personal identification number, tax code or passport."`
	Phone    string `json:"phone,omitempty"`
	Email    string `json:"email,omitempty"`
	Address  string `json:"address,omitempty" max:"600"`
}

type dossierFile struct {
	ID          digest.Digest `json:"id"`
	Name        string        `json:"name,omitempty"`
	MediaType   string        `json:"media_type"`
	Size        int64         `json:"size" doc:"Bytes."`
	Requirement string        `json:"requirement,omitempty"`
	Added       time.Time     `json:"added,omitzero" doc:"When it came, if after the submission."`
	Here        bool          `json:"available" doc:"Its bytes are on this node."`
	Scan        *scanFacts    `json:"scan,omitempty" doc:"Of a document that the office has digitised."`
	Reference   string        `json:"reference,omitempty" doc:"Of a result. Events have it as result and amends."`
	Paper       string        `json:"paper,omitempty" doc:"Of a result whose original is on paper: print, scan, or a valid copy."`
	Amended     *amendment    `json:"amended,omitempty" doc:"Of a result that does not hold any more."`
}

// want converts to and from dossier.Want.
type want struct {
	Requirement string `json:"requirement,omitempty" doc:"A document of the procedure. Give this, field or title."`
	Field       string `json:"field,omitempty" doc:"An answer of the form."`
	Title       string `json:"title,omitempty" doc:"Another document."`
	Reason      string `json:"reason" doc:"What is wrong, and how to fix it."`
}

type bill struct {
	Said     bool      `json:"charged" doc:"False while nobody has said what is owed."`
	Total    uint64    `json:"total" doc:"Đồng, like all amounts."`
	Owed     uint64    `json:"owed"`
	Payments []payment `json:"payments"`
	Items    []feeLine `json:"items" doc:"What was charged."`
	Proposed []feeLine `json:"proposed" doc:"By the rates of the day of filing, without reliefs."`
}

type feeLine struct {
	Fee    int    `json:"fee" doc:"Its place among the fees of the procedure, from 0."`
	Amount uint64 `json:"amount"`
	Open   bool   `json:"open,omitempty" doc:"The office chooses this fee, or works its amount out."`
}

type payment struct {
	ID       digest.Digest `json:"id"`
	Amount   uint64        `json:"amount"`
	Receipt  string        `json:"receipt"`
	At       time.Time     `json:"at"`
	Refunded time.Time     `json:"refunded,omitzero"`
}

type stepState struct {
	ID     string               `json:"id"`
	Name   directory.Text       `json:"name"`
	Kind   directory.StepKind   `json:"kind" doc:"check, decide or return."`
	Office directory.OfficeCode `json:"office"`
	State  overview.StepState   `json:"state" doc:"done, current, sent, ahead or skipped."`
	At     time.Time            `json:"at,omitzero"`

	Unknown bool `json:"unknown,omitempty" doc:"Its state is old: another office may have done it since."`
}

type historyLine struct {
	Event  string               `json:"event" doc:"Such as accepted, step_done, decided."`
	At     time.Time            `json:"at"`
	Office directory.OfficeCode `json:"office"`
	Role   string               `json:"role"`
	Actor  string               `json:"actor,omitempty"`
	For    string               `json:"on_behalf_of,omitempty"`
	Step   string               `json:"step,omitempty"`
	Note   string               `json:"note,omitempty"`
}

// The names of stored numbers.
var (
	outcomes = map[dossier.Outcome]string{dossier.Approved: "approved", dossier.Rejected: "rejected"}
	causes   = map[dossier.Cause]string{dossier.Withdrawn: "withdrawn", dossier.Unanswered: "unanswered"}
	means    = map[dossier.Means]string{dossier.Cash: "cash", dossier.Transfer: "transfer"}
	channels = map[dossier.Channel]string{
		dossier.Online: "online", dossier.InPerson: "in_person", dossier.Postal: "postal", dossier.Assisted: "assisted",
	}
	authorities = map[dossier.AuthorityKind]string{
		dossier.Authorised: "authorised", dossier.Related: "related", dossier.Representing: "representing",
	}
)

// numberOf is the number of a name, zero for none.
func numberOf[N comparable](names map[N]string, name string) (zero N) {
	for n := range names {
		if names[n] == name {
			return n
		}
	}
	return zero
}

// name is a person's name if the key sees names, else "".
func (c *call) name(s string) string {
	if c.key.Sees(apikey.PersonalName) {
		return s
	}
	return ""
}

// private is a text if the key sees all personal data, else "". Whatever people have typed goes through it.
func (c *call) private(s string) string {
	if c.key.Sees(apikey.PersonalAll) {
		return s
	}
	return ""
}

// each converts a list. JSON writes an empty result as [].
func each[From, To any](list []From, convert func(From) To) []To {
	out := make([]To, len(list))
	for i, v := range list {
		out[i] = convert(v)
	}
	return out
}

func (s *service) getDossier(c *call, in dossierPath) (dossierDetail, error) {
	if waiting, found, err := s.atCentre(c, in.ID); err != nil {
		return dossierDetail{}, err
	} else if found {
		return s.waitingDetail(c, waiting)
	}

	row, err := s.find(c, in.ID)
	if err != nil {
		return dossierDetail{}, err
	}
	v, err := s.office.Desk.Dossier(c.ctx, s.reader(c), row.Chain)
	if err != nil {
		return dossierDetail{}, err
	}
	out := c.detailOf(v)
	for i := 0; v.Bill != nil && i < len(v.Bill.Payments); i++ { // a provider's numbers come after the event
		out.Bill.Payments[i].Receipt = s.office.Till.Numbered(v.Bill.Payments[i]).Receipt()
	}
	out.state = s.stateOf(row)
	out.Warnings = each(warnings.Of(c.ctx, &s.office.Ledger, s.reader(c), row.Chain), c.warningOf)
	records, err := warnings.Records(s.office.Store, row.Chain)
	if err != nil {
		return out, err
	}
	out.Warned = each(records, c.warningRecordOf)
	out.Received, out.Corrections = each(v.Details().Papers, c.receivedOf), c.correctionsOf(v)
	if out.Sent, err = s.sentCorrection(c, v); err != nil {
		return out, err
	}
	if out.Certifications, err = s.certificationsOf(c, row.Chain); err != nil {
		return out, err
	}
	for _, a := range v.Allowed {
		if a.Why == nil && s.paths[actPath(a.Kind)] != nil {
			out.Allowed = append(out.Allowed, action.Of(a.Kind).Name)
		}
	}
	if !v.Status.Ended() && s.mayPropose(c, row) {
		out.Allowed = append(out.Allowed, proposeName)
	}
	return out, nil
}

func (c *call) detailOf(v query.Dossier) dossierDetail {
	out := dossierDetail{
		SubmissionCode: v.Alias, AsOf: local(v.AsOf), Channel: channels[dossier.Online],
		Submitted: local(v.Submitted.Time()), Accepted: local(v.Accepted.Time()), Decided: local(v.Decided.Time()),
		Returned: local(v.Returned.Time()), Outcome: outcomes[v.Outcome], Reason: c.private(v.Reason),
		Applicant: c.personOf(v.Applicant), Answers: json.RawMessage(c.private(string(v.Answers))),
		Delivery: c.deliveryOf(v), Entries: each(v.Entries, c.entryOf), ChangedFrom: v.ChangedFrom,
		CheckedBy: checkers[v.CheckedBy()],
		Papers:    each(v.Papers, c.fileOf), Results: each(v.Results, c.fileOf),
		Wants: each(v.Ask.Wants, c.wantOf), ReplyUntil: local(v.Ask.Until.Time()), Bill: billOf(v.Bill, v.Fees),
		Exchanges: each(v.Exchanges, c.exchangeOf), Parts: each(v.Parts, partialResultOf),
		Steps: each(v.Steps, stepOf), History: each(v.History, c.lineOf), Allowed: []string{},
	}
	if len(out.Answers) > 0 && v.ProcVersion != localterms.Unentered {
		out.Terms = new(termsOf(v.Terms))
	}
	if len(out.Wants) == 0 {
		out.Wants = each(v.Wished, c.wantOf)
	}
	if in := v.Filer.Or(v.Intake); in != nil {
		out.Channel, out.Filer = channels[in.Channel], c.personOf(in.Filer)
	}
	return out
}

func (c *call) personOf(a dossier.Applicant) person {
	return person{c.name(a.Name), c.private(a.Identity), c.private(a.Phone), c.private(a.Email), c.private(a.Address)}
}

func (c *call) fileOf(f overview.File) dossierFile {
	paper := ""
	if f.OfSheet() {
		_, paper, _ = strings.Cut(f.Requirement, ":")
		f.Requirement = ""
	}

	return dossierFile{
		ID: f.Blob, Name: c.private(f.Name), MediaType: f.MediaType, Size: f.Size, Requirement: f.Requirement,
		Added: local(f.Added.Time()), Here: f.Here && !f.Lost, Scan: c.scanOf(f.Scan), Amended: amendmentOf(f.Amended),
		Reference: f.Ref, Paper: paper,
	}
}

func (c *call) wantOf(w dossier.Want) want {
	return want{w.Requirement, w.Field, c.private(w.Title), c.private(w.Reason)}
}

func (c *call) lineOf(e overview.Event) historyLine {
	return historyLine{
		Event: action.Of(e.Kind).Event, At: local(e.At.Time()), Office: e.Office.Code, Role: e.Role,
		Actor: c.name(e.Actor), For: c.name(e.For), Step: e.StepID, Note: c.private(e.Note),
	}
}

func stepOf(s overview.Step) stepState {
	return stepState{s.Step.ID, s.Step.Name, s.Step.Kind, s.Office.Code, s.State, local(s.At.Time()), s.Unknown}
}

func billOf(b *dossier.Bill, fees tariff.Proposal) *bill {
	if b == nil {
		return nil
	}
	payments := each(b.Payments, func(p dossier.Payment) payment {
		return payment{p.ID, p.Amount, p.Receipt(), momentOf(p.At), momentOf(p.Back)}
	})
	return &bill{
		Said: b.Said, Total: b.Total(), Owed: b.Owed(), Payments: payments, Proposed: each(fees.Lines, proposedFee),
		Items: each(b.Items, func(c dossier.Charge) feeLine { return feeLine{Fee: int(c.Fee), Amount: c.Amount} }),
	}
}

func proposedFee(l tariff.Line) feeLine {
	return feeLine{l.Place, l.Amount, l.Open || l.Rate.Per == tariff.PerPage && l.Pages == 0}
}

var checkers = map[dossier.Checker]string{
	dossier.Nobody: "nobody", dossier.Clerk: "clerk", dossier.NationalSignIn: "national_sign_in",
}

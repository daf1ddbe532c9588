package bridge

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
	"motcua/node/integration/national"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// record is all that the nation is told of a dossier. It has no answer of a form, no file and no officer's note.
type record struct {
	Chain   digest.Digest `cbor:"1,keyasint,omitzero"` // zero for what has no chain in the province
	Office  string        `cbor:"2,keyasint,omitzero"`
	Alias   string        `cbor:"3,keyasint,omitzero"` // the submission code
	Changed int64         `cbor:"4,keyasint,omitzero"` // Unix milliseconds
	// Dossier has no Code while the nation cannot know it. The URL of a paper or result is only its token, and
	// Identity is the applicant's number. [sending.complete] replaces both.
	Dossier    national.Dossier `cbor:"5,keyasint,omitzero"`
	Steps      []national.Step  `cbor:"6,keyasint,omitzero"`
	StepsOnly  bool             `cbor:"7,keyasint,omitzero"` // the dossier is a ministry's
	Unreadable bool             `cbor:"8,keyasint,omitzero"` // the office cannot read its chain
	TechID     string           `cbor:"9,keyasint,omitzero"` // of the applicant's account at the Portal
}

// fromPortal tells whether the dossier was filed at the Portal.
func (r record) fromPortal() bool { return r.Alias == aliasOf(r.Dossier.Code) }

// stateOf maps a chain to the Portal's states. A rejection is "stopped": the last two states promise a result.
func stateOf(s *dossier.State, summary status.Summary) national.State {
	switch phase := summary.Phase; {
	case phase == status.Refused, phase.Replaced():
		return national.Refused // a stopped dossier would count as solved
	case phase.Failed() && s.Cause == dossier.Withdrawn:
		return national.Withdrawn
	case phase.Failed(), phase.HasResult() && s.Outcome == dossier.Rejected:
		return national.Stopped
	case phase.Ended():
		return national.Returned
	case phase.Asked():
		return national.Supplement
	case dossier.Stands(*s) != 0:
		return national.Paying
	case phase.Filed():
		return national.Filed
	case phase.ToReturn():
		return national.Done
	case phase == status.Accepted:
		return national.Accepted
	}
	return national.Processing
}

// recordOf describes a dossier whose root this office holds.
func (br *Branch) recordOf(t *store.Tx, d ledger.Tree) (record, error) {
	s := d.Root
	counted, err := br.Ledger.AsCounted(t, s, &d.Plan)
	if err != nil {
		return record{}, err
	}

	r := record{Chain: s.Chain, Office: s.Office, Alias: s.Submission.Code, Changed: s.At}
	r.Dossier = br.describe(s, d.Plan.Procedure)
	addOutcome(&r.Dossier, d, &counted)
	if s.OnItsWay() { // the nation requires a date: until the arrival sets one, count from the counter
		due, _, err := br.Due(env.Millis(s.Begun), d.Plan.Procedure.Limit)
		if err != nil {
			return r, err
		}
		r.Dossier.Due = national.TimeOf(due.UnixMilli())
	}
	err = r.addHistory(d, &counted)
	return r, err
}

var taxCode = lazy.Regexp(`^\d{10}(-\d{3})?$`)

func (br *Branch) describe(s dossier.State, p directory.Procedure) national.Dossier {
	sub, on := s.Submission, directory.DateOf(env.Millis(s.Dated()))
	who, contact := sub.Applicant, dossier.Contact(sub.Applicant, sub.Handing())
	d := national.Dossier{
		Code: s.Code, Slip: s.Code, Procedure: s.Procedure, Title: p.Name.VI, Field: p.Field, FieldName: p.Field,
		Applicant: who.Name, Identity: who.Identity, Email: contact.Email, Phone: contact.Phone,
		Subject: "1", Channel: "2", Delivery: "0", Summary: input.Cut(p.Name.VI, 1000),
		Filed: national.TimeOf(sub.At), Accepted: national.TimeOf(s.AcceptedAt()), Due: national.TimeOf(s.Due * 1000),
		Office: br.Ref(cmp.Or(sub.ForAnother(), s.Office), on).Name.VI,
	}
	if sub.Changed != nil {
		d.Filed = d.Accepted
	}
	for _, f := range br.Catalogue.Fields(on) {
		if f.ID == p.Field {
			d.FieldName = f.Name.VI
		}
	}
	if in := sub.Handing(); in != nil {
		d.Channel = cmp.Or(map[dossier.Channel]string{dossier.InPerson: "1", dossier.Postal: "3"}[in.Channel], "2")
		if in.Organisation || in.Authority.Kind == dossier.Representing {
			d.Subject = "2"
		}
	}
	if taxCode().MatchString(who.Identity) {
		d.Subject = "2"
	}
	if kind := map[int]string{12: "1", 9: "2"}[len(who.Identity)]; kind != "" && d.Subject == "1" {
		d.Numbers = []national.Number{{Kind: kind, Value: who.Identity}}
	}
	if cmp.Or(s.Method, br.Routes.DeliveryOf(s).Method) == dossier.ByPost {
		d.Delivery = "1"
	}
	return d
}

// addOutcome adds the state with its dates, and papers, fees and results.
func addOutcome(out *national.Dossier, d ledger.Tree, counted *dossier.State) {
	s, summary := *counted, d.Summary()
	if s.Served {
		summary = status.OfChain(&s, &d.Plan)
	}

	out.State = stateOf(&s, summary)
	switch {
	case out.State == national.Refused:
		out.Refused = national.TimeOf(s.EndedAt)
		out.Note = input.Cut(cmp.Or(label.Continuation(i18n.VI, summary), s.Reason), 1000)
	case summary.Phase.Failed():
		out.Settled = national.TimeOf(s.EndedAt)
	case summary.Phase.HasResult():
		solved := status.SolvedAt(&s, &d.Plan)
		if s.Ended() { // the Portal has no state for a result that is returned and unsigned
			solved = min(solved, s.EndedAt)
		}
		out.Settled, out.Returned = national.TimeOf(solved), national.TimeOf(s.EndedAt)
		if s.Outcome == dossier.Rejected {
			out.Note = input.Cut(whyRejected(d), 1000)
		}
	}

	for _, f := range standingResults(d) {
		out.Results = append(out.Results, national.Result{ID: f.Blob.String()[:32], Name: f.Name, URL: tokenOf(f)})
	}
	for _, f := range s.Papers() {
		paper := national.Paper{
			ID: f.Blob.String()[:32], Name: f.Name, Requirement: f.Requirement, Scanned: "1", URL: tokenOf(f),
		}
		if slices.ContainsFunc(s.Submission.Reused, func(r dossier.Reused) bool { return r.Blob == f.Blob }) {
			paper.Reused = "1"
		}
		out.Papers, out.Scanned = append(out.Papers, paper), "1"
	}
	for _, c := range d.Plan.Bill(s).Items {
		out.Fees = append(out.Fees, national.Fee{Name: c.Name, Amount: strconv.FormatUint(c.Amount, 10)})
	}
}

// whyRejected is the reason of the last rejection. It stands on the chain of the office that decided.
func whyRejected(d ledger.Tree) (reason string) {
	var last int64
	for _, e := range slices.Concat(append(slices.Collect(maps.Values(d.Kids)), d.Chain)...) {
		if e.Event.Kind != action.Decided || e.Event.At < last {
			continue
		}
		if b, err := dossier.BodyOf[dossier.Decided](e.Event); err == nil && b.Outcome == dossier.Rejected {
			reason, last = b.Reason, e.Event.At
		}
	}
	return cmp.Or(reason, d.Root.Reason)
}

// standingResults are those that hold: all once the work is done, and before that the parts that were handed out.
// It leaves out those that wait for the fee.
func standingResults(d ledger.Tree) (files []dossier.Attachment) {
	done := d.Summary().Phase.HasResult()
	for _, is := range unpaid.Given(d) {
		if is.Amended.IsZero() && (done || d.Root.PartsReturned[is.Step] != 0) {
			files = append(files, is.Files...)
		}
	}
	// The Portal would keep a print as the citizen's original.
	return slices.DeleteFunc(files, func(a dossier.Attachment) bool { return a.Requirement == dossier.PaperPrint })
}

// tokenOf opens one file at its office. Nobody can make it who lacks the file's key.
func tokenOf(f dossier.Attachment) string {
	return digest.Of(slices.Concat([]byte("motcua national result v1\n"), f.Key, f.Blob[:])).String()
}

// addHistory adds a step for each event of the root chain but its messages, and the requests for supplements.
// A certification is in progress until its books say otherwise, and that is a step too.
func (r *record) addHistory(d ledger.Tree, counted *dossier.State) error {
	solved := status.SolvedAt(counted, &d.Plan)
	var before dossier.State
	for _, e := range d.Chain {
		s, err := dossier.Apply(before, e)
		if err != nil {
			return err
		}
		step := national.Step{
			By: cmp.Or(e.Event.Actor.Name, i18n.VI.T("national.by_system")), At: national.TimeOf(s.Dated()),
			What: stepWords(e.Event, d.Plan.Procedure), State: stateOf(&s, status.OfChain(&s, &d.Plan)),
		}
		if s.Served && counted.Served {
			step.State = r.Dossier.State
			if s.Dated() < solved {
				step.State = national.Processing
			}
		}
		if !slices.Contains(r.Steps, step) && !e.Event.Kind.OfMessages() {
			r.Steps = append(r.Steps, step)
		}
		r.Dossier.Asks, before = withAsk(r.Dossier.Asks, before, s, step), s
	}

	if counted.Served && solved != status.Never && solved > d.Root.EndedAt {
		step := national.Step{
			By: i18n.VI.T("national.by_system"), At: national.TimeOf(solved), State: r.Dossier.State,
			What: i18n.VI.T(status.OfChain(counted, &d.Plan).Words().Label),
		}
		later := slices.IndexFunc(append(slices.Clip(r.Steps), step), func(x national.Step) bool {
			return x.At > step.At || x == step
		})
		r.Steps = slices.Insert(r.Steps, later, step)
	}
	return nil
}

func stepWords(e dossier.Event, p directory.Procedure) string {
	words, id := i18n.VI.T(action.Of(e.Kind).Words().Event), dossier.FactsOf(e).Step
	if i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == id }); i >= 0 {
		words += ": " + p.Route[i].Name.VI
	}
	return words
}

func withAsk(asks []national.Ask, before, s dossier.State, step national.Step) []national.Ask {
	due := national.TimeOf(s.Due * 1000)
	switch {
	case s.Paused() && !before.Paused():
		var wants []string
		for _, w := range s.Pause.Wants {
			wants = append(wants, strings.TrimPrefix(w.Title+": "+w.Reason, ": "))
		}
		return append(asks, national.Ask{
			ID: s.Head.String()[:32], By: step.By, At: step.At, DueBefore: due,
			What: input.Cut(strings.Join(wants, "; "), 4000),
		})
	case before.Paused() && !s.Paused() && !s.Ended():
		asks[len(asks)-1].Answered, asks[len(asks)-1].DueAfter = step.At, due
	}
	return asks
}

package events

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/casework/inbox"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/status"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// page makes the events of one Read, and reads each dossier once for it.
type page struct {
	*Feed
	key   apikey.Key
	read  map[digest.Digest]*history // by chain; nil for one that the key does not see
	shown map[digest.Digest]int64    // the dossiers that have an event on the page, and when they last changed
}

// history is a chain with its state after each event.
type history struct {
	ledger.Involvement
	events []dossier.Signed
	states []dossier.State
	asked  dossier.State // of a child: its root right after the request
	// corrected is the root of a child after each correction since the request.
	corrected []dossier.State
	books     certentry.Progress // as they are now: no event tells when they change
}

// event makes the event of an entry, if the key may see it.
func (p *page) event(t *store.Tx, entry store.FeedEntry) (e cloudevent.Event, visible bool, err error) {
	e = cloudevent.Event{
		SpecVersion: "1.0", Source: cloudevent.SourcePrefix + string(p.Code), ContentType: "application/json",
		Sequence: cloudevent.Sequence(entry.Position.Number), Cursor: Cursor(entry.Position), Audience: p.key.ID,
	}
	if entry.Destroyed() {
		err = p.putDestroyed(&e, t, entry.Chain)
		return e, p.mayConcern(t, entry.Chain), err
	}
	if entry.Changed() {
		visible, err = p.putWaiting(&e, t, entry.Chain)
		return e, visible, err
	}
	h, err := p.history(t, entry.Chain)
	if err != nil {
		if _, destroyed, _ := t.Grave(t.Feed().RootOf(entry.Chain)); destroyed {
			return e, false, nil
		}
	}
	switch {
	case err != nil:
	case h == nil, entry.Chain == h.Root.Chain && int(entry.Seq) < h.Since:
		return e, false, nil
	case entry.Submission:
		err = p.putSubmission(&e, t, h)
	case entry.Seq >= uint64(len(h.events)):
		err = store.ErrDamaged
	default:
		p.putAct(&e, h, entry.Seq)
	}
	if errors.Is(err, store.ErrDamaged) || errors.Is(err, store.ErrNotFound) { // one dossier holds up no other
		e.ID, e.Type = fmt.Sprintf("unreadable-%s-%d", entry.Chain, entry.Seq), cloudevent.Unreadable
		e.Subject = t.Feed().RootOf(entry.Chain).String()
		return e, p.mayConcern(t, entry.Chain), nil
	}
	if err == nil {
		e.Subject, p.shown[h.Root.Chain] = h.Root.Chain.String(), h.Changed()
	}
	return e, true, err
}

// putWaiting tells of a filing that waits at the centre for this office. It is false for any other dossier.
func (p *page) putWaiting(e *cloudevent.Event, t *store.Tx, chain digest.Digest) (visible bool, _ error) {
	row, waits, err := inbox.Announced(t, chain)
	procedure, _ := p.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	if !waits || !p.key.Covers(procedure.Field) {
		return false, ledger.UnlessDamaged(err)
	}

	e.ID, e.Subject = chain.String(), chain.String()
	e.Type, e.Time = cloudevent.HandedIn, timeOf(row.Updated)
	e.Data = &cloudevent.Facts{
		Chain: e.Subject, Office: row.Holder, Submission: row.Alias, Procedure: row.Procedure, ProcVersion: row.ProcVersion,
		Field: procedure.Field, Status: row.Status, Phase: string(ledger.RowSummary(&row).Phase),
	}
	return true, nil
}

// putDestroyed tells what the grave of a dossier has kept. That names no person.
func (p *page) putDestroyed(e *cloudevent.Event, t *store.Tx, root digest.Digest) error {
	e.ID = digest.Of(append([]byte("motcua destroyed v1\n"), root[:]...)).String()
	e.Type = cloudevent.Destroyed
	e.Subject = root.String()
	row, err := t.Rows().Get(root)
	procedure, _ := p.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	e.Data = &cloudevent.Facts{
		Chain: e.Subject, Code: row.Code, Submission: row.Alias, Procedure: row.Procedure, ProcVersion: row.ProcVersion,
		Field: procedure.Field, Status: row.Status,
	}
	if row.Grave != nil {
		e.Time = timeOf(row.Grave.At)
		e.Data.Office = row.Grave.Office
	}
	return ledger.UnlessGone(err)
}

// mayConcern tells whether a damaged or destroyed chain can be of the key's fields.
func (p *page) mayConcern(t *store.Tx, chain digest.Digest) bool {
	row, _ := t.Rows().Get(chain)
	procedure, known := p.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	return !known || p.key.Covers(procedure.Field)
}

func (p *page) history(t *store.Tx, chain digest.Digest) (*history, error) {
	if h, done := p.read[chain]; done {
		return h, nil
	}
	d, err := p.Ledger.ReadInvolvement(t, t.Feed().RootOf(chain))
	if err != nil {
		return nil, err
	}
	if d.Plan.Procedure.Code == "" { // the portal had a newer edition than this node has
		current, _ := p.Catalogue.Current(d.Root.Procedure, p.Today())
		d.Plan.Procedure.Field = current.Field
	}
	if p.read[chain] = nil; d.Since < 0 || !p.key.Covers(d.Plan.Procedure.Field) {
		return nil, nil
	}
	h := &history{Involvement: d, events: d.Chain, states: statesOf(d.Chain)}
	if d.Root.Served && p.Ledger.Books != nil {
		if h.books, err = p.Ledger.Books.ProgressIn(t, chain); ledger.UnlessDamaged(err) != nil {
			return nil, fmt.Errorf("read the books of certification: %w", err)
		}
	}
	if chain != d.Root.Chain {
		branch := d.Branch(chain)
		i := slices.IndexFunc(h.states, func(s dossier.State) bool { _, ok := ledger.ChildOf(s, branch); return ok })
		if i < d.Since {
			return nil, nil
		}
		for _, c := range d.Root.Corrections {
			if int(c.Seq) > i {
				h.corrected = append(h.corrected, h.states[c.Seq])
			}
		}
		h.asked, h.events, h.states = h.states[i], d.Kids[chain], statesOf(d.Kids[chain])
	}
	p.read[chain] = h
	return h, nil
}

// statesOf folds a chain that has been replayed before, and so cannot fail.
func statesOf(chain []dossier.Signed) (states []dossier.State) {
	var s dossier.State
	for _, e := range chain {
		s, _ = dossier.Apply(s, e)
		states = append(states, s)
	}
	return states
}

func (p *page) putSubmission(e *cloudevent.Event, t *store.Tx, h *history) error {
	s, err := ledger.BeforeChain(t, h.Root.Chain)
	if err != nil {
		return err
	}
	e.ID, e.Type, e.Time = s.Chain.String(), cloudevent.HandedIn, timeOf(s.At)
	e.Data = standing(s, s, h.Plan, "")
	p.putPersonal(e.Data, s.Submission, dossier.Event{}, s.Submission.Attachments)
	return nil
}

func (p *page) putAct(e *cloudevent.Event, h *history, seq uint64) {
	signed, s, root := h.events[seq], h.states[seq], h.states[seq]
	if s.IsChild {
		root = h.asked
		for _, later := range h.corrected {
			if later.Dated() <= signed.Event.At {
				root.Submission = later.Submission
			}
		}
	}
	v, facts, d := signed.Event, dossier.FactsOf(signed.Event), standing(root, s, h.Plan, h.books.State.Phase())
	if n := len(s.Issues); n > 0 && s.Issues[n-1].Seq == seq {
		d.Result = s.Issues[n-1].Ref
	}
	d.To, d.Part = dossier.SentTo(v), idOf(dossier.ChildNamed(v))
	d.Step, d.Method, d.Amends = facts.Step, facts.Method, facts.Amends
	d.Amount, d.Undoes, d.Role = facts.Amount, idOf(facts.Undoes), v.Actor.Role
	p.putPersonal(d, root.Submission, v, dossier.AttachmentsOf(signed))
	e.ID, e.Type, e.Time, e.Data = signed.ID().String(), cloudevent.TypePrefix+action.Of(v.Kind).Event, timeOf(v.At), d
}

var outcomes = map[dossier.Outcome]string{dossier.Approved: "approved", dossier.Rejected: "rejected"}

// standing says where a chain stands, without personal data.
func standing(root, s dossier.State, pl dossier.Plan, books status.Phase) *cloudevent.Facts {
	facts := status.Facts{Root: &s, Plan: &pl, Books: books}
	mayHaveResults := func(c dossier.Child) bool { return !c.Consults() }
	if !slices.ContainsFunc(s.Children, mayHaveResults) { // else their own events tell what has become of them
		facts.Results = s.Issues
	}
	summary := status.Of(facts)

	d := &cloudevent.Facts{
		Chain: s.Chain.String(), Position: s.Length, Office: s.Office, Code: root.Code,
		Submission: root.Submission.Code, Procedure: s.Procedure, ProcVersion: s.ProcVersion,
		Field: pl.Procedure.Field, Status: string(summary.Code), Phase: string(summary.Phase), Due: timeOf(s.Due * 1000),
		Outcome: outcomes[s.Outcome],
	}
	if i, ok := pl.Next(s); ok {
		d.NextStep = pl.Procedure.Route[i].ID
	}
	return d
}

// putPersonal adds the personal data that the key sees.
func (p *page) putPersonal(d *cloudevent.Facts, sub dossier.Submission, e dossier.Event, files []dossier.Attachment) {
	if p.key.Sees(apikey.PersonalName) {
		d.Actor, d.Applicant = e.Actor.Name, sub.Applicant.Name
	}
	if !p.key.Sees(apikey.PersonalAll) {
		return
	}
	d.Identity, d.Answers, d.Note = sub.Applicant.Identity, sub.Answers, dossier.FactsOf(e).Note
	for _, a := range files {
		d.Files = append(d.Files, cloudevent.EventFile{
			ID: a.Blob.String(), Name: a.Name, MediaType: a.MediaType, Size: a.Size, SHA256: a.Plain.String(),
		})
	}
}

// timeOf is the zero time for 0, and for what a wrong clock has put beyond the years that JSON can write.
func timeOf(ms int64) time.Time {
	if t := time.UnixMilli(ms).In(directory.Zone); ms > 0 && t.Year() <= 9999 {
		return t
	}
	return time.Time{}
}

func idOf(d digest.Digest) string {
	if d.IsZero() {
		return ""
	}
	return d.String()
}

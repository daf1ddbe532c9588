package outreach

import (
	"cmp"
	"context"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/offers/eligibility"
	"motcua/node/ledger"
	"motcua/node/store"
)

// finder gathers the facts that some rules read. It keeps them in memory, and reads again only what has changed.
type finder struct {
	rules eligibility.Body
	day   directory.Date

	list     digest.Digest
	listed   []eligibility.Fact
	dossiers map[digest.Digest]readDossier
}

type readDossier struct {
	updated int64
	status  string
	facts   []eligibility.Fact
	charge  charge
	decides bool // when it was read
}

// charge says which office is in charge of a dossier.
type charge struct {
	receivedFor directory.OfficeCode // "" unless it was received for another office
	decidedBy   directory.OfficeCode // "" until it is decided
	isStep      bool
}

// rowsAtOnce bounds the rows of one view of the store.
const rowsAtOnce = 500

func (f *finder) facts(ctx context.Context, s *Service, l List) ([]eligibility.Fact, error) {
	if f.list != l.File.Blob {
		all, err := s.residentsOf(ctx, l)
		if err != nil {
			return nil, err
		}
		f.list, f.listed = l.File.Blob, f.rules.Listed(all, f.day)
	}
	out, read := slices.Clone(f.listed), map[digest.Digest]readDossier{}
	isSource := func(r store.Row) bool { return f.rules.Reads(r.Procedure) }
	wanted := store.List{Names: []string{store.ListOwn}, Sees: isSource}
	// One view lists all: a row that changes between two would be missed, and it may be a death.
	err := s.Store.View(func(t *store.Tx) error {
		for from := store.Cursor(""); ctx.Err() == nil; {
			rows, next, err := t.Rows().List(wanted, from, rowsAtOnce)
			for _, r := range rows {
				read[r.Chain] = f.dossier(s, t, r)
				out = append(out, read[r.Chain].facts...)
			}
			if from = next; err != nil || next == "" {
				return err
			}
		}
		return ctx.Err()
	})
	if err == nil {
		f.dossiers = read
	}
	return out, err
}

func (f *finder) dossier(s *Service, t *store.Tx, r store.Row) readDossier {
	old, ok := f.dossiers[r.Chain]
	if ok && old.updated == r.Updated && old.status == r.Status && old.decides == s.decides(old.charge) {
		return old
	}
	out := readDossier{updated: r.Updated, status: r.Status}
	d, err := readSource(t, r)
	if err != nil { // it counts as one that names nobody, and is read again
		s.Log.Warn("a dossier was not read for offers", "chain", r.Chain.Short(), "err", err)
		out.updated = 0
	}
	out.charge = d.charge
	out.decides = s.decides(d.charge)
	if !out.decides {
		d.Standing = eligibility.Pending
	}
	here, _ := s.Directory.Office(s.Code)
	out.facts = f.rules.Facts(d.Dossier, here.Unit)
	return out
}

// sourceDossier is what rules read of a dossier, with the files of its result.
type sourceDossier struct {
	eligibility.Dossier
	results []dossier.Attachment
	charge  charge
}

// readSource reads the dossier of a row. With an error it has what the row says.
func readSource(t *store.Tx, r store.Row) (d sourceDossier, err error) {
	d.Dossier = eligibility.Dossier{
		Chain: r.Chain, Code: cmp.Or(r.Code, r.Alias), Procedure: r.Procedure, Standing: eligibility.Pending,
		Day: directory.DateOf(time.UnixMilli(r.Updated)),
	}
	var root, own dossier.State
	var events []dossier.Signed
	switch r.Kind {
	case store.RowSubmission:
		root.Submission, err = ledger.SubmissionOf(t, r.Chain)
		own.Status = dossier.Status(r.Status)
	case store.RowRoot:
		events, root, err = ledger.ReadChain(t, r.Chain)
		own = root
	default:
		if _, root, err = ledger.ReadChain(t, r.Parent); err == nil {
			_, own, _ = ledger.ReadChain(t, r.Chain) // it has no event before the request is received
		}
	}
	if err != nil {
		return d, err
	}
	sub := root.Submission
	d.Answers, d.Applicant = eligibility.ReadAnswers(sub.Answers), personOf(sub.Applicant)
	if in := sub.Handing(); in != nil {
		d.Filer = personOf(in.Filer)
	}
	d.Day = directory.DateOf(time.UnixMilli(cmp.Or(own.DecidedAt, sub.At)))
	d.Standing = standingOf(own)
	d.results = own.Results
	d.charge = charge{receivedFor: directory.OfficeCode(sub.ForAnother()), isStep: r.Kind == store.RowChild}
	decided := cmp.Or(own.DecidedAt, own.EndedAt)
	i := slices.IndexFunc(events, func(e dossier.Signed) bool { return e.Event.At >= decided })
	if i >= 0 && decided > 0 {
		d.charge.decidedBy = directory.OfficeCode(events[i].Event.Office)
	}
	return d, nil
}

// decides tells whether this office is in charge of a dossier, and has not only received it or been asked for a step.
// After an undone merger two offices have the dossier. Its offers are then made by the one that decided it.
func (s *Service) decides(c charge) bool {
	switch {
	case c.receivedFor != "":
		return s.Routes.StandsFor(c.receivedFor) == s.Code
	case c.decidedBy != "" && c.decidedBy != s.Code:
		return directory.Succeeds(s.Code, c.decidedBy, s.Today(), s.Directory.Office)
	}
	return !c.isStep
}

func standingOf(s dossier.State) eligibility.Standing {
	switch {
	case s.Outcome == dossier.Approved || s.Served:
		return eligibility.Granted
	case s.Outcome == dossier.Rejected:
		return eligibility.Rejected
	case s.Status.Ended():
		return eligibility.Dropped
	}
	return eligibility.Pending
}

func personOf(a dossier.Applicant) eligibility.Person {
	return eligibility.Person{Name: a.Name, Identity: a.Identity, Address: a.Address, Phone: a.Phone, Email: a.Email}
}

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
	if old, ok := f.dossiers[r.Chain]; ok && old.updated == r.Updated && old.status == r.Status {
		return old
	}
	out := readDossier{updated: r.Updated, status: r.Status}
	d, _, err := s.readDossier(t, r)
	if err != nil { // it counts as one that names nobody, and is read again
		s.Log.Warn("a dossier was not read for offers", "chain", r.Chain.Short(), "err", err)
		out.updated = 0
	}
	here, _ := s.Directory.Office(s.Code)
	out.facts = f.rules.Facts(d, here.Unit)
	return out
}

// readDossier returns what rules read of a row's dossier, and the files of its result. With an error it has what the
// row says.
func (s *Service) readDossier(t *store.Tx, r store.Row) (d eligibility.Dossier, _ []dossier.Attachment, err error) {
	d = eligibility.Dossier{
		Chain: r.Chain, Code: cmp.Or(r.Code, r.Alias), Procedure: r.Procedure, Standing: eligibility.Pending,
		Day: directory.DateOf(time.UnixMilli(r.Updated)),
	}
	var root, own dossier.State
	switch r.Kind {
	case store.RowSubmission:
		root.Submission, err = ledger.SubmissionOf(t, r.Chain)
		own.Status = dossier.Status(r.Status)
	case store.RowRoot:
		_, root, err = ledger.ReadChain(t, r.Chain)
		own = root
	default:
		if _, root, err = ledger.ReadChain(t, r.Parent); err == nil {
			_, own, _ = ledger.ReadChain(t, r.Chain) // it has no event before the request is received
		}
	}
	if err != nil {
		return d, nil, err
	}
	sub := root.Submission
	d.Answers, d.Applicant = eligibility.ReadAnswers(sub.Answers), personOf(sub.Applicant)
	if in := sub.Handing(); in != nil {
		d.Filer = personOf(in.Filer)
	}
	if d.Day = directory.DateOf(time.UnixMilli(cmp.Or(own.DecidedAt, sub.At))); s.decides(r, sub) {
		d.Standing = standingOf(own)
	}
	return d, own.Results, nil
}

// decides tells whether this office is in charge of a dossier, and has not only received it or been asked for a step.
func (s *Service) decides(r store.Row, sub dossier.Submission) bool {
	if other := sub.ForAnother(); other != "" {
		return s.Routes.StandsFor(directory.OfficeCode(other)) == s.Code
	}
	return r.Kind != store.RowChild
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

package offer

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/casework/subjects"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// finder gathers the facts that some rules need on some days: the list's, and those of the dossiers that the index
// leads to. It keeps them in memory, and reads again only what has changed.
type finder struct {
	rules eligibility.Body
	days  []directory.Date

	list     digest.Digest
	listed   []eligibility.Fact
	feed     uint64          // the last number that it has followed
	asked    map[string]bool // the terms whose dossiers it has
	dossiers map[digest.Digest]readDossier
}

func newFinder(rules eligibility.Body, days ...directory.Date) finder {
	return finder{rules: rules, days: days, asked: map[string]bool{}, dossiers: map[digest.Digest]readDossier{}}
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

// termPrefix sets the terms of offers apart from the others of the index.
const termPrefix = "offer\n"

// index keeps the dossiers that some rules read in the index of package subjects.
func (s *Service) index(rules eligibility.Body) subjects.Follower {
	here, _ := s.Directory.Office(s.Code)
	terms := func(r store.Row) (all []string, _ int64, err error) {
		if !rules.Reads(r.Procedure) {
			return nil, 0, nil
		}

		d, err := lifecycle.View(s.Store, func(t *store.Tx) (sourceDossier, error) { return readSource(t, r) })
		for _, f := range rules.Facts(d.Dossier, here.Unit) {
			for _, term := range f.Terms() {
				all = append(all, termPrefix+term)
			}
		}
		return all, 0, err
	}

	basis, _ := json.Marshal([]any{eligibility.TermsVersion, rules.Sources, here.Unit}) // plain data
	return subjects.Follower{Store: s.Store, Name: "offers/" + digest.Of(basis).Short(), Terms: terms}
}

func (s *Service) publishedRules() eligibility.Body {
	published, _ := s.Catalogue.Annex(eligibility.Annex, s.Today())
	rules, _ := eligibility.Read(published.Body)
	return rules
}

// errNotIndexed asks people to come back: a list without some deaths must not be shown.
var errNotIndexed = fmt.Errorf("the index of offers is being built: %w", workpool.ErrBusy)

// facts is right for the cases that have lapsed in the last offerDays, and for all later ones. The caller has read
// the number of the feed beforehand.
func (f *finder) facts(ctx context.Context, s *Service, l List, feed uint64) ([]eligibility.Fact, error) {
	if ready, err := s.index(f.rules).Ready(ctx); !ready {
		s.queued.Send()
		return nil, cmp.Or(err, errNotIndexed)
	}
	if err := f.readList(ctx, s, l); err != nil {
		return nil, err
	}

	err := s.Store.View(func(t *store.Tx) error {
		if err := f.follow(s, t); err != nil {
			return err
		}
		for _, day := range f.days {
			if err := f.gather(ctx, s, t, day); err != nil {
				return err
			}
		}
		return nil
	})
	f.feed = feed
	return f.known(), err
}

func (f *finder) readList(ctx context.Context, s *Service, l List) error {
	if f.list == l.File.Blob {
		return nil
	}

	all, err := s.residentsOf(ctx, l)
	if err == nil {
		f.list = l.File.Blob
		f.listed = f.rules.Listed(all, slices.Max(f.days))
	}
	return err
}

func (f *finder) known() []eligibility.Fact {
	all := slices.Clone(f.listed)
	for _, d := range f.dossiers {
		all = append(all, d.facts...)
	}
	return all
}

// follow brings what it has up to date. It adds every dossier that has changed, which may have a term that was asked.
func (f *finder) follow(s *Service, t *store.Tx) error {
	newest, err := t.Feed().Last()
	if err != nil || len(f.asked) == 0 || newest.Number > f.feed+subjects.MaxLag {
		clear(f.asked)
		clear(f.dossiers)
		return err
	}

	changed, _, err := subjects.Changed(t, f.feed, subjects.MaxLag)
	for _, r := range changed {
		f.dossiers[r.Chain] = readDossier{}
	}
	for chain := range f.dossiers {
		err = errors.Join(err, f.read(s, t, chain))
	}
	return err
}

// gather reads the causes of a day's cases, and then what is known of their persons.
func (f *finder) gather(ctx context.Context, s *Service, t *store.Tx, day directory.Date) error {
	since := day.AddDays(-offerDays)
	if err := f.ask(ctx, s, t, f.rules.CauseTerms(since, day)); err != nil {
		return err
	}

	known := f.known()
	for i := range known {
		if err := f.ask(ctx, s, t, f.rules.GroundTerms(&known[i], since, day)); err != nil {
			return err
		}
	}
	return nil
}

func (f *finder) ask(ctx context.Context, s *Service, t *store.Tx, terms []string) error {
	for _, term := range terms {
		if f.asked[term] {
			continue
		}

		chains, err := subjects.Find(t, termPrefix+term)
		for _, chain := range chains {
			if _, known := f.dossiers[chain]; !known {
				err = errors.Join(err, f.read(s, t, chain))
			}
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		f.asked[term] = true
	}
	return nil
}

// read keeps the facts of a chain. It forgets one that is destroyed, or is not this office's.
func (f *finder) read(s *Service, t *store.Tx, chain digest.Digest) error {
	r, err := t.Rows().Get(chain)
	if err != nil || !r.Own() || !f.rules.Reads(r.Procedure) {
		delete(f.dossiers, chain)
		return ledger.UnlessNotFound(err)
	}

	old, ok := f.dossiers[chain]
	unchanged := ok && old.updated == r.Updated && old.status == r.Status
	if !unchanged || old.decides != s.decides(old.charge) {
		f.dossiers[chain] = f.dossier(s, t, r)
	}
	return nil
}

// everyFact reads all dossiers of the rules' sources. It is for sources that are not published, and so not indexed.
func (f *finder) everyFact(ctx context.Context, s *Service, l List) ([]eligibility.Fact, error) {
	const rowsAtOnce = 500
	if err := f.readList(ctx, s, l); err != nil {
		return nil, err
	}

	all := f.listed
	isSource := func(r store.Row) bool { return f.rules.Reads(r.Procedure) }
	wanted := store.List{Names: []string{store.ListOwn}, Sees: isSource}
	err := s.Store.View(func(t *store.Tx) error {
		for from := store.Cursor(""); ctx.Err() == nil; {
			rows, next, err := t.Rows().List(wanted, from, rowsAtOnce)
			for _, r := range rows {
				all = append(all, f.dossier(s, t, r).facts...)
			}
			if from = next; err != nil || next == "" {
				return err
			}
		}
		return ctx.Err()
	})
	return all, err
}

func (f *finder) dossier(s *Service, t *store.Tx, r store.Row) readDossier {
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

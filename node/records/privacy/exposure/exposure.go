// Package exposure assesses a data breach from a node's store: which persons an account, a program's key or a machine
// could see in a period, and at whom it has looked. Package [breach] has the report.
//
// It reads every dossier of the node once, and every table that declares a search. It asks no other office: a question
// that returns persons in bulk would be the worst tool in the hands of a breached node.
package exposure

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/breach"
	"motcua/node/account/apikey"
	"motcua/node/casework/mandate"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// runs has each [breach.Run] as JSON, by its time.
const runs = store.Book[[]byte]("breach/runs")

// access is what the subject of an inquiry could reach at this node.
type access struct {
	// dossier says why a dossier could be seen, "" if it could not.
	dossier func(*store.Tx, store.Row, dossier.Submission) (string, error)
	// table says the same of the records of a table; nil for none.
	table func(lifecycle.Search) reason
	// looked tells the subject's looks from those of others; nil where it leaves none.
	looked func(overview.Look) bool
	// owner is the citizen whose own data could be downloaded; zero for none.
	owner directory.Account
}

// Service assesses breaches at one office.
type Service struct {
	*env.Env
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Keys     *apikey.Keys
	Mandates *mandate.Register
}

// inquiry makes one report.
type inquiry struct {
	breach.Builder
	access
	o       Service
	lastDay directory.Date  // on which the subject had access
	listed  []digest.Digest // the access logs of what the report names
	// dossiers are all that the node has. Those that could not be seen are nil.
	dossiers map[digest.Digest]*breach.Item
	broken   int // dossiers that cannot be read
}

// Assess makes the report of a node. It records the run, and enters it in "who looked" of every dossier that it names.
func (o Service) Assess(ctx context.Context, q breach.Query) (breach.Report, error) {
	if err := q.Validate(); err != nil {
		return breach.Report{}, err
	}
	x := &inquiry{o: o, lastDay: q.To, dossiers: map[digest.Digest]*breach.Item{}}
	x.Query, x.Sources = q, []breach.Source{{
		Name: string(o.Code), At: o.Now(), Recorded: "the node's log and store, and the access log of each dossier",
	}}
	if err := x.findAccess(ctx); err != nil {
		return breach.Report{}, err
	}
	if err := x.read(ctx); err != nil {
		return breach.Report{}, err
	}
	if x.broken > 0 {
		x.CannotKnow(fmt.Sprintf("%d dossiers of %s are damaged, and are listed without their persons.", x.broken, o.Code))
	}
	x.CannotKnow(inForms, breach.Destroyed)
	report := x.Done()
	if err := x.record(ctx, report); err != nil {
		return breach.Report{}, fmt.Errorf("record the inquiry: %w", err)
	}
	return report, nil
}

func (x *inquiry) record(ctx context.Context, r breach.Report) error {
	o := x.o
	run, err := json.Marshal(breach.Run{At: o.Now(), Query: r.Query, Subject: r.Subject, Persons: len(r.Persons)})
	if err != nil {
		return err
	}
	o.Log.Warn("inquiry into a breach", "op", r.Subject, "count", len(r.Persons))
	name := fmt.Sprintf("%015d/%s", o.Now().UnixMilli(), digest.Of(run).Short())
	if err := o.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return runs.Put(t, name, run) }); err != nil {
		return err
	}
	by := directory.Account{ID: directory.AccountID("inquiry:" + digest.Of([]byte(r.Query.By)).Short()), Name: r.Query.By}
	from := o.Looks.AtDesk(ledger.LookBreach)
	from.Role = string(directory.Admin)
	return o.Looks.RecordList(ctx, by, from, x.listed)
}

// Runs lists the inquiries that were made at a node, the oldest first. Inherited ones come before its own.
func (o Service) Runs() (out []breach.Run, err error) {
	var all [][]byte
	err = custody.EachBooks(o.Store, func(t *store.Tx) error {
		some, err := runs.List(t, "", math.MaxInt)
		all = append(some, all...)
		return err
	})
	out = make([]breach.Run, len(all))
	for i, b := range all {
		err = errors.Join(err, json.Unmarshal(b, &out[i]))
	}
	return out, err
}

// read adds accounts first, because they have the latest contacts. Other records may be seen through their dossiers.
func (x *inquiry) read(ctx context.Context) error {
	var others []lifecycle.Table
	for _, table := range x.o.LifeCycles.All() {
		if breach.Kind(table.Persons.Search.Kind) == breach.Account {
			x.addTable(ctx, table)
		} else {
			others = append(others, table)
		}
	}
	if err := x.o.Store.View(func(t *store.Tx) error { return x.addDossiers(ctx, t) }); err != nil {
		return err
	}
	for _, table := range others {
		x.addTable(ctx, table)
	}
	return ctx.Err()
}

func (x *inquiry) addDossiers(ctx context.Context, t *store.Tx) error {
	for at := store.Cursor(""); ; {
		rows, next, err := t.Rows().Newest(at, 500)
		for i := 0; err == nil && i < len(rows); i++ {
			err = x.addDossier(t, rows[i])
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		if at = next; at == "" {
			return nil
		}
	}
}

// byThen tells whether something of a time, Unix milliseconds, was there by the end of the period.
func (x *inquiry) byThen(at int64) bool { return directory.DateOf(time.UnixMilli(at)) <= x.lastDay }

// within tells whether a look may stand for one in the period. A repeat within ten minutes is not recorded.
func (x *inquiry) within(at int64) bool {
	return x.byThen(at) && directory.DateOf(time.UnixMilli(at).Add(10*time.Minute)) >= x.Query.From
}

// addLooks counts the subject's looks at a dossier or another record.
func (x *inquiry) addLooks(t *store.Tx, id digest.Digest, item *breach.Item) error {
	if x.looked == nil {
		return nil
	}
	all, err := t.Looks(id, math.MaxInt)
	for _, l := range all {
		if x.looked(l) && x.within(l.At) {
			item.AddLook(env.Millis(l.At), l.Purpose)
		}
	}
	if item.Looks > 0 {
		item.Why = cmp.Or(item.Why, "it was looked at")
	}
	return err
}

func (x *inquiry) addDossier(t *store.Tx, r store.Row) error {
	if r.Kind == store.RowChild {
		return nil
	}
	item := breach.Item{Kind: breach.Dossier, Code: ledger.LineCode(r)}
	s, err := ledger.HandedIn(t, r.Chain)
	if err == nil && x.byThen(s.At) {
		item.Why, err = x.dossier(t, r, s)
	}
	if err == nil {
		err = x.addLooks(t, r.Chain, &item)
	}
	if errors.Is(err, store.ErrDamaged) || errors.Is(err, store.ErrNotFound) {
		item.Why = "it is damaged, so it may have been seen"
		x.Unnamed, x.broken = append(x.Unnamed, item), x.broken+1
		return nil
	}
	if err != nil {
		return err
	}
	x.dossiers[r.Chain] = nil
	if item.Why != "" {
		x.addPersons(s, item)
		x.listed = append(x.listed, r.Chain)
		x.dossiers[r.Chain] = &item
	}
	return nil
}

func contactOf(a dossier.Applicant) breach.Contact {
	return breach.Contact{Name: a.Name, Phone: a.Phone, Email: a.Email, Address: a.Address}
}

// addPersons adds the person concerned, and who filed for them or helped.
func (x *inquiry) addPersons(s dossier.Submission, item breach.Item) {
	var filer, helper dossier.Applicant
	if s.Intake != nil {
		filer, helper = s.Intake.Filer, s.Intake.Helper
	} else if s.Filer != nil {
		filer = s.Filer.Person
	}
	subject := contactOf(s.Applicant)
	if subject.Phone+subject.Email == "" && filer.Phone+filer.Email != "" {
		subject.Phone, subject.Email, subject.Via = filer.Phone, filer.Email, filer.Name
	}
	x.Add(s.Applicant.Identity, subject, item)
	for _, other := range []dossier.Applicant{filer, helper} {
		if other.Name != "" {
			x.Add(other.Identity, contactOf(other), item)
		}
	}
}

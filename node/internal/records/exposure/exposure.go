// Package exposure assesses a data breach from a node's store: which persons an account, a program's key or a machine
// could see in a period, and at whom it has looked. Package [breach] has the report.
//
// It reads every dossier of the node once. It asks no other office: a question that returns persons in bulk would be
// the worst tool in the hands of a breached node.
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
	"motcua/node/complaint"
	"motcua/node/dossier"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/records/personal"
	"motcua/node/ledger"
	"motcua/node/office"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/store"
)

// runs has each [breach.Run] as JSON, by its time.
const runs = store.Book[[]byte]("breach/runs")

// access is what the subject of an inquiry could reach at this node.
type access struct {
	// dossier says why a dossier could be seen, "" if it could not.
	dossier func(*store.Tx, store.Row, dossier.Submission) (string, error)
	// complaint is the same for a complaint; nil for none.
	complaint func(complaint.Case) string
	// looked tells the subject's looks from those of others; nil where it leaves none.
	looked func(sheet.Look) bool
	// books tells that the entries of the books of certification could be read, also of dossiers that could not.
	books bool
	// rest adds accounts and drafts; nil for none. It runs first: an account has the latest contacts.
	rest func(*store.Tx) error
	// residents is nil where nobody of the list of residents could be seen.
	residents residents
}

// inquiry makes one report.
type inquiry struct {
	breach.Builder
	access
	o       *office.Office
	lastDay directory.Date  // on which the subject had access
	listed  []digest.Digest // the dossiers and complaints that the report names
	broken  int             // dossiers that cannot be read
}

// Assess makes the report of a node. It records the run, and enters it in "who looked" of every dossier that it names.
func Assess(ctx context.Context, o *office.Office, q breach.Query) (breach.Report, error) {
	if err := q.Validate(); err != nil {
		return breach.Report{}, err
	}
	x := &inquiry{o: o, lastDay: q.To}
	x.Query, x.Sources = q, []breach.Source{{
		Name: string(o.Code), At: o.Now(), Recorded: "the node's log and store, and the access log of each dossier",
	}}
	if err := x.findAccess(ctx); err != nil {
		return breach.Report{}, err
	}
	cases, err := o.Complaints.All()
	if err == nil {
		err = o.Store.View(func(t *store.Tx) error { return x.read(ctx, t, cases) })
	}
	if err != nil {
		return breach.Report{}, err
	}
	x.addResidents(ctx)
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

// Runs lists the inquiries that were made at a node, the oldest first.
func Runs(o *office.Office) (out []breach.Run, err error) {
	var all [][]byte
	err = o.Store.View(func(t *store.Tx) (err error) { all, err = runs.List(t, "", math.MaxInt); return err })
	out = make([]breach.Run, len(all))
	for i, b := range all {
		err = errors.Join(err, json.Unmarshal(b, &out[i]))
	}
	return out, err
}

func (x *inquiry) read(ctx context.Context, t *store.Tx, cases []complaint.Case) error {
	if x.rest != nil {
		if err := x.rest(t); err != nil {
			return err
		}
	}
	for at := store.Cursor(""); ; {
		rows, next, err := t.Rows().Newest(at, 500)
		for i := 0; err == nil && i < len(rows); i++ {
			err = x.addDossier(t, rows[i])
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		if at = next; at == "" {
			break
		}
	}
	for _, c := range cases {
		if err := x.addComplaint(t, c); err != nil {
			return err
		}
	}
	return nil
}

// byThen tells whether something of a time, Unix milliseconds, was there by the end of the period.
func (x *inquiry) byThen(at int64) bool { return directory.DateOf(time.UnixMilli(at)) <= x.lastDay }

// within tells whether a look may stand for one in the period. A repeat within ten minutes is not recorded.
func (x *inquiry) within(at int64) bool {
	return x.byThen(at) && directory.DateOf(time.UnixMilli(at).Add(10*time.Minute)) >= x.Query.From
}

// addLooks counts the subject's looks at a dossier or complaint.
func (x *inquiry) addLooks(t *store.Tx, id digest.Digest, item *breach.Item) error {
	if x.looked == nil {
		return nil
	}
	all, err := t.Looks(id, math.MaxInt)
	for _, l := range all {
		if x.looked(l) && x.within(l.At) {
			item.AddLook(premises.Millis(l.At), l.Purpose)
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
	if item.Why != "" {
		x.addPersons(s, item)
		x.listed = append(x.listed, r.Chain)
	}
	if item.Why == "" && !x.books {
		return nil
	}
	return x.addEntries(t, r.Chain, item)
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

// addEntries adds everybody who stands in the dossier's entries of the books of certification.
func (x *inquiry) addEntries(t *store.Tx, chain digest.Digest, of breach.Item) error {
	entries, err := certify.EntriesOf(t, chain)
	for _, e := range entries {
		if !x.byThen(e.At) {
			continue
		}
		of.Kind, of.Code, of.Why = breach.Entry, e.Ref.String(), cmp.Or(of.Why, "in a book of certification")
		for _, p := range e.Everybody() {
			x.Add(p.Identity, breach.Contact{Name: p.Name}, of)
		}
		x.listed = append(x.listed, chain)
	}
	return err
}

// addComplaint names a complaint by its day: its code would open it to whoever reads the report.
func (x *inquiry) addComplaint(t *store.Tx, c complaint.Case) error {
	item := breach.Item{Kind: breach.Complaint, Code: string(directory.DateOf(time.UnixMilli(c.Entries[0].At)))}
	if x.complaint != nil && x.byThen(c.Entries[0].At) {
		item.Why = x.complaint(c)
	}
	err := x.addLooks(t, c.ID(), &item)
	if item.Why == "" || err != nil {
		return err
	}
	sender, _, err := t.Accounts().ByID(c.Sender.Account) // a complaint has no identity number of its own
	x.Add(sender.Identity, contactOf(c.Sender), item)
	x.listed = append(x.listed, c.ID())
	return ledger.UnlessNotFound(err)
}

// addVisits adds the persons whose cards were entered at this desk, as far as see takes them.
func (x *inquiry) addVisits(t *store.Tx, see func(personal.Visit, *breach.Item) bool) error {
	return personal.Visits.Each(t, "", "", func(_ string, v personal.Visit) (bool, error) {
		item := breach.Item{Kind: breach.Request, Why: "their own data was asked for at the desk"}
		if x.byThen(int64(v.At)) && see(v, &item) {
			x.Add(v.Identity, breach.Contact{Name: v.Name}, item)
		}
		return true, nil
	})
}

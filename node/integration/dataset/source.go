package dataset

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/base/codelist"
	"motcua/node/dossier/localterms"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/result/certification/formula"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Source makes the tables of one office. It keeps nothing: each database knows how far it has come.
type Source struct {
	*env.Env
	Ledger  *ledger.Ledger
	Looks   *ledger.Looks
	Version string // of the program: another one makes all rows again
}

// Request asks for the next batch.
type Request struct {
	Terms
	Cursor string // of the batch before; "" begins
	Wait   bool   // for a change, half a minute at most
}

// Batch is what a database takes in one transaction, together with the cursor.
type Batch struct {
	Cursor string
	More   bool // a further batch is ready
	Tables []Table
	// Sweep is set while all dossiers are gone through. The office's rows in it are removed before Tables are written.
	Sweep    *Range
	Dossiers int
	// Waiting are dossiers that cannot be read. Their rows stay as they are, and each batch tries them again.
	Waiting []Waiting
}

// Range is the ids of dossiers above After and up to Through.
type Range struct{ After, Through digest.Digest }

// Last tells whether the range reaches to the end.
func (r Range) Last() bool { return r.Through == lastID }

var lastID = digest.Digest(slices.Repeat([]byte{0xff}, digest.Size))

// Waiting is a dossier that was left out, and why.
type Waiting struct {
	ID    digest.Digest
	Cause string
}

// cursor is how far a database has come. It sweeps all dossiers by their ids, and then follows the feed, the
// books of certification and the numbers of receipts from where those stood when the sweep began.
type cursor struct {
	Basis   string
	Swept   digest.Digest
	Feed    store.Position
	Books   certification.Position `json:",omitzero"`
	Numbers payment.NumberChange   `json:",omitzero"`
	Waiting []digest.Digest        `json:",omitempty"`
}

// The bounds of a batch.
const (
	batchSize  = 200 // chains, or entries of the feed
	maxWaiting = 1000
	waitTime   = 30 * time.Second
)

// Next returns the batch after a cursor.
func (src Source) Next(ctx context.Context, r Request) (b Batch, err error) {
	if r.Terms, err = src.Settle(r.Terms); err != nil {
		return b, err
	}
	if err := src.Store.NumberStored(ctx); err != nil {
		return b, err
	}
	grown := src.Store.FeedGrown()
	if b, err = src.batch(ctx, r); err != nil || !r.Wait || b.Cursor != r.Cursor {
		return b, err
	}
	select {
	case <-grown:
	case <-time.After(waitTime):
	case <-ctx.Done():
		return b, ctx.Err()
	}
	return src.batch(ctx, r)
}

// builder makes one batch.
type builder struct {
	Source
	Batch
	terms   Terms
	fields  []directory.Field
	tables  map[string]string     // by field
	layouts map[string]formLayout // by procedure and version
	changed map[digest.Digest]int64

	wordings formula.Cache
}

func (src Source) builderFor(terms Terms) *builder {
	b := &builder{
		Source: src, Tables: generalTables(terms.Purpose), terms: terms,
		fields: src.Catalogue.Fields(src.Today()), layouts: map[string]formLayout{},
		changed: map[digest.Digest]int64{},
	}
	b.tables = fieldTables(b.fields)
	return b
}

func (src Source) batch(ctx context.Context, r Request) (Batch, error) {
	b := src.builderFor(r.Terms)
	if err := src.Store.View(func(t *store.Tx) error { return b.fill(ctx, t, r.Cursor) }); err != nil {
		return Batch{}, err
	}
	if err := src.Looks.RecordCopies(ctx, r.Look(), b.changed); err != nil {
		return Batch{}, fmt.Errorf("record who gets the dossiers: %w", err)
	}
	return b.Batch, nil
}

func (b *builder) fill(ctx context.Context, t *store.Tx, from string) error {
	c, err := b.resume(t, from)
	if err != nil {
		return err
	}
	ids, err := b.advance(t, &c)
	if err != nil {
		return err
	}
	ids, c.Waiting = append(c.Waiting, ids...), nil
	for i, id := range ids {
		if slices.Contains(ids[:i], id) {
			continue
		}
		b.Blobs.Heavy.BeforeStep(ctx)
		if err := errors.Join(b.add(t, id), b.addCertifications(t, id)); err != nil {
			c.Waiting, b.Waiting = append(c.Waiting, id), append(b.Waiting, Waiting{id, err.Error()})
		}
	}
	if len(b.Waiting) > maxWaiting {
		return fmt.Errorf("over %d dossiers cannot be read (%s); see motcua node status",
			maxWaiting, b.Waiting[0].Cause)
	}
	text, err := json.Marshal(c)
	b.Cursor, b.Dossiers = string(text), len(b.changed)
	return err
}

// resume reads a cursor. It begins a sweep where the rows would come out otherwise today, or the node has destroyed
// or lost what the database has.
func (b *builder) resume(t *store.Tx, from string) (c cursor, err error) {
	days, _ := b.Catalogue.Calendar()
	office, _ := b.Directory.Office(b.Code)
	lists, _ := b.Catalogue.Annex(codelist.Annex, b.Today())
	deletions, err := t.Deletions()
	if err != nil {
		return c, err
	}
	arrivals, err := certification.Arrivals(t)
	if err != nil {
		return c, err
	}
	extracts, err := payment.ExtractsVersion(t)
	if err != nil {
		return c, err
	}
	text, err := json.Marshal([]any{
		b.Version, b.terms.Look(), b.terms.Fields, b.Tables, b.fields, days.Version, office,
		b.Routes.Tariffs(b.Today()), lists.Body, deletions, arrivals, extracts,
	})
	if err != nil {
		return c, err
	}
	basis := digest.Of(text).Short()
	if json.Unmarshal([]byte(from), &c) == nil && c.Basis == basis {
		at, errFeed := t.Feed().Resume(c.Feed)
		whole, err := certification.HasChange(t, c.Books)
		_, hasNumbers, errNumbers := payment.NumberChangesAfter(t, c.Numbers, batchSize)
		goesOn := at == c.Feed && whole && hasNumbers
		if err = errors.Join(errFeed, err, errNumbers); err != nil || goesOn {
			return c, err
		}
	}
	last, errFeed := t.Feed().Last()
	books, err := certification.LastChange(t)
	numbers, errNumbers := payment.LastNumberChange(t)
	return cursor{Basis: basis, Feed: last, Books: books, Numbers: numbers}, errors.Join(errFeed, err, errNumbers)
}

// advance moves the cursor, and returns the dossiers that it has passed.
func (b *builder) advance(t *store.Tx, c *cursor) (ids []digest.Digest, err error) {
	if c.Swept != lastID {
		b.Sweep, b.More = &Range{c.Swept, lastID}, true
		if ids, err = chainsAfter(t, c.Swept); len(ids) == batchSize {
			b.Sweep.Through = ids[batchSize-1]
		}
		c.Swept = b.Sweep.Through
		b.addFieldTables()
		return ids, err
	}
	entries, err := t.Feed().After(c.Feed.Number, batchSize)
	for _, e := range entries {
		ids, c.Feed = append(ids, t.Feed().RootOf(e.Chain)), e.Position
	}
	certified, last, errBooks := certification.ChangedAfter(t, c.Books, batchSize)
	c.Books = last

	numbered, _, errNumbers := payment.NumberChangesAfter(t, c.Numbers, batchSize) // resume has found them whole
	for _, change := range numbered {
		ids = append(ids, change.Chain)
		c.Numbers = change
	}

	b.More = max(len(entries), len(certified), len(numbered)) == batchSize
	return append(ids, certified...), errors.Join(err, errBooks, errNumbers)
}

// chainsAfter returns the next dossiers of a sweep, also those of which only certifications or payments are here.
func chainsAfter(t *store.Tx, after digest.Digest) ([]digest.Digest, error) {
	here, errHere := t.Feed().Chains(after, batchSize)
	certified, err := certification.ChainsAfter(t, after, batchSize)
	paid, errPaid := payment.ExtractedAfter(t, after, batchSize)
	all := finding.SortedSet(slices.Concat(here, certified, paid))
	return all[:min(len(all), batchSize)], errors.Join(errHere, err, errPaid)
}

// addFieldTables gives each field its table, so that a query works before the first dossier has come.
func (b *builder) addFieldTables() {
	for _, f := range b.fields {
		if b.terms.covers(f.ID) {
			t := (&subject{purpose: b.terms.Purpose, field: f, fieldTable: b.tables[f.ID]}).fieldRow()
			t.Rows = nil
			b.merge(t)
		}
	}
}

// add adds the rows of a dossier, if the office has a part in it and the terms cover it.
func (b *builder) add(t *store.Tx, id digest.Digest) error {
	d, err := b.Ledger.ReadInvolvement(t, id)
	if ledger.UnlessNotFound(err) != nil {
		return err
	}
	if err != nil || d.Since < 0 {
		return b.addExtracted(t, id)
	}
	p, root := d.Plan.Procedure, d.Root
	i := slices.IndexFunc(b.fields, func(f directory.Field) bool { return f.ID == p.Field })
	if i < 0 {
		return fmt.Errorf("the node's edition lacks version %d of procedure %q", root.ProcVersion, root.Procedure)
	}
	if !b.terms.covers(p.Field) {
		return nil
	}
	d.Plan.Tariffs = b.Routes.Tariffs(root.Submission.FeeDay())
	s := subject{
		Tree: d.Tree, purpose: b.terms.Purpose, source: string(b.Code), field: b.fields[i],
		fieldTable: b.tables[p.Field], layout: b.layout(p),
		officeName: b.Ref(root.Office, directory.DateOf(time.UnixMilli(root.At))).Name.VI,
	}
	days, err := b.Days()
	if err != nil && root.Code != "" {
		return err
	}
	s.answers = s.layout.read(root.Submission.Answers, b.Routes.SharedLists())
	s.own = b.Ledger.OwnParts(d.Tree)
	counted, err := b.Ledger.AsCounted(t, root, &d.Plan)
	if err != nil {
		return fmt.Errorf("read when it was signed: %w", err)
	}
	s.course = courseOf(d.Tree, counted, s.own, days)
	if s.Root.Bill, err = countedBill(t, id, root.Bill); err != nil {
		return fmt.Errorf("read its payments: %w", err)
	}
	if err := s.readGoals(t, id, days); err != nil {
		return fmt.Errorf("read its rating: %w", err)
	}
	s.readReceipts(t, s.Root.Bill.Payments)

	for _, row := range s.rows() {
		b.merge(row)
	}
	b.changed[id] = d.Changed()
	return nil
}

func (b *builder) layout(p directory.Procedure) formLayout {
	name := fmt.Sprint(p.Code, " ", p.Version)
	if _, known := b.layouts[name]; !known {
		var versions []directory.Procedure
		for v := uint32(1); v < p.Version && !localterms.IsVersion(p.Version); v++ {
			earlier, ok := b.Catalogue.Procedure(p.Code, v)
			if ok {
				versions = append(versions, earlier)
			}
			if earlier.Code == "" { // the numbers jump when the directory is restored
				v = max(v, edition.VersionFloor(b.Reach.Recovery()))
			}
		}
		b.layouts[name] = layOut(b.tables[p.Field], append(versions, p))
	}
	return b.layouts[name]
}

func (b *builder) merge(t Table) {
	i := slices.IndexFunc(b.Tables, func(x Table) bool { return x.Name == t.Name })
	if i < 0 {
		b.Tables = append(b.Tables, t)
		return
	}
	if b.Tables[i].Rows = append(b.Tables[i].Rows, t.Rows...); len(t.Columns) > len(b.Tables[i].Columns) {
		b.Tables[i].Columns = t.Columns
	}
}

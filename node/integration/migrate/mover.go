package migrate

import (
	"context"
	"encoding/json"
	"io"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/officematch"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Mover moves dossiers into its office. It needs no line, and is safe for concurrent use.
type Mover struct {
	*env.Env
	Ledger     *ledger.Ledger
	Offices    func(directory.Date) []directory.Office
	Procedures func(directory.Date) []directory.Procedure
	InCharge   func(directory.Procedure, directory.OfficeCode) bool
	CodeFor    func(ctx context.Context, c *ledger.Change, name digest.Digest, submission string) (string, error)
	Add        func(context.Context, *ledger.Batch, dossier.Event) error
	Commit     func(context.Context, ledger.Change) (string, error)
	Expect     func(*store.Tx, dossier.Applicant) error // has the dossier go into the applicant's account
	Tracks     interface {
		Lookup(ctx context.Context, code string) (directory.Track, error)
	}

	moving sync.Mutex
}

// Order is dossiers, the system that they come from, and who moves them in.
type Order struct {
	System, By string
	Dossiers   []*Dossier
}

// Check judges dossiers by the catalogue, and compares them with those that were moved in before. It writes nothing.
func (m *Mover) Check(ctx context.Context, o Order) (Report, error) {
	r, _, err := m.plan(ctx, o)
	return r, err
}

// Seal stores a scan for [Paper.Sealed]. A sweep removes it if no dossier comes to name it.
func (m *Mover) Seal(ctx context.Context, scan io.Reader) (dossier.Attachment, error) {
	return m.Blobs.PutPaper(ctx, scan, MaxScan)
}

// Move moves in what [Mover.Check] lists as changes, unless it finds an error. It returns the code that each has
// here, by its earlier one. Each dossier is one commit: after a crash the same order moves in the rest.
func (m *Mover) Move(ctx context.Context, o Order) (map[string]string, error) {
	m.moving.Lock()
	defer m.moving.Unlock()
	r, all, err := m.plan(ctx, o)
	if err != nil {
		return nil, err
	}
	if r.Errors() > 0 {
		return nil, directory.Errorf("move in", directory.Invalid, "%d errors; lint names them", r.Errors())
	}
	codes := map[string]string{}
	for _, a := range all {
		if codes[a.Code], err = m.commit(ctx, a); err != nil {
			return nil, err
		}
	}
	return codes, nil
}

func (m *Mover) plan(ctx context.Context, o Order) (r Report, all []*arrival, _ error) {
	if m.HasClosed() {
		return r, nil, directory.Errorf("move in", directory.Conflict,
			"this office has closed; use its successor's node")
	}
	days, err := m.Days()
	if err != nil {
		return r, nil, err
	}
	offices := sync.OnceValue(func() *officematch.Chart {
		return officematch.NewChart(officematch.Province(m.Province()))
	})
	named := m.titles()
	for _, d := range o.Dossiers {
		a := &arrival{Dossier: d, spot: spot{&r, d.Place}, room: m, days: days, titles: named}
		if !a.isOurs(offices) {
			continue
		}
		known, err := m.isKnown(ctx, a)
		if err != nil {
			return r, nil, err
		}
		if known {
			continue
		}
		if err := m.checkCode(a); err != nil {
			return r, nil, err
		}
		if a.prepare(o) {
			all, r.Changes = append(all, a), append(r.Changes, a.change())
		}
	}
	return r, all, nil
}

// checkCode reports a dossier whose old code is in use here.
func (m *Mover) checkCode(a *arrival) error {
	_, err := m.Ledger.RowByCode("move in", a.Code, func(store.Row) bool { return true })
	if c := directory.CodeOf(err); c == directory.NotFound || c == directory.Invalid {
		return nil
	}
	if err == nil {
		a.fail("code", "movein.code_taken")
	}
	return err
}

// isKnown tells whether a dossier was moved in before: here or, as far as the directory answers, anywhere.
func (m *Mover) isKnown(ctx context.Context, a *arrival) (bool, error) {
	row, err := m.Ledger.RowByCode("move in", a.alias(), func(r store.Row) bool { return r.Kind == store.RowRoot })
	if directory.CodeOf(err) == directory.NotFound {
		var track directory.Track
		err := m.Reach.Consult(ctx, func(ctx context.Context) (err error) {
			track, err = m.Tracks.Lookup(ctx, a.alias())
			return err
		})
		elsewhere := err == nil && track.Root != "" && track.Root != m.Code
		if elsewhere {
			a.fail("code", "movein.moved_elsewhere", string(track.Root))
		}
		return elsewhere, nil
	}
	if err != nil {
		return false, err
	}
	_, s, err := m.Ledger.ChainHere(row.Chain)
	if was := s.Submission.Earlier; was == nil || was.Source != a.source() {
		a.warn("", "movein.differs", row.Code)
	}
	a.report.Unchanged++
	return true, err
}

func (d Dossier) alias() string {
	alias, _ := dossier.EarlierAlias(d.Code)
	return alias
}

// source is the digest of what the rows say, wherever they stand.
func (d Dossier) source() digest.Digest {
	d.Place, d.Office, d.Papers = "", "", slices.Clone(d.Papers)
	for i := range d.Papers {
		d.Papers[i].Place, d.Papers[i].Sealed = "", nil
	}
	d.Answers = slices.Clone(d.Answers)
	for i := range d.Answers {
		d.Answers[i].Place = ""
	}
	b, _ := json.Marshal(d) // it came as JSON
	return digest.Of(b)
}

// codeOf keeps an earlier code that this office could have given and will never give: one of its own, of a day that
// is over. Any other dossier gets the next code beside its earlier one, for banks and directory go by the prefix.
func (m *Mover) codeOf(ctx context.Context, move *ledger.Change, d *Dossier) (string, error) {
	if c, err := dossier.ParseCode(d.Code); err == nil && c.Office == m.Code && c.Day < m.Today() {
		return c.String(), nil
	}
	return m.CodeFor(ctx, move, digest.Of([]byte("move in "+d.alias())), d.alias())
}

func (m *Mover) commit(ctx context.Context, a *arrival) (string, error) {
	signed, err := dossier.SignSubmission(m.Key(), a.submission)
	if err != nil {
		return "", err
	}
	b := &ledger.Batch{Plan: a.plan}
	if a.move.Code, err = m.codeOf(ctx, &b.Change, a.Dossier); err != nil {
		return "", err
	}
	err = dossier.MoveIn(signed, m.System(), a.move, func(e dossier.Event) (dossier.State, error) {
		err := m.Add(ctx, b, e)
		return b.State, err
	})
	if err != nil {
		return "", err
	}
	b.Change.Notices = nil // the applicant was told all this by the system before
	b.Change.Token, b.Change.Answer = ledger.ActToken("move-in", a.alias()), a.move.Code
	b.Change.Also(func(t *store.Tx) error { return m.Expect(t, a.Applicant) })
	return m.Commit(ctx, b.Change)
}

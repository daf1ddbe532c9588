// Package registry handles entries in ministries' registers: civil status, land and business. No program connects to
// those systems, and this package works offline. An officer copies the answers there ([Items]), and records the number
// that comes back ([Registry.Issue]). [Registry.Waiting] lists what is not entered yet.
//
// The entry is a signed event of the dossier. Its file is kept byte for byte, and is given as the result.
package registry

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/team"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/resultkind"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Registry records entries and lists what waits for one. It is safe for concurrent use.
type Registry struct {
	*env.Env
	Rights *account.Rights
	Acts   interface {
		Do(context.Context, directory.Account, action.Kind, digest.Digest, string,
			func(*ledger.Batch, dossier.Act) error) error
		Add(context.Context, *ledger.Batch, dossier.Event) error
		Seal(context.Context, blob.Upload) (dossier.Attachment, error)
	}
}

// Issue records the number, volume, day and note of an entry, with its file or nil. A first entry without a file gets
// a note in its place: see [IsNote]. Actor, token and errors are as with office.Acts. The file stays unread where
// anything else is wrong.
//
// Nobody approves again what the register has issued: the same commit finishes the last check and gives the result, in
// the name of who records it. Before that check, or where a rule forbids either, as during a posting, the entry stands
// alone, and a later Issue gives the result.
func (rg *Registry) Issue(
	ctx context.Context, actor directory.Account, chain digest.Digest, in dossier.Registered, file *blob.Upload,
	token string,
) error {
	return rg.Acts.Do(ctx, actor, action.Registered, chain, token, func(b *ledger.Batch, by dossier.Act) error {
		if err := rg.record(ctx, b, by, in, file); err != nil || !b.Plan.EntryAhead(b.State) {
			return err
		}
		next, _ := b.Plan.Next(b.State)
		if checks := status.StepIndex(b.Plan.Procedure.Route, b.Plan.Register.Step) - next; checks > 1 {
			return nil
		}
		recorder := b.Chain[len(b.Chain)-1].Event.Actor

		checking := rg.Rights.ActOn(actor, account.WorkAt(b.Plan, b.State))
		if checked, why := dossier.Record(action.StepDone, b.State, b.Plan, checking, ""); why == nil {
			if err := rg.Acts.Add(ctx, b, checked); err != nil {
				return err
			}
		}

		// Every rule of a decision holds but that of its role: the signatory has decided in the ministry's system.
		by.Roles = []directory.Role{directory.Signatory}
		approved, why := dossier.Decide(b.State, b.Plan, by, dossier.Decision{Outcome: dossier.Approved})
		if why != nil {
			return nil
		}
		approved.Actor = recorder
		return rg.Acts.Add(ctx, b, approved)
	})
}

func (rg *Registry) record(
	ctx context.Context, b *ledger.Batch, by dossier.Act, in dossier.Registered, file *blob.Upload,
) error {
	if b.State.Ended() && rg.HasClosed() {
		return directory.Errorf("register", directory.Conflict, "the office has closed, and the dossier has ended")
	}

	e, err := dossier.RecordEntry(b.State, b.Plan, by, in)
	rule, _ := errors.AsType[*dossier.Rule](err)
	if rule != nil && rule.Code == dossier.RuleResult {
		err = nil
		if file == nil {
			file, err = Note(b.Root.Code, b.Plan.Register.Name, "")
		}
	}
	if err == nil && file != nil {
		if in.File, err = rg.Acts.Seal(ctx, *file); err == nil {
			e, err = dossier.RecordEntry(b.State, b.Plan, by, in)
		}
	}
	if err != nil {
		return err
	}
	return rg.Acts.Add(ctx, b, e)
}

// IsNote tells by its name whether a file only stands for a register's paper. Every release reads it as the print of
// a result that is signed by hand, so it is delivered, reused and reported like none. A scan takes its place.
func IsNote(fileName string) bool { return fileName == i18n.VI.T("entry.note_file") }

// Note stands for a result without a file, and says where the original is. It bears no number, which may be corrected
// later. The remark is the reason why it replaces another, or "".
func Note(code, register, remark string) (*blob.Upload, error) {
	file, err := layout.PDF(layout.Sheet{
		Title: i18n.VI.T("entry.note_title"), QR: code,
		Blocks: []layout.Block{{Text: i18n.VI.T("entry.note_text", code, register)}, {Text: remark}},
	}, layout.A4)
	return &blob.Upload{Name: i18n.VI.T("entry.note_file"), Body: bytes.NewReader(file)}, err
}

// owed has the dossiers that were approved without an entry, by chain. They may have ended, and be in no other list.
const owed = store.Book[digest.Digest]("registry/owed")

// Follow lets a change of a chain keep the numbers, and the list of dossiers that were approved without an entry.
func Follow(c *ledger.Change, before, next dossier.State, pl dossier.Plan) {
	was, _ := lastEntry(&before)
	if e, has := lastEntry(&next); has && numberOf(e) != numberOf(was) {
		name := numberKey(pl.Procedure, e) + next.Chain.String()
		c.Also(func(t *store.Tx) error { return numbered.Put(t, name, next.Chain) })
	}

	reported := next.IsChild && next.Ended() // it takes no entry any more
	switch was, is := pl.EntryOwed(before), pl.EntryOwed(next) && !reported; {
	case is && !was:
		c.Also(func(t *store.Tx) error { return owed.Put(t, next.Chain.String(), next.Chain) })
	case was && !is:
		c.Also(func(t *store.Tx) error { return owed.Delete(t, next.Chain.String()) })
	}
}

// Line is a dossier that is not entered in its register.
type Line struct {
	Row      *store.Row
	Approved bool // with another file, as on paper during an outage
}

// Waiting lists what an officer may see of the dossiers that this office has to enter, the oldest first. It leaves
// out those that wait for the applicant or for another office.
func (rg *Registry) Waiting(actor directory.Account) (out []Line, err error) {
	rows, err := rg.Store.LiveRows(string(ledger.BucketWork))
	if err != nil {
		return nil, err
	}
	ahead := map[stand]bool{} // the rail asks on every page, and most rows stand where others do
	annexOf := rg.annexes()
	for _, r := range rows {
		at := stand{r.Procedure, r.Step, annexOf(r), r.ProcVersion, r.Kind == store.RowChild, r.Elsewhere}
		is, known := ahead[at]
		if !known {
			is = rg.entryAhead(r)
			ahead[at] = is
		}
		if is && !r.Entered {
			out = append(out, Line{Row: r})
		}
	}
	approved, err := rg.approved()
	sees := team.PerTask(func(r store.Row) bool { return rg.Rights.SeesRow(actor, r) })
	out = slices.DeleteFunc(append(out, approved...), func(l Line) bool { return !sees(l.Row) })
	sorting.SortFunc(out, func(a, b Line) int {
		x, y := a.Row, b.Row
		if x.Accepted != y.Accepted {
			return cmp.Compare(x.Accepted, y.Accepted)
		}
		return cmp.Or(cmp.Compare(x.Code, y.Code), bytes.Compare(x.Chain[:], y.Chain[:]))
	})
	return out, err
}

func (rg *Registry) approved() (out []Line, err error) {
	err = rg.Store.View(func(t *store.Tx) error {
		chains, err := owed.List(t, "", math.MaxInt)
		for _, chain := range chains {
			switch r, err := t.Rows().Get(chain); {
			case err == nil && r.Root == string(rg.Code) && !rg.decidedElsewhere(r),
				err == nil && r.Kind == store.RowChild && r.Bucket != "":
				out = append(out, Line{Row: &r, Approved: true})
			case err != nil && !errors.Is(err, store.ErrNotFound):
				return err
			}
		}
		return err
	})
	return out, err
}

// decidedElsewhere tells whether the route gives the register's decision to another office. Stored lists may have
// such dossiers.
func (rg *Registry) decidedElsewhere(r store.Row) bool {
	p, _ := rg.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	step := rg.registerStep(p, r.Accepted)
	return slices.ContainsFunc(p.Route, func(s directory.Step) bool {
		return s.ID == step && s.Office != "" && rg.Routes.StandsFor(s.Office) != rg.Code
	})
}

// stand is all that [Registry.entryAhead] reads of a row.
type stand struct {
	procedure, step  string
	annex            directory.Date
	version          uint32
	child, elsewhere bool
}

// annexes tells from which day the annex of results holds under which a row was accepted.
func (rg *Registry) annexes() func(*store.Row) directory.Date {
	_, ahead := rg.Now().In(directory.Zone).Zone()
	known := map[int64]directory.Date{}
	return func(r *store.Row) directory.Date {
		day := (r.Accepted/1000 + int64(ahead)) / (24 * 60 * 60)
		from, ok := known[day]
		if !ok {
			a, _ := rg.Catalogue.Annex(resultkind.Annex, directory.DateOf(env.Millis(r.Accepted)))
			from, known[day] = a.From, a.From
		}
		return from
	}
}

// entryAhead is [dossier.Plan.EntryAhead] by a row alone: the first page of the desk must not load every chain.
func (rg *Registry) entryAhead(r *store.Row) bool {
	p, _ := rg.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	first, last := status.StepIndex(p.Route, r.Step), status.StepIndex(p.Route, rg.registerStep(p, r.Accepted))
	if first < 0 || last < first || r.Elsewhere {
		return false
	}
	office, _ := rg.Directory.Office(rg.Code)
	return !slices.ContainsFunc(p.Route[first:last+1], func(s directory.Step) bool {
		if s.Office == rg.Code || s.Level == office.Level {
			return false
		}
		if r.Kind == store.RowChild {
			return s.Office != p.Route[first].Office || s.Level != p.Route[first].Level
		}
		return s.Elsewhere()
	})
}

// registerStep returns the step that a ministry's register decides, for a dossier that was accepted at that time.
func (rg *Registry) registerStep(p directory.Procedure, accepted int64) string {
	return rg.Routes.Register(p, directory.DateOf(env.Millis(accepted))).Step
}

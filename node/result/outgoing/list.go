package outgoing

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

// Line is a document of a series, or a run of numbers without one.
type Line struct {
	numbering.Line[Document]
	Subject directory.Text // the name of its procedure
	Amended dossier.Amendment
	// HasDossier is false where its dossier is destroyed, or with another successor.
	HasDossier bool
}

// Reader reads the register of one office.
type Reader struct {
	register *Register
	From     directory.OfficeCode // the closed office, "" for this one
}

// Inherited lists the closed offices whose registers are kept here.
func (r *Register) Inherited() ([]directory.OfficeCode, error) { return book.Inherited(r.Env) }

// Of returns the register of one of those, or this office's own for "". It fails with [numbering.ErrNotInherited].
func (r *Register) Of(office directory.OfficeCode) (Reader, error) {
	from, err := book.Choose(r.Env, office)
	return Reader{r, from}, err
}

// Lines is [Reader.Lines] for this office.
func (r *Register) Lines(actor directory.Account, s numbering.Series) ([]Line, error) {
	return Reader{register: r}.Lines(actor, s)
}

// Standings is [Reader.Standings] for this office.
func (r *Register) Standings(year int) ([]Standing, error) {
	return Reader{register: r}.Standings(year)
}

// Lines lists a series for a member of staff. Recipients outside his or her fields are left out, except for a records
// clerk.
func (rd Reader) Lines(actor directory.Account, s numbering.Series) (out []Line, err error) {
	r := rd.register
	if err := r.RequireStaff("outgoing register", actor); err != nil {
		return nil, err
	}
	var recalls []store.Recall
	err = r.Store.View(func(t *store.Tx) error {
		all, err := book.Lines(t.Inherited(string(rd.From)), s)
		if err != nil {
			return err
		}
		for _, l := range all {
			_, err := t.Rows().Get(l.Of.Chain)
			if ledger.UnlessGone(err) != nil {
				return err
			}
			out = append(out, Line{Line: l, HasDossier: err == nil})
		}
		recalls, err = store.RecallsOf(t).List("")
		return err
	})
	amended, clerk := map[string]dossier.Amendment{}, r.IsClerk(actor)
	for _, rc := range recalls {
		amended[rc.Ref] = dossier.Amendment{At: rc.At, Corrected: rc.Corrected}
	}
	for i, l := range out {
		p, _ := r.Catalogue.Procedure(l.Of.Procedure, l.Of.ProcVersion)
		if !clerk && !l.Of.IsOther() && !r.rights.Sees(actor, p) {
			out[i].Of.Recipient = ""
		}
		out[i].Subject = p.Name
		out[i].Amended = amended[l.Of.Ref]
	}
	return out, err
}

// Standing is how far a series has come.
type Standing struct {
	Kind
	Used bool   // it has an entry, or its last number was set
	Next string // with its sign
	// Lost tells that a loss of data leaves out the numbers before Next, unless the last number is set.
	Lost bool
	// Last is the highest number that it has or has passed over. Safe is higher while a loss is not settled.
	Last, Safe uint32
}

// Standings lists all [Kinds] in a year, and behind them the signs that were only typed.
func (rd Reader) Standings(year int) (out []Standing, err error) {
	r := rd.register
	err = r.Store.View(func(t *store.Tx) error {
		s, errSettings := r.settings(t)
		used, err := book.Kinds(t.Inherited(string(rd.From)), year)
		kinds := Kinds()
		for _, sign := range used {
			if !slices.ContainsFunc(kinds, func(k Kind) bool { return k.Sign == sign }) {
				kinds = append(kinds, Kind{Sign: sign})
			}
		}
		for _, k := range kinds {
			if rd.From != "" { // it has no next number
				out = append(out, Standing{Kind: k, Used: slices.Contains(used, k.Sign)})
				continue
			}
			st, errOne := standingOf(t, numbering.Series{Year: year, Kind: k.Sign}, s.Office)
			st.Kind, st.Used = k, slices.Contains(used, k.Sign)
			out, err = append(out, st), errors.Join(err, errOne)
		}
		return errors.Join(err, errSettings)
	})
	return out, err
}

func standingOf(t *store.Tx, s numbering.Series, office string) (Standing, error) {
	n, err := nextIn(t, s)
	if err != nil {
		return Standing{}, err
	}
	st := Standing{Next: Digits(n) + Sign(s.Kind, office)}
	if st.Last, st.Safe, err = book.Last(t, s); err != nil {
		return Standing{}, err
	}
	_, entered, errEntry := book.Find(t, s, n-1, "")
	run, err := book.RunAt(t, s, n-1)
	st.Lost = !entered && run.Cause == numbering.Lost
	return st, errors.Join(errEntry, err)
}

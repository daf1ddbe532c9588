package outgoing

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/casework/serial"
	"motcua/node/store"
)

// Line is a document of a series, or a run of numbers without one.
type Line struct {
	serial.Line[Document]
	Subject directory.Text // the name of its procedure
	Amended dossier.Amendment
}

// Lines lists a series for a member of staff. Recipients outside his or her fields are left out, except for a records
// clerk.
func (r *Register) Lines(actor directory.Account, s serial.Series) (out []Line, err error) {
	if err := r.RequireStaff("outgoing register", actor); err != nil {
		return nil, err
	}
	var recalls []store.Recall
	var all []serial.Line[Document]
	err = r.Store.View(func(t *store.Tx) (err error) {
		if all, err = book.Lines(t, s); err == nil {
			recalls, err = store.RecallsOf(t).List("")
		}
		return err
	})
	amended, clerk := map[string]dossier.Amendment{}, r.IsClerk(actor)
	for _, rc := range recalls {
		amended[rc.Ref] = dossier.Amendment{At: rc.At, Corrected: rc.Corrected}
	}
	for _, l := range all {
		p, _ := r.Catalogue.Procedure(l.Of.Procedure, l.Of.ProcVersion)
		if !clerk && !r.rights.Sees(actor, p) {
			l.Of.Recipient = ""
		}
		out = append(out, Line{l, p.Name, amended[l.Of.Ref]})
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
}

// Standings lists all [Kinds] in a year, and behind them the signs that were only typed.
func (r *Register) Standings(year int) (out []Standing, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		s, errSettings := r.settings(t)
		used, err := book.Kinds(t, year)
		kinds := Kinds()
		for _, sign := range used {
			if !slices.ContainsFunc(kinds, func(k Kind) bool { return k.Sign == sign }) {
				kinds = append(kinds, Kind{Sign: sign})
			}
		}
		for _, k := range kinds {
			st, errOne := standingOf(t, serial.Series{Year: year, Kind: k.Sign}, s.Office)
			st.Kind, st.Used = k, slices.Contains(used, k.Sign)
			out, err = append(out, st), errors.Join(err, errOne)
		}
		return errors.Join(err, errSettings)
	})
	return out, err
}

func standingOf(t *store.Tx, s serial.Series, office string) (Standing, error) {
	n, err := nextIn(t, s)
	if err != nil {
		return Standing{}, err
	}
	st := Standing{Next: Digits(n) + Sign(s.Kind, office)}
	_, entered, errEntry := book.Find(t, s, n-1, "")
	run, err := book.RunAt(t, s, n-1)
	st.Lost = !entered && run.Cause == serial.Lost
	return st, errors.Join(errEntry, err)
}

package officetest

import (
	"errors"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
)

// CheckFigures checks that every number of an office is the length of its list, page by page, and returns the sums.
func (n *Node) CheckFigures(in statistics.Query) indicator.Count {
	t, who := n.Province.T, n.Province.Officer(n.Code)
	t.Helper()
	f, err := n.Figures.Count(who, in)
	if err != nil || !f.Ready || !f.Whole {
		t.Fatalf("%s: ready %v, whole %v: %v", n.Code, f.Ready, f.Whole, err)
	}
	for c := range f.Total {
		sum := 0
		for _, l := range f.Lines {
			sum += l.Count[c]
		}
		seen := map[digest.Digest]bool{}
		for skip := 0; skip == len(seen); skip += 7 {
			lines, total, err := n.Figures.Counted(who, in, indicator.Cell(c), skip, 7)
			if err != nil || total != f.Total[c] || sum != total {
				t.Fatalf("%s, %s: %d, in lines %d, in the list %d: %v",
					n.Code, indicator.Cell(c), f.Total[c], sum, total, err)
			}
			for _, l := range lines {
				seen[l.Chain] = true
			}
		}
		if len(seen) != f.Total[c] {
			t.Errorf("%s, %s: %d in the list, want %d", n.Code, indicator.Cell(c), len(seen), f.Total[c])
		}
	}
	return f.Total
}

// Miscount has an office publish a month with a change that its dossiers do not bear out, and returns the file.
func Miscount(t *testing.T, o *office.Office, m published.Month, change func(*published.Draft)) []byte {
	t.Helper()
	d := MustOf(o.Public.Draft(m))
	change(&d)
	file := MustOf(MustOf(d.Sign(o.Key())).Encode())
	Must(t, o.Public.Take(t.Context(), file))
	return file
}

// LeavingOut is the change that drops a dossier, and calls the codes of its day unused.
func LeavingOut(code string) func(*published.Draft) {
	return func(d *published.Draft) {
		d.Dossiers = slices.DeleteFunc(d.Dossiers, func(x published.Dossier) bool { return x.Code == code })
		d.Stated = published.Stated{}
		for i, r := range d.Codes {
			if r.Day == MustOf(dossier.ParseCode(code)).Day {
				d.Codes[i].Fate = published.Unused
			}
		}
	}
}

// Changing is the change of one dossier's entry.
func Changing(code string, change func(*published.Entry)) func(*published.Draft) {
	return func(d *published.Draft) {
		change(&d.Dossiers[slices.IndexFunc(d.Dossiers, func(x published.Dossier) bool { return x.Code == code })].Entry)
	}
}

// WithoutFigures takes the figures from the rows of an office.
func (n *Node) WithoutFigures() {
	n.Province.T.Helper()
	Must(n.Province.T, n.Store.Update(n.Province.T.Context(), func(t *store.Tx) error {
		rows, _, err := t.Rows().Newest("", 1000)
		for _, r := range rows {
			r.Figure = nil
			err = errors.Join(err, t.Rows().Put(r))
		}
		return err
	}))
	Must(n.Province.T, n.Province.figured(n.Store, false))
}

// figured says in a folder of release 0.1 whether all its rows have figures.
func (p *Province) figured(s *store.Store, done bool) error {
	said := []byte{0xa0}
	if done {
		said = []byte{0xa1, 2, 0xf5}
	}
	return s.Update(p.T.Context(), func(t *store.Tx) error { return t.Set("figures", said) })
}

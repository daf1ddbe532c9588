package officetest

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
)

// CheckFigures checks that every number of an office is the length of its list, page by page, and returns the sums.
func (n *Node) CheckFigures(in statistics.Query) indicator.Count {
	t, who := n.Province.T, n.Province.Officer(n.Code)
	t.Helper()
	f, err := n.Figures.Count(who, in)
	if err != nil || !f.Whole {
		t.Fatalf("%s: whole %v: %v", n.Code, f.Whole, err)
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

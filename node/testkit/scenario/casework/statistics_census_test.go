package casework_test

import (
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/testkit/officetest"
)

// TestOpenDossiersAreCountedAtTheirRootAndToldOnce follows one dossier: a submission is none yet, a child is its
// root's.
func TestOpenDossiersAreCountedAtTheirRootAndToldOnce(t *testing.T) {
	p := officetest.NewProvince(t)
	root, over := p.Offices[xa], p.Offices[huyen]
	told := func(n *officetest.Node, want ...directory.OpenCount) {
		t.Helper()
		must(t, tellFigures(n))
		if len(p.OpenCounts) != 1 || !slices.Equal(p.OpenCounts[0], want) {
			t.Errorf("%s tells %v, want %v", n.Code, p.OpenCounts, want)
		}
		p.OpenCounts = nil
	}
	alias := p.Submit(xa, p.Citizen("nguyen.van.an"))
	told(root)
	p.Accepted(alias)
	one := directory.OpenCount{Procedure: "1.001776", Version: p.Version, Open: 1}
	told(root, one)
	told(over)
	tell := func(want int) {
		t.Helper()
		if err := tellFigures(root); err != nil || len(p.OpenCounts) != want {
			t.Errorf("told %d times, %v; want %d", len(p.OpenCounts), err, want)
		}
	}
	p.Now = p.Now.Add(13 * time.Hour)
	p.Cut[xa] = true
	if err := tellFigures(root); err == nil {
		t.Error("told with the line cut")
	}
	p.Cut[xa] = false
	tell(1)
	tell(1)
	p.Now = p.Now.Add(13 * time.Hour)
	tell(2)
}

// tellFigures runs the job that tells the directory the open dossiers and the months.
func tellFigures(n *officetest.Node) error { return n.Figures.Jobs()[0].Do(n.Province.T.Context()) }

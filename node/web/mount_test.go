package web

import (
	"slices"
	"testing"

	"motcua/crypto/job"
	"motcua/node/finder"
	"motcua/node/internal/site"
)

// jobNames stands in for the runner.
type jobNames []string

func (names *jobNames) AddJobs(jobs ...job.Job) {
	for _, j := range jobs {
		*names = append(*names, j.Name)
	}
	slices.Sort(*names)
}

func (n *node) tables(jobs site.JobRunner) Node {
	p := n.p
	return Node{
		Edition: p, Offices: p, Procedures: p, Finder: finder.New(p, n.Office.Log), Signer: n, Line: n, Sticks: n,
		Jobs: jobs,
	}
}

func TestTheFeaturesMountEveryJobOfTheirLibraries(t *testing.T) {
	n := newProvince(t).nodes[commune]
	var mounted, want jobNames
	_, err := New(n.Office, n.tables(&mounted))
	must(t, err)
	want.AddJobs(n.Office.FeatureJobs()...)
	for _, name := range want {
		if !slices.Contains(mounted, name) {
			t.Errorf("the job %s runs only on a node without pages: mount it in its feature", name)
		}
	}
	if len(want) == 0 {
		t.Error("the libraries have no jobs")
	}
}

func TestNothingIsMountedTwice(t *testing.T) {
	n := newProvince(t).nodes[commune]
	h, err := site.NewHost(n.Office, n.tables(nil))
	must(t, err)
	must(t, mountFeatures(h))
	for what, again := range map[string]func(){
		"route": func() { h.Portal("GET /track", func(*site.Request) error { return nil }) },
		"job":   func() { h.Job(n.Office.Complaints.Jobs()...) },
	} {
		t.Run(what, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("the second is taken")
				}
			}()
			again()
		})
	}
}

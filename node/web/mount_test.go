package web

import (
	"slices"
	"testing"

	"motcua/node/store/module"
	"motcua/node/web/site"
	"motcua/replication/job"
)

// jobNames stands in for the runner.
type jobNames []string

func (names *jobNames) AddJobs(jobs ...job.Job) {
	for _, j := range jobs {
		*names = append(*names, j.Name)
	}
	slices.Sort(*names)
}

func TestEveryJobRunsOnce(t *testing.T) {
	t.Parallel()
	n := newProvince(t).nodes[commune]
	var names jobNames
	_, err := New(n.Office, n.tables(&names))
	must(t, err)
	names.AddJobs(n.Office.Jobs()...)
	for _, want := range []string{"records/erase", "plots/compare", "reading/pages"} {
		if !slices.Contains(names, want) {
			t.Errorf("the job %s does not run", want)
		}
	}
	for i := 1; i < len(names); i++ {
		if names[i] == names[i-1] {
			t.Errorf("the job %s runs twice", names[i])
		}
	}
}

func TestNothingIsMountedTwice(t *testing.T) {
	t.Parallel()
	n := newProvince(t).nodes[commune]
	h, err := site.NewHost(n.Office, n.tables(nil))
	must(t, err)
	must(t, MountFeatures(h))
	for what, again := range map[string]func(){
		"route": func() { h.Portal("GET /track", func(*site.Request) error { return nil }) },
		"topic": func() { n.Declare(module.Module{Name: "twice", Questions: n.Office.Complaints.Module().Questions}) },
		"table": func() { n.Declare(module.Module{Name: "twice", Tables: n.Office.Complaints.Module().Tables}) },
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

package main

import (
	"strings"
	"testing"
	"time"

	"motcua/replication/job"
)

func TestStatusShowsEachJob(t *testing.T) {
	now := time.Date(2026, 11, 25, 9, 0, 0, 0, time.UTC)
	ago, in := now.Add(-20*time.Second), now.Add(3*time.Hour)
	jobs := []job.Status{
		{Name: "backup/drill", Next: in},
		{Name: "backup/stream", Last: ago, Next: now.Add(8 * time.Minute), Failures: 7, Error: "no line", ErrorAt: ago},
		{Name: "notices/mail", Last: ago, Error: "timeout", ErrorAt: now.Add(-72 * time.Hour)},
		{Name: "notices/sms", Last: ago, Running: now, Failures: 1, Error: "refused", ErrorAt: ago},
		{Name: "store/lists", Last: ago, Done: true},
		{Name: "store/tend", Last: ago, Next: now.Add(-time.Second)},
	}
	var out strings.Builder
	printJobs(&out, jobs, now)
	want := `
job           last run  next run    job         last run  next run
backup/drill  not yet   in 3 h      store/tend  20 s ago  in 0 s
store/lists   20 s ago  done

job            last run  next run     last error
backup/stream  20 s ago  in 8 min     FAILED 7 times in a row: no line
notices/mail   20 s ago  on demand    3 days ago, over: timeout
notices/sms    20 s ago  running 0 s  FAILED: refused
`
	if out.String() != want {
		t.Errorf("got%s\nwant%s", &out, want)
	}
	if got := jobsWords(jobs); got != "6, of which these keep failing: backup/stream" {
		t.Error(got)
	}
}

func TestAnOfflineNodeSaysSoOnce(t *testing.T) {
	s := healthyNode()
	s.Connected, s.Directory = nil, false // gossip has not noticed yet
	s.Jobs = []job.Status{
		{Name: "accounts/staff", Failures: 2, Error: "no server can be reached", Offline: true},
		{Name: "store/tend", Failures: 1, Error: "the disk is full"},
	}
	var out strings.Builder
	printNodeStatus(&out, s)

	got := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{"ERROR: connection: offline", "connection offline", "job store/tend: FAILED"} {
		if !strings.Contains(got, want) {
			t.Errorf("the status lacks %q:\n%s", want, &out)
		}
	}
	if strings.Contains(got, "accounts/staff") {
		t.Errorf("the status names a job that only waits for the connection:\n%s", &out)
	}
}

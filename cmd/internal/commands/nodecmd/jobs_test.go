package nodecmd

import (
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/commands/serving"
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
	serving.PrintJobs(&out, jobs, now)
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
	if got := serving.JobsWords(jobs); got != "6, of which these keep failing: backup/stream" {
		t.Error(got)
	}
}

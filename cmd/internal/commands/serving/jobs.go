package serving

import (
	"fmt"
	"io"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/replication/job"
)

// failingFrom is how many failures in a row make a job one that keeps failing.
const failingFrom = 3

// JobsWords sum up the jobs in one line.
func JobsWords(jobs []job.Status) string {
	var failing []string
	for _, j := range jobs {
		if j.Failures >= failingFrom {
			failing = append(failing, j.Name)
		}
	}
	if len(failing) == 0 {
		return fmt.Sprintf("%d, none keeps failing", len(jobs))
	}
	return fmt.Sprintf("%d, of which these keep failing: %s", len(jobs), strings.Join(failing, " "))
}

// PrintJobs lists every job. Those without an error stand two in a line. The others follow with their last errors, so
// that they stay on the screen.
func PrintJobs(w io.Writer, jobs []job.Status, now time.Time) {
	const head = "job\tlast run\tnext run"
	var sound, failed []string
	for _, j := range jobs {
		row := j.Name + "\t" + lastRun(j, now) + "\t" + nextRun(j, now)
		if j.Error == "" {
			sound = append(sound, row)
		} else {
			failed = append(failed, row+"\t"+LastError(j, now))
		}
	}
	t := cli.Columns(w)
	if len(sound) > 0 {
		fmt.Fprintf(t, "\n%s\t\t%s\n", head, head)
		half := (len(sound) + 1) / 2
		for i, row := range sound[:half] {
			if half+i < len(sound) {
				row += "\t\t" + sound[half+i]
			}
			fmt.Fprintln(t, row)
		}
	}
	if len(failed) > 0 {
		fmt.Fprintf(t, "\n%s\tlast error\n%s\n", head, strings.Join(failed, "\n"))
	}
	t.Flush()
}

func lastRun(j job.Status, now time.Time) string {
	if j.Last.IsZero() {
		return "not yet"
	}
	return InOneUnit(now.Sub(j.Last)) + " ago"
}

func nextRun(j job.Status, now time.Time) string {
	switch {
	case j.Done:
		return "done"
	case !j.Running.IsZero():
		return "running " + InOneUnit(now.Sub(j.Running))
	case j.Next.IsZero():
		return "on demand"
	}
	return "in " + InOneUnit(j.Next.Sub(now))
}

func LastError(j job.Status, now time.Time) string {
	if j.Offline {
		return "waits for the connection"
	}
	switch j.Failures {
	case 0:
		return fmt.Sprintf("%s ago, over: %s", InOneUnit(now.Sub(j.ErrorAt)), j.Error)
	case 1:
		return "FAILED: " + j.Error
	}
	return fmt.Sprintf("FAILED %d times in a row: %s", j.Failures, j.Error)
}

// InOneUnit writes a duration, rounded down.
func InOneUnit(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d < 2*time.Minute:
		return fmt.Sprintf("%d s", max(0, d/time.Second))
	case d < 2*time.Hour:
		return fmt.Sprintf("%d min", d/time.Minute)
	case d < 2*day:
		return fmt.Sprintf("%d h", d/time.Hour)
	}
	return fmt.Sprintf("%d days", d/day)
}

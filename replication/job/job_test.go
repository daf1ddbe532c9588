package job

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

const s = time.Second

var errCut = errors.New("the line is cut")

// TestWhenPassesRun gives each job 100 seconds. Passes fail from second 0 until failsUntil.
func TestWhenPassesRun(t *testing.T) {
	doubling := Backoff{First: 2 * s, Max: 8 * s}
	for name, c := range map[string]struct {
		job         Job
		failsUntil  int
		wakes, want []int // seconds
	}{
		"period":         {job: Job{Every: 40 * s}, want: []int{0, 40, 80}},
		"delay":          {job: Job{Delay: 5 * s, Every: 40 * s}, want: []int{5, 45, 85}},
		"only on demand": {wakes: []int{30}, want: []int{0, 30}},
		"woken in delay": {job: Job{Delay: 50 * s, Every: 60 * s}, wakes: []int{10}, want: []int{10, 70}},
		"gather":         {job: Job{Gather: 5 * s}, wakes: []int{10, 30}, want: []int{0, 15, 35}},
		"rest":           {job: Job{Rest: 20 * s}, wakes: []int{1, 2, 3, 70}, want: []int{0, 1, 21, 41, 70}},
		"slowing": {
			job: Job{Every: 7 * s, Slowest: 20 * s}, wakes: []int{70}, want: []int{0, 7, 21, 41, 61, 70, 77, 91},
		},
		"no back-off": {job: Job{Every: 40 * s}, failsUntil: 100, want: []int{0, 40, 80}},
		"back-off":    {job: Job{Every: 60 * s, Retry: doubling}, failsUntil: 25, want: []int{0, 2, 6, 14, 22, 30, 90}},
		"a wake-up does not lengthen it": {
			job: Job{Retry: doubling}, failsUntil: 9, wakes: []int{3, 4}, want: []int{0, 2, 3, 4, 8, 16},
		},
		"patient": {
			job: Job{Retry: Backoff{First: 30 * s}, Patient: true}, failsUntil: 1, wakes: []int{5}, want: []int{0, 30, 30},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, stop := context.WithTimeout(t.Context(), 100*s)
				defer stop()
				j, began, wake := c.job, time.Now(), new(Signal)
				var got []int
				j.Wake, j.Do = wake.Sent, func(context.Context) error {
					at := int(time.Since(began) / s)
					if got = append(got, at); at < c.failsUntil {
						return errCut
					}
					return nil
				}
				for _, at := range c.wakes {
					time.AfterFunc(time.Duration(at)*s, wake.Send)
				}
				if Run(ctx, nil, j); !slices.Equal(got, c.want) {
					t.Errorf("ran at %v, want %v", got, c.want)
				}
			})
		})
	}
}

func TestHurryEndsOnlyWaitsThatWouldRunOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), 100*s)
		defer stop()
		r, began := NewRunner(nil), time.Now()
		var periodic, delayed, onDemand, slow []int
		note := func(runs *[]int, takes time.Duration) func(context.Context) error {
			return func(context.Context) error {
				*runs = append(*runs, int(time.Since(began)/s))
				time.Sleep(takes)
				return nil
			}
		}
		time.AfterFunc(10*s, r.Hurry)
		r.Run(ctx, Every("periodic", 60*s, note(&periodic, 0)), Every("slow", time.Hour, note(&slow, 20*s)),
			Job{Name: "delayed", Delay: time.Hour, Every: time.Hour, Do: note(&delayed, 0)},
			Job{Name: "on demand", Do: note(&onDemand, 0)})
		if got := fmt.Sprint(periodic, slow, delayed, onDemand); got != "[0 10 70] [0 20] [10] [0]" {
			t.Errorf("ran at %s", got)
		}
	})
}

func TestASuccessEndsTheBackOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		results, began := []error{errCut, errCut, nil, errCut, ErrDone}, time.Now()
		var got []time.Duration
		step := func(context.Context) (time.Duration, error) {
			got = append(got, time.Since(began))
			return AtOnce, results[len(got)-1]
		}
		Run(t.Context(), nil, Job{Step: step, Retry: Backoff{First: s, Max: time.Hour}})
		if want := []time.Duration{0, s, 3 * s, 3 * s, 4 * s}; !slices.Equal(got, want) {
			t.Errorf("ran at %v, want %v", got, want)
		}
	})
}

func TestAChangeDuringAPassIsNotMissed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		changed, passes := make(chan struct{}), 0
		Run(t.Context(), nil, Job{Wake: func() <-chan struct{} { return changed }, Do: func(context.Context) error {
			if passes++; passes == 2 {
				return ErrDone
			}
			close(changed)
			changed = make(chan struct{})
			return nil
		}}) // a missed change is a deadlock, which synctest reports
	})
}

func TestRunReturnsAfterTheLastPassAndStop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), time.Minute)
		defer stop()
		var steps []string
		r := NewRunner(nil)
		r.Run(ctx, Job{
			Start: func(context.Context) error { steps = append(steps, "start"); return nil },
			Stop:  func() { steps = append(steps, "stop") },
			Do: func(ctx context.Context) error {
				<-ctx.Done()
				time.Sleep(s)
				steps = append(steps, "pass")
				return ctx.Err()
			},
		})
		if got := r.Status()[0]; strings.Join(steps, " ") != "start pass stop" || got.Error != "" {
			t.Errorf("steps %v, status %+v", steps, got)
		}
	})
}

func TestStatus(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, r := time.Now(), NewRunner(nil)
		at := func(seconds time.Duration) time.Time { return began.Add(seconds * s) }
		failUntil := func(end time.Time) func(context.Context) error {
			return func(context.Context) error {
				if time.Now().Before(end) {
					return errors.Join(errCut, errors.New(strings.Repeat("ư", 400)))
				}
				return nil
			}
		}
		go r.Run(t.Context(),
			Every("fails", 10*s, failUntil(at(99))),
			Every("recovers", 10*s, failUntil(at(5))),
			Every("done", s, func(context.Context) error { return ErrDone }),
			Every("runs", s, func(ctx context.Context) error { <-ctx.Done(); return nil }),
			Job{Name: "waits", Delay: time.Minute, Do: failUntil(began)})
		time.Sleep(25 * s)
		text := "the line is cut; " + strings.Repeat("ư", 282) + "…"
		want := []Status{
			{Name: "done", Last: began, Done: true},
			{Name: "fails", Last: at(20), Next: at(30), Failures: 3, Error: text, ErrorAt: at(20)},
			{Name: "recovers", Last: at(20), Next: at(30), Error: text, ErrorAt: began},
			{Name: "runs", Running: began},
			{Name: "waits", Next: at(60)},
		}
		if got := r.Status(); !slices.Equal(got, want) {
			t.Errorf("got  %+v\nwant %+v", got, want)
		}
	})
}

// TestFailuresDoNotFloodTheLog runs a job every minute for two and a half hours.
func TestFailuresDoNotFloodTheLog(t *testing.T) {
	for name, c := range map[string]struct {
		pass  func(n int) error
		quiet bool
		want  string // the levels of the log's lines
	}{
		"one error":       {pass: func(int) error { return errCut }, want: "WARN"},
		"changing errors": {pass: func(n int) error { return fmt.Errorf("port %d", n) }, want: "WARN WARN WARN"},
		"quiet":           {pass: func(int) error { return errCut }, quiet: true},
		"panics":          {pass: func(n int) error { panic(n) }, quiet: true, want: "ERROR"},
		"recovers once":   {pass: func(n int) error { return []error{errCut, nil}[n/50%2] }, want: "WARN INFO WARN"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, stop := context.WithTimeout(t.Context(), 149*time.Minute+s)
				defer stop()
				var log bytes.Buffer
				n := -1
				do := func(context.Context) error { n++; return c.pass(n) }
				Run(ctx, slog.New(slog.NewTextHandler(&log, nil)), Job{Do: do, Every: time.Minute, Quiet: c.quiet})
				var levels []string
				for line := range strings.Lines(log.String()) {
					levels = append(levels, strings.TrimPrefix(strings.Fields(line)[1], "level="))
				}
				if got := strings.Join(levels, " "); got != c.want || n != 149 {
					t.Errorf("%d passes logged %q, want %q", n+1, got, c.want)
				}
			})
		})
	}
}

func TestAPanicStopsNoJobAndShowsNoData(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := NewRunner(nil)
		go r.Run(t.Context(), Job{Step: func(context.Context) (time.Duration, error) { panic("Nguyễn Văn An") }})
		time.Sleep(afterPanic + s)
		if got := r.Status()[0]; got.Failures != 2 || got.Error != "panic; see the log" {
			t.Errorf("%+v", got)
		}
	})
}

func TestAStrictRunnerLetsAPanicThrough(t *testing.T) {
	r := NewStrictRunner(nil, func() bool { return true })
	l := &loop{record: r.add(Job{}), fatal: r.fatal}
	defer func() {
		if recover() != "a fault of the release" {
			t.Error("the panic became an error")
		}
	}()
	l.call(t.Context(), func(context.Context) error { panic("a fault of the release") })
}

func TestANameIsUsedOnce(t *testing.T) {
	r, once := NewRunner(nil), Every("once", s, func(context.Context) error { return ErrDone })
	r.Run(t.Context(), once)
	defer func() {
		if recover() == nil {
			t.Error("the job ran twice")
		}
	}()
	r.Run(t.Context(), once)
}

func TestBackoff(t *testing.T) {
	b := Backoff{First: s, Max: 5 * s}
	for failures, want := range map[int]time.Duration{0: 0, 1: s, 2: 2 * s, 3: 4 * s, 4: 5 * s, 1 << 30: 5 * s} {
		if got := b.After(failures); got != want {
			t.Errorf("after %d failures %v, want %v", failures, got, want)
		}
	}
	if got := (Backoff{First: s}).After(9); got != s {
		t.Errorf("without Max: %v", got)
	}
}

func TestJitterStaysWithinItsPart(t *testing.T) {
	for range 1000 {
		if got := Jitter(4*s, 0.25); got <= 3*s || got > 4*s {
			t.Fatal(got)
		}
	}
}

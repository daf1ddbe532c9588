package host

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/replication/job"
)

const (
	// turnTime is for how long a start keeps others waiting. A trial or a migration takes longer, and goes on beside.
	turnTime = 15 * time.Second
	stopTime = time.Minute // for a process that is told to end, before it is killed
	maxLine  = 16 << 10    // of a log; a longer one is split
)

// run starts the office's process when its turn has come, and returns why it has ended.
func (o *office) run(ctx context.Context, args []string) error {
	h := o.host
	select {
	case h.starts <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	endTurn := sync.OnceFunc(func() { <-h.starts })
	defer endTurn()
	defer time.AfterFunc(turnTime, endTurn).Stop()

	closePort, err := h.openPort(ctx, o)
	if err != nil {
		return err
	}
	defer closePort()

	log := &officeLog{code: string(o.code), to: h.cfg.Journal}
	cmd := h.command(ctx, args)
	cmd.Stderr = &lines{each: log.write}
	cmd.Stdout = &lines{each: func(line string) {
		if strings.HasPrefix(line, "ready") {
			o.answers(ctx)
			endTurn()
		}
	}}
	_, err = cmd.StdinPipe() // it closes if the host is killed, and the office then ends too
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	h.mu.Lock()
	o.pid = cmd.Process.Pid
	interrupt := o.interrupt
	h.mu.Unlock()

	watching, stop := context.WithCancel(ctx)
	defer stop()
	go job.Run(watching, h.cfg.Log, o.watchdog(func(why error) { interrupt(why); cmd.Process.Kill() }))
	return &ending{cmp.Or(cmd.Wait(), errors.New("it has ended by itself")), log.reason}
}

// command makes a process of the program. It is told to end when ctx does.
func (h *Host) command(ctx context.Context, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, h.cfg.Program, args...)
	cmd.Env, cmd.WaitDelay = officeEnvironment(os.Environ(), runtime.GOMAXPROCS(0)), stopTime
	cmd.Env = append(cmd.Env, ProxiesVariable+"="+h.cfg.Proxies)
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	return cmd
}

// officeEnvironment is that of the host, without what is meant for the host alone.
func officeEnvironment(env []string, processors int) []string {
	own := []string{"NOTIFY_SOCKET", "WATCHDOG_PID", "WATCHDOG_USEC", "MOTCUA_HTTPS", "MOTCUA_REDIRECT", "GOMAXPROCS"}
	env = slices.DeleteFunc(env, func(v string) bool {
		name, _, _ := strings.Cut(v, "=")
		return slices.Contains(own, name)
	})
	return append(env, "GOMAXPROCS="+strconv.Itoa(max(1, processors/2)))
}

// watchdog calls frozen when the office takes a request and does not answer it. An office that starts or changes its
// program takes none, and is left alone.
func (o *office) watchdog(frozen func(why error)) job.Job {
	patience := o.host.cfg.Patience
	tool, errTool := adminsocket.NewClient(o.dir)
	ask := func(ctx context.Context) error {
		if errTool != nil {
			return errTool
		}
		limited, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		err := adminsocket.ErrFrozen
		for errors.Is(err, adminsocket.ErrFrozen) { // the client's own patience may be shorter
			err = tool.Get(limited, "/probe", nil)
		}
		if err != nil && errors.Is(limited.Err(), context.DeadlineExceeded) {
			frozen(fmt.Errorf("it did not answer for %v, and was ended", patience))
		}
		return nil
	}
	return job.Job{Name: "host/watchdog", Do: ask, Delay: patience / 4, Every: patience / 4, Jitter: 0.25}
}

// ending is why a process has ended.
type ending struct {
	err    error
	reason string // in the process's own words, "" if it has given none
}

func (e *ending) Error() string { return cmp.Or(e.reason, e.err.Error()) }
func (e *ending) Unwrap() error { return e.err }

// officeLog passes on what an office logs, with its code in each line.
type officeLog struct {
	code   string
	to     io.Writer
	reason string
}

func (l *officeLog) write(line string) {
	if rest, isJSON := strings.CutPrefix(line, `{"`); isJSON {
		fmt.Fprintf(l.to, "{\"node\":%q,\"%s\n", l.code, rest)
		return
	}
	fmt.Fprintf(l.to, "node=%s %s\n", l.code, line)
	for _, start := range []string{"motcua: ", "panic: ", "fatal error: "} {
		if strings.HasPrefix(line, start) {
			l.reason = fmt.Sprintf("%.500s", strings.TrimPrefix(line, "motcua: "))
		}
	}
}

// lines is a writer that calls a function for each whole line.
type lines struct {
	each func(string)
	part []byte
}

func (w *lines) Write(b []byte) (int, error) {
	for piece := range bytes.Lines(b) {
		w.part = append(w.part, piece...)
		if line, whole := bytes.CutSuffix(w.part, []byte("\n")); whole || len(line) > maxLine {
			w.each(string(line))
			w.part = w.part[:0]
		}
	}
	return len(b), nil
}

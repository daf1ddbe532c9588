package hostcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/replication/storage/disk"
)

// openAtOnce bounds the memory of a restore: each office fills a database.
const openAtOnce = 2

func restoreCommand() *cli.Command {
	var r Restore
	var request, when string
	run := func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) (err error) {
		r.Std = std
		r.Host = tool
		if r.At, err = provincecmd.PastTime(when, time.Now()); err != nil {
			return cli.Usagef("--at: %v", err)
		}
		b, err := os.ReadFile(args[0])
		if err != nil {
			return err
		}
		switch isAnswer := len(readAnswers(b)) > 0; {
		case r.Newest && when != "", isAnswer && (r.Newest || when != ""):
			return cli.Usagef("give either --at or --newest, and only with the invitation")
		case isAnswer:
			return r.Open(ctx, b)
		}
		return r.writeRequest(ctx, args[0], request)
	}
	c := hostTool("host restore", "FILE",
		"restore all offices of a lost host: fetch with the invitation, then decrypt with the officials' answer",
		"restore.invitation\nmotcua host restore --data /var/lib/motcua/host answer", run)
	c.Flags.StringVar(&request, "request", "request", "`file` to write for the officials")
	c.Flags.StringVar(&when, "at", "", "restore to this `time`, as in \"24/11/2026 16:30\" (default: the newest)")
	c.Flags.BoolVar(&r.Newest, "newest", false, "take the newest backups, even those of a machine that began empty")
	return c
}

// Restore brings offices back on a running host. Each step says how each office stands, and can be repeated.
// An office that fails holds up no other.
type Restore struct {
	Std    cli.Stdio
	Host   *adminsocket.Client
	At     time.Time
	Newest bool
	// StartBare starts an office empty if it has no backup at all.
	StartBare bool
}

func (r Restore) writeRequest(ctx context.Context, invitation, file string) error {
	request, failed := r.Fetch(ctx, invitation)
	if request == nil {
		return failed
	}
	if err := disk.WriteFile(file, request); err != nil {
		return errors.Join(failed, err)
	}
	fmt.Fprintf(r.Std.Out, "Check %s at the directory (motcua host vouch), and bring it to the officials "+
		"(motcua recovery open). Give their answer to: motcua restore\n", file)
	return failed
}

// Fetch fetches the backups of an invitation's offices. The request is nil if none of them waits for the officials.
func (r Restore) Fetch(ctx context.Context, file string) (request []byte, _ error) {
	var v invitation
	if invitationFile(file).Load(&v) != nil || len(v.Offices) == 0 {
		return nil, cli.Errorf("%s is neither an invitation nor the officials' answer for a host", file)
	}
	reports, failed := r.each(ctx, v.codes(), enrolAtOnce, "/restore/fetch", func(i int) any {
		return host.Fetch{Enrolment: v.enrolment(i), At: r.At, Newest: r.Newest}
	})
	var f requestFile
	for _, report := range reports {
		if report.Request != nil {
			f.Requests = append(f.Requests, report.Request)
		}
	}
	if len(f.Requests) == 0 {
		return nil, errors.Join(failed, r.awaitStart(ctx, reports))
	}
	request, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	return request, failed
}

func readAnswers(b []byte) []host.Answer {
	var f answerFile
	if json.Unmarshal(b, &f) != nil {
		return nil
	}
	return f.Answers
}

// Open opens what was fetched with the officials' answer, and waits until the offices run.
func (r Restore) Open(ctx context.Context, answer []byte) error {
	answers := readAnswers(answer)
	var asked []directory.OfficeCode
	for _, a := range answers {
		asked = append(asked, a.Office)
	}
	reports, failed := r.each(ctx, asked, openAtOnce, "/restore/open", func(i int) any { return answers[i] })
	return errors.Join(failed, r.awaitStart(ctx, reports))
}

func (r Restore) awaitStart(ctx context.Context, reports []host.Report) (failed error) {
	if len(reports) == 0 {
		return nil
	}
	var opened []directory.OfficeCode
	for _, report := range reports {
		opened = append(opened, report.Office)
	}
	offices, err := await(ctx, r.Host, opened, hasStarted)
	if err != nil {
		return err
	}
	for _, o := range offices {
		if o.State != host.Running {
			failed = errors.Join(failed, cli.Errorf("%s does not run: see motcua doctor", o.Office))
		}
	}
	var s host.Status
	if err := r.Host.Get(ctx, "/hosted", &s); err != nil {
		return err
	}
	all := len(s.Offices)
	running := slices.DeleteFunc(s.Offices, func(o host.Office) bool { return o.State != host.Running })
	r.Std.Sayf("%d of %d offices run. Later work is missing: see "+
		`"After any loss of data" in manual/province/restore.md.`, len(running), all)
	return failed
}

// each sends the host a request for each office. It prints the outcomes as they come, and returns the good ones.
func (r Restore) each(
	ctx context.Context, codes []directory.OfficeCode, atOnce int, route string, request func(i int) any,
) (good []host.Report, _ error) {
	if err := r.Host.Get(ctx, "/hosted", nil); err != nil {
		return nil, err
	}
	reports := make([]host.Report, len(codes))
	var printing sync.Mutex
	errs := inTurns(len(codes), atOnce, func(i int) error {
		err := r.ask(ctx, route, request(i), &reports[i])
		printing.Lock()
		defer printing.Unlock()
		printReport(r.Std, codes[i], reports[i], err)
		return err
	})
	var bad []string
	for i, err := range errs {
		if err != nil {
			bad = append(bad, string(codes[i]))
		} else {
			good = append(good, reports[i])
		}
	}
	if len(bad) > 0 {
		return good, cli.Errorf("not restored, for the reasons above: %s", someOf(bad))
	}
	return good, nil
}

func (r Restore) ask(ctx context.Context, route string, request any, v *host.Report) error {
	switch err := r.Host.Post(ctx, route, request, v); {
	case err != nil:
		return err
	case v.NoBackup && r.StartBare:
		return r.Host.Post(ctx, "/enrol", request, nil) // a fetch holds its enrolment
	case v.NoBackup:
		return cli.Errorf("it has no backup; to start it empty, give the invitation to motcua host enrol")
	case v.Until.IsZero() && !r.StartBare:
		return cli.Errorf("it has begun to work here, and stays as it is")
	}
	return nil
}

func moment(t time.Time) string { return t.In(directory.Zone).Format("02/01/2006 15:04:05") }

func printReport(std cli.Stdio, code directory.OfficeCode, v host.Report, err error) {
	switch {
	case err != nil:
		std.Sayf("%s is NOT restored: %v", code, std.Lang.Translate(err))
	case v.Until.IsZero():
		std.Sayf("%s had no backup, and starts empty", code)
	case v.Request != nil:
		std.Sayf("%s is fetched from %s, up to %s", code, v.Target, moment(v.Until))
	default:
		std.Sayf("%s is back as of %s, with %d documents; %d are missing",
			code, moment(v.Until), v.Documents, v.Missing)
	}
	for _, name := range v.Silent {
		std.Sayf("%s: %s could not be asked, and may have a newer backup", code, name)
	}
	if v.Request != nil { // the fetch makes the choice, and the later report would repeat it
		for _, k := range v.PassedOver {
			std.Sayf("%s: passed over the backup at %s up to %s", code, k.Guardian, moment(k.Until))
		}
	}
	if v.Settings == nil {
		return
	}
	std.Sayf("%s: these settings are back: %s", code, strings.Join(v.Settings.Settings, ", "))
	for _, file := range v.Settings.Lacking {
		std.Sayf("%s: the backup lacks %s: put it there", code, file)
	}
}

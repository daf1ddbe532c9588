// Package nodecmd is the commands about the end of records: the state of a node's disposal, and the check of a
// certificate of destruction.
package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/certificate"
)

// RecordsCommands are those that the help lists.
func RecordsCommands() []*cli.Command {
	c := cli.New("records status", "",
		"show what has reached the end of its retention, what is held, and what is destroyed",
		"motcua records status --data /var/lib/motcua/node")
	node := provincecmd.ServerFlag(c, "`folder` of a running node")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var s destruction.Status
		if err := node.Get(ctx, "/records", &s); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, s)
		}
		return PrintRecordsStatus(std.Out, s)
	}
	return []*cli.Command{c, recordsOpenCommand()}
}

// PrintRecordsStatus prints what is due for destruction, the lists for it, and what waits to be erased.
func PrintRecordsStatus(out io.Writer, s destruction.Status) error {
	w := cli.Columns(out)
	if len(s.Due) == 0 {
		fmt.Fprintln(w, "Nothing has reached the end of its retention.")
	} else {
		fmt.Fprintln(w, "DUE\tYEAR\tFREE\tHELD\tNOT ARCHIVED\tON LIST")
	}
	for _, d := range s.Due {
		name := cmp.Or(string(d.Book), "dossiers: "+d.Class)
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%s\n", name, d.Year, d.Free, d.Held, d.Unarchived, cli.Dash(d.List))
	}
	fmt.Fprintf(w, "\nOrders in force: %d\n", s.Orders)
	for _, reason := range slices.Sorted(maps.Keys(s.Held)) {
		fmt.Fprintf(w, "Dossiers held, %s: %d\n", reason, s.Held[reason])
	}
	if len(s.Stock) > 0 {
		fmt.Fprintln(w, "\nKEPT\tCLOSED DOSSIERS\tEARLIEST END")
	}
	for _, kept := range s.Stock {
		fmt.Fprintf(w, "%s\t%d\t%s\n", cmp.Or(kept.Class, "no class"), kept.Dossiers, cli.Dash(string(kept.Next)))
	}
	if len(s.Lists) > 0 {
		fmt.Fprintln(w, "\nLIST\tSTATE\tDOSSIERS\tENTRIES\tDAY")
	}
	for _, l := range s.Lists {
		fmt.Fprintf(w, "%s\t%s\t%d\t%d\t%s\n", l.Number, l.State, l.Dossiers, l.Entries, day(l.Ended, l.From))
	}
	fmt.Fprintln(w)
	for _, line := range pending(s) {
		fmt.Fprintln(w, line)
	}
	return w.Flush()
}

// day is the first of some times that is set.
func day(times ...time.Time) string {
	if i := slices.IndexFunc(times, func(t time.Time) bool { return !t.IsZero() }); i >= 0 {
		return i18n.EN.Date(times[i])
	}
	return cli.Dash("")
}

// pending says what is still to be done for all destructions.
func pending(s destruction.Status) (out []string) {
	add := func(when bool, line string) {
		if when {
			out = append(out, line)
		}
	}
	e := s.Erasure
	add(e.Erasing > 0, "Rows of destroyed dossiers are still being deleted. If that lasts, run motcua doctor.")
	add(e.Unpublished > 0, "The directory has not been told of all destructions: other offices still have their copies.")
	add(!e.Rewritten, "The database's files still hold deleted rows, until they are written anew.")
	add(e.Rewritten && !e.BackedUp, "The backup target still keeps an earlier backup.")
	add(e.LastCopy.After(time.Now()),
		"The backup target deletes its last copy on "+i18n.EN.Time(e.LastCopy)+".")
	add(len(out) == 0, "Nothing waits to be erased on this node or in its backup.")
	add(s.ClockOff, "The clock may be wrong: nothing is destroyed until the time is confirmed.")
	return out
}

// Verify checks a certificate of destruction, and prints what it says. It tells whether its key was revoked.
func Verify(out io.Writer, l i18n.Lang, known evidence.Known, file []byte, asJSON bool) (revoked bool, err error) {
	r, err := certificate.Check(file, known)
	if err != nil {
		return false, fmt.Errorf("verify: %s (%s)", certificate.Why(l, err), evidence.Plain(err.Error()))
	}
	if revoked = !r.Revoked.IsZero(); asJSON {
		return revoked, cli.PrintJSON(out, struct {
			Good bool `json:"good"`
			certificate.Report
		}{true, r})
	}
	for _, line := range r.Tell(l) {
		fmt.Fprintln(out, line)
	}
	return revoked, nil
}

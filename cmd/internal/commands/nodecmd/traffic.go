package nodecmd

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/node/server"
	"motcua/replication"
	"motcua/replication/transfer"
)

func nodeRetryCommand() *cli.Command {
	c := cli.New("node retry", "", "retry the waiting transfers now",
		"motcua node retry --data /var/lib/motcua/node --to H32.22366")
	node := addNodeFlags(c)
	to := c.Flags.String("to", "", "only what waits for this `office` (default: all)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := node.client(ctx)
		if err != nil {
			return err
		}
		offices, err := node.offices(ctx, *to)
		if err != nil {
			return err
		}
		if len(offices) == 0 {
			offices = []string{""}
		}
		for _, o := range offices {
			if err := tool.Post(ctx, "/retry", map[string]string{"To": o}, nil); err != nil {
				return err
			}
		}
		fmt.Fprintln(std.Out, "Being tried now. See how it goes with: motcua node status")
		return nil
	}
	return c
}

func nodeLimitsCommand() *cli.Command {
	c := cli.New("node limits", "",
		"set or show the bandwidth of transfers and backups, and the hours for large transfers",
		"motcua node limits --data /var/lib/motcua/node --rate 2000 --to H32.22651=256 --hours 20:00-06:00\n"+
			"motcua node limits --data /var/lib/motcua/node --rate 0 --hours any")
	node := NodeServer(c)
	rate := c.Flags.Int64("rate", -1, "`kbit/s` to all offices together, 0 for no limit (default: as before)")
	to := c.Flags.String("to", "", "`OFFICE=kbit/s` for single offices, separated by commas; 0 removes a limit")
	hours := c.Flags.String("hours", "", "`HH:MM-HH:MM` at which large transfers go, or any (default: as before)")
	province := c.Flags.Bool("province", false, "drop the office's own limits, and take those of the province")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := node(ctx)
		if err != nil {
			return err
		}
		if *province {
			if err := tool.Post(ctx, "/limits/province", struct{}{}, nil); err != nil {
				return err
			}
		}
		var s server.Status
		if err := tool.Get(ctx, "/status", &s); err != nil {
			return err
		}
		l, err := NewLimits(s.Limits, *rate, *to, *hours)
		if err != nil {
			return err
		}
		if *rate >= 0 || *to != "" || *hours != "" {
			if err := tool.Post(ctx, "/limits", l, &l); err != nil {
				return err
			}
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, l)
		}
		fmt.Fprintln(std.Out, LimitWords(l))
		return nil
	}
	return c
}

// kbit is bytes a second.
const kbit = 1000 / 8

// NewLimits changes limits as the flags say.
func NewLimits(l transfer.Limits, rate int64, to, hours string) (transfer.Limits, error) {
	if rate >= 0 {
		l.Rate = rate * kbit
	}
	for _, word := range strings.FieldsFunc(to, func(r rune) bool { return r == ',' }) {
		office, text, _ := strings.Cut(word, "=")
		n, err := strconv.ParseInt(text, 10, 32)
		if err != nil || n < 0 {
			return l, cli.Usagef("node limits: --to %s: want OFFICE=kbit/s, as in H32.22651=256", word)
		}
		if l.To == nil {
			l.To = map[replication.Name]int64{}
		}
		if l.To[replication.Name(office)] = n * kbit; n == 0 {
			delete(l.To, replication.Name(office))
		}
	}
	switch from, until, both := strings.Cut(hours, "-"); {
	case hours == "any":
		l.From, l.Until = 0, 0
	case hours != "":
		a, err1 := time.Parse("15:04", from)
		b, err2 := time.Parse("15:04", until)
		if !both || err1 != nil || err2 != nil {
			return l, cli.Usagef("node limits: --hours %s: want HH:MM-HH:MM, as in 20:00-06:00, or any", hours)
		}
		l.From, l.Until = a.Hour()*60+a.Minute(), b.Hour()*60+b.Minute()
	}
	if err := l.Validate(); err != nil {
		return l, cli.Usagef("node %v", err)
	}
	return l, nil
}

func LimitWords(l transfer.Limits) string {
	words := []string{"no limit to all offices together"}
	if l.Rate > 0 {
		words[0] = fmt.Sprintf("%d kbit/s to all offices together", l.Rate/kbit)
	}
	for office, r := range l.To {
		words = append(words, fmt.Sprintf("%d kbit/s to %s", r/kbit, office))
	}
	if l.From != l.Until {
		words = append(words, fmt.Sprintf("large transfers from %02d:%02d until %02d:%02d", l.From/60, l.From%60,
			l.Until/60, l.Until%60))
	} else {
		words = append(words, "large transfers at any hour")
	}
	return "Bandwidth: " + strings.Join(words, ", ") + "."
}

// shownParcels bounds each list of the status in words. Its JSON has all.
const shownParcels = 200

// printUnsent lists what waits and what was refused.
func printUnsent(w io.Writer, s server.Status) {
	t := cli.Columns(w)
	if len(s.Unsent) > 0 {
		fmt.Fprintln(t, "\nTRANSFER\tTO\tWHAT\tSINCE\tSENT\tATTEMPTS\tBY\tWHY\tNEXT\t")
	}
	for _, u := range s.Unsent[:min(len(s.Unsent), shownParcels)] {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%d of %d KiB\t%d\t%s\t%s\t%s\t%s\n", u.Parcel, u.To, u.Kind, clock(u.Since),
			u.Done>>10, (u.Bytes+1023)>>10, u.Attempts,
			u.Carrier, cli.Dash(u.Reason), nextWords(u, len(s.Connected) > 0 && s.Line), mark(u))
	}
	if len(s.Unsent) > shownParcels {
		fmt.Fprintf(t, "These are the oldest %d of %d; --json lists all.\n", shownParcels, len(s.Unsent))
	}
	if len(s.Refused) > 0 {
		fmt.Fprintln(t, "\nREFUSED\tBY\tWHAT\tWHEN\tWHY\t")
	}
	for _, r := range s.Refused[:min(len(s.Refused), shownParcels)] {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s %s\t\n", r.Parcel, r.To, r.Kind, clock(r.At), r.Refusal, r.Note)
	}
	if len(s.Refused) > shownParcels {
		fmt.Fprintf(t, "These are the newest %d of %d; --json lists all.\n", shownParcels, len(s.Refused))
	}
	t.Flush()
}

func clock(unix int64) string { return time.Unix(unix, 0).In(directory.Zone).Format("02/01 15:04") }

// nextWords say when a parcel is tried. An attempt that began before the line went still waits for an answer.
func nextWords(u server.Unsent, line bool) string {
	switch {
	case u.Sending && !line:
		return "when the connection is back"
	case u.Sending:
		return "being sent"
	case u.Next == 0:
		return "soon"
	}
	return clock(u.Next)
}

// mark says what asks for a person.
func mark(u server.Unsent) string {
	switch {
	case u.Overdue:
		return "PAST ITS LIFETIME: decide on the page Outbox, or carry it on a USB drive"
	case u.Raised:
		return "LATE"
	}
	return ""
}

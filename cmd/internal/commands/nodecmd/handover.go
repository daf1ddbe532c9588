package nodecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/node/server"
)

func nodeHandOverCommand() *cli.Command {
	c := cli.New("node hand-over", "[CODE...]",
		"hand over the dossiers of this office, once it has closed; without --to, show how that stands",
		"motcua node hand-over --data /var/lib/motcua/node --to H32.22366\n"+
			"motcua node hand-over --data /var/lib/motcua/node --to H32.22366 H32.22651-270520-0031 H32.22651-270611-0007")
	node := NodeServer(c)
	to := c.Flags.String("to", "", "`office` that takes over by the directory's edition")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, codes []string) error {
		if *to == "" && len(codes) > 0 {
			return cli.Usagef("node hand-over: say with --to which office takes these dossiers over")
		}
		tool, err := node(ctx)
		if err != nil {
			return err
		}
		var h server.HandOver
		if *to == "" {
			err = tool.Get(ctx, "/hand-over", &h)
		} else {
			h, err = handOver(ctx, std, tool, *to, codes)
		}
		if err != nil {
			return err
		}
		return cli.Show(std, *asJSON, h, printHandOver)
	}
	return c
}

// handOverEvery is how often the tool asks how far the node has come; handOverStill is after how long without a step
// it stops asking.
const (
	handOverEvery = 200 * time.Millisecond
	handOverStill = 20 * time.Second
)

// handOver hands over the dossiers with these codes, or orders the hand-over of all and watches until all that is
// unfinished is in the outbox. The node goes on by itself, also when nobody watches.
func handOver(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, to string, codes []string,
) (h server.HandOver, err error) {
	order := struct {
		To    string
		Codes []string
	}{to, codes}
	if err := tool.Post(ctx, "/hand-over", order, &h); err != nil || len(codes) > 0 {
		return h, err
	}
	total, moved := h.Left, time.Now()
	b := provincecmd.NewBar(std, "handed over", total)
	defer b.End()
	for left := h.Left; h.Left > 0 && time.Since(moved) < handOverStill; {
		b.At(total - h.Left)
		select {
		case <-ctx.Done():
			return h, ctx.Err()
		case <-time.After(handOverEvery):
		}
		if err := tool.Get(ctx, "/hand-over", &h); err != nil {
			return h, err
		}
		if h.Left < left {
			left, moved = h.Left, time.Now()
		}
	}
	b.At(total)
	return h, nil
}

func printHandOver(w io.Writer, h server.HandOver) {
	when := "closes after"
	if h.Past {
		when = "closed after"
	}
	t := cli.Columns(w)
	fmt.Fprintf(t, "%s\t%s, by %s\ntaken over by\t%s\nordered to\t%s\nunfinished here\t%d\n  not accepted yet\t%d\n"+
		"not acknowledged\t%d\ntaken over\t%d\nended, not taken over\t%d\nended, taken over\t%d\n",
		when, h.Closed, h.Decision, cli.Dash(strings.Join(h.Successors, " ")), cli.Dash(h.To), h.Left, h.Submissions,
		h.UnderWay, h.Taken, h.Ended, h.EndedTaken)
	fmt.Fprintf(t, "books kept by\t%s\n  transfers taken over\t%d\n", cli.Dash(h.Keeper), h.PagesTaken)
	t.Flush()
	printRemainder(w, h)
	if h.Hindrance != "" {
		fmt.Fprintf(w, "In the way: %s\n", h.Hindrance)
	}
	fmt.Fprintln(w, handOverWords(h))
}

func printRemainder(w io.Writer, h server.HandOver) {
	if len(h.Stays) > 0 {
		fmt.Fprintln(w, "These records stay on this machine:")
	}
	for _, s := range h.Stays {
		fmt.Fprintf(w, "  %s: %s\n", s.Title.EN, s.Advice.EN)
	}
	for _, work := range slices.Concat(h.Unsettled, h.Reminders) {
		fmt.Fprintln(w, "!", work.EN)
	}
	if h.DamagedRows+h.LostFiles > 0 {
		fmt.Fprintf(w, "! The books went incomplete (damaged rows: %d, lost files: %d).\n", h.DamagedRows, h.LostFiles)
	}
	for _, office := range h.NeedUpgrade {
		fmt.Fprintf(w, "! Books and other records wait until the node of %s is upgraded.\n", office)
	}
}

// handOverWords say what to do next.
func handOverWords(h server.HandOver) string {
	dossiersTaken := h.Past && h.Left+h.UnderWay+h.Ended == 0
	switch {
	case dossiersTaken && h.BooksLeft && (h.Planned || h.To != ""):
		return "The dossiers are taken over, but not all books: keep the node running."
	case h.Done() && h.DamagedRows+h.LostFiles > 0:
		return "The rest is taken over. Keep the backups, and tell the successor that the books are incomplete."
	case h.Done() && len(h.Unsettled) > 0:
		return "All is taken over. Settle what is marked with ! before the node is shut down."
	case h.Planned && h.Done():
		return "All is taken over. Leave the node on until the directory has revoked its key: motcua reform status"
	case h.Planned && h.To == "":
		return "After its last day the node hands over by the plan of the reform, as soon as each successor answers."
	case h.Done():
		return "All is taken over. Let the node run until its outbox is empty (motcua node status), " +
			"then have its key revoked."
	case h.Left > 0 && h.To != "":
		return "Not all is handed over yet: the node goes on as the other office acknowledges, and tries again every minute."
	case h.To != "" && h.UnderWay == 0:
		return "All that was unfinished is taken over. What has ended follows bit by bit: " +
			"keep the node running until none is left."
	case h.To != "":
		return "All is handed over; the node sends it until the other office has acknowledged it. " +
			"It can go on a USB drive: motcua bundle write"
	case h.Past && h.Left+h.Ended == 0 && !h.BooksLeft:
		return "Nothing is left here to hand over."
	case h.Past:
		return "Hand over with: motcua node hand-over --to OFFICE, or on the desk's page “Bàn giao hồ sơ”"
	}
	return "Nothing can be handed over before the office has closed."
}

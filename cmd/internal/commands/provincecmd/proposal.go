package provincecmd

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/admin"
	changes "motcua/directory/command"
	"motcua/directory/holiday"
	"motcua/directory/input"
	"motcua/directory/server"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
)

// ProposalCommands are those of the second person. A proposal is made by the commands of catalogue, offices and
// calendar, when they run on an engineer's machine.
func ProposalCommands() []*cli.Command {
	return []*cli.Command{
		proposalListCommand(), proposalShowCommand(), proposalApproveCommand(), proposalReturnCommand(),
		provinceHistoryCommand(),
	}
}

func Propose(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, o admin.Order, asJSON bool) error {
	var p directory.Proposal
	o.Once = rand.Text()
	if err := tool.Post(ctx, "/proposals", o, &p); err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(std.Out, p)
	}
	if p.Until != "" {
		std.Sayf("It must be approved by %s.", Day(p.Until))
	}
	std.Sayf("Proposed, and not in force yet. A second person approves it on the pages, or with:")
	fmt.Fprintf(std.Out, "motcua proposal approve --data ~/.motcua %s\n", p.ID)
	return nil
}

// PublishAnnexes publishes configuration tables on a server, and then prints the line done. From an engineer's
// machine it proposes them.
func PublishAnnexes(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, terms directory.Terms, all []directory.Annex,
	done string,
) error {
	if tool.Remote {
		return Propose(ctx, std, tool, admin.Order{Terms: terms, Annexes: all}, false)
	}
	if err := tool.Post(ctx, "/publish", server.Publication{Terms: &terms, Annexes: all}, nil); err != nil {
		return err
	}
	fmt.Fprintln(std.Out, done)
	return nil
}

// NoteProposed says that an operator's change waits for approval. It does nothing for the id "".
func NoteProposed(std cli.Stdio, id string) {
	if id != "" {
		std.Lang.Sayf(std.Err, "Not in force until a second operator approves it. With none, repeat it on a server.")
		fmt.Fprintf(std.Err, "motcua proposal approve --data ~/.motcua %s\n", id)
	}
}

// changeAccount posts a change, and fills a with the result. It returns false, too, if the change was only proposed.
func changeAccount(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, path string, q any, a *directory.Account,
) (done bool, _ error) {
	var answer struct {
		directory.Account
		Proposal string `json:"proposal"`
	}
	if err := tool.Post(ctx, path, q, &answer); err != nil || answer.Proposal != "" {
		NoteProposed(std, answer.Proposal)
		return false, err
	}

	*a = answer.Account
	return true, nil
}

// propose is carryOut on an engineer's machine.
func (f ChangeFlags) propose(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, c changes.ChangeOffices,
) error {
	order := admin.Order{Terms: directory.Terms{Decision: c.Decision, From: c.On}, Offices: &c}
	r, err := console.Examine(ctx, tool, order, time.Now())
	if err != nil {
		return err
	}
	blocked := r.Doubtful() && !*f.Anyway && !*f.DryRun
	if r.Offices.Blocked = blocked; !*f.AsJSON {
		printOfficeAnswer(std.Out, *r.Offices, true)
	} else if *f.DryRun || blocked {
		err = cli.PrintJSON(std.Out, r.Offices)
	}
	switch {
	case err != nil || *f.DryRun:
		return err
	case blocked:
		return cli.Errorf("nothing was proposed, for the reasons above: put them in order first, or give --anyway")
	}
	return Propose(ctx, std, tool, order, *f.AsJSON)
}

func signoffWords(s directory.Signoff) string {
	who := cmp.Or(s.Name, "the keeper of a server")
	if s.Machine != "" {
		who += " (" + s.Machine + ")"
	}
	return when(s.At/1000) + " by " + who
}

func printProposal(w io.Writer, p directory.Proposal) {
	fmt.Fprintf(w, "%s  %s  %s  %s\n", p.ID, p.State, p.Role, input.Line(p.Title))
	if p.Role != directory.Operator {
		fmt.Fprintf(w, "  %s, from %s\n", input.Line(p.Terms.Decision+" "+p.Terms.Note), Day(p.Terms.From))
	} else if p.Terms.Note != "" {
		fmt.Fprintf(w, "  %s\n", input.Line(p.Terms.Note))
	}
	fmt.Fprintf(w, "  proposed %s\n", signoffWords(p.Author))
	if p.State != directory.ProposalWaits {
		fmt.Fprintf(w, "  %s %s\n", p.State, input.Line(signoffWords(p.Second)+" "+p.Reason))
	}
	if p.Done > 0 && p.Done < p.Parts {
		fmt.Fprintf(w, "  %d of its %d parts are in force\n", p.Done, p.Parts)
	}
}

func proposalListCommand() *cli.Command {
	var asJSON *bool
	c := AccountTool("proposal list", "", "list what waits for approval", "motcua proposal list --data ~/.motcua",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, _ []string) error {
			var all []directory.Proposal
			if err := tool.Get(ctx, "/proposals", &all); err != nil {
				return err
			}
			all = slices.DeleteFunc(all, func(p directory.Proposal) bool { return p.State != directory.ProposalWaits })
			if *asJSON {
				return cli.PrintJSON(std.Out, all)
			}
			for _, p := range all {
				printProposal(std.Out, p)
			}
			fmt.Fprintf(std.Out, "Waiting: %d\n", len(all))
			return nil
		})
	asJSON = c.Flags.Bool("json", false, "print JSON")
	return c
}

// showProposal prints a proposal with what it changes, in the words of the command that would have made it.
func (e *Editor) showProposal(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, id string,
) (console.Review, error) {
	var c admin.Case
	if err := cmp.Or(e.Check(), tool.Get(ctx, "/proposal?id="+url.QueryEscape(id), &c)); err != nil {
		return console.Review{}, err
	}
	r, err := console.Examine(ctx, tool, c.Order, time.Now())
	if err != nil {
		return r, err
	}
	if *e.Json {
		return r, cli.PrintJSON(std.Out, map[string]any{
			"proposal": c, "review": r, "plan": e.jsonPlan(r.Plan), "findings": e.jsonFindings(r.Findings),
		})
	}
	printProposal(std.Out, c.Proposal)
	switch {
	case c.Operation != nil:
		fmt.Fprintln(std.Out, i18n.Lang(*e.Lang).T("centre.operation."+c.Operation.Action), c.Operation.Identity)
		for _, g := range c.Operation.Grants {
			fmt.Fprintln(std.Out, " ", grantText(g))
		}
		return r, nil
	case r.Offices != nil:
		for _, o := range c.Order.Offices.Offices {
			if o.Kind == directory.ActContact {
				fmt.Fprintf(std.Out, "%s: phone %s, address %s\n", o.Office, cli.Dash(o.Phone), cli.Dash(o.Address.VI))
			}
		}
		printOfficeAnswer(std.Out, *r.Offices, true)
	case r.Reform != nil:
		if err := printPreviews(std.Out, i18n.Lang(*e.Lang), r.Reform, false); err != nil {
			return r, err
		}
	case r.Calendar != nil:
		PrintCalendarChanges(std.Out, r.InForce, *c.Order.Calendar)
		PrintCalendarPreview(std.Out, *r.Calendar)
		WarnOfMissingDays(std.Out, *c.Order.Calendar, r.Calendar.From)
	}
	if len(r.Plan.Changes)+len(r.Plan.Fields) > 0 {
		e.printPlan(std, r.Plan)
	}
	for _, change := range r.Annexes {
		fmt.Fprintln(std.Out, change)
	}
	if r.Readings > 0 {
		fmt.Fprintln(std.Out, i18n.Lang(*e.Lang).T("refresh.readings", r.Readings))
	}
	e.printTally(std.Out, r.Findings)
	if r.Stale || r.Refusal != "" {
		fmt.Fprintln(std.Out, "!", cmp.Or(r.Refusal, "somebody has published another version since this was proposed"))
	}
	return r, nil
}

// PrintCalendarChanges prints the lines in which two calendars differ: also hours and past days, which no preview has.
func PrintCalendarChanges(w io.Writer, old, next directory.Calendar) {
	lines := func(c directory.Calendar) (out []string) {
		var b strings.Builder
		printCalendar(&b, holiday.Complete(c), 0)
		for line := range strings.Lines(b.String()) {
			out = append(out, strings.Join(strings.Fields(line), " "))
		}
		return out
	}
	was, is := lines(old), lines(next)
	for _, line := range slices.Concat(was, is) {
		if !slices.Contains(is, line) {
			fmt.Fprintln(w, "-", line)
		} else if !slices.Contains(was, line) {
			fmt.Fprintln(w, "+", line)
		}
	}
}

const langUsage = "`language` of errors, and of changes to procedures and reforms: vi or en"

func proposalShowCommand() *cli.Command {
	e := new(Editor)
	e.C = AccountTool("proposal show", "ID", "compare a proposal with what is in force, and show who is affected",
		"motcua proposal show --data ~/.motcua 3f9c0a1b77de",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			_, err := e.showProposal(ctx, std, tool, args[0])
			return err
		})
	e.Lang, e.Json = e.C.Flags.String("lang", "vi", langUsage), e.C.Flags.Bool("json", false, "print JSON")
	return e.C
}

func proposalApproveCommand() *cli.Command {
	var yes *bool
	e := &Editor{Json: new(false)}
	e.C = AccountTool("proposal approve", "ID", "publish what somebody else has proposed",
		"motcua proposal approve --data ~/.motcua 3f9c0a1b77de",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			r, err := e.showProposal(ctx, std, tool, args[0])
			switch {
			case err != nil:
				return err
			case !r.Sound():
				return cli.Errorf("proposal approve: it has the errors above; motcua proposal return ends it")
			case !*yes && !IsTerminal(std.In):
				return cli.Usagef("proposal approve: nobody is at a terminal to confirm; give --yes")
			}
			if err := e.Confirm(std, *yes, e.say("Duyệt và công bố?", "Approve and publish?")); err != nil {
				return err
			}
			return decideProposal(ctx, std, tool, "approve", admin.Decision{ID: args[0]})
		})
	e.Lang, yes = e.C.Flags.String("lang", "vi", langUsage), e.C.Flags.Bool("yes", false, "do not ask to confirm")
	return e.C
}

func decideProposal(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, how string, d admin.Decision) error {
	var p directory.Proposal
	if err := tool.Post(ctx, "/proposal/"+how, d, &p); err != nil {
		return err
	}
	printProposal(std.Out, p)
	return nil
}

func proposalReturnCommand() *cli.Command {
	var reason *string
	c := AccountTool("proposal return", "ID", "send a proposal back to its author, or take your own back",
		`motcua proposal return --data ~/.motcua --reason "Sai thời hạn" 3f9c0a1b77de`,
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			if input.Line(*reason) == "" {
				return cli.Usagef("proposal return: give --reason")
			}
			return decideProposal(ctx, std, tool, "return", admin.Decision{ID: args[0], Reason: input.Line(*reason)})
		})
	reason = c.Flags.String("reason", "", "`why`")
	return c
}

func operationWords(o directory.Operation) string {
	if o.Command == "" {
		return fmt.Sprintf("%s: %s %s", signoffWords(o.By), changes.Kind(o.Kind), o.About)
	}
	words := fmt.Sprintf("%s by %s on %s", when(o.By.At/1000), o.By.Name, o.By.Machine)
	if o.Login != "" {
		words += " (the shell says: signed in as " + o.Login + ")"
	}
	words = strings.TrimSpace(words + ": " + o.Command + " " + o.About)
	if o.Unsure {
		words += " (it broke off, and may have had no effect)"
	}
	return words
}

func provinceHistoryCommand() *cli.Command {
	var asJSON *bool
	c := AccountTool("province history", "", "show who proposed, approved and operated what, newest first",
		"motcua province history --data ~/.motcua",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, _ []string) error {
			h, err := console.HistoryOf(ctx, tool)
			if err != nil {
				return err
			}
			if *asJSON {
				return cli.PrintJSON(std.Out, h)
			}
			for _, p := range h.Proposals {
				printProposal(std.Out, p)
			}
			for _, o := range h.Operations {
				fmt.Fprintln(std.Out, operationWords(o))
			}
			return nil
		})
	asJSON = c.Flags.Bool("json", false, "print JSON")
	return c
}

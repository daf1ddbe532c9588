package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/cmd/admin"
	"motcua/directory"
	changes "motcua/directory/command"
	"motcua/directory/holiday"
	"motcua/directory/input"
	"motcua/directory/steward"
	"motcua/node/centre"
	"motcua/node/text"
)

// proposalCommands are those of the second person. A proposal is made by the commands of catalogue, offices and
// calendar, when they run on an engineer's machine.
func proposalCommands() []*command {
	return []*command{
		proposalListCommand(), proposalShowCommand(), proposalApproveCommand(), proposalReturnCommand(),
		provinceHistoryCommand(),
	}
}

func propose(ctx context.Context, std stdio, tool *admin.Client, o steward.Order, asJSON bool) error {
	var p directory.Proposal
	o.Once = rand.Text()
	if err := tool.Post(ctx, "/proposals", o, &p); err != nil || asJSON {
		return firstError(err, func() error { return printJSON(std.out, p) })
	}
	if p.Until != "" {
		fmt.Fprintf(std.out, "It must be approved by %s.\n", day(p.Until))
	}
	fmt.Fprintf(std.out, "Proposed, and not in force yet. A second person approves it on the pages, or with:\n"+
		"motcua proposal approve --data ~/.motcua %s\n", p.ID)
	return nil
}

// propose is carryOut on an engineer's machine.
func (f changeFlags) propose(ctx context.Context, std stdio, tool *admin.Client, c changes.ChangeOffices) error {
	order := steward.Order{Terms: directory.Terms{Decision: c.Decision, From: c.On}, Offices: &c}
	r, err := centre.Examine(ctx, tool, order, time.Now())
	if err != nil {
		return err
	}
	blocked := r.Doubtful() && !*f.anyway && !*f.dryRun
	if r.Offices.Blocked = blocked; !*f.asJSON {
		printOfficeAnswer(std.out, *r.Offices, true)
	} else if *f.dryRun || blocked {
		err = printJSON(std.out, r.Offices)
	}
	switch {
	case err != nil || *f.dryRun:
		return err
	case blocked:
		return errors.New("nothing was proposed, for the reasons above: put them in order first, or give --anyway")
	}
	return propose(ctx, std, tool, order, *f.asJSON)
}

func signoffWords(s directory.Signoff) string {
	who := cmp.Or(s.Name, "the keeper of a server")
	if s.Machine != "" {
		who += " (" + s.Machine + ")"
	}
	return when(s.At/1000) + " by " + who
}

func printProposal(w io.Writer, p directory.Proposal) {
	fmt.Fprintf(w, "%s  %s  %s  %s\n  %s, from %s\n  proposed %s\n", p.ID, p.State, p.Role, input.Line(p.Title),
		input.Line(p.Terms.Decision+" "+p.Terms.Note), day(p.Terms.From), signoffWords(p.Author))
	if p.State != directory.ProposalWaits {
		fmt.Fprintf(w, "  %s %s\n", p.State, input.Line(signoffWords(p.Second)+" "+p.Reason))
	}
	if p.Done > 0 && p.Done < p.Parts {
		fmt.Fprintf(w, "  %d of its %d parts are in force\n", p.Done, p.Parts)
	}
}

func proposalListCommand() *command {
	var asJSON *bool
	c := accountTool("proposal list", "", "list what waits for approval", "motcua proposal list --data ~/.motcua",
		0, func(ctx context.Context, std stdio, tool *admin.Client, _ []string) error {
			var all []directory.Proposal
			err := tool.Get(ctx, "/proposals", &all)
			all = slices.DeleteFunc(all, func(p directory.Proposal) bool { return p.State != directory.ProposalWaits })
			if err != nil || *asJSON {
				return firstError(err, func() error { return printJSON(std.out, all) })
			}
			for _, p := range all {
				printProposal(std.out, p)
			}
			fmt.Fprintf(std.out, "Waiting: %d\n", len(all))
			return nil
		})
	asJSON = c.flags.Bool("json", false, "print JSON")
	return c
}

// showProposal prints a proposal with what it changes, in the words of the command that would have made it.
func (e *editor) showProposal(ctx context.Context, std stdio, tool *admin.Client, id string) (centre.Review, error) {
	var c steward.Case
	if err := cmp.Or(e.check(), tool.Get(ctx, "/proposal?id="+url.QueryEscape(id), &c)); err != nil {
		return centre.Review{}, err
	}
	r, err := centre.Examine(ctx, tool, c.Order, time.Now())
	if err != nil {
		return r, err
	}
	if *e.json {
		return r, printJSON(std.out, map[string]any{
			"proposal": c, "review": r, "plan": e.jsonPlan(r.Plan), "findings": e.jsonFindings(r.Findings),
		})
	}
	printProposal(std.out, c.Proposal)
	switch {
	case r.Offices != nil:
		for _, o := range c.Order.Offices.Offices {
			if o.Kind == directory.ActContact {
				fmt.Fprintf(std.out, "%s: phone %s, address %s\n", o.Office, dash(o.Phone), dash(o.Address.VI))
			}
		}
		printOfficeAnswer(std.out, *r.Offices, true)
	case r.Reform != nil:
		printPreviews(std.out, text.Lang(*e.lang), r.Reform, false)
	case r.Calendar != nil:
		printCalendarChanges(std.out, r.InForce, *c.Order.Calendar)
		printCalendarPreview(std.out, *r.Calendar)
		warnOfMissingDays(std.out, *c.Order.Calendar, r.Calendar.From)
	case len(r.Plan.Changes)+len(r.Plan.Fields) > 0:
		e.printPlan(std, r.Plan)
	}
	for _, change := range r.Annexes {
		fmt.Fprintln(std.out, change)
	}
	e.printTally(std.out, r.Findings)
	if r.Stale || r.Refusal != "" {
		fmt.Fprintln(std.out, "!", cmp.Or(r.Refusal, "somebody has published another version since this was proposed"))
	}
	return r, nil
}

// printCalendarChanges prints the lines in which two calendars differ: also hours and past days, which no preview has.
func printCalendarChanges(w io.Writer, old, next directory.Calendar) {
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

const langUsage = "`language` of what is told of procedures: vi or en"

func proposalShowCommand() *command {
	e := new(editor)
	e.c = accountTool("proposal show", "ID", "compare a proposal with what is in force, and show who is affected",
		"motcua proposal show --data ~/.motcua 3f9c0a1b77de", 1,
		func(ctx context.Context, std stdio, tool *admin.Client, args []string) error {
			_, err := e.showProposal(ctx, std, tool, args[0])
			return err
		})
	e.lang, e.json = e.c.flags.String("lang", "vi", langUsage), e.c.flags.Bool("json", false, "print JSON")
	return e.c
}

func proposalApproveCommand() *command {
	var yes *bool
	e := &editor{json: new(false)}
	e.c = accountTool("proposal approve", "ID", "publish what somebody else has proposed",
		"motcua proposal approve --data ~/.motcua 3f9c0a1b77de", 1,
		func(ctx context.Context, std stdio, tool *admin.Client, args []string) error {
			r, err := e.showProposal(ctx, std, tool, args[0])
			switch {
			case err != nil:
				return err
			case !r.Sound():
				return errors.New("proposal approve: it has the faults above; motcua proposal return ends it")
			case !*yes && !isTerminal(std.in):
				return usagef("proposal approve: nobody is at a terminal to confirm; give --yes")
			}
			if err := e.confirm(std, *yes, e.say("Duyệt và công bố?", "Approve and publish?")); err != nil {
				return err
			}
			return decideProposal(ctx, std, tool, "approve", steward.Decision{ID: args[0]})
		})
	e.lang, yes = e.c.flags.String("lang", "vi", langUsage), e.c.flags.Bool("yes", false, "do not ask to confirm")
	return e.c
}

func decideProposal(ctx context.Context, std stdio, tool *admin.Client, how string, d steward.Decision) error {
	var p directory.Proposal
	if err := tool.Post(ctx, "/proposal/"+how, d, &p); err != nil {
		return err
	}
	printProposal(std.out, p)
	return nil
}

func proposalReturnCommand() *command {
	var reason *string
	c := accountTool("proposal return", "ID", "send a proposal back to its author, or take your own back",
		`motcua proposal return --data ~/.motcua --reason "Sai thời hạn" 3f9c0a1b77de`, 1,
		func(ctx context.Context, std stdio, tool *admin.Client, args []string) error {
			if input.Line(*reason) == "" {
				return usagef("proposal return: give --reason")
			}
			return decideProposal(ctx, std, tool, "return", steward.Decision{ID: args[0], Reason: input.Line(*reason)})
		})
	reason = c.flags.String("reason", "", "`why`")
	return c
}

func provinceHistoryCommand() *command {
	var asJSON *bool
	c := accountTool("province history", "", "show who proposed, approved and operated what, newest first",
		"motcua province history --data ~/.motcua", 0,
		func(ctx context.Context, std stdio, tool *admin.Client, _ []string) error {
			h, err := centre.HistoryOf(ctx, tool)
			if err != nil || *asJSON {
				return firstError(err, func() error { return printJSON(std.out, h) })
			}
			for _, p := range h.Proposals {
				printProposal(std.out, p)
			}
			for _, o := range h.Operations {
				fmt.Fprintf(std.out, "%s: %s %s\n", signoffWords(o.By), changes.Kind(o.Kind), o.About)
			}
			return nil
		})
	asJSON = c.flags.Bool("json", false, "print JSON")
	return c
}

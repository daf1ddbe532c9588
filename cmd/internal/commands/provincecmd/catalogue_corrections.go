package provincecmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/server"
	"motcua/node/integration/national/bridge"
	"motcua/node/office/console"
)

// publishCorrections shows the program's corrections. It publishes them on a server, and proposes them from a
// steward's machine.
func (e *Editor) publishCorrections(ctx context.Context, std cli.Stdio, p Publishing) error {
	t, err := e.Tables(ctx)
	if err != nil {
		return err
	}
	*p.Author = cmp.Or(*p.Author, "motcua")
	*p.Decision = cmp.Or(*p.Decision, console.Corrections(t, t.On).Terms.Decision)
	terms, err := p.Terms(e.C)
	if err != nil {
		return err
	}

	o := console.Corrections(t, terms.From)
	o.Terms = terms
	o.Edits = console.EditsOf(o.Annexes, t)
	if !*e.Json {
		e.printCorrections(std.Out, o, t)
	} else if *p.Dry || o.Empty() {
		return cli.PrintJSON(std.Out, o)
	}
	if *p.Dry || o.Empty() {
		return nil
	}

	if err := e.Confirm(std, *p.Yes, e.say("Nhận các đính chính này?", "Take these corrections?")); err != nil {
		return err
	}
	if e.Tool.Remote {
		return Propose(ctx, std, e.Tool, o, *e.Json)
	}

	all := server.Publication{Terms: &terms, Calendar: o.Calendar}
	all.Annexes, _ = directory.MergeEdits(t.Annexes, o.Annexes, o.Edits) // they were made from these tables
	if all.Calendar != nil {
		all.Calendar.Decision = terms.Decision
	}
	return e.Post(ctx, std, "/publish", all)
}

func (e *Editor) printCorrections(w io.Writer, o admin.Order, t catalogue.Tables) {
	if o.Empty() {
		fmt.Fprintln(w, e.say("Tỉnh đã có mọi đính chính.", "The province has all corrections."))
	}
	if o.Calendar != nil {
		PrintCalendarChanges(w, *t.Calendar, *o.Calendar)
	}
	for _, a := range o.Annexes {
		kind, _ := console.AnnexKindOf(a.Name)                             // it is a known one
		changes, _ := catalogue.DiffAnnex(kind.BodyOn(t, o.Terms.From), a) // both bodies are JSON
		for _, c := range changes {
			fmt.Fprintln(w, c)
		}
	}
}

// foundingRates is the table of fees for a province's first catalogue. It is empty for any later publication.
func foundingRates(have catalogue.Tables, first server.Publication) []directory.Annex {
	if len(have.Procedures) > 0 {
		return nil
	}
	return console.Corrections(catalogue.Tables{Procedures: first.Procedures, Annexes: have.Annexes}, "").Annexes
}

// foundingInbox lets a new province take all its procedures online, and its centre receive them if it has one. It is
// empty for any later publication.
func foundingInbox(have catalogue.Tables, first server.Publication) []directory.Annex {
	if len(have.Procedures) > 0 {
		return nil
	}

	national, named := directory.AnnexOn(first.Annexes, bridge.Annex, have.On)
	if !named {
		national.Body = bridge.Builtin()
	}
	var terms bridge.Terms
	isCentre := func(o directory.Office) bool { return o.Code == terms.Bridge }
	if json.Unmarshal(national.Body, &terms) != nil {
		return nil
	}
	if !slices.ContainsFunc(slices.Concat(have.Offices, first.Offices), isCentre) {
		terms.Bridge = ""
	}
	return []directory.Annex{console.InboxAt(terms.Bridge)}
}

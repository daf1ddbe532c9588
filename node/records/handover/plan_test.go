package handover_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/casework/outage"
	"motcua/node/document/docx"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// closeByPlan has a plan merge the commune into the successor.
func closeByPlan(p *ot.Province) {
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	plan := reform.Plan{On: ot.LastOpen.AddDays(1), Offices: []reform.Change{{Office: ot.Commune, Closes: true}}}
	p.Annexes = []directory.Annex{{Name: reform.Annex, Body: ot.MustOf(json.Marshal(reform.RulesOf(plan)))}}
}

// takenBack are the tables of a node that knows that the plan was taken back.
type takenBack struct{ ot.Tables }

func (d takenBack) Office(code directory.OfficeCode) (directory.Office, bool) {
	o, ok := d.Tables.Office(code)
	o.Valid.To, o.Successors = "", nil
	return o, ok
}

// ahead are the tables of a node that has a later edition.
type ahead struct{ ot.Tables }

func (d ahead) Number() uint64 { return d.Tables.Number() + 1 }

func TestANodeThatMissedTheTakingBackGivesNothingAway(t *testing.T) {
	for name, doubt := range map[string]func(*ot.Province, *ot.Node){
		"knows of it":         func(p *ot.Province, heir *ot.Node) { heir.Directory = takenBack{p.Tables()} },
		"has a later edition": func(p *ot.Province, heir *ot.Node) { heir.Directory = ahead{p.Tables()} },
		"may have missed it too": func(_ *ot.Province, heir *ot.Node) {
			heir.Taker.AskDirectory = func(context.Context) error { return errors.New("no line") }
		},
	} {
		p := ot.NewProvince(t)
		p.Accepted(p.HandedIn(p.Citizen("anh")))
		closeByPlan(p)
		doubt(p, p.Offices[ot.Successor])
		old := p.Offices[ot.Commune]
		if err := old.Giver.GiveAll(t.Context()); err == nil || old.Closure().Left != 1 {
			t.Errorf("the successor %s: %+v: %v", name, old.Closure(), err)
		}
	}
}

func TestNotesDraftsTemplatesAndOrdersFollowInAnyOrder(t *testing.T) {
	for _, backwards := range []bool{false, true} {
		p, ctx := ot.NewProvince(t).WithFields(), t.Context()
		local, _ := p.Tables().Procedure("1.001776", 1)
		local.Route[1].Level = ""
		p.Procedures = append(p.Procedures, local)
		old, head := p.Offices[ot.Commune], p.Officer(ot.Commune)
		chain := old.ChainOf(p.Accepted(p.HandedIn(p.Citizen("anh"))))
		word := ot.MustOf(docx.Pack("<document><body><p><r><t>Mẫu</t></r></p></body></document>", "<styles/>"))
		was := ot.MustOf(old.Proposals.Drafts.Case(head, chain))
		draft := approval.Edit{Content: was.Proposal.Content, Checks: was.Checks}
		draft.Text, draft.Number, p.Now = "Trợ cấp", "1/QĐ", p.Now.Add(time.Hour)
		down := ot.MustOf(old.Outages.Declare(ctx, head, outage.Outage{System: "Điện", From: p.Now.UnixMilli()},
			&blob.Upload{Name: "tb.pdf", Body: bytes.NewReader(ot.PDF)}))
		ot.Must(t, old.Team.Note(ctx, head, chain, "Đã gọi điện", ""),
			old.Proposals.Drafts.Save(ctx, head, chain, draft),
			old.Proposals.Drafts.Templates.Put(ctx, head, local,
				&blob.Upload{Name: "a.docx", Body: bytes.NewReader(word)}),
			old.Outages.Order(ctx, head, down, outage.Order{Number: "12/TB"}, nil))

		closeByPlan(p)
		ot.Must(t, old.Giver.GiveAll(ctx), old.Giver.GiveAll(ctx))
		heir, head := p.Offices[ot.Successor], p.Officer(ot.Successor)
		parcels := replicationtest.Waiting(t, old.Post.Outbox(), replication.Name(ot.Successor), 10)
		if backwards {
			slices.Reverse(parcels)
		}
		for _, parcel := range parcels {
			p.Deliver(old, heir, parcel)
		}
		ot.Must(t, heir.Clocks.CarryOut(ctx), heir.Outages.End(ctx, head, down, p.Now.UnixMilli()),
			heir.Clocks.CarryOut(ctx), heir.Clocks.CarryOut(ctx))

		is := ot.MustOf(heir.Proposals.Drafts.Case(head, chain))
		if x := is.Proposal; x.Text != draft.Text || x.Number != "" || x.Stage != approval.Outdated {
			t.Errorf("the draft is %+v", x)
		}
		if is.State.Due <= was.State.Due || len(is.State.Down) != 1 {
			t.Errorf("the order has moved %d to %d", was.State.Due, is.State.Due)
		}
		if notes := ot.MustOf(heir.Team.Open(ctx, head, chain)).Journal; len(notes) == 0 ||
			notes[len(notes)-1].Text != "Đã gọi điện" {
			t.Errorf("the journal is %+v", notes)
		}
		if len(parcels) != 4 || !bytes.Equal(ot.MustOf(heir.Proposals.Drafts.Templates.For(ctx, local.Code)), word) {
			t.Errorf("%d parcels, or another template", len(parcels))
		}
	}
}

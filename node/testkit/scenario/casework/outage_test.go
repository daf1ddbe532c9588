package casework_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/consultation"
	"motcua/node/casework/outage"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result/handsign"
	"motcua/node/store"
	"motcua/node/store/blob"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
)

func outageNotice() *blob.Upload { return &blob.Upload{Name: "tb.pdf", Body: bytes.NewReader(ot.PDF)} }

// ordered declares that a system has been down for some time, orders that this does not count, and carries it out.
func ordered(p *ot.Province, at directory.OfficeCode, system string, d time.Duration, fields ...string) (moved int) {
	ctx, n, head := p.T.Context(), p.Offices[at], p.Officer(at)
	id := ot.MustOf(n.Outages.Declare(ctx, head,
		outage.Outage{System: system, From: p.Now.Add(-d).UnixMilli()}, outageNotice()))
	ot.Must(p.T, n.Outages.Order(ctx, head, id, outage.Order{Number: "12/TB", Fields: fields}, nil),
		n.Clocks.CarryOut(ctx),
		n.Outages.End(ctx, head, id, p.Now.UnixMilli()), n.Clocks.CarryOut(ctx), n.Clocks.CarryOut(ctx))
	return ot.MustOf(n.Outages.Get(head, id)).Order.Moved
}

func TestAnOrderGivesBackWhatWasLostOnce(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	n := p.Offices[ot.Commune]
	chain := n.ChainOf(p.Accepted(p.HandedIn(p.Citizen("anh"))))
	p.Now = p.Now.Add(24 * time.Hour)
	got := [4]int{
		ordered(p, ot.Commune, "VBDLIS", time.Hour, "land"),
		ordered(p, ot.Commune, outage.National, 48*time.Hour), // half of it before the acceptance
		ordered(p, ot.Commune, "Điện", time.Hour),             // within the other
	}
	p.Now = p.Now.AddDate(0, 3, 0)
	if got[3] = ordered(p, ot.Commune, "Điện", 100*time.Hour); got != [4]int{0, 1, 0, 0} {
		t.Errorf("moved %v", got)
	}
	v := ot.MustOf(n.Desk.Dossier(t.Context(), p.Officer(ot.Commune), chain))
	if len(v.Moves) != 1 || !v.Moves[0].Outage || ot.MustOf(n.Days()).Left(v.Moves[0].Was, v.Due.Time()) != 8*time.Hour {
		t.Errorf("due at %v after %+v", v.Due.Time(), v.Moves)
	}
	p.Carry()
	p.SameEverywhere(chain)
}

func TestAnOrderReachesAResultUntilItIsSigned(t *testing.T) {
	p := ot.NewProvince(t)
	n, s := unsignedResult(p)
	p.Now = p.Now.Add(24 * time.Hour)
	if moved := ordered(p, ot.Commune, "Điện", 24*time.Hour); moved != 1 {
		t.Errorf("unsigned: moved %d, want 1", moved)
	}

	sheets := handsign.Service{Drafts: n.Proposals.Drafts}
	result := ot.MustOf(n.Ledger.Load("", s.Chain)).State.Issues[0]
	ot.Must(t, sheets.Confirm(t.Context(), p.Officer(ot.Commune), s.Chain, result.Ref, nil, ""))
	p.Now = p.Now.Add(24 * time.Hour)
	if moved := ordered(p, ot.Commune, "Điện", 24*time.Hour); moved != 0 {
		t.Errorf("signed: moved %d, want 0", moved)
	}
}

func TestTheHeadInChargeMovesWhatAnotherCounterReceived(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	n := p.Offices[ot.Island]
	chain := n.ReceivesBirth().Chain
	p.Carry()
	was := ot.MustOf(n.Ledger.Load("", chain)).State.Due
	p.Now = p.Now.Add(24 * time.Hour)
	here, there := ordered(p, ot.Island, "Điện", 24*time.Hour), ordered(p, ot.Commune, "Điện", 24*time.Hour)
	p.Carry()
	if s := ot.MustOf(n.Ledger.Load("", chain)).State; here != 0 || there != 1 || s.Due <= was || len(s.Down) != 1 {
		t.Errorf("moved %d and %d, from %d to %d", here, there, was, s.Due)
	}
}

func TestTheCountersHeadOrdersForAnOfficeWithoutANode(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	p.Book.Remove(replication.Name(ot.Commune))
	counter := p.Offices[ot.Island]
	received := counter.ReceivesBirth()

	p.Now = p.Now.Add(24 * time.Hour)
	if moved := ordered(p, ot.Island, "Điện", 24*time.Hour); moved != 1 {
		t.Errorf("moved = %d, want 1", moved)
	}
	if due := ot.MustOf(counter.Ledger.Load("", received.Chain)).State.Due; due <= received.Due {
		t.Errorf("due = %d, want later than %d", due, received.Due)
	}
}

func TestTheCountersHeadOrdersForWhatWentOnPaper(t *testing.T) {
	for name, since := range map[string]func(*ot.Province){
		"the office gets a node": func(p *ot.Province) {
			p.Book.Add(replication.Name(ot.Commune), "", p.Offices[ot.Commune].Identity.Public())
		},
		"the office joins the counter": func(p *ot.Province) {
			p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Island})
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := ot.NewProvince(t).WithFields()
			p.Book.Remove(replication.Name(ot.Commune))
			counter, begun := p.Offices[ot.Island], p.Now
			received := counter.ReceivesBirth()
			on := consultation.On{Actor: p.Officer(ot.Island), Chain: received.Chain}
			to := consultation.Addressee{Name: "UBND xã", Day: counter.Acts.NextDay(2)}
			ot.Must(t, counter.Liaison.Dispatch(t.Context(), on, to, "Tờ khai"))

			since(p)
			p.Now = p.Now.Add(24 * time.Hour)
			if moved := ordered(p, ot.Island, "Điện", p.Now.Sub(begun)); moved != 1 {
				t.Errorf("moved = %d, want 1", moved)
			}
			if due := ot.MustOf(counter.Ledger.Load("", received.Chain)).State.Due; due <= received.Due {
				t.Errorf("due = %d, want later than %d", due, received.Due)
			}
		})
	}
}

func TestAnOrderReachesWhatWasSentBackToItsCounter(t *testing.T) {
	p, ctx := ot.NewProvince(t).WithFields(), t.Context()
	counter := p.Offices[ot.Island]
	received := counter.ReceivesBirth()
	p.Carry()
	counter.Post.Watches.Sweep(ctx)
	was := ot.MustOf(counter.Ledger.Load("", received.Chain)).State.Due

	p.Now = p.Now.Add(24 * time.Hour)
	wants := []dossier.Want{{Title: "Giấy xác nhận", Reason: "Còn thiếu"}}
	ot.Must(t, p.Offices[ot.Commune].Acts.SendBack(ctx, p.Officer(ot.Commune), received.Children[0].ID, wants, "", ""))
	p.Carry()

	ordered(p, ot.Commune, "Điện", 24*time.Hour)
	p.Carry()
	if due := ot.MustOf(counter.Ledger.Load("", received.Chain)).State.Due; due <= was {
		t.Errorf("due = %d, want later than %d", due, was)
	}
}

func TestAnOrderTakesTheHeadAndTheAnnouncement(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	n, o := p.Offices[ot.Commune], outage.Outage{System: outage.National, From: p.Now.UnixMilli() - 9000}
	for _, to := range []int64{o.From + 1000, 0} { // the end is heard first
		ot.Must(t, n.Store.Update(ctx, func(t *store.Tx) error { return outage.Note(t, o.System, o.From, to) }))
	}
	if lasting := ot.MustOf(n.Outages.Lasting()); len(lasting) != 0 {
		t.Errorf("%+v", lasting)
	}
	order := outage.Order{Number: "1"}
	err := n.Outages.Order(ctx, p.Staff("cv", ot.Commune, directory.Specialist), o.ID(), order, outageNotice())
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("by a specialist: %v", err)
	}
	if err := n.Outages.Order(ctx, p.Officer(ot.Commune), o.ID(), order, nil); wrongField(err) != "file" {
		t.Errorf("without the announcement: %v", err)
	}
}

func TestAHeadOrdersOnlyForTheirFields(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	n, head := p.Offices[ot.Commune], ot.OnlyIn(p.Officer(ot.Commune), directory.Signatory, "land")
	powerCut := outage.Outage{System: "Điện", From: p.Now.UnixMilli() - 9000}
	id := ot.MustOf(n.Outages.Declare(ctx, head, powerCut, outageNotice()))
	for _, fields := range [][]string{nil, {"social"}} {
		if err := n.Outages.Order(ctx, head, id, outage.Order{Number: "1", Fields: fields},
			nil); wrongField(err) != "field" {
			t.Errorf("for %v: %v", fields, err)
		}
	}
	ot.Must(t, n.Outages.Order(ctx, head, id, outage.Order{Number: "1", Fields: []string{"land"}}, nil))
}

// wrongField returns the first field that an error finds wrong, "" for none.
func wrongField(err error) string {
	problems, ok := errors.AsType[form.Problems](err)
	if !ok {
		return ""
	}
	return problems[0].Field
}

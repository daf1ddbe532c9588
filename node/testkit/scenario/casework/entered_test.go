package casework_test

import (
	"fmt"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/migrate"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

func TestAnEnteredDossierIsSettledOnlyByItsList(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	n, officer := p.Offices[ot.Commune], p.Officer(ot.Commune)
	own := p.Accepted(p.HandedIn(p.Citizen("hai"))) // on 25 November, due on 9 December
	chain := n.ChainOf(own)
	in := statistics.Query{From: "2026-11-01", To: "2026-12-31"}

	link := func(at *ot.Node, code string) {
		m := bridge.Mirror{Code: code, System: "Bộ Thử", Own: own, Worked: p.Now.UnixMilli()}
		ot.Must(t, bridge.Lists{Env: at.Env}.Link(ctx, m))
	}
	end := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		return dossier.ContinueElsewhere(b.State, b.Plan, by, dossier.Continuation{}, "Đã nhập")
	}
	mirrored := func(at *ot.Node) (all string) {
		add := func(m bridge.Mirror, cells indicator.Cells) {
			all += fmt.Sprint(m.Code, " ", directory.DateOf(time.UnixMilli(m.Item().Begun)))
			for _, cell := range []indicator.Cell{indicator.InTime, indicator.Overdue, indicator.Timely, indicator.Late} {
				if cells.Has(cell) {
					all += " " + cell.String()
				}
			}
		}
		ot.Must(t, bridge.Lists{Env: at.Env}.EachCounted(indicator.Days(in.From, in.To, p.Now), add))
		return all
	}
	reported := func(at *ot.Node) (count int) {
		ot.Must(t, at.Figures.EachReported(in.From, in.To, func(digest.Digest, indicator.Item, indicator.Cells) { count++ }))
		return count
	}

	link(n, "B-001")
	ot.Must(t, n.Endings.Perform(ctx, officer, action.Stopped, chain, "first", end))
	p.Now = p.Now.Add(time.Minute)
	equal(t, "entered", mirrored(n), "B-001 2026-11-25 in-time")
	equal(t, "own, once entered", reported(n), 0)

	equal(t, "told to another office", ot.MustOf(p.Offices[ot.Island].Portal.Track(ctx, own, "4567")).GoesOn, "Đã nhập")

	var published indicator.Count
	ot.Must(t, n.Figures.Each(in.From, in.To, p.Now, func(_ digest.Digest, _ indicator.Item, cells indicator.Cells) {
		published.Add(cells)
	}))
	equal(t, "published as stopped", published[indicator.Ended], 1)
	equal(t, "audited as settled", periodic.TotalsOf(in, ot.MustOf(n.Figures.Count(officer, in))).Settled, 1)

	ot.Must(t, n.Endings.Reopen(ctx, officer, chain, "", "Ghi nhầm", "reopen"))
	equal(t, "reopened", mirrored(n), "")
	equal(t, "own, once reopened", reported(n), 1)
	ot.Must(t, n.Endings.Perform(ctx, officer, action.Stopped, chain, "second", end))
	p.Carry()

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	heir := p.Offices[ot.Successor]
	n.Branch.HandOver(ctx)
	p.FinishHandOvers()
	equal(t, "at the closed office", mirrored(n), "")
	equal(t, "at its successor", mirrored(heir), "B-001 2026-11-25 in-time")
	equal(t, "told by the successor", ot.MustOf(heir.Portal.Track(ctx, own, "4567")).GoesOn, "Đã nhập")
	equal(t, "own, after the merger", reported(n)+reported(heir), 0)

	p.Now = p.Now.AddDate(0, 0, 15)
	link(heir, "B-002")
	const file = "code,procedure,name,accepted,due,returned\nB-002,1.001776,Lê Hai,02/12/2026,18/12/2026,15/12/2026\n"
	_, news, err := heir.Mover.ReadList(migrate.List{System: "Bộ Thử", File: []byte(file)}, nil)
	lists := bridge.Lists{Env: heir.Env}
	ot.Must(t, err, lists.Take(ctx, news))
	equal(t, "corrected and listed", mirrored(heir), "B-002 2026-11-25 late")

	ot.Must(t, lists.Remove(ctx, "Bộ Thử"))
	equal(t, "without the list", mirrored(heir), "B-002 2026-11-25 overdue")
}

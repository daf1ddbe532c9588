package casework_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/migrate"
	"motcua/node/integration/national/bridge"
	ot "motcua/node/testkit/officetest"
)

func TestAListCountsOnceThroughMigrationMergerAndExpiry(t *testing.T) {
	p, n, order := prepared(t)
	ctx := t.Context()
	ot.MustOf(n.Mover.Move(ctx, order))

	list := migrate.List{System: order.System, File: []byte("code,procedure,name,accepted,due,returned\n" +
		inProgress + ",1.001776,Người Thử Một,16/11/2026,30/11/2026,24/11/2026\n" +
		"A-001,1.001776,Lê Xong,16/11/2026,30/11/2026,20/11/2026\nA-002,1.001776,Lê Chờ,16/11/2026,30/11/2026,\n")}
	take := func(n *ot.Node) migrate.Report {
		r, news, err := n.Mover.ReadList(list, nil)
		ot.Must(t, err, bridge.Lists{Env: n.Env}.Take(ctx, news))
		return r
	}
	counted := func(n *ot.Node) (codes string) {
		add := func(m bridge.Mirror, _ indicator.Cells) { codes += m.Code + ";" }
		ot.Must(t, bridge.Lists{Env: n.Env}.EachCounted(indicator.Days("2026-11-01", "2026-11-30", p.Now), add))
		return codes
	}
	says(t, take(n).Findings, "open_here")
	equal(t, "counted", counted(n), "A-001;A-002;")

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	heir := p.Offices[ot.Successor]
	n.Branch.HandOver(ctx)
	p.Carry()
	take(heir)
	equal(t, "counted at the closed office", counted(n), "A-001;")
	equal(t, "counted at its successor", counted(heir), "A-002;")

	for _, want := range []int{2, 0} {
		p.Now = p.Now.AddDate(3, 0, 0)
		ot.Must(t, bridge.Lists{Env: heir.Env}.Sweep(ctx))
		equal(t, "found", len(ot.MustOf(heir.Mirrors.Search(p.Officer(ot.Successor), "le", 10))), want)
	}
	equal(t, "no rewrite is asked for", ot.MustOf(heir.Eraser.Standing()).Rewritten, true)
}

package results_test

import (
	"testing"
	"time"

	"motcua/directory"
)

func TestASuccessorLiftsNoticesUntilTheUndo(t *testing.T) {
	p := newProvince(t)
	ctx := t.Context()
	lifted := p.enter(commune, notice("1/QĐ", numberedPlot(1)))
	kept := p.enter(commune, notice("2/QĐ", numberedPlot(2)))
	p.compare(district, district)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: successor})
	p.mount(successor)
	p.compare(successor, successor, district, district)
	heir := p.at[successor]
	must(t, heir.Lift(ctx, p.Officer(successor), lifted, "3/QĐ"))
	p.pass(time.Hour)
	undone := p.Now
	p.pass(time.Hour)
	must(t, heir.Lift(ctx, p.Officer(successor), kept, "4/QĐ")) // it has not heard of the undo
	p.finds(district, numberedPlot(2), "2/QĐ")

	p.Reopen(commune, undone)
	later := p.enter(commune, notice("5/QĐ", numberedPlot(5)))
	p.pass(time.Hour)
	p.finds(successor, numberedPlot(5), "5/QĐ!")
	if err := heir.Lift(ctx, p.Officer(successor), later, "6/QĐ"); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("lifted after the undo: %v", err)
	}
	for _, at := range []directory.OfficeCode{commune, district, island} {
		p.finds(at, numberedPlot(1), "1/QĐ")
		p.finds(at, numberedPlot(2), "2/QĐ!")
		p.isBehind(p.finds(at, numberedPlot(5), "5/QĐ!"))
	}
	stop, err := p.at[commune].Stop(p.Officer(commune), lifted)
	must(t, err)
	if stop.LiftedBy != successor {
		t.Errorf("lifted by %q, want the successor", stop.LiftedBy)
	}
	must(t, p.at[commune].Lift(ctx, p.Officer(commune), kept, "7/QĐ"))
	p.pass(time.Hour)
	p.finds(district, numberedPlot(2), "2/QĐ")
}

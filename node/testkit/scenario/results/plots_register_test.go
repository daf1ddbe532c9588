package results_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

func TestASaleAtOneOfficeIsFoundAtAnother(t *testing.T) {
	p := newProvince(t)
	p.certify(commune, "01", field, numberedPlot(1))
	p.certify(commune, "01", field, numberedPlot(1)) // a repeat
	f := p.check(island, numberedPlot(2), byParcel, numberedPlot(1))
	want := plots.Act{Number: "01", Day: "2026-11-25", Kind: sale}
	if len(f.Found) != 1 || f.Found[0].Act != want || f.Found[0].Office != commune ||
		f.Found[0].By != plots.BySerial || !slices.Equal(f.Found[0].Plots, []int{1, 2}) {
		t.Errorf("%+v", f.Found)
	}
	if f.Current != 3 || len(f.Behind) != 0 || !f.AsOf.Equal(p.Now) {
		t.Errorf("%+v", f)
	}
	p.finds(island, numberedPlot(2), "")
	if f, err := p.at[commune].Check(t.Context(), p.Officer(commune), []land.Plot{field}, "01"); len(f.Found) != 0 {
		t.Errorf("a sale is warned of itself: %v", err)
	}
	if f := p.check(island, land.Plot{Parcel: "1", Commune: "xã Không Có"}); len(f.Unplaced) != 1 {
		t.Errorf("an unknown commune is not named: %+v", f)
	}

	p.certify(commune, "01", field) // corrected
	p.pass(time.Minute)
	p.finds(island, numberedPlot(1), "")
	p.finds(island, bySerial, "01")
	p.update(commune, func(r *plots.Register, t *store.Tx) error {
		return errors.Join(r.Withdraw(t, "01"), r.Withdraw(t, "01"), r.Withdraw(t, "never noted"))
	})
	p.pass(time.Minute)
	p.finds(island, bySerial, "")
}

func TestASaleThatIsNotCommittedWarnsNobody(t *testing.T) {
	p := newProvince(t)
	r, failed := p.at[commune], errors.New("the book is closed")
	err := r.Store.Update(t.Context(), func(t *store.Tx) error {
		m := plots.Mention{ID: "01", Number: "01", Day: r.Today(), Plots: []land.Plot{field}}
		return errors.Join(r.Note(t, m), failed)
	})
	if !errors.Is(err, failed) {
		t.Fatal(err)
	}
	must(t, r.Announce(t.Context()))
	p.finds(island, field, "")
	p.finds(commune, field, "")
}

func TestAStopNoticeFromEntryToLifting(t *testing.T) {
	p, ctx := newProvince(t), t.Context()
	r, officer := p.at[commune], p.Staff("tp", commune, directory.Specialist)
	p.certify(island, "01", field)
	id := p.enter(commune, notice("15/QĐ", field))
	if again := p.enter(commune, notice("15/QĐ", field)); again != id {
		t.Error("a repeat is another notice")
	}
	brief := notice("16/QĐ", numberedPlot(16))
	brief.Until = "2026-11-25"
	p.enter(commune, brief)
	p.finds(island, byParcel, "15/QĐ! 01")
	p.finds(island, numberedPlot(16), "16/QĐ!")
	for words, want := range map[string]int{
		"": 2, "toa an": 2, "cs123456": 1, "thửa 0712 vinh luong": 1, "15/qd": 1, "71": 0, "DA 16": 1,
	} {
		if all, err := r.Stops(officer, words); len(all) != want {
			t.Errorf("%q finds %d notices, want %d: %v", words, len(all), want, err)
		}
	}

	if err := p.at[island].Lift(ctx, p.Officer(island), id, "x"); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("another office lifts it: %v", err)
	}
	p.pass(24 * time.Hour)
	must(t, r.Lift(ctx, officer, id, "21/QĐ"), r.Lift(ctx, p.Officer(commune), id, "a repeat"))
	s, err := r.Stop(officer, id)
	if err != nil || s.Holds || s.Ground != "21/QĐ" || s.Lifter.Name != officer.Name || !s.Lifted.Equal(p.Now) ||
		s.Entered.Account != p.Officer(commune).ID {
		t.Errorf("%+v, %v", s, err)
	}
	p.finds(island, byParcel, "01 15/QĐ")
	p.finds(island, numberedPlot(16), "16/QĐ")
}

func TestWhoMayAndWhatIsRefused(t *testing.T) {
	p, ctx := newProvince(t), t.Context()
	r, id := p.at[commune], p.enter(commune, notice("15/QĐ", field))
	desk := p.Staff("desk", commune, directory.DeskOfficer)
	builder := officetest.OnlyIn(p.Staff("xd", commune, directory.Specialist), directory.Specialist, "construction")
	for _, a := range []directory.Account{desk, builder, p.Admin(commune), p.Officer(island)} {
		_, errEnter := r.Enter(ctx, a, "once", notice("1", field))
		_, errCheck := r.Check(ctx, a, []land.Plot{field})
		_, errList := r.Stops(a, "")
		mayLook := a.ID == desk.ID
		if errEnter == nil || r.Lift(ctx, a, id, "x") == nil || (errCheck == nil) != mayLook || (errList == nil) != mayLook {
			t.Errorf("%s: %v, %v, %v", a.Login, errEnter, errCheck, errList)
		}
	}
	for name, spoil := range map[string]func(*plots.Stop){
		"issuer": func(s *plots.Stop) { s.Issuer = "\u200b " },
		"number": func(s *plots.Stop) { s.Number = "" },
		"day":    func(s *plots.Stop) { s.Day = "2026-11-26" },
		"until":  func(s *plots.Stop) { s.Until = "2026-11-19" },
		"reason": func(s *plots.Stop) { s.Reason = "" },
		"serial": func(s *plots.Stop) { s.Plots = slices.Repeat(s.Plots, land.MaxPlots+1) },
		"parcel": func(s *plots.Stop) { s.Plots[0].Parcel = "1, 2" },
	} {
		s := notice("2", field)
		spoil(&s)
		_, err := r.Enter(ctx, p.Officer(commune), name, s)
		if problems, _ := errors.AsType[form.Problems](err); len(problems) != 1 || problems[0].Field != name {
			t.Errorf("%s: %v", name, err)
		}
	}
	p.finds(commune, field, "15/QĐ!")
}

func TestLooksAreRecordedAndBounded(t *testing.T) {
	p := newProvince(t)
	r, officer, day := p.at[commune], p.Officer(commune), directory.DateOf(p.Now)
	for i := 0; i < plots.MaxLooks; i += 2 {
		p.pass(time.Second)
		p.check(commune, numberedPlot(i), numberedPlot(i+1))
		p.check(commune, numberedPlot(i)) // the page is shown again
	}
	if _, err := r.Check(t.Context(), officer, []land.Plot{field}); directory.CodeOf(err) != directory.Exhausted {
		t.Errorf("one look too many: %v", err)
	}
	p.pass(24 * time.Hour)
	p.check(commune, field)
	all, err := r.Looks(officer, day)
	if err != nil || len(all) != plots.MaxLooks/2 || all[0].By.Account != officer.ID ||
		all[0].Plots[1] != numberedPlot(plots.MaxLooks-1) {
		t.Errorf("%d looks, %v", len(all), err)
	}
	if all, _ := r.Looks(officer, day.AddDays(1)); len(all) != 1 {
		t.Errorf("%d looks on the next day", len(all))
	}
	if _, err := r.Looks(p.Staff("desk", commune, directory.DeskOfficer), day); err == nil {
		t.Error("a desk officer reads the access log")
	}
}

func TestWhatAnOlderReleaseNotedUnderANamesakeIsFound(t *testing.T) {
	p := newProvince(t)
	ward := land.Plot{Parcel: "12", Sheet: "5", Commune: "phường Vạn Thắng, thành phố Nha Trang"}
	p.certify(commune, "01", land.Plot{Parcel: "12", Sheet: "5", Commune: "xã Vạn Thắng"})
	p.finds(commune, ward, "")
	act := plots.Act{Number: "02", Day: "2026-11-25", Kind: sale}
	p.noteUnder(act, "plot parcel\nunit van thang in van ninh \n5\n12")
	p.finds(commune, ward, "02")
}

func TestAnOlderStopNoticeIsFoundUnderThePresentName(t *testing.T) {
	p := newProvince(t)
	for parcel, scope := range map[string]string{"12": "unit van thang in van ninh ", "13": "name xuong huan"} {
		in := func(name string) land.Plot { return land.Plot{Parcel: parcel, Sheet: "5", Commune: name} }
		p.finds(commune, in("phường Nha Trang"), "")
		act := plots.Act{Number: "02", Day: "2026-11-25", Issuer: "Tòa án"}
		p.noteUnder(act, "plot parcel\n"+scope+"\n5\n"+parcel)
		p.finds(commune, in("phường Nha Trang"), "02!")
		p.finds(commune, in("phường Vạn Thạnh, Nha Trang"), "02!")
		p.finds(commune, in("phường Lộc Thọ"), "")
		p.finds(commune, in("phường Bắc Nha Trang"), "")
	}
}

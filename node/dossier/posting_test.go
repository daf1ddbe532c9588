package dossier

import (
	"errors"
	"maps"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/action"
)

func checkStep(name string) directory.Step {
	return directory.Step{ID: "check", Name: directory.Text{VI: name}, Kind: directory.StepCheck, Budget: 20}
}

func TestAPostingIsReadFromItsStep(t *testing.T) {
	for name, want := range map[string]directory.Limit{
		"Niêm yết công khai 15 ngày, giải quyết ý kiến trong 3 ngày": {Amount: 15, Unit: directory.Day},
		"Xác minh 3 ngày; NIÊM YẾT trong 30 (ba mươi) ngày":          {Amount: 30, Unit: directory.Day},
		"Niêm yết, thông báo công khai 02 ngày làm việc":             {Amount: 2, Unit: directory.WorkingDay},
		"Niêm yết, thông báo công khai kết luận":                     {Amount: 5, Unit: directory.WorkingDay},
		"Tổng hợp kết quả, niêm yết":                                 {Amount: 1, Unit: directory.Day},
		"Lập biên bản kết thúc niêm yết":                             {},
		"Kiểm tra việc niêm yết giá":                                 {},
		"Thẩm định trong 15 ngày":                                    {},
	} {
		if got, ok := Posting(checkStep(name)); got != want || ok != (want.Amount > 0) {
			t.Errorf("%q: %v %v, want %v", name, got, ok, want)
		}
	}
}

func FuzzPosting(f *testing.F) {
	f.Add("Họp; niêm yết, thông báo 15 (mười lăm) ngày làm việc")
	f.Fuzz(func(t *testing.T, name string) {
		if l, ok := Posting(checkStep(name)); ok != (l.Amount > 0) || l.Amount > 999 {
			t.Errorf("%v %v", l, ok)
		}
	})
}

// TestAPostingLastsItsTime: it begins on Tuesday 24 November 2026, and the Thursday is a holiday.
func TestAPostingLastsItsTime(t *testing.T) {
	for name, free := range map[string]directory.Date{
		"Niêm yết 15 ngày": "2026-12-10", "Niêm yết 3 ngày làm việc": "2026-12-01",
	} {
		s := story(t).run("xa accept")
		a := Act{Account: "a", Roles: everyone, Office: xa, At: free.Time().Add(-time.Second).UnixMilli()}
		a.Working = func(d directory.Date) bool { return !d.Weekend() && d != "2026-11-26" }
		s.plan.Procedure.Route[0] = checkStep(name)
		_, err := Record(action.StepDone, s.root, s.plan, a, "")
		if r, ok := errors.AsType[*Rule](err); !ok || r.Code != RulePosted {
			t.Errorf("%s, in its last second: %v", name, err)
		}
		early, _ := a.event(s.root, action.StepDone, StepDone{Step: "check"})
		signed, _ := Sign(keyFor(xa), early)
		if after, err := Replay(append(s.chain, signed)); err != nil || after.Done != "check" {
			t.Errorf("%s, signed early by a release without the rule: %v", name, err)
		}
		a.At = free.Time().UnixMilli()
		if _, err := Record(action.StepDone, s.root, s.plan, a, ""); err != nil {
			t.Errorf("%s, on %s: %v", name, free, err)
		}
	}
}

func TestThePostingsOfTheEmbeddedProcedures(t *testing.T) {
	want := map[string]directory.Limit{
		"1.013978": {Amount: 15, Unit: directory.Day},
		"2.001009": {Amount: 15, Unit: directory.Day},
		"1.001776": {Amount: 7, Unit: directory.Day},
		"2.000286": {Amount: 7, Unit: directory.WorkingDay}, // Decree 103/2017/NĐ-CP, art. 41
		"1.001699": {Amount: 5, Unit: directory.WorkingDay},
		"3.000412": {Amount: 5, Unit: directory.WorkingDay}, // these three as the national portal describes them
		"1.011607": {Amount: 3, Unit: directory.WorkingDay},
		"1.011608": {Amount: 3, Unit: directory.WorkingDay},
		"1.014027": {Amount: 1, Unit: directory.Day}, // no source gives its days
	}
	got := map[string]directory.Limit{}
	for _, p := range khanhhoa.Procedures() {
		for _, s := range p.Route {
			if limit, ok := Posting(s); ok {
				got[p.Code] = limit
			}
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

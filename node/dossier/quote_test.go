package dossier

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
)

const byPages = "Mỗi trang; từ trang thứ 3 thu 1.000 đồng, tối đa 200.000 đồng một bản"

func feeNoted(note string) directory.Fee {
	return directory.Fee{Amount: 2000, Note: directory.Text{VI: note}}
}

func TestAFeeIsCountedByCopiesAndPages(t *testing.T) {
	for _, c := range []struct {
		note, answers string
		want          uint64
	}{
		{"Mỗi bản sao", `{"copies":3}`, 6000},
		{"/bản", `{"copies":3}`, 6000},
		{"/bản sao Trích lục/sự kiện hộ tịch", `{"copies":3}`, 6000},
		{"Cấp lại 2.000 đồng/01 bản", `{"copies":3}`, 6000},
		{"Mỗi bản sao", `{}`, 2000},
		{"Mỗi bản sao", `{"copies":-3}`, 2000},
		{"Mỗi văn bản", `{"copies":3}`, 2000},
		{"Mỗi bản đồ", `{"copies":3}`, 2000},
		{"", `{"copies":3}`, 2000},
		{"/trang", `{"pages":4}`, 8000},
		{byPages, `{"copies":3,"pages":2}`, 12_000},
		{byPages, `{"copies":3,"pages":5}`, 21_000},
		{byPages, `{"copies":2,"pages":900}`, 400_000},
		{"Mỗi trang, giảm dần; tối đa 9.000 đồng/bản", `{"copies":3,"pages":5}`, 2000},
	} {
		if q := quote(feeNoted(c.note), []byte(c.answers)); q.Amount != c.want {
			t.Errorf("%q for %s: %+v, want %d", c.note, c.answers, q, c.want)
		}
	}
}

func FuzzQuoteFee(f *testing.F) {
	f.Add(byPages, `{"copies":1000000,"pages":1000000}`)
	f.Add("/trang", `{"copies":1000000,"pages":1000000}`)
	f.Fuzz(func(t *testing.T, note, answers string) {
		if q := quote(feeNoted(note), []byte(answers)); q.Amount > MaxMoney || q.Count == 0 && q.Amount != 2000 {
			t.Errorf("%+v", q)
		}
	})
}

func TestABillIsRecountedUnlessItGivesAReason(t *testing.T) {
	fees, set := []directory.Fee{feeNoted("/bản")}, Bill{Said: true}
	set.Items = []Charge{{Amount: 6000}}
	for answers, want := range map[string]int{`{"copies":3}`: 0, `{}`: 0, `{"copies":2}`: 1, `{"copies":5}`: 1} {
		if got := set.Recount(propose(fees, []byte(answers))); len(got) != want {
			t.Errorf("%s: %v", answers, got)
		}
	}
	set.Reason = "Hộ nghèo"
	if got := set.Recount(propose(fees, []byte(`{"copies":5}`))); got != nil {
		t.Errorf("with a reason: %v", got)
	}
}

func propose(fees []directory.Fee, answers []byte) tariff.Proposal {
	return Plan{Procedure: directory.Procedure{Fees: fees}}.Propose(State{Submission: Submission{Answers: answers}})
}

func quote(f directory.Fee, answers []byte) tariff.Line {
	return propose([]directory.Fee{f}, answers).Lines[0]
}

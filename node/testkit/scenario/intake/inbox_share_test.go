package intake_test

import (
	"reflect"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/casework/inbox"
)

func TestTheShareIsOfAllOwnProceduresAndCountsOnlyWhatIsTaken(t *testing.T) {
	const refused = "1.000002"
	whole := summary.Summary{Short: directory.Text{VI: "Tên"}, Online: summary.Whole, Why: summary.NothingInPerson}
	listed := func(code string, c summary.Summary) summary.Listed {
		return summary.Listed{Code: code, Name: directory.Text{VI: code}, Field: "trade", Level: "department", Card: c}
	}
	body := summary.Body{
		Cards:  []summary.Entry{{Procedure: "1.000001", Summary: whole}, {Procedure: refused, Summary: whole}},
		Listed: []summary.Listed{listed("1.000003", whole), listed("1.000004", summary.Summary{})},
	}
	cards := summary.Read(body.Annexes(), "2027-01-05", nil)
	full := []directory.Procedure{{Code: "1.000001"}, {Code: refused}}
	entries := append(cards.Listed(full), summary.Listed{Code: "1.000005", Agency: "police"})

	got := inbox.Share(cards, full, entries, func(code string) bool { return code != refused })
	if want := (summary.Share{Procedures: 4, Whole: 2, Unknown: 1, Why: map[summary.Why]int{}}); !reflect.DeepEqual(got,
		want) {
		t.Errorf("share = %+v, want %+v", got, want)
	}
}

package intake_test

import (
	"reflect"
	"testing"

	"motcua/directory"
	"motcua/directory/card"
	"motcua/node/internal/casework/inbox"
)

func TestTheShareIsOfAllOwnProceduresAndCountsOnlyWhatIsTaken(t *testing.T) {
	const refused = "1.000002"
	whole := card.Card{Short: directory.Text{VI: "Tên"}, Online: card.Whole, Why: card.NothingInPerson}
	listed := func(code string, c card.Card) card.Listed {
		return card.Listed{Code: code, Name: directory.Text{VI: code}, Field: "trade", Level: "department", Card: c}
	}
	body := card.Body{
		Cards:  []card.Entry{{Procedure: "1.000001", Card: whole}, {Procedure: refused, Card: whole}},
		Listed: []card.Listed{listed("1.000003", whole), listed("1.000004", card.Card{})},
	}
	cards := card.Read(body.Annexes(), "2027-01-05", nil)
	full := []directory.Procedure{{Code: "1.000001"}, {Code: refused}}
	entries := append(cards.Listed(full), card.Listed{Code: "1.000005", Agency: "police"})

	got := inbox.Share(cards, full, entries, func(code string) bool { return code != refused })
	if want := (card.Share{Procedures: 4, Whole: 2, Unknown: 1, Why: map[card.Why]int{}}); !reflect.DeepEqual(got, want) {
		t.Errorf("share = %+v, want %+v", got, want)
	}
}

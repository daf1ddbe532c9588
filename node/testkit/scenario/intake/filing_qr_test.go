package intake_test

import (
	"crypto/rand"
	"strings"
	"testing"

	"motcua/node/casework/filing"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
)

func ticketWith(answers string) filing.Ticket {
	return filing.Ticket{Draft: ledger.Draft{Version: 1, Person: &dossier.Applicant{}, Answers: []byte(answers)}}
}

func TestLongAnswersStayOutOfTheQRCode(t *testing.T) {
	var long strings.Builder
	for range 100 {
		long.WriteString(rand.Text())
	}
	text, whole, err := ticketWith(long.String()).Text()
	if _, unread := filing.ReadTicket(text); whole || len(text) > 1400 || err != nil || unread != nil {
		t.Errorf("%d digits, whole %v: %v, %v", len(text), whole, err, unread)
	}
}

func FuzzReadTicket(f *testing.F) {
	text, _, _ := ticketWith(`{"reason":"Người cao tuổi"}`).Text()
	f.Add(text)
	f.Add(text[:60] + "x" + text[60:])
	f.Fuzz(func(t *testing.T, s string) {
		if got, err := filing.ReadTicket(s); err == nil && got.Draft.Person == nil {
			t.Error("a ticket of nobody")
		}
	})
}

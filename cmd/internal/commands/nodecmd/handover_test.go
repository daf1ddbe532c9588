package nodecmd

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/records/handover"
	"motcua/node/server"
)

// TestHandOverIsSaidInWords: how it stands, and what to do next.
func TestHandOverIsSaidInWords(t *testing.T) {
	h := server.HandOver{
		Closed: "2027-06-30", Decision: "NQ 1667/NQ-UBTVQH15", Successors: []string{"H32.22333"}, Left: 31,
	}
	past := h
	past.Past = true
	ordered := past
	ordered.To, ordered.Left, ordered.UnderWay = "H32.22333", 0, 4
	stuck := ordered
	stuck.Left = 2
	waits := past
	waits.Submissions = 7
	follows := ordered
	follows.UnderWay, follows.Ended = 0, 12480
	done := ordered
	done.UnderWay, done.Taken = 0, 31
	books := done
	books.BooksLeft = true
	books.NeedUpgrade = []directory.OfficeCode{"H32.22333"}
	cash := done
	cash.Unsettled = []directory.Text{{EN: "Cash is not closed."}}
	cash.Stays = []handover.Staying{{Title: directory.Text{EN: "Keys"}, Advice: directory.Text{EN: "Ask for others."}}}
	if books.Done() {
		t.Error("it is done while books are left")
	}
	for want, h := range map[string]server.HandOver{
		"but not all books": books, "H32.22333 is upgraded": books,
		"! Cash is not closed.": cash, "Settle what is marked": cash, "Keys: Ask for others.": cash,
		"What has ended follows": follows, "not taken over 12480": follows,
		"closes after": h, "before the office has closed": h, "hand-over --to": past,
		"until the other office has acknowledged": ordered,
		"tries again every minute":                stuck, "not accepted yet 7": waits, "All is taken over": done,
		"NQ 1667/NQ-UBTVQH15": done,
	} {
		var b strings.Builder
		printHandOver(&b, h)
		if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
			t.Errorf("%q is missing in\n%s", want, b.String())
		}
	}
}

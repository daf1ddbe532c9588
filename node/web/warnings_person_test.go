package web

import (
	"fmt"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/casework/warnings"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/testkit/officetest"
)

const askedTwice = "đang giải quyết cùng việc này"

func TestASecondBirthNamesTheFirstUntilThatIsCorrected(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	const code, registered = "H32.22651-261125-0001", "đã được đăng ký khai sinh ở hồ sơ khác"
	child := []string{"form-child.born", "01/11/2026"}
	first := b.takesWhole(1, birthAlone, child...)
	second := b.takesWhole(2, birthAlone, child...)
	b.get(first).sees(askedTwice).get(second).sees(askedTwice, "Xem hồ sơ "+code)

	b.records(first, pdf, "61", "24/11/2026").sees("Chờ trả")
	b.get(second+"/register").sees(registered, "Xem hồ sơ "+code+" ngày 24/11/2026 (Thủ tục đăng ký khai sinh)")
	b.issues(second, pdf, "62").sees("Cảnh báo khi ghi số")

	chain := officetest.MustOf(digest.Parse(second[strings.LastIndex(second, "/")+1:]))
	records := fmt.Sprint(officetest.MustOf(warnings.Records(p.nodes[firstWard].Store, chain)))
	if !strings.Contains(records, "second_birth") || strings.Contains(records, code) {
		t.Errorf("records = %s, want the warning without its source", records)
	}

	b.get(first+"/rectify").enter("form-child.name", "Nguyễn Bảo Anh", "reason", "Gõ nhầm").sees()
	b.get(second).lacks(anyWarning)
}

func TestPersonsWhoAreOnlyInDraftsCount(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	var all []string
	for person := 1; person <= 2; person++ {
		all = append(all, b.takesWhole(person, "1.014027"))
	}
	forSau := sausDecision("field-request", "grant", "field-name", "Lê Văn Sáu", "field-identity", "056045000777")
	b.get(all[0]+"/draft").proposes("", nil, forSau...).get(all[0]).omits(askedTwice)
	b.get(all[1]+"/draft").proposes("", nil, forSau...)
	b.get(all[0]).sees(askedTwice).get(all[1]).sees(askedTwice)
}

func TestADraftThatTheIndexHasMissedCountsAfterAStart(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	n := p.nodes[firstWard]
	first, second := b.takesWhole(1, "1.014027"), b.takesWhole(2, "1.014027")
	forSau := sausDecision("field-request", "grant", "field-name", "Lê Văn Sáu", "field-identity", "056045000777")
	b.get(first+"/draft").proposes("", nil, forSau...)
	b.get(second+"/draft").proposes("", nil, forSau...).get(first).sees(askedTwice)

	// Release 0.6 saves a draft without a term, and the cursor is past the dossier.
	all := func(*store.Tx, store.Stored) (bool, error) { return true, nil }
	must(t, lifecycle.DeleteWhere(t.Context(), n.Store, store.BookPlace("subjects/terms"), all, lifecycle.NoteExpiry))
	b.get(first).omits(askedTwice)

	must(t, n.job("search/persons").Start(t.Context()))
	b.get(first).sees(askedTwice)
}

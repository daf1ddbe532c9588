package web

import (
	"testing"
	"time"

	"motcua/node/backup/recovery"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

func TestLostWorkIsEnteredUnderItsOwnNumbers(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	n, ctx := p.nodes[commune], t.Context()
	must(t, n.Till.SetIssuerAs(ctx, "test", officetest.Issuer(), new(uint32(0))))
	visit := func() *browser {
		return b.get(certifyPath).enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "1")
	}
	visit().omits("mất dữ liệu").enter().sees("In lời chứng")

	day := i18n.VI.Day(n.Today())
	for range 4 { // the session stays alive
		p.later(6 * time.Hour)
		b.get("/vi/desk")
	}
	must(t, n.Store.Update(ctx, func(tx *store.Tx) error { return recovery.MarkRestored(tx, p.clock()) }))
	books := n.Certification
	copies := books.Current(certentry.Copies)
	must(t, books.GoOn(ctx, p.Accounts["lan"], certification.GoOn{Series: copies, Last: 2}))

	again := func(entry, receipt string) *browser {
		return visit().enter("p1-lost", entry, "lost-day", day).stays().enter("series", "26TAA", "number", receipt).enter()
	}
	again("3", "2").says("không thuộc khoảng số bị mất")
	again("2", "1").says("không thuộc khoảng số bị mất")
	again("2", "2").omits("In lời chứng")
	again("2", "3").says("đã có trong sổ")
	b.get(certifyPath+"/entries/2026-copies-2").sees(day, "26TAA 00000002", "giấy đã cấp")
	if runs := officetest.MustOf(books.PassedOver(copies)); len(runs) > 0 {
		t.Errorf("the book still passes over %v", runs)
	}

	outgoing := func() *browser {
		return b.get("/vi/desk/outgoing/other?kind=TB").fill("/other", "subject", "Lịch tiếp dân", "signatory", "Lan",
			"recipient", "Các thôn", "lost", "7", "lost-day", day)
	}
	outgoing().sees("07/TB", day)
	outgoing().says("đã có trong sổ")

	for _, check := range officetest.MustOf(n.SelfAudit().Whole(ctx)).Checks {
		if len(check.Differences) > 0 {
			t.Errorf("the audit finds %+v", check)
		}
	}
}

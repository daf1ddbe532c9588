package web

import (
	"testing"
	"time"

	"motcua/directory"
)

func TestTheHeadReviewsWhatADisabledAccountDidOffline(t *testing.T) {
	t.Parallel()
	const day, line, page = 24 * time.Hour, "đã bị khóa nhưng vẫn làm việc", "/vi/desk/confirmations"
	p, n := officeWithRules(t, directory.SecurityRules{OfflineDays: 3, DormantDays: 100})
	for _, login := range []string{"lan", "nghi", "truong"} {
		p.staff(login, commune)
	}
	n.Accounts.RefreshStaff(t.Context())
	disable := func(login string) {
		a := p.Accounts[login]
		a.Disabled, a.Since = true, p.clock().Unix()
		a.Version++
		p.putAccount(a)
	}
	hai := p.nodes[island].registered(t, "hai.nguyen")
	first, second := file(t, hai, "Vĩnh Hòa"), file(t, hai, "Vĩnh Hòa")
	p.carry()
	lan := n.officer(t, "lan")
	lan.get("/vi/desk/submissions/" + first).fill("/accept").sees("261125-0001")

	p.setLine(commune, false)
	p.whileDirectoryIsDown(func() {
		disable("lan")
		disable("nghi")
		p.later(time.Minute)
		lan.get("/vi/desk/submissions/" + second).fill("/accept").sees("261125-0002")

		p.later(4 * day)
		n.triesDesk(t, "hoa", password).fill("/resume")
		lan = n.triesDesk(t, "lan", password).link("/confirmations").fill("/confirmations")
	})
	p.later(time.Hour) // the requests that still wait end
	p.setLine(commune, true)
	n.Accounts.RefreshStaff(t.Context())
	n.doJob(t, "behalf/reviews")
	lan.get("/vi/desk").form("/desk/sign-in")

	head := n.officer(t, "truong").sees(line).get(page)
	head.sees("(lan)", "261125-0002", "Xác nhận cho "+p.Accounts["hoa"].Name).omits("261125-0001").omits("(nghi)")
	head.fill("/confirmations").sees("Đã ghi nhận").omits("(lan)")
	n.doJob(t, "behalf/reviews")
	head.get("/vi/desk").omits(line)

	// Another signatory still sees it, until the review is old.
	n.officer(t, "hoa").sees(line)
	p.later(91 * day)
	n.Accounts.RefreshStaff(t.Context())
	n.doJob(t, "behalf/reviews")
	n.officer(t, "hoa").omits(line)
}

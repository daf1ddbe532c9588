package web

import (
	"net/http"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/testkit/officetest"
)

const questionPage = numbersPage + "/check"

// startsOffline is a commune that has given the first number of three registers, and starts without its backup target.
func startsOffline(t *testing.T) (*node, *browser) {
	p, b := certifying(t)
	p.opensBooks()
	n := p.nodes[commune]
	must(t, n.Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32(0))))
	b.certifiesCopy().sees("In lời chứng")
	b.numbersNotice().sees("01/TB")

	p.later(time.Hour)
	must(t, n.Auditor.BeginDoubt(t.Context()))
	return n, b
}

func (b *browser) certifiesCopy() *browser {
	b.get(certifyPath).enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "1")
	return b.enter()
}

func (b *browser) numbersNotice() *browser {
	return b.get("/vi/desk/outgoing/other?kind=TB").fill("/other", "subject", "Lịch tiếp dân", "signatory", "Lan",
		"recipient", "Các thôn")
}

func TestAYesKeepsTheRegistersWhole(t *testing.T) {
	t.Parallel()
	n, b := startsOffline(t)
	b.get("/vi/desk").sees("Chưa ai đối chiếu") // a program is not led away
	b.client.Transport = navigator{}
	b.get(certifyPath).sees("Thông báo 1", "Biên lai 26TAA 1", "mã hồ sơ hôm nay 1")
	b.sees("xác nhận thu phí, lệ phí 1").omits("Giấy tiếp nhận") // a slip carries only its dossier's code
	stale := b.form("/check").values.Get("shown")
	b.fill("/check").says("Hãy chọn")

	b.fill("/check", "say", "agrees").omits("Chưa ai đối chiếu")
	if b.path != certifyPath {
		t.Errorf("the officer is at %s, want %s", b.path, certifyPath)
	}
	b.certifiesCopy().get(certifyPath+"/entries/2026-copies-2").sees("26TAA 00000002", "-0002")
	b.get(questionPage).sees(n.p.Accounts["lan"].Name)

	// A second stop asks again, and an answer to the first does not count.
	must(t, n.Auditor.BeginDoubt(t.Context()))
	b.get("/vi/desk").sees("Biên lai 26TAA 2")
	b.fill("/check", "say", "agrees", "shown", stale)
	b.numbersNotice().sees("22/TB", "Chưa ai đối chiếu")

	// That skip has torn no other series.
	b.get(questionPage).fill("/check", "say", "agrees")
	b.certifiesCopy().get(certifyPath + "/entries/2026-copies-3").sees("26TAA 00000003")
}

func TestANoAsksAnyOfficerForTheLastNumbers(t *testing.T) {
	t.Parallel()
	n, b := startsOffline(t)
	a := n.p.Staff("quay", commune, directory.DeskOfficer)
	a.Verifier = n.p.Accounts["lan"].Verifier
	n.p.putAccount(a)
	n.p.setLine(commune, true)
	clerk := n.officer(t, "quay")
	n.p.setLine(commune, false)
	clerk.get(questionPage).fill("/check", "say", "agrees") // by mistake
	if clerk.get(numbersPage).status != http.StatusForbidden {
		t.Errorf("after a yes, the last numbers answer a clerk with %d", clerk.status)
	}

	clerk.get(questionPage).fill("/check", "say", "differs").sees("bản cũ")
	clerk.fill("/numbers", "last-26TAA", "0").says("Sổ đã cấp số lớn hơn")
	clerk.fill("/numbers", "last-TB", "50", "last-2026-copies", "7", "last-26TAA", "90").sees("26TAA 00000091")
	clerk.fill("/numbers", "last-TB", "5", "last-26TAA", "9").sees("26TAA 00000010")
	b.numbersNotice().sees("06/TB").omits("Chưa ai đối chiếu")

	// The connection returns, and the directory tells of the same loss.
	n.p.later(time.Minute)
	must(t, n.Auditor.FoundOld(t.Context()))
	b.numbersNotice().sees("07/TB")
	b.certifiesCopy().get(certifyPath + "/entries/2026-copies-8").sees("26TAA 00000010")

	must(t, n.Auditor.EndDoubt(t.Context()), n.Auditor.FoundOld(t.Context()))
	b.numbersNotice().sees("208/TB") // another loss
}

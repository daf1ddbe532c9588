package web

import (
	"testing"
	"time"

	"motcua/node/store"
)

const (
	strangersPhone = "0905999111"
	cardAddress    = "Thôn Văn Đăng, Vĩnh Lương"
)

// stranger hands in under the name and number of haiCard, and returns the submission code.
func (n *node) stranger(t *testing.T) string {
	b := n.browser(t).get(startFuneral).link("/guest").fill("/guest", "name", "Nguyễn Văn Hải", "identity", haiNumber,
		"phone", strangersPhone, "email", "la@example.vn", "address", "9 Phố Lạ")
	at, _ := b.drafts()
	defer n.p.later(time.Minute)
	return b.handsIn(at)
}

// receives ends the form of a dossier that lacks only its procedure.
func (b *browser) receives() *browser {
	b.t.Helper()
	return b.enter("q", funeral).confirms().enter("twice", "true").sees("Đã tiếp nhận")
}

func TestWhatWasDeclaredIsOfferedAndNeverFilledIn(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	n.stranger(t)
	xa := n.officer(t, "xa")
	xa.get(counterPath).enter("identity", haiNumber).holds("name", "", "address", "", "phone", "", "email", "")
	xa.sees("Thông tin tự khai", "Dùng họ và tên tự khai: Nguyễn Văn Hải", strangersPhone)
	xa.enter("identity", haiCard).holds("address", cardAddress, "phone", "", "email", "", "take-phone", "")
	xa.get(counterPath).enter("name", "Lê Ba", "for", "another").enter("filer-identity", haiCard).holds("filer-phone", "")
	xa.get(counterPath+"/copies").enter("p1-identity", haiCard).holds("p1-address", cardAddress)

	xa.get(counterPath).enter("identity", haiCard).receives()
	if who := n.roots()[0].Submission.Applicant; who.Address != cardAddress || who.Phone+who.Email != "" {
		t.Errorf("stored %+v", who)
	}
}

func TestAnOfferThatIsTickedIsTakenAndThenKnown(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	n.stranger(t)
	xa := n.officer(t, "xa").get(counterPath).enter("identity", haiCard).enter("take-phone", "true")
	xa.holds("phone", strangersPhone, "email", "", "address", cardAddress).enter("address", "12 Trần Phú").receives()
	for range 9 { // do not hide what the counter has recorded
		n.stranger(t)
	}
	xa.get(counterPath).enter("identity", haiNumber).holds("phone", strangersPhone, "address", "12 Trần Phú")
	xa.enter("identity", haiCard).holds("address", cardAddress).sees("trong hồ sơ trước: 12 Trần Phú").omits("Phố Lạ")
	xa.enter("take-address", "true").holds("address", "12 Trần Phú")
}

func TestWhatWasRefusedOrCameByPostIsNotFilledIn(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	xa := n.officer(t, "xa")
	xa.get("/vi/desk/submissions/"+n.stranger(t)).link("/refuse").
		fill("/refuse", "reason", "Không phải người này").sees()
	xa.get(counterPath).enter("identity", haiNumber).holds("name", "").omits(strangersPhone)
	xa.enter("name", "Nguyễn Văn Hải", "phone", "0905000222", "channel", "post").receives()
	xa.get(counterPath).enter("identity", haiCard).holds("phone", "").sees("tự khai: 0905000222")
}

func TestWhatAnEarlierReleaseFilledInIsOnlyOffered(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	n.stranger(t)
	xa := n.officer(t, "xa").get(counterPath).enter("identity", haiCard)
	xa.enter("phone", strangersPhone, "address", "9 Phố Lạ", "email", "hai@example.vn").receives()
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return tx.Set("persons/asked-since", []byte{0}) }))
	xa.get(counterPath).enter("identity", haiNumber).holds("phone", "", "address", "", "email", "hai@example.vn")
	xa.sees("tự khai: " + strangersPhone)
}

func TestTheCardWinsOverABroughtDraft(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	b := n.asGuest(t).get("/vi/guest").fill("/guest", "name", "nguyen van hai", "address", "9 Phố Lạ")
	_, code := b.drafts()
	xa := n.officer(t, "xa").get(counterPath).link("/counter/draft").enter("code", code, "phone", haiPhone)
	xa.sees("tự khai").enter("identity", haiCard).holds("name", "Nguyễn Văn Hải", "address", cardAddress)
}

package web

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/quota"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/scantest"
	"motcua/node/web/site"
)

// files counts the sealed files on a node's disk.
func (n *node) files() (count int) {
	must(n.p.t, n.Blobs.Each(n.p.t.Context(), func(blob.Entry) error { count++; return nil }))
	return count
}

// usesUp charges a payer with so many drafts of 128 KB. A test need not write hundreds of megabytes then.
func (n *node) usesUp(p quota.Payer, drafts int) {
	t := n.p.t
	ctx, end := n.Quota.Begin(t.Context(), p)
	defer end()
	for part := range slices.Chunk(make([]struct{}, drafts), 200) {
		var ids []string
		for range part {
			ids = append(ids, site.NewOnce())
			must(t, quota.Draft(ctx, ids[len(ids)-1]))
		}
		must(t, n.Store.Update(ctx, func(tx *store.Tx) error {
			for _, id := range ids {
				if err := tx.Drafts().Put(store.Draft{ID: id, Account: "filler"}); err != nil {
					return err
				}
			}
			return nil
		}))
	}
}

// haiAsGuest is the person of node.asGuest, at no address.
var haiAsGuest = quota.PayerOf(
	directory.Account{ID: directory.GuestPrefix + "a", Identity: haiNumber, Phone: "0905123456"}, "")

// allButFive are the drafts that leave a person 5 MB.
const allButFive = 395 * 8

// largePaper is a PDF of three megabytes that no other number gives.
func largePaper(n int) []byte {
	return slices.Concat(pdf[:9], bytes.Repeat(fmt.Appendf(nil, "%%%06d\n", n), 3<<17), pdf[9:])
}

func (b *browser) uploads(draft string, paper []byte) *browser {
	b.t.Helper()
	f := b.get(draft + "/papers").form("/papers")
	f.file = "file-death_record"
	return b.attach(f, "thêm.pdf", paper)
}

func (b *browser) handsIn(draft string) (code string) {
	b.t.Helper()
	return submissionCode.FindString(b.get(draft + "/check").fill("/submit").sees("Đã nộp hồ sơ").text())
}

func (b *browser) withdraws(code string) *browser {
	b.t.Helper()
	return b.get("/vi/dossiers/"+code+"/withdraw").fill("/withdraw", "reason", "nhầm").sees()
}

func TestPapersHandedInAgainAreNotStoredAgain(t *testing.T) {
	t.Parallel()
	for _, portal := range []directory.OfficeCode{commune, island} {
		p := filingProvince(t)
		hai := p.nodes[portal].asGuest(t)
		at, _ := hai.drafts()
		saved := []byte(hai.link(at + "/file").body)
		code := hai.handsIn(at)
		for how, begin := range map[string]func() string{
			"again":    func() string { return hai.get("/vi/dossiers/" + code).fill("/again").path },
			"uploaded": func() string { at, _ := hai.drafts(); return at },
			"its file": func() string { return hai.attach(hai.get("/vi/open/file").form("/file"), "a", saved).path },
		} {
			p.carry()
			hai.withdraws(code)
			p.carry()
			at = begin()[:len(at)]
			hai.get(at+"/form").fill("/form", "declaration", "true")
			code = hai.handsIn(at)
			p.carry()
			hai.get("/vi/dossiers/" + code).hasThePaper()
			if here, there := p.nodes[portal].files(), p.nodes[commune].files(); here != 1 || there != 1 {
				t.Errorf("%s, %s: the portal has %d files and the office %d", portal, how, here, there)
			}
		}
	}
}

func TestOneFileForTwoPapersStaysTwoPapers(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	hai := n.asGuest(t)
	at, _ := hai.drafts()
	hai.handsIn(at)
	at, _ = hai.drafts()
	hai.uploads(at, pdf).sees("chứng tử.pdf", "thêm.pdf")
	if hai.handsIn(at); n.files() != 2 {
		t.Errorf("%d files, want 2", n.files())
	}
}

func TestAPersonsRoomComesBack(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	n.usesUp(haiAsGuest, allButFive)
	hai := n.asGuest(t)
	full := func(at string) {
		t.Helper()
		before := n.files()
		hai.uploads(at, largePaper(9)).says("hết 400 MB")
		if hai.status != http.StatusTooManyRequests || n.files() != before {
			t.Fatalf("status %d, and %d files more", hai.status, n.files()-before)
		}
	}
	for i := range 3 { // what is deleted leaves the disk before anybody is refused
		at, _ := hai.drafts()
		hai.uploads(at, largePaper(i)).sees("thêm.pdf").get(at).link("/drop").fill("/drop").sees()
	}
	if n.files() > 2 {
		t.Errorf("%d files of deleted drafts are kept", n.files())
	}
	at, _ := hai.drafts()
	saved := []byte(hai.uploads(at, largePaper(3)).get(at + "/file").body)
	code := hai.handsIn(at)
	at, _ = hai.drafts()
	full(at)
	hai.attach(hai.get("/vi/open/file").form("/file"), "a.motcua", saved).says("hết 400 MB")

	n.officer(t, "xa").get("/vi/desk/submissions/" + code).fill("/accept")
	hai.uploads(at, largePaper(4)).sees("thêm.pdf")
	hai.withdraws(hai.handsIn(at))
	*n.Quota = *quota.New(n.Env) // a restart
	p.later(quota.EndedLife - time.Hour)
	hai = n.asGuest(t)
	at, _ = hai.drafts()
	full(at)
	p.later(2 * time.Hour)
	hai.uploads(at, largePaper(5)).sees("thêm.pdf")
}

func TestAnAddressIsBoundedAndTheCounterGoesOn(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	hai := n.unchecked(t, "hai.nguyen")
	at, _ := hai.drafts()
	n.usesUp(quota.PayerOf(directory.Account{}, "127.0.0.1"), 799*8)
	hai.uploads(at, largePaper(1)).says("mạng này", "800 MB")
	hai.handsIn(at)
	xa := n.officer(t, "xa").get(counterPath).omits("Cổng trực tuyến tạm hết chỗ")
	xa.enter("identity", sauCard, "q", funeral).confirms().enter().link("/scan")
	xa.attach(xa.form("/scan"), "a.jpg", scantest.Written("Giay chung tu")).fill("/scan", "do", "save", "paper",
		"death_record").sees()
}

func TestTheLastOfTheDiskIsTheCounters(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	far := p.nodes[island].asGuest(t)
	sent, _ := far.drafts()
	hai := n.asGuest(t)
	at, _ := hai.drafts()
	p.setRoom(commune, quota.Floor-1)
	before := n.files()
	if hai.uploads(at, largePaper(1)).says("đầy đĩa"); hai.status != http.StatusInsufficientStorage {
		t.Errorf("status %d", hai.status)
	}
	code := far.handsIn(sent)
	waiting := officetest.MustOf(p.nodes[island].Post.Outbox().Queue(t.Context(), n.Self(), 1))[0].ID
	p.carry()
	if _, _, err := n.Arrivals.Inbox().Taken(t.Context(), waiting); err == nil || n.files() != before {
		t.Errorf("%d files more, and the parcel may come again: %v", n.files()-before, err)
	}
	xa := n.officer(t, "xa").get(counterPath).sees("Cổng trực tuyến tạm hết chỗ")
	xa.enter("identity", sauCard, "q", funeral).confirms().enter().link("/scan")
	xa.attach(xa.form("/scan"), "a.jpg", scantest.Written("Giay chung tu")).fill("/scan", "do", "save", "paper",
		"death_record").sees()

	p.freeDisks()
	if _, _, err := n.Arrivals.Inbox().Taken(t.Context(), waiting); err != nil {
		t.Errorf("with room again: %v", err)
	}
	p.carry()
	xa.get("/vi/desk/submissions/" + code).hasThePaper()
}

func TestParcelsThatWaitCount(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[island]
	hai := n.asGuest(t)
	at, _ := hai.drafts()
	hai.uploads(at, largePaper(1))
	code := hai.handsIn(at)
	p.carry()
	hai.withdraws(code)
	p.carry()
	n.Quota.Recount(t.Context())
	n.usesUp(haiAsGuest, 420*8)
	again := func() *browser {
		at = hai.get("/vi/dossiers/" + code).fill("/again").path[:len(at)]
		return hai.get(at+"/form").fill("/form", "declaration", "true").get(at + "/check").fill("/submit")
	}
	again().sees("Đã nộp hồ sơ")
	hai.get("/vi/dossiers/" + code).fill("/again").says("hết 400 MB")
	p.carry()
	again().sees("Đã nộp hồ sơ")
}

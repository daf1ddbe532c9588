package web

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/records/destruction/erasure"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/reuse"
	"motcua/node/web/ui"
)

// keptCopy is a signed copy, with the ways to it from the district's portal.
type keptCopy struct {
	*copyWard
	code, secret, file string
	chain              digest.Digest
}

func newKeptCopy(t *testing.T) keptCopy {
	w := keptCopy{copyWard: signedCopy(t)}
	w.code, w.secret = w.codes(125)
	w.chain = officetest.MustOf(w.node.Ledger.RowByCode("test", w.code, w.node.Ledger.AnswersFor)).Chain
	w.file = w.picksUp().sees().body
	w.node.Whom.Pointers.Removals = officetest.Destructions{Persons: w.node.Whom.Pointers.Servers.(officetest.Persons)}
	number := officetest.MustOf(w.node.Results.Outgoing.Number(t.Context(), outgoing.Document{
		Title: "Quyết định", Signatory: "Người Ký Cũ", Chain: w.chain, Code: w.code,
	}))
	must(t, w.node.Store.Update(t.Context(), number.Write))
	w.staff("dao", island)
	return w
}

func (w keptCopy) picksUp() *browser {
	return w.nodes[district].browser(w.t).get("/vi/copies").fill("/copies", "code", w.code, "secret", w.secret)
}

func (w keptCopy) isHandedOut() {
	w.t.Helper()
	if got := w.picksUp(); got.body != w.file {
		w.t.Errorf("the codes give no file: %s", got.text())
	}
	if w.nodes[district].portalOf(w.t, "sau").get("/vi/papers").link("/papers/").body != w.file {
		w.t.Error("the account gets no file")
	}
}

func (w keptCopy) isRecalled() {
	w.t.Helper()
	w.picksUp().says("Không có bản sao nào")
	w.nodes[district].portalOf(w.t, "sau").get("/vi/papers").omits(ecopyTitle)
	check(w.t, w.nodes[district].browser(w.t), w.file, "", nil).sees("đã bị thu hồi")
}

func (w keptCopy) destroys() {
	ctx := w.t.Context()
	done, err := w.node.Eraser.Destroy(ctx, erasure.Decision{Number: "5/QĐ"}, []digest.Digest{w.chain}, nil)
	must(w.t, err, w.node.Eraser.Erase(ctx), w.node.Whom.Pointers.Tell(ctx))
	if len(done) != 1 {
		w.t.Fatal("the dossier is not destroyed")
	}
}

// merges hands all to the island, and switches the old machine off.
func (w keptCopy) merges() {
	ctx := w.t.Context()
	w.Closed = successors{commune: {island}}
	w.later(6 * 24 * time.Hour)
	must(w.t, w.node.Giver.OrderHere(ctx, island))
	for range 4 {
		must(w.t, w.node.Giver.GiveAll(ctx))
		w.carry()
	}
	w.setLine(commune, false)
	must(w.t, w.nodes[island].Whom.Pointers.Tell(ctx))
}

func TestBooksAndCopiesOutliveTheirDossier(t *testing.T) {
	t.Parallel()
	w := newKeptCopy(t)
	linked := func(want bool) {
		for page, words := range map[string]string{w.entry(125): sauName, "/vi/desk/outgoing": "Người Ký Cũ"} {
			if got := strings.Contains(w.chair.get(page).sees(words).body, w.chain.String()); got != want {
				t.Errorf("%s leads to the dossier: %t, want %t", page, got, want)
			}
		}
	}
	linked(true)
	w.destroys()
	linked(false)
	w.keeps(1)
	w.isHandedOut()
	w.clerk.get(counterPath).enter("identity", sauCard).enter("q", "1.011607").sees(ecopyTitle)
	sau := w.nodes[island].portalOf(t, "sau").beginsFor(reuse.ForMe, oldAgePension, island)
	sau.get(sau.sees().path + "/reuse").sees(ecopyTitle).enter().link("/papers").sees("Bản sao chứng thực 125")
	w.nodes[island].portalOf(t, "lan").get("/vi/papers").omits(ecopyTitle)

	w.chair.get(w.entry(125)+"/strike").enter("why", "Giả").sees("Đã thu hồi").omits(i18n.VI.T("certify.struck_open"))
	w.keeps(0)
	w.isRecalled()
}

func TestALostCopyIsNotCalledAWrongCode(t *testing.T) {
	t.Parallel()
	w := newKeptCopy(t)
	file := officetest.MustOf(w.node.Certification.PickUp(w.chain, w.secret))
	must(t, w.node.Blobs.Remove(t.Context(), file.Blob))
	w.picksUp().says(ui.LostFile(i18n.VI).Heading)
}

func TestACopyThatWentWithItsDossierSaysSo(t *testing.T) {
	t.Parallel()
	w := newKeptCopy(t)
	w.destroys()
	w.clerk.get(w.entry(125)).sees("giấy tờ của người yêu cầu")
	must(t, w.node.Store.Update(t.Context(), func(tx *store.Tx) error { // as release 0.3 does
		return store.BookPlace("certify/ecopies").Each(tx, "", func(r store.Stored) (bool, error) {
			return true, r.Erase()
		})
	}))
	w.picksUp().says("tiêu hủy cùng hồ sơ")
	w.clerk.get(w.entry(125)).sees("tiêu hủy cùng hồ sơ").omits("giấy tờ của người yêu cầu")
	w.chair.get(w.entry(125)+"/strike").enter("why", "Giả").sees("Đã thu hồi")
	w.isRecalled()
}

func TestACopyEndsWithItsEntry(t *testing.T) {
	t.Parallel()
	w := newKeptCopy(t)
	w.destroys()
	w.keeps(1)
	must(t, w.node.Store.Update(t.Context(), func(tx *store.Tx) error {
		var entry store.Aged
		err := w.node.Certification.Aged()(tx, "", func(_ string, a store.Aged) bool { entry = a; return false })
		if entry.Unsettled {
			t.Error("the copy holds its entry")
		}
		return errors.Join(err, entry.Delete())
	}))
	w.picksUp().says("Không có bản sao nào")
	must(t, w.node.Store.Blobs(func(digest.Digest) error { return errors.New("a file is still held") }))
}

func TestACopyWithoutADossierPassesToTheKeeper(t *testing.T) {
	t.Parallel()
	w := newKeptCopy(t)
	w.destroys()
	w.merges()
	w.isHandedOut()
}

func TestTheKeeperReadsInheritedBooksAndStrikesOut(t *testing.T) {
	t.Parallel()
	w := newKeptCopy(t)
	const books, former = ecopyVisit + "/books", "?office=" + string(commune)
	desk := w.nodes[island].officer(t, "dao").get(books).sees().omits("Vĩnh Hòa")
	desk.get(books + former).isRefused(http.StatusNotFound)
	w.merges()
	w.isHandedOut()

	desk = w.nodes[island].officer(t, "dao")
	desk.get(books).sees().omits(sauName).link(former).sees(sauName, "Vĩnh Hòa")
	desk.fill("/certify/books"+former, "q", sauNumber).sees("Thẻ căn cước").link("/entries/").sees("Vĩnh Hòa")
	desk.link("/desk/dossiers/").sees("125").omits(i18n.VI.T("certify.unentered")).omits(i18n.VI.T("certify.enter"))
	for _, part := range []string{"/pdf?", "/cover?", "xlsx="} {
		if got := desk.get(books + former).link(part); got.status != http.StatusOK {
			t.Errorf("%s: status %d", got.path, got.status)
		}
	}
	desk.get(ecopyVisit + "/report/copies").sees().omits(sauName)
	desk.get(books + former).link("/report?").link("/report/copies").sees(sauName)
	desk.get("/vi/desk/outgoing").sees("Vĩnh Hòa").omits("Người Ký Cũ")
	desk.get("/vi/desk/outgoing" + former).sees("Người Ký Cũ").link("/pdf?").sees()

	desk.get(w.entry(125)+former).link("/strike").enter("why", "Giả").sees("Đã thu hồi")
	desk.omits(i18n.VI.T("certify.enter_again"))
	w.isRecalled()
}

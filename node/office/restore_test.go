package office_test

import (
	"bytes"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/casework/attachment"
	"motcua/node/casework/customer"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/result"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/trustmock"
	ot "motcua/node/testkit/officetest"
	"motcua/node/testkit/scantest"
)

// busyDay is a dossier of the commune that has left something in every room.
type busyDay struct {
	*ot.Province
	root, part   digest.Digest
	key, closing string
}

func newBusyDay(t *testing.T) busyDay {
	p, ctx := ot.NewProvince(t), t.Context()
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	c, _, h, asked := p.UnderWay()
	d := busyDay{Province: p, root: h.State.Chain, part: asked.ID}
	n, officer := p.Offices[ot.Commune], p.Officer(ot.Commune)
	n.ConnectSigner()
	n.SetUpReceipts()
	p.Carry()

	tray := ot.MustOf(n.Trays.Open(officer, d.root))
	page := ot.MustOf(tray.AddFile(ctx, bytes.NewReader(scantest.Typed("Giay chung tu"))))[0]
	paper := attachment.Paper{Title: "Giấy", Owner: c.Name, Pages: []string{page.ID}}
	ot.Must(t, tray.Save(ctx, officer, paper, "scan"))
	p.Carry()
	d.signAndCorrect()

	ot.Must(t, n.Acts.Pay(ctx, officer, d.root, dossier.Paid{Amount: 8000, Means: dossier.Cash}, "pay"))
	cash := payment.Handing{Day: n.Today(), Count: payment.Count{Amount: 8000}, To: "Thủ quỹ"}
	d.closing = ot.MustOf(n.Cash.Close(ctx, officer, cash, "close"))
	d.key, _ = n.ReadingKey(apikey.PersonalName)
	hook := store.Webhook{Key: d.key, URL: "http://127.0.0.1/never-run", Loopback: true}
	ot.Must(t, n.Reporter.Work(ctx), n.Store.NumberStored(ctx), n.Webhooks.Set(ctx, hook, ""))
	ot.MustOf(n.Links.Confirm(ctx, officer, c.Identity, customer.Code(c.ID)))
	return d
}

func (d busyDay) signAndCorrect() {
	ctx, n, leader := d.T.Context(), d.Offices[ot.District], d.Officer(ot.District)
	n.ConnectSigner()
	given := office.Given{
		Draft: &result.Draft{Number: "1/QĐ", Title: "Quyết định", Role: "Chủ tịch", Text: "Cấp."}, PIN: trustmock.PIN,
	}
	ot.Must(d.T, n.Acts.Receive(ctx, leader, d.part, "receive"),
		n.Results.Decide(ctx, leader, d.part, dossier.Approved, "", given, "decide"),
		n.Acts.Report(ctx, leader, d.part, "", "report"))
	d.Carry()
	first := ot.MustOf(n.Ledger.Load("test", d.part)).State.Results[0]
	ot.Must(d.T, n.Results.Correct(ctx, leader, d.part, first.Blob, "Sai tên", given, "correct"))
	d.Carry()
}

// kept reads what the commune keeps.
func (d busyDay) kept() map[string]any {
	ctx, n, officer := d.T.Context(), d.Offices[ot.Commune], d.Officer(ot.Commune)
	receipts, _, errReceipts := n.Receipts.OfDay(officer, n.Today())
	hook, _, errHook := n.Webhooks.Get(d.key)
	var feed []store.FeedEntry
	errFeed := n.Store.View(func(t *store.Tx) (err error) { feed, err = t.Feed().After(0, 100); return err })
	ot.Must(d.T, errReceipts, errHook, errFeed)
	who := dossier.Applicant{Name: ot.Applicant.Name, Identity: ot.Applicant.Identity}
	return map[string]any{
		"sheet":    ot.MustOf(n.Press.Print(ctx, officer, d.root, letter.Which{Kind: letter.Receipt}, layout.A4)),
		"receipt":  ot.MustOf(n.Receipts.XML(ctx, receipts[0])),
		"closing":  ot.MustOf(n.Cash.Closing(officer, d.closing)),
		"key":      ot.MustOf(n.Keys.Current(d.key)),
		"key uses": ot.MustOf(n.Signing.Uses(math.MaxInt64, 9)),
		"person":   ot.MustOf(n.Persons.Find(ctx, officer, who.Identity)).Name,
		"account":  ot.MustOf(n.Links.AccountOf(who)),
		"recalls":  ot.MustOf(n.Recalls.ForStamps()),
		"webhook":  hook,
		"feed":     feed,
	}
}

// sweep sweeps as if every file were old, and checks that the dossier's files stay and an orphan goes.
func (d busyDay) sweep(n *ot.Node) {
	ctx := d.T.Context()
	orphan := ot.MustOf(n.Blobs.Put(ctx, strings.NewReader("nobody's"), 100))
	n.SweepBlobs(ctx, time.Now().Add(time.Hour))
	root := ot.MustOf(d.Offices[ot.Commune].Ledger.Load("test", d.root))
	part := ot.MustOf(d.Offices[ot.District].Ledger.Load("test", d.part))
	if len(root.State.Scans) != 1 || len(part.State.Issues) != 2 {
		d.T.Fatalf("%d scans and %d results", len(root.State.Scans), len(part.State.Issues))
	}
	for _, f := range append(ledger.Attachments(root.Chain, part.Chain), orphan) {
		if here := ot.MustOf(n.Blobs.Has(ctx, f.Blob)); here == (f.Blob == orphan.Blob) {
			d.T.Errorf("%s has the file %q: %v", n.Code, f.Name, here)
		}
	}
}

func TestAllThatIsKeptOutlastsRestoreAndSweep(t *testing.T) {
	d := newBusyDay(t)
	before := d.kept()
	d.Now = d.Now.Add(time.Minute)
	for _, n := range []*ot.Node{d.Offices[ot.Commune], d.Offices[ot.District]} {
		n.BackUp()()
		d.sweep(n)
	}
	// A sheet that was lost would be made again, with this number on it.
	ot.Must(t, d.Offices[ot.Commune].Contact.Set(t.Context(), directory.OfficeContact{Phone: "02583000000"}))
	for what, after := range d.kept() {
		if reflect.ValueOf(after).IsZero() || !reflect.DeepEqual(before[what], after) {
			t.Errorf("%s: lost or changed", what)
		}
	}
}

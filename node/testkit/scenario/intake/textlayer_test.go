package intake_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/document/ocr"
	"motcua/node/document/ocr/extract"
	"motcua/node/dossier"
	"motcua/node/records/destruction/erasure"
	"motcua/node/testkit/ocrtest"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/scantest"
)

// readingOffice is the commune, with a dossier that a district has decided.
type readingOffice struct {
	*officetest.Province
	*textlayer.Service
	node    *officetest.Node
	fake    *ocrtest.Recogniser
	missing error
	officer directory.Account
	chain   digest.Digest
}

func newOffice(t *testing.T) *readingOffice {
	p := officetest.NewProvince(t)
	o := &readingOffice{Province: p, node: p.Offices[officetest.Commune], fake: new(ocrtest.Recogniser)}
	o.officer, o.chain = p.Officer(officetest.Commune), p.MarkedDossier("Ba", "056199000001").Chain
	o.start()
	return o
}

func (o *readingOffice) start() {
	o.Service = &textlayer.Service{Env: o.node.Env, Ledger: &o.node.Ledger, Rights: &o.node.Rights, Finder: o}
	o.node.Declare(o.Module())
}

func (o *readingOffice) Recogniser(context.Context) (textlayer.Recogniser, error) {
	return o.fake, o.missing
}

// work runs the job until it has nothing to do.
func (o *readingOffice) work() {
	for of(o.Step(o.T.Context())) < time.Second {
	}
}

func (o *readingOffice) add(texts ...string) (*attachment.Tray, []attachment.Page) {
	var files [][]byte
	for _, text := range texts {
		files = append(files, o.fake.Scan(text))
	}
	tray := of(o.node.Trays.Open(o.officer, o.chain))
	return tray, of(tray.AddFile(o.T.Context(), bytes.NewReader(scantest.PDF(files...))))
}

func (o *readingOffice) save(tray *attachment.Tray, pages []attachment.Page) {
	p := attachment.Paper{Title: "Giấy", Owner: "Lê Ba", KeepFlawed: true}
	for _, page := range pages {
		p.Pages = append(p.Pages, page.ID)
	}
	must(o.T, tray.Save(o.T.Context(), o.officer, p, rand.Text()))
}

func (o *readingOffice) find(a directory.Account, words string) []textlayer.Hit {
	return of(o.Search(o.T.Context(), a, textlayer.Query{Words: words, Most: 5}))
}

func TestAScanGetsItsTextAndStaysAsItIs(t *testing.T) {
	o := newOffice(t)
	o.work()
	o.save(o.add(ocrtest.Decision, "Điều 2. Ủy ban chi trả theo lí lịch\nđã nộp."))
	before := of(o.node.Store.Census())
	o.work()
	if after := of(o.node.Store.Census()); !maps.Equal(before, after) {
		t.Error("reading has changed acknowledged work")
	}
	for words, page := range map[string]int{
		"412/QĐ-UBND": 0, "luu thi PHUONG": 0, "056140001234": 0, "chi trả": 1, "lý lịch đã nộp": 1,
	} {
		if hits := o.find(o.officer, words); len(hits) != 1 || hits[0].Row.Chain != o.chain || hits[0].Page != page {
			t.Errorf("%q finds %+v, want page %d", words, hits, page)
		}
	}
	for _, words := range []string{"413/QĐ-UBND", "Phượng Thị Lưu", "0561400", "ủy ban nhân dân chi trả", "bà", "!!!"} {
		if hits := o.find(o.officer, words); len(hits) > 0 {
			t.Errorf("%q finds %+v", words, hits)
		}
	}
	file := o.find(o.officer, "Phú Lộc")[0].File
	if got := of(o.Text(o.chain, file, 1)); len(got) != 2 || got[1] != "đã nộp." {
		t.Errorf("the text of page 2: %q", got)
	}
	files := of(o.Files(o.chain))
	number := files[len(files)-1].Pages[0].Find(extract.Number)
	if string(of(o.Piece(o.chain, file, 0, number))) != "412/QĐ-UBND" || of(o.Piece(o.chain, file, 0, 99)) != nil {
		t.Error("the piece is not that of its fact")
	}
}

func TestEarlierScansAreReadOnceTheRecogniserIsInstalled(t *testing.T) {
	o := newOffice(t)
	o.missing = ocr.ErrNoProgram
	o.save(o.add(ocrtest.Decision, ocrtest.Birth))
	if o.work(); o.On() || o.fake.Reads > 0 {
		t.Fatal("it reads without a recogniser")
	}
	for o.missing = nil; o.fake.Reads == 0; {
		of(o.Step(t.Context()))
	}
	o.start() // the node starts again between two pages
	if o.work(); !o.On() || len(o.find(o.officer, "Trần Bảo Ân")) != 1 || o.fake.Reads != 2 {
		t.Errorf("the second page is not found, or %d pages were read", o.fake.Reads)
	}
}

func TestATrayGoesFirstAndItsPagesAreReadOnce(t *testing.T) {
	o := newOffice(t)
	o.work()
	o.save(o.add("một", "hai"))
	tray, pages := o.add(ocrtest.Birth)
	if got := o.InTray(tray, pages); got != nil {
		t.Fatalf("read before the job has run: %+v", got)
	}
	of(o.Step(t.Context()))
	if got := o.InTray(tray, pages); len(got) != 1 || got[0].Value(extract.Number) != "87/2026" {
		t.Fatalf("after one step: %+v", got)
	}
	if o.TrayPiece(tray, pages[0].ID, 0, 0) == nil || o.TrayPiece(new(attachment.Tray), pages[0].ID, 0, 0) != nil {
		t.Error("a piece is for its own tray alone")
	}
	o.save(tray, pages)
	if o.work(); o.fake.Reads != 3 || len(o.find(o.officer, "87/2026")) != 1 {
		t.Errorf("%d readings of 3 pages, or the saved page is not found", o.fake.Reads)
	}
	o.Province.Now = o.Province.Now.Add(time.Hour)
	if o.work(); o.TrayPiece(tray, pages[0].ID, 0, 0) != nil {
		t.Error("a tray's page is remembered after an hour")
	}
}

func TestAPageThatFailsHoldsUpNoOther(t *testing.T) {
	o := newOffice(t)
	o.work()
	o.save(o.add(ocrtest.Decision, ocrtest.Birth))
	o.fake.Err = errors.New("killed")
	failed := 0
	for o.fake.Reads < 3 {
		if _, err := o.Step(t.Context()); err != nil {
			failed++
		}
	}
	o.fake.Err = nil
	if o.work(); failed != 2 || len(o.find(o.officer, "Phú Lộc")) != 0 || len(o.find(o.officer, "87/2026")) != 1 {
		t.Errorf("%d steps failed; want the first page given up and the second read", failed)
	}
}

func TestAPageWaitsUntilTheMachineHasTime(t *testing.T) {
	o := newOffice(t)
	o.work()
	o.save(o.add(ocrtest.Decision))
	o.fake.Err = ocr.ErrNotNow
	for range 5 {
		o.Step(t.Context())
	}
	o.fake.Err = nil
	if o.work(); o.fake.Reads != 6 || len(o.find(o.officer, "Phú Lộc")) != 1 {
		t.Errorf("the page is given up after %d readings", o.fake.Reads)
	}
}

func TestAPageThatTakesTooLongIsTriedOnce(t *testing.T) {
	o := newOffice(t)
	o.save(o.add(ocrtest.Decision))
	o.fake.Err = ocr.ErrTooHard
	if o.work(); o.fake.Reads != 1 {
		t.Errorf("%d readings", o.fake.Reads)
	}
}

func TestASearchFindsOnlyWhatTheActorMaySee(t *testing.T) {
	o := newOffice(t)
	o.save(o.add(ocrtest.Decision))
	o.work()
	other := o.officer
	other.Grants = slices.Clone(other.Grants)
	for i := range other.Grants {
		other.Grants[i].Fields = []string{"land"}
	}
	if len(o.find(o.officer, "Phú Lộc")) != 1 || len(o.find(other, "Phú Lộc")) != 0 {
		t.Error("an officer of another field finds the paper, or its own does not")
	}
	stranger := o.Officer(officetest.District)
	if hits, err := o.Search(t.Context(), stranger, textlayer.Query{Words: "Phú Lộc", Most: 1}); err == nil {
		t.Errorf("another office's staff find %+v", hits)
	}
}

func TestTheNewestDossiersAreFoundFirst(t *testing.T) {
	o := newOffice(t)
	o.save(o.add(ocrtest.Decision))
	o.Province.Now = o.Province.Now.Add(time.Minute)
	o.chain = o.MarkedDossier("Tư", "056199000002").Chain
	o.save(o.add(ocrtest.Decision))
	o.work()
	hits := of(o.Search(t.Context(), o.officer, textlayer.Query{Words: "Phú Lộc", Most: 1}))
	if len(hits) != 1 || hits[0].Row.Chain != o.chain || len(o.find(o.officer, "Phú Lộc")) != 2 {
		t.Errorf("found %+v", hits)
	}
}

func TestASearchOpensOnlySoManyDossiers(t *testing.T) {
	o := newOffice(t)
	o.save(o.add("ủy ban nhân dân"))
	o.Province.Now = o.Province.Now.Add(time.Minute)
	o.chain = o.MarkedDossier("Tư", "056199000002").Chain
	o.save(o.add("ủy ban nhân sự và nhân dân"))
	o.work()
	for opens, want := range map[int]int{1: 0, 2: 1} {
		q := textlayer.Query{Words: "ủy ban nhân dân", Most: 5, Opens: opens}
		if hits := of(o.Search(t.Context(), o.officer, q)); len(hits) != want {
			t.Errorf("%d hits in %d dossiers, want %d", len(hits), opens, want)
		}
	}
}

func TestTheTextOfAStruckScanIsRemoved(t *testing.T) {
	t.Run("with a recogniser", func(t *testing.T) { strikeAScan(t, nil) })
	t.Run("after its removal", func(t *testing.T) { strikeAScan(t, ocr.ErrNoProgram) })
}

func strikeAScan(t *testing.T, missing error) {
	o := newOffice(t)
	o.Province.Now = o.Province.Now.Add(time.Minute)
	o.save(o.add(ocrtest.Decision))
	o.save(o.add(ocrtest.Birth))
	o.work()
	file, scan := o.find(o.officer, "Phú Lộc")[0].File, of(o.node.Ledger.Load("test", o.chain)).State.Scans[0]
	must(t, o.node.Acts.Strike(t.Context(), o.officer, o.chain, dossier.Struck{Scan: scan.ID, Reason: "Nhầm"}, "x"))
	o.missing = missing
	o.start()
	o.work()
	shown := of(o.Text(o.chain, file, 0)) != nil || of(o.Piece(o.chain, file, 0, 0)) != nil
	if shown || len(o.find(o.officer, "Phú Lộc")) > 0 {
		t.Error("the struck scan is still found or shown")
	}
	if len(o.find(o.officer, "87/2026")) != 1 {
		t.Error("the other scan is not found any more")
	}
}

func TestTheTextIsDestroyedWithItsDossier(t *testing.T) {
	o := newOffice(t)
	o.save(o.add(strings.Replace(ocrtest.Decision, "Phượng", "Gonemark", 1)))
	o.work()
	if !bytes.Contains(o.node.Remains(), []byte("Gonemark")) {
		t.Fatal("the word was not stored")
	}
	o.node = o.Offices[officetest.Commune]
	o.start()
	decision := erasure.Decision{Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"}}
	of(o.node.Eraser.Destroy(t.Context(), decision, []digest.Digest{o.chain}, nil))
	o.node.Erase()
	o.work()
	remains := o.node.Remains()
	if bytes.Contains(remains, []byte("Gonemark")) || bytes.Contains(remains, []byte("textlayer/index")) {
		t.Error("words or index of a destroyed dossier are left")
	}
}

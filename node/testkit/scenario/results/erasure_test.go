package results_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/integration/dataset"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/oversight/statistics"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/store/message"
	. "motcua/node/testkit/officetest"
)

var decision = erasure.Decision{
	Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"},
}

func destroy(n *Node, marked ...Marked) (codes []string) {
	var chains []digest.Digest
	for _, m := range marked {
		chains = append(chains, m.Chain)
	}
	for _, c := range MustOf(n.Eraser.Destroy(n.Province.T.Context(), decision, chains, nil)) {
		for _, item := range c.Items {
			codes = append(codes, item.Code)
		}
	}
	return codes
}

// holds tells whether a mark can be read in the files of a node, in any case.
func holds(n *Node, m Marked) bool {
	return bytes.Contains(bytes.ToLower(n.Remains()), bytes.ToLower([]byte(m.Mark)))
}

func buried(n *Node, m Marked) (is bool) {
	Must(n.Province.T, n.Store.View(func(t *store.Tx) (err error) { _, is, err = t.Grave(m.Chain); return err }))
	return is
}

func files(n *Node) int {
	held := map[digest.Digest]bool{}
	Must(n.Province.T, n.Store.Blobs(func(d digest.Digest) error { held[d] = true; return nil }))
	return len(held)
}

func TestADestructionReachesPortalAndAskedOffice(t *testing.T) {
	p := NewProvince(t)
	kept := p.MarkedDossier("Keptone", "056199000002")
	held := map[directory.OfficeCode]int{}
	for code, n := range p.Offices {
		held[code] = files(n)
	}
	gone, root := p.MarkedDossier("Gonemark", "056199000001"), p.Offices[Commune]
	day := directory.DateOf(p.Now)
	book := MustOf(root.Press.IssueBook(t.Context(), p.Officer(Commune), "", directory.Period{From: day, To: day}, ""))
	root.Erase()
	pointers := strings.Count(p.Persons.Dump(), "pointer/")
	if got := destroy(root, gone); len(got) != 1 || got[0] != gone.Code || len(destroy(root, gone)) != 0 {
		t.Fatalf("destroyed %v, or it was destroyed twice", got)
	}
	if _, err := root.Ledger.ReadTree("test", gone.Chain); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("read before it is erased: %v", err)
	}
	for _, code := range []directory.OfficeCode{Commune, District, Island} {
		n := p.Offices[code]
		if n.Erase(); holds(n, gone) || !holds(n, kept) || files(n) != held[code] {
			t.Errorf("%s: the destroyed dossier is left, or the other is not; %d files, want %d", code, files(n), held[code])
		}
		if s := MustOf(n.Eraser.Standing()); s != (erasure.Standing{Rewritten: true, BackedUp: true}) {
			t.Errorf("%s: %+v", code, s)
		}
	}
	if _, tracked := p.Tracks[gone.Code]; tracked || strings.Count(p.Persons.Dump(), "pointer/") != pointers-1 {
		t.Error("the directory keeps the track or the pointer")
	}
	p.SameEverywhere(kept.Chain)
	MustOf(root.Press.PrintRegister(t.Context(), p.Officer(Commune), book, layout.A4))
	if !bytes.Contains(root.Remains(), []byte(gone.Code+"\n(đã tiêu hủy)")) {
		t.Error("the follow-up book does not say what became of the dossier")
	}
}

// The sweep spares the files of the last hour, which after a restore are all.
func TestFilesGoWithoutASweep(t *testing.T) {
	p := NewProvince(t)
	gone, n := p.MarkedDossier("Gonemark", "056199000001"), p.Offices[Commune]
	held, _, err := n.Ledger.FilesOf(gone.Chain)
	if err != nil || len(held) == 0 {
		t.Fatalf("%d files: %v", len(held), err)
	}
	destroy(n, gone)
	Must(t, n.Eraser.Exchange(t.Context()))
	Must(t, n.Eraser.Erase(t.Context()))
	for _, f := range held {
		if MustOf(n.Blobs.Has(t.Context(), f.Blob)) {
			t.Errorf("%s is left", f.Name)
		}
	}
}

func TestAStaleCopyIsStillToBeErased(t *testing.T) {
	n := NewProvince(t).Offices[Commune]
	for want, stale := range [][]string{nil, {"snapshot-1"}} {
		n.Eraser.StaleCopies = func() ([]string, error) { return stale, nil }
		if got := MustOf(n.Eraser.Standing()).Erasing; got != want {
			t.Errorf("Erasing = %d, want %d", got, want)
		}
	}
}

func TestFiguresStayAndExportsAndFeedForget(t *testing.T) {
	p := NewProvince(t).WithFields()
	gone, n := p.MarkedDossier("Gonemark", "056199000001"), p.Offices[Commune]
	p.MarkedDossier("Keptone", "056199000002")
	month := statistics.Query{From: "2026-11-01", To: "2026-11-30"}
	source := dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks}
	export := dataset.Request{Purpose: dataset.Statistics}
	export.Cursor = MustOf(source.Next(t.Context(), export)).Cursor
	asked := month
	asked.Requests = true
	count := func() string { return fmt.Sprint(n.CheckFigures(month), p.Offices[District].CheckFigures(asked)) }
	before := count()
	destroy(n, gone)
	key, _ := n.ReadingKey(apikey.PersonalAll)
	for _, step := range []string{"buried", "erased"} {
		events, _, err := MustOf(n.Feed.Open(key, "")).Read(t.Context(), 100)
		for _, e := range events {
			if e.Type == cloudevent.Unreadable || e.Subject == gone.Chain.String() && e.Type != cloudevent.Destroyed {
				t.Errorf("%s: the feed gives %s", step, e.ID)
			}
		}
		if Must(t, err); count() != before || len(events) == 0 {
			t.Errorf("%s: figures %s, before %s; %d events", step, count(), before, len(events))
		}
		n.Erase()
		p.Offices[District].Erase()
	}
	if b := MustOf(source.Next(t.Context(), export)); b.Sweep == nil || !b.Sweep.After.IsZero() || b.Dossiers != 1 {
		t.Errorf("the export goes on with %d dossiers, and sweeps %v", b.Dossiers, b.Sweep)
	}
	if rated := MustOf(n.Ratings.Opinions(p.Staff("head", Commune, directory.Signatory), month.From,
		month.To)); len(rated) != 2 {
		t.Errorf("%d ratings", len(rated))
	}
}

func TestOnlyClosedDossiersOfTheOfficeThatNothingSparesAreDestroyed(t *testing.T) {
	p := NewProvince(t)
	closed, open := p.MarkedDossier("Closedone", "056199000001"), p.MarkedSubmission("Openone", "056199000002")
	n := p.Offices[Commune]
	hold := func(*store.Tx, digest.Digest) (bool, error) { return true, nil }
	if len(destroy(n, open, Marked{}))+len(destroy(p.Offices[Island], closed))+len(destroy(p.Offices[District], closed))+
		len(MustOf(n.Eraser.Destroy(t.Context(), decision, []digest.Digest{closed.Chain}, hold))) > 0 {
		t.Error("an open, unknown, foreign or held dossier was destroyed")
	}
	body := MustOf(cbor.Marshal(directory.Destruction{
		Office: District, At: p.Now.UnixMilli(), Number: "1",
		Items: []erasure.Item{{Chain: closed.Chain, Code: closed.Code}},
	}))
	inOwnName := MustOf(signed.SignOne(p.Offices[District].Key(), directory.DestructionLabel, body))
	inRootsName := MustOf(signed.SignOne(p.Offices[District].Key(), directory.DestructionLabel,
		MustOf(cbor.Marshal(directory.Destruction{
			Office: Commune, At: p.Now.UnixMilli(), Number: "1",
			Items: []erasure.Item{{Chain: closed.Chain, Code: closed.Code}},
		}))))
	servers := p.Offices[District].Eraser.Servers
	Must(t, servers.File(t.Context(), inOwnName), servers.File(t.Context(), inRootsName))
	for code, n := range p.Offices {
		if n.Erase(); buried(n, closed) || MustOf(n.Eraser.Standing()).Erasing != 0 {
			t.Errorf("%s has obeyed an office that does not answer for the dossier, or waits with it", code)
		}
	}
	p.SameEverywhere(closed.Chain)
}

func TestACutOffOfficeAndAnOldDiskCatchUp(t *testing.T) {
	p := NewProvince(t)
	gone, root, asked := p.MarkedDossier("Gonemark", "056199000001"), p.Offices[Commune], p.Offices[District]
	oldDisk := root.BackUp()
	p.Cut[District] = true
	destroy(root, gone)
	root.Erase()
	if asked.Erase(); buried(asked, gone) {
		t.Fatal("it has heard with its line cut")
	}
	p.Cut[District] = false
	if oldDisk(); buried(root, gone) {
		t.Fatal("the old disk knows what came later")
	}
	for _, n := range []*Node{asked, root} {
		if n.Erase(); holds(n, gone) {
			t.Errorf("%s keeps the dossier", n.Code)
		}
	}
	if all := MustOf(root.Eraser.Certificates(decision.Number)); len(all) != 1 {
		t.Errorf("the old disk has %d certificates of its office", len(all))
	}
}

func TestNothingBringsADestroyedDossierBack(t *testing.T) {
	p := NewProvince(t)
	root, portal := p.Offices[Commune], p.Offices[Island]
	gone := p.MarkedDossier("Gonemark", "056199000001")
	tree := MustOf(root.Ledger.ReadTree("test", gone.Chain))
	var submission signed.Record
	var row store.Row
	var backup bytes.Buffer
	Must(t, portal.Store.View(func(t *store.Tx) (err error) {
		submission, err = t.Submission(gone.Chain)
		row, _ = t.Rows().Get(gone.Chain)
		return err
	}))
	until, _, err := root.Store.Dump(t.Context(), &backup, 0)
	Must(t, err)
	destroy(root, gone)
	root.Erase()
	for name, write := range map[string]func(*store.Tx) error{
		"copy":       func(t *store.Tx) error { _, err := t.PutCopy(gone.Chain, tree.Chain); return err },
		"regained":   func(t *store.Tx) error { _, err := t.Regain(gone.Chain, tree.Chain); return err },
		"event":      func(t *store.Tx) error { return t.Append(gone.Chain, digest.Digest{}, tree.Chain) },
		"submission": func(t *store.Tx) error { return t.PutSubmission(submission) },
		"row":        func(t *store.Tx) error { return t.Rows().Put(row) },
	} {
		if err := root.Store.Update(t.Context(), write); !errors.Is(err, store.ErrDestroyed) {
			t.Errorf("%s: %v", name, err)
		}
	}
	late := message.Submission{Submission: submission}
	files := MustOf(dossier.ReadSubmission(submission)).Attachments
	if r := MustOf(p.Send(Island, Commune, message.KindSubmission, late, files...)); r.Refusal != "" ||
		!buried(root, gone) {
		t.Errorf("a late parcel: %+v", r)
	}
	refill := root.Store.Care().Refill() // from a backup that the guardian has not dropped yet
	Must(t, refill.Compare(&backup, until))
	if rows, _, err := refill.Commit(t.Context()); err != nil || rows == 0 {
		t.Fatalf("%d rows put back: %v", rows, err)
	}
	p.Now = p.Now.Add(24 * time.Hour)
	if root.Erase(); holds(root, gone) {
		t.Error("the repair has brought the dossier back")
	}
}

func TestASuccessorsDestructionReachesTheClosedOffice(t *testing.T) {
	p := NewProvince(t)
	gone := p.MarkedDossier("Gonemark", "056199000001")
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Successor})
	p.HandOver(Commune, Successor)
	for p.Carry() > 0 {
	}
	if got := destroy(p.Offices[Successor], gone); len(got) != 1 {
		t.Fatalf("the successor has destroyed %v", got)
	}
	for _, code := range []directory.OfficeCode{Successor, Commune, District, Island} {
		if p.Offices[code].Erase(); holds(p.Offices[code], gone) {
			t.Errorf("%s keeps the dossier", code)
		}
	}
}

func TestTheFeedTellsOfADestructionOnce(t *testing.T) {
	p := NewProvince(t).WithFields()
	gone := p.MarkedDossier("Gonemark", "056199000001")
	destroy(p.Offices[Commune], gone)
	p.Offices[Commune].Erase()
	ids := map[string]bool{}
	for code, want := range map[directory.OfficeCode]int{Commune: 1, District: 1, Island: 0} {
		n := p.Offices[code]
		n.Erase()
		read := func(fields ...string) []cloudevent.Event {
			key, _ := n.ReadingKey(apikey.PersonalAll, fields...)
			events, _, err := MustOf(n.Feed.Open(key, "")).Read(t.Context(), 100)
			Must(t, err)
			return events
		}
		events := read()
		if len(events) != want {
			t.Errorf("%s: %d events, want %d", code, len(events), want)
		}
		for _, e := range events {
			ids[e.ID] = true
			if e.Type != cloudevent.Destroyed || e.Data.Code != gone.Code || e.Data.Applicant != "" {
				t.Errorf("%s: %s with %+v", code, e.Type, e.Data)
			}
		}
		if len(read("civil_status")) != 0 {
			t.Errorf("%s tells a key of another field", code)
		}
	}
	if len(ids) != 1 {
		t.Errorf("%d ids, want one at all offices", len(ids))
	}
}

package intake_test

import (
	"bytes"
	"crypto/rand"
	"errors"
	"image"
	"image/jpeg"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/casework/attachment"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/papertest"
	"motcua/node/testkit/scantest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

func of[T any](v T, err error) T { return officetest.MustOf(v, err) }

// scanDesk is an officer of the commune with the tray of a dossier.
type scanDesk struct {
	*officetest.Province
	*attachment.Tray
	node    *officetest.Node
	officer directory.Account
	chain   digest.Digest
}

func at(p *officetest.Province, chain digest.Digest) scanDesk {
	n, a := p.Offices[xa], p.Officer(xa)
	return scanDesk{p, of(n.Trays.Open(a, chain)), n, a, chain}
}

func underWay(t *testing.T) scanDesk {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	return at(p, h.State.Chain)
}

func (c scanDesk) add(b []byte) []attachment.Page {
	return of(c.AddFile(c.T.Context(), bytes.NewReader(b)))
}

func (c scanDesk) saveAs(what dossier.Particulars, pages ...attachment.Page) error {
	p := attachment.Paper{Particulars: what}
	for _, x := range pages {
		p.Pages = append(p.Pages, x.ID)
	}
	return c.Save(c.T.Context(), c.officer, p, rand.Text())
}

func (c scanDesk) save(pages ...attachment.Page) error {
	return c.saveAs(dossier.Particulars{Title: "Giấy chứng tử", Owner: "Nguyễn Văn A"}, pages...)
}

// last is the newest paper of a chain at an office, with its bytes.
func (c scanDesk) last(office directory.OfficeCode, chain digest.Digest) (overview.File, []byte) {
	c.T.Helper()
	desk, who := &c.Offices[office].Desk, c.Officer(office)
	all := of(desk.Dossier(c.T.Context(), who, chain)).Papers
	_, r, err := desk.File(c.T.Context(), who, chain, all[len(all)-1].Blob)
	must(c.T, err)
	return all[len(all)-1], officetest.ReadAll(c.T, r)
}

func fails(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("got %v, want %v", err, want)
	}
}

func errOf[T any](_ T, err error) error { return err }

func TestScansReachTheAskedOfficeTheApplicantAndTheEvidence(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	citizen, code, h, asked := p.UnderWay()
	c, right, wrong := at(p, h.State.Chain), scantest.Typed("right"), scantest.Typed("wrong")
	for _, b := range [][]byte{right, wrong} {
		p.Now = p.Now.Add(time.Minute)
		must(t, c.save(c.add(b)...))
	}
	parcels := replicationtest.Waiting(t, c.node.Post.Outbox(), replication.Name(huyen), 10)
	slices.SortFunc(parcels, func(a, b replication.Parcel) int { return int(a.Manifest.Created - b.Manifest.Created) })
	for _, earlier := range parcels[:2] {
		if r, err := p.Take(xa, huyen, parcels[2]); err == nil {
			t.Fatalf("a scan that has overtaken is answered with %+v", r)
		}
		p.Deliver(c.node, p.Offices[huyen], earlier)
	}
	p.Carry()
	must(t, p.Offices[huyen].Acts.Receive(ctx, p.Officer(huyen), asked.ID, "r"))
	struck, _ := c.last(huyen, asked.ID)
	must(t, c.node.Acts.Strike(ctx, c.officer, c.chain, dossier.Struck{Scan: struck.Scan.ID, Reason: "Nhầm"}, "s"))
	p.Carry()
	must(t, c.node.Post.SendAnew(ctx, string(huyen), []digest.Digest{parcels[1].ID()}))
	if n := p.Carry(); n != 1 {
		t.Errorf("%d parcels for an office that has lost one", n)
	}
	f, got := c.last(huyen, asked.ID)
	if !bytes.Equal(got, right) || f.Scan.By != c.officer.Name || f.Scan.Code != code+"-SH01" || f.Scan.Pages != 1 {
		t.Errorf("the district has %+v", f.Scan)
	}
	portal := &p.Offices[officetest.Island].Portal
	_, r, err := portal.File(ctx, citizen, code, f.Blob)
	must(t, err)
	_, _, err = portal.File(ctx, citizen, code, struck.Blob)
	if err == nil || !bytes.Equal(officetest.ReadAll(t, r), right) {
		t.Error("the applicant gets the wrong scan")
	}
	known := p.Chart()
	info, r, err := c.node.Prover.EvidenceOf(ctx, c.chain)
	report := officetest.CheckEvidence(t, known, info, r, err)
	_, proven := report.FileOf(digest.Of(right))
	if _, also := report.FileOf(digest.Of(wrong)); !report.Good || !proven || also {
		t.Errorf("the evidence has %+v", report.Files)
	}
	_, err = p.Offices[huyen].Trays.Open(p.Officer(huyen), c.chain)
	if !officetest.Forbidden(err, dossier.RuleOffice) {
		t.Errorf("another office scans: %v", err)
	}
}

// The file is gone, so a thumbnail can only be the tray's.
func TestTheViewerDoesNotDecodeAScanAgain(t *testing.T) {
	c := underWay(t)
	var photo bytes.Buffer
	must(t, jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 1200, 1700)), nil))
	pages := c.add(photo.Bytes())
	c.Turn(pages[0].ID)
	want := of(c.Draw(t.Context(), pages[0].ID, attachment.Thumbnail))
	p := attachment.Paper{Pages: []string{pages[0].ID}, KeepFlawed: true}
	p.Title, p.Owner = "Giấy chứng tử", "Nguyễn Văn A"
	must(t, c.Save(t.Context(), c.officer, p, "token"))
	f, _ := c.last(xa, c.chain)
	must(t, c.node.Blobs.Remove(t.Context(), f.Blob))
	seen := of(c.node.Viewer.Look(t.Context(), c.officer, c.chain, f.Blob,
		attachment.Drawing{Side: attachment.Thumbnail}))
	if want == nil || !bytes.Equal(seen.JPEG, want) || seen.Pages != 1 {
		t.Errorf("a thumbnail of %d bytes, want %d; %d pages", len(seen.JPEG), len(want), seen.Pages)
	}
}

// The file is gone after the first page, so the others can only have been read with it.
func TestTheViewerReadsAhead(t *testing.T) {
	c := underWay(t)
	var pages [][]byte
	for _, words := range []string{"Mot", "Hai", "Ba"} {
		pages = append(pages, scantest.Written(words))
	}
	must(t, c.save(c.add(scantest.PDF(pages...))...))
	f, file := c.last(xa, c.chain)
	for page := range pages {
		how := attachment.Drawing{Page: page, Side: attachment.Screen}
		seen := of(c.node.Viewer.Look(t.Context(), c.officer, c.chain, f.Blob, how))
		if want := of(of(scan.Open(file)).Show(page, 0, attachment.Screen)); !bytes.Equal(seen.JPEG, want) ||
			seen.Pages != 3 {
			t.Errorf("page %d of %d has %d bytes, want %d", page, seen.Pages, len(seen.JPEG), len(want))
		}
		if page == 0 {
			must(t, c.node.Blobs.Remove(t.Context(), f.Blob))
		}
	}
}

// This viewer has none of the tray's thumbnails. The file is gone when one page of each pair has been asked for.
func TestThumbnailsAreDrawnInPairs(t *testing.T) {
	c := underWay(t)
	pages := [][]byte{scantest.Written("Mot"), scantest.Written("Hai"), scantest.Written("Ba"), scantest.Written("Bon")}
	must(t, c.save(c.add(scantest.PDF(pages...))...))
	f, file := c.last(xa, c.chain)
	viewer := attachment.Viewer{Desk: c.node.Viewer.Desk, Mender: c.node.Viewer.Mender}
	for i, page := range []int{1, 2, 0, 3} {
		seen := of(viewer.Look(t.Context(), c.officer, c.chain, f.Blob,
			attachment.Drawing{Page: page, Side: attachment.Thumbnail}))
		if want := of(of(scan.Open(file)).Draw(page, 0, attachment.Thumbnail)); !bytes.Equal(seen.JPEG, want) {
			t.Errorf("page %d has %d bytes, want %d", page, len(seen.JPEG), len(want))
		}
		if i == 1 {
			must(t, c.node.Blobs.Remove(t.Context(), f.Blob))
		}
	}
}

// The place of large jobs is taken, and the second page would need it.
func TestALargeNeighbourDoesNotHoldUpAPage(t *testing.T) {
	c := underWay(t)
	large := scantest.JPEG(image.NewGray(image.Rect(0, 0, 5000, 5100)), 1)
	p := attachment.Paper{KeepFlawed: true}
	p.Title, p.Owner = "Giấy chứng tử", "Nguyễn Văn A"
	for _, page := range c.add(scantest.PDF(scantest.Written("Mot"), large)) {
		p.Pages = append(p.Pages, page.ID)
	}
	must(t, c.Save(t.Context(), c.officer, p, "token"))
	f, _ := c.last(xa, c.chain)
	viewer := attachment.Viewer{Desk: c.node.Viewer.Desk, Mender: c.node.Viewer.Mender, Heavy: new(workpool.Pool)}
	must(t, viewer.Heavy.DoLarge(t.Context(), func(*workpool.Turn) error {
		for _, side := range []int{attachment.Thumbnail, attachment.Screen} {
			seen, err := viewer.Look(t.Context(), c.officer, c.chain, f.Blob, attachment.Drawing{Side: side})
			if err != nil || seen.JPEG == nil {
				t.Errorf("side %d: %d bytes, %v", side, len(seen.JPEG), err)
			}
		}
		return nil
	}))
}

func TestAStackBecomesSeveralPapers(t *testing.T) {
	c := underWay(t)
	pages := c.add(scantest.PDF(scantest.Typed("one"), scantest.Typed("two"), scantest.Typed("three")))
	c.Move(pages[2].ID, -2)
	must(t, c.save(pages[0], pages[2]))
	_, b := c.last(xa, c.chain)
	where := func(s string) int { return bytes.Index(b, []byte("("+s+")")) }
	if where("three") < 0 || where("three") > where("one") || where("two") >= 0 {
		t.Errorf("bound as %q", b)
	}
	fails(t, c.save(pages...), attachment.ErrGone)
	signed := append(scantest.Typed("signed"), "%/ByteRange\n"...)
	fails(t, c.save(pages[1], c.add(signed)[0]), attachment.ErrSigned)
	must(t, c.save(c.add(signed)...))
	if err := c.save(c.add(signed)...); !officetest.Forbidden(err, dossier.RuleSameScan) {
		t.Errorf("the same file again: %v", err)
	}
}

// Fourteen pages are more than a small job may decode, so their check begins again among the large ones.
func TestALongScanHasEachPageOnce(t *testing.T) {
	files := slices.Repeat([][]byte{scantest.Written("Giay chung tu")}, 14)
	files[2], files[13] = scantest.Written(""), scantest.Written("")
	pages := underWay(t).add(scantest.PDF(files...))
	if len(pages) != len(files) {
		t.Fatalf("%d pages", len(pages))
	}
	for i, p := range pages {
		if (p.Flaw == scan.Blank) != (i == 2 || i == 13) || p.Flaw == scan.Unchecked {
			t.Errorf("page %d is %q", i, p.Flaw)
		}
	}
}

func TestTheScannersFolder(t *testing.T) {
	c, ctx, dir := underWay(t), t.Context(), t.TempDir()
	c.node.Trays.Folder.Path = dir
	name, outside := filepath.Join(dir, "quầy 1", "SCAN1.PDF"), filepath.Join(t.TempDir(), "x.pdf")
	first := scantest.Typed("one")
	must(t, os.Mkdir(filepath.Dir(name), 0o700), os.WriteFile(outside, first, 0o600),
		os.WriteFile(name+".part", first, 0o600))
	if runtime.GOOS != "windows" { // there only an administrator may make a link
		must(t, os.Symlink(outside, filepath.Join(dir, "link.pdf")))
	}
	write := func(b []byte) digest.Digest { // by a scanner whose clock is ahead
		must(t, os.WriteFile(name, b, 0o600), os.Chtimes(name, c.Now, c.Now.Add(time.Hour)))
		found := of(c.Waiting())
		if len(found) != 1 {
			t.Fatalf("found %+v", found)
		}
		fails(t, errOf(c.AddFound(ctx, found[0].ID)), attachment.ErrWriting)
		c.Now = c.Now.Add(5 * time.Second)
		return found[0].ID
	}
	fails(t, errOf(c.AddFound(ctx, write(first[:200]))), scan.ErrCutShort)
	early := of(c.AddFound(ctx, write(first)))
	id := write(scantest.PDF(first, scantest.Written(""), scantest.Typed("two")))
	fails(t, c.save(early...), attachment.ErrChanged)
	pages := of(c.AddFound(ctx, id))
	fails(t, c.save(pages...), attachment.ErrFlawed)
	c.Remove(func(p attachment.Page) bool { return p.Flaw == scan.Blank })
	must(t, c.save(pages[0]), errOf(os.Stat(name)), c.save(pages[2]))
	fails(t, errOf(os.Stat(name)), os.ErrNotExist)
}

func TestALinkIsForMinutesAndForTheOfficesNetwork(t *testing.T) {
	c, ip := underWay(t), netip.MustParseAddr
	own := c.add(scantest.Typed("the officer's"))
	old, l := c.OpenLink(ip("203.0.113.5")), c.OpenLink(ip("203.0.113.5"))
	enter := func(l *attachment.Link, from string) error { return errOf(c.node.Trays.Link(l.Token, ip(from))) }
	must(t, enter(l, "192.168.1.7"), enter(l, "203.0.113.9"))
	fails(t, enter(l, "198.51.100.1"), attachment.ErrOutside)
	fails(t, enter(old, "192.168.1.7"), attachment.ErrNoLink)
	if l.Remove(own[0].ID); len(l.Pages()) != 0 || len(of(c.Show(t.Context())).Pages) != 1 {
		t.Error("the phone reaches the officer's pages")
	}
	c.Now = c.Now.Add(attachment.LinkLife)
	fails(t, enter(l, "192.168.1.7"), attachment.ErrNoLink)
	fails(t, l.Add(t.Context(), bytes.NewReader(scantest.Typed("late"))), attachment.ErrNoLink)
}

func TestWhatTheOfficeHoldsIsOffered(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	citizen, code, h := p.Returned()
	c, who := at(p, h.State.Chain), h.State.Submission.Applicant
	for _, until := range []directory.Date{"2020-01-01", "2040-01-01"} {
		what := dossier.Particulars{Title: "Giấy khai sinh", Owner: who.Name, OwnerID: who.Identity, Until: until}
		must(t, c.saveAs(what, c.add(scantest.Typed(string(until)))...))
	}
	wants := directory.Procedure{Requirements: []directory.Requirement{
		{ID: "form", Name: directory.Text{VI: "Tờ khai cấp lại giấy khai sinh"}},
		{ID: "birth", Name: directory.Text{VI: "Bản sao Giấy khai sinh (nếu có)"}},
	}}
	offer := of(c.node.Holdings.Offer(ctx, c.officer, who.Identity, wants))
	hasResult := slices.ContainsFunc(offer, func(h attachment.Held) bool { return h.Result })
	if len(offer) != 3 || offer[0].Fits != "birth" || offer[0].Until != "2040-01-01" ||
		offer[1].Fits != "" || !hasResult {
		t.Fatalf("offered %+v", offer)
	}
	pick := attachment.Pick{ID: offer[0].ID}
	fails(t, errOf(c.node.Holdings.Reuse(ctx, c.officer, "056099999999", []attachment.Pick{pick})), attachment.ErrNotHeld)
	next := at(p, c.node.ChainOf(of(c.node.Acts.Accept(ctx, c.officer, p.Submit(xa, citizen), "next"))))
	must(t, next.Reuse(ctx, c.officer, pick, "again"), next.Reuse(ctx, c.officer, pick, "again"))
	if f, _ := next.last(xa, next.chain); f.Blob != offer[0].File.Blob || f.Scan.Origin != code {
		t.Errorf("reused as %+v", f.Scan)
	}
	result := offer[slices.IndexFunc(offer, func(h attachment.Held) bool { return h.Result })]
	must(t, next.Reuse(ctx, c.officer, attachment.Pick{ID: result.ID}, "result"),
		p.Offices[huyen].Results.Recall(ctx, p.Officer(huyen),
			dossier.ChildID(c.chain, 0), result.File.Blob, "Sai", "x"))
	p.Carry()
	fails(t, errOf(c.node.Holdings.Reuse(ctx, c.officer, who.Identity, []attachment.Pick{{ID: result.ID}})),
		attachment.ErrNotHeld)
}

func TestAPhotoOf16MegapixelsKeepsThem(t *testing.T) {
	c, long := underWay(t), 4624
	withVideo := append(scantest.JPEG(image.NewGray(image.Rect(0, 0, 64, long)), 1), make([]byte, 1<<16)...)
	l := c.OpenLink(netip.Addr{})
	must(t, l.Add(t.Context(), bytes.NewReader(withVideo)))
	kept := of(c.Draw(t.Context(), l.Pages()[0].ID, long))
	if got := of(jpeg.DecodeConfig(bytes.NewReader(kept))); got.Height != long {
		t.Errorf("%d of %d pixels are kept", got.Height, long)
	}
}

func TestAPageThatWasRemovedComesBackWithItsFile(t *testing.T) {
	c := underWay(t)
	file := scantest.PDF(scantest.Typed("one"), scantest.Typed("two"), scantest.Typed("three"), scantest.Typed("four"))
	pages := c.add(file)
	must(t, c.save(pages[0]))
	c.Remove(func(p attachment.Page) bool { return p.ID == pages[2].ID })
	for range 2 {
		c.add(file)
		if got := of(c.Show(t.Context())).Pages; !slices.Equal(got, pages[1:]) {
			t.Errorf("the tray has %v, want %v", got, pages[1:])
		}
	}
}

func TestAProtectedPDFIsSavedWholeAndNeverTakenApart(t *testing.T) {
	c, file := underWay(t), papertest.Encrypted("owner-aes-256-r6.pdf")
	pages := c.add(file)
	fails(t, c.save(pages[0]), scan.ErrOnlyWhole)
	p := attachment.Paper{Title: "Trích lục", Owner: "A", KeepFlawed: true}
	p.Pages = []string{pages[0].ID, pages[1].ID}
	must(t, c.Save(t.Context(), c.officer, p, "whole"))
	if f, kept := c.last(xa, c.chain); !bytes.Equal(kept, file) || f.Scan.Pages != 2 {
		t.Errorf("%d of %d bytes are kept, as %d pages", len(kept), len(file), f.Scan.Pages)
	}
}

package results_test

import (
	"bytes"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/result/approval"
	"motcua/node/result/handsign"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/papertest"
	"motcua/node/testkit/scantest"
)

// approvedByPen has a signatory without a key approve a dossier.
func (c *signingOffice) approvedByPen() digest.Digest {
	pen := c.Province.Staff("but", c.Code, directory.Signatory)
	chain := c.proposed().Chain
	choice := c.item(chain).Choice(c.Proposals.Signatory(c.t.Context(), pen))
	_, err := c.Proposals.Sign(c.t.Context(), pen, []approval.Choice{choice}, "")
	must(c.t, err)
	c.wantUnsigned(1)
	return chain
}

func (c *signingOffice) sheets() handsign.Service {
	return handsign.Service{Drafts: c.Proposals.Drafts}
}

func (c *signingOffice) wantUnsigned(want int) {
	c.t.Helper()
	if got := len(officetest.MustOf(c.sheets().Waiting(c.head))); got != want {
		c.t.Fatalf("unsigned dossiers = %d, want %d", got, want)
	}
}

func (c *signingOffice) wantTracked(chain digest.Digest, want dossier.Status) {
	c.t.Helper()
	h := officetest.MustOf(c.Ledger.Load("test", chain))
	for _, got := range []string{c.Ledger.TrackOf(h.State, h.Plan).State, c.Portal.LineAnswer(h.Row).Track.State} {
		if got != string(want) {
			c.t.Errorf("tracked as %s, want %s", got, want)
		}
	}
}

func TestAConfirmationIsAnEventThatOlderNodesRead(t *testing.T) {
	c := newCommune(t)
	chain := c.approvedByPen()
	ref := c.state(chain).Issues[0].Ref
	c.wantTracked(chain, dossier.StatusDecided)

	refused(t, c.sheets().Confirm(t.Context(), c.specialist, chain, ref, nil, ""), "records clerk")
	for range 2 {
		must(t, c.sheets().Confirm(t.Context(), c.head, chain, ref, nil, "form"))
	}
	c.wantUnsigned(0)
	c.wantTracked(chain, dossier.StatusDone)

	events := officetest.MustOf(c.Ledger.Load("test", chain)).Chain
	last := events[len(events)-1].Record
	var sent dossier.Event
	must(t, cbor.Unmarshal(last.Body, &sent))
	if _, err := dossier.BodyOf[dossier.Registered](sent); err != nil || sent.Kind != action.Registered {
		t.Errorf("sent as kind %d (%v), want an entry in a register", sent.Kind, err)
	}
	if read := officetest.MustOf(dossier.ReadEvent(last)).Event.Kind; read != action.HandSigned {
		t.Errorf("read as kind %d, want %d", read, action.HandSigned)
	}
}

func TestOnlyHandingOverPaperImpliesItsSignature(t *testing.T) {
	for method, left := range map[string]int{dossier.AtDesk: 0, dossier.Electronic: 1} {
		t.Run(method, func(t *testing.T) {
			c := newCommune(t)
			must(t, c.Acts.Return(t.Context(), c.head, c.approvedByPen(), method, ""))
			c.wantUnsigned(left)
		})
	}
}

func TestAResultThatIsRecalledUnsignedIsNeverReady(t *testing.T) {
	c := newCommune(t)
	chain := c.approvedByPen()
	is := c.state(chain).Issues[0]

	must(t, c.Results.Recall(t.Context(), c.head, chain, is.Files[0].Blob, "Nhầm", ""))
	c.wantUnsigned(0)
	c.wantTracked(chain, dossier.StatusDecided)
	if c.sheets().Confirm(t.Context(), c.head, chain, is.Ref, nil, "") == nil {
		t.Error("a recalled result was confirmed")
	}
}

// approvesUnmarked stores an approval as an older release did, which marked no file.
func (c *signingOffice) approvesUnmarked(chain digest.Digest, u blob.Upload) {
	ctx, h := c.t.Context(), officetest.MustOf(c.Ledger.Load("test", chain))
	files := []dossier.Attachment{officetest.MustOf(office.Batches{Acts: &c.Acts}.Seal(ctx, u))}
	in := dossier.Decision{Outcome: dossier.Approved, Results: files}
	signed, _, err := c.Ledger.Sign(h.State, officetest.MustOf(dossier.Decide(h.State, h.Plan, c.Act(c.head), in)))
	must(c.t, err)

	change := ledger.Change{Chain: chain, Expect: h.State.Head, Events: []dossier.Signed{signed}, Files: files}
	c.Ledger.Lists(&change)
	officetest.MustOf(c.Post.Commit(ctx, change))
}

func TestAnUnmarkedPrintStaysReadyAndIsNoOriginal(t *testing.T) {
	c := newCommune(t)
	chain := c.proposed().Chain
	_, printed := c.read(chain)
	c.approvesUnmarked(chain, blob.Upload{Name: "Quyết định 1-QĐ-UBND.pdf", Body: bytes.NewReader(printed)})

	c.wantTracked(chain, dossier.StatusDone)
	if !officetest.MustOf(c.Desk.Dossier(t.Context(), c.head, chain)).OnPaper() {
		t.Error("the print passes for an original")
	}
	if n := len(officetest.MustOf(c.Ledger.ReadTree("test", chain)).ReusableResults()); n != 0 {
		t.Errorf("reusable results = %d, want 0", n)
	}
}

func uploadOf(file []byte) *blob.Upload {
	return &blob.Upload{Name: "kết quả", Body: bytes.NewReader(file)}
}

// approvedWith approves a dossier with a file, by the plain form.
func (c *signingOffice) approvedWith(file []byte) digest.Digest {
	chain := c.accepted()
	must(c.t, c.Acts.FinishStep(c.t.Context(), c.specialist, chain, "", ""),
		c.Acts.Decide(c.t.Context(), c.head, chain, dossier.Approved, "", uploadOf(file), ""))
	return chain
}

// approvedFromRegister approves a birth with the file of its register.
func (c *signingOffice) approvedFromRegister(file []byte) digest.Digest {
	chain := c.received(khanhhoa.TwoTiers, birth, "")
	entry := dossier.Registered{Number: "9", Day: c.Today()}
	must(c.t, officetest.EnterAlone(c.t.Context(), c.Office, c.head, chain, entry, uploadOf(file)),
		c.Acts.Decide(c.t.Context(), c.head, chain, dossier.Approved, "", nil, ""))
	return chain
}

func TestEveryResultWithoutADigitalSignatureJoinsThePile(t *testing.T) {
	ways := map[string]func(*signingOffice, []byte) digest.Digest{
		"upload":   (*signingOffice).approvedWith,
		"register": (*signingOffice).approvedFromRegister,
		"correction": func(c *signingOffice, file []byte) digest.Digest {
			chain := c.approvedWith(officetest.PDF)
			c.wantUnsigned(0)
			old, given := c.state(chain).Results[0].Blob, office.Given{File: uploadOf(file)}
			must(c.t, c.Results.Correct(c.t.Context(), c.head, chain, old, "Sai tên", given, ""))
			return chain
		},
	}
	files := []struct {
		name  string
		bytes []byte
		apart int // of the pile's print
	}{
		{"PDF", scantest.Typed("Quyết định"), 0},
		{"picture", papertest.PNG(40, 60), 0},
		{"Word file", papertest.DOCX(" ", 1, 0), 1},
		{"unreadable PDF", []byte("%PDF-1.4\n"), 1},
	}

	for way, give := range ways {
		for _, f := range files {
			t.Run(way+"/"+f.name, func(t *testing.T) {
				c := newCommune(t)
				chain := give(c, f.bytes)
				c.wantUnsigned(1)
				c.wantTracked(chain, dossier.StatusDecided)

				pile := officetest.MustOf(c.sheets().Pile(c.head, func(handsign.Sheet) bool { return true }))
				bound, apart, err := c.sheets().Print(t.Context(), c.head, pile)
				if err != nil || len(apart) != f.apart || (bound == nil) != (f.apart == 1) {
					t.Errorf("printed %d bytes, and %d files apart (%v); want %d apart", len(bound), len(apart), err, f.apart)
				}

				must(t, c.sheets().Confirm(t.Context(), c.head, chain, pile[0].Ref, nil, ""))
				c.wantTracked(chain, dossier.StatusDone)
			})
		}
	}
}

func TestAnEntryGoesWithItsDecisionAlsoAfterAScan(t *testing.T) {
	c := newCommune(t)
	chain := c.approvedFromRegister(scantest.Typed("Khai sinh"))
	ref := c.state(chain).Issues[0].Ref
	must(t, c.sheets().Confirm(t.Context(), c.head, chain, ref, uploadOf(papertest.PNG(40, 60)), ""),
		c.Results.Undo(t.Context(), c.head, action.DecisionUndone, chain, "decide", "Sai tên", ""))

	if _, holds := dossier.EntryOf(c.state(chain), "decide"); holds {
		t.Error("the next approval would give the file that was taken back")
	}
}

func TestAnUnsignedFileReachesItsApplicantOnlyByAnElectronicReturn(t *testing.T) {
	c := newCommune(t)
	chain := c.approvedWith(scantest.Typed("Quyết định"))
	wantFiles := func(want int) {
		t.Helper()
		v := officetest.MustOf(c.Portal.MyDossier(t.Context(), officetest.Applicant, c.state(chain).Code))
		if len(v.Results) != want {
			t.Errorf("the applicant's files = %d, want %d", len(v.Results), want)
		}
	}
	wantFiles(0)

	must(t, c.Acts.Return(t.Context(), c.head, chain, dossier.Electronic, ""))
	wantFiles(1)
	c.wantUnsigned(1)

	old, given := c.state(chain).Results[0].Blob, office.Given{File: uploadOf(scantest.Typed("Đính chính"))}
	must(t, c.Results.Correct(t.Context(), c.head, chain, old, "Sai tên", given, ""))
	wantFiles(0)
	if officetest.MustOf(c.Proposals.Drafts.Replacements().Status(chain)).Waits == 0 {
		t.Error("a replacement on paper does not wait at the desk")
	}
}

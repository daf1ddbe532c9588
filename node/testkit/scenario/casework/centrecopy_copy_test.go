package casework_test

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/casework/query"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/integration/national/bridge"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	ot "motcua/node/testkit/officetest"
)

// copyWorld has one dossier at the commune. Its centre has no part in that.
type copyWorld struct {
	*ot.Province
	office, centre *ot.Node
	who            env.Citizen
	code           string
	chain          digest.Digest
}

func newCopyWorld(t *testing.T, fees ...directory.Fee) *copyWorld {
	t.Parallel()
	w := &copyWorld{Province: ot.NewProvince(t)}
	w.Fees = fees
	w.office, w.centre = w.Offices[ot.Commune], w.Offices[ot.Island]
	w.who = w.Citizen("anh")
	w.code = ot.MustOf(w.office.Acts.Accept(t.Context(), w.Officer(ot.Commune), w.Submit(ot.Commune, w.who), "a"))
	w.chain = w.office.ChainOf(w.code)

	ot.Must(t, w.office.Portal.Copies.Update(t.Context())) // the centre joins later
	w.Annexes = []directory.Annex{
		{Name: bridge.Annex, Body: []byte(`{"bridge": "` + ot.Island + `"}`)}, {Name: terms.Annex, Body: []byte(`{}`)},
	}
	return w
}

// switchOff lets the office call the centre first.
func (w *copyWorld) switchOff() {
	w.Cut[w.office.Code] = false
	w.Carry()
	w.Report()
	ot.Must(w.T, w.office.Portal.Copies.Update(w.T.Context()))
	w.Cut[w.office.Code] = true
}

func (w *copyWorld) shown() query.Dossier {
	return ot.MustOf(w.centre.Portal.MyDossier(w.T.Context(), w.who, w.code))
}

func (w *copyWorld) isCopied() bool {
	_, ok := w.centre.Portal.Copies.OfChain(string(w.office.Code), w.chain)
	return ok
}

func (w *copyWorld) ask(wants ...dossier.Want) {
	ot.Must(w.T, w.office.Acts.Ask(w.T.Context(), w.Officer(ot.Commune), w.chain, ot.Demand(wants...), "ask"))
}

func (w *copyWorld) state() dossier.State {
	return ot.MustOf(w.office.Ledger.Load("test", w.chain)).State
}

// decide returns the district's chain, and the result.
func (w *copyWorld) decide() (child, result digest.Digest) {
	ctx, officer := w.T.Context(), w.Officer(ot.Commune)
	ot.Must(w.T, w.office.Acts.FinishStep(ctx, officer, w.chain, "", "b"))
	ot.Must(w.T, w.office.Acts.Forward(ctx, officer, w.chain, "", "c"))
	w.Carry()
	child = w.state().Children[0].ID
	w.Decided(child)
	w.Carry()
	return child, ot.MustOf(w.office.Ledger.ReadTree("test", w.chain)).Results()[0].Blob
}

func (w *copyWorld) finish() {
	w.decide()
	ot.Must(w.T, w.office.Acts.Return(w.T.Context(), w.Officer(ot.Commune), w.chain, dossier.AtDesk, "r"))
	w.switchOff()
	if !w.isCopied() {
		w.T.Fatal("the ended dossier is not copied")
	}
}

func TestTheCopyHasTheRequestAndTheLettersButNoForm(t *testing.T) {
	w, ctx := newCopyWorld(t), t.Context()
	w.ask(ot.NoForm)
	w.switchOff()

	if got := w.shown().Ask.Wants; !slices.Equal(got, []dossier.Want{ot.NoForm}) {
		t.Errorf("request = %v, want %v", got, ot.NoForm)
	}
	lines, _, _ := w.centre.Portal.MyDossiers(ctx, w.who)
	if got := directory.DateOf(lines[0].Due); got != ot.Demand().Until {
		t.Errorf("the list's date = %s, want the last day for the reply", got)
	}
	if lines[0].Procedure.VI == "" {
		t.Error("the list does not name the procedure")
	}
	if p, _ := w.centre.Portal.ProcedureOf(ctx, w.who, w.code, true); p.Code == "" {
		t.Error("the procedure is unknown, so no mandate for it opens the dossier")
	}
	ot.MustOf(w.centre.Press.Mine(ctx, w.who, w.code, letter.Which{Kind: letter.Receipt}, layout.A4))

	w.Cut[ot.Island] = true
	if w.shown().Source != query.FromCentre {
		t.Error("the copy is not shown without the directory")
	}
	w.Cut[ot.Island] = false
	w.switchOff()
	looks := ot.MustOf(w.office.Ledger.ReadTree("test", w.chain)).Looks
	if !slices.ContainsFunc(looks, func(l overview.Look) bool { return l.Office == string(ot.Island) }) {
		t.Error("the office's access log lacks the access at the centre")
	}

	stored := w.centre.Remains()
	for words, want := range map[string]bool{ot.NoForm.Reason: true, "Người cao tuổi": false, "tờ khai.pdf": false} {
		if got := bytes.Contains(stored, []byte(words)); got != want {
			t.Errorf("the centre stores %q: %v, want %v", words, got, want)
		}
	}
}

func TestNobodyElseGetsTheCopy(t *testing.T) {
	w := newCopyWorld(t)
	_, result := w.decide()
	w.switchOff()

	if rows := w.centre.Rows(); len(rows) > 0 {
		t.Errorf("rows for the centre's desk = %d, want 0", len(rows))
	}
	stranger := env.Citizen{ID: "other"}
	if _, ok := w.centre.Portal.Copies.Find(stranger, string(ot.Commune), w.code); ok {
		t.Error("another account finds the copy")
	}
	upload := w.state().Papers()[0].Blob
	for asker, id := range map[directory.OfficeCode]digest.Digest{ot.District: result, ot.Island: upload} {
		q := peer.Question{Chain: w.chain, Blob: id}
		if _, _, err := w.office.Portal.Copies.ServeFile(t.Context(), string(asker), q); err == nil {
			t.Errorf("%s gets a file that is not for it", asker)
		}
	}
}

func TestAReplyCountsFromWhenItWasSent(t *testing.T) {
	w := newCopyWorld(t)
	due := time.Unix(w.state().Due, 0)
	w.ask(ot.NoForm, ot.NoReason)
	w.switchOff()
	w.Now = w.Now.AddDate(0, 0, 1)
	sent := w.Now
	w.Replies(ot.Island, w.who, w.code)

	w.Now = w.Now.AddDate(0, 0, 12) // after the last day
	for _, offline := range []bool{true, false} {
		w.Cut[ot.Commune] = offline
		err := w.office.Acts.Stop(t.Context(), w.Officer(ot.Commune), w.chain, dossier.Unanswered, "", "")
		if !ot.Forbidden(err, dossier.RuleInTime) {
			t.Fatalf("offline %v: stopping gives %v, want a refusal", offline, err)
		}
	}

	w.Carry()
	s := w.state()
	if got, want := time.Unix(s.Due, 0), due.AddDate(0, 0, 1); !got.Equal(want) {
		t.Errorf("due = %v, want %v", got, want)
	}
	if got := time.UnixMilli(s.Stood[0].To); !got.Equal(sent) {
		t.Errorf("the pause ends at %v, want %v", got, sent)
	}
	if !bytes.Contains(s.Submission.Answers, []byte("hộ nghèo")) {
		t.Errorf("answers = %s, want the corrected one", s.Submission.Answers)
	}
}

func TestAResultIsGivenAndFollowsItsRecall(t *testing.T) {
	w := newCopyWorld(t)
	child, result := w.decide()
	w.switchOff()

	_, r, err := w.centre.Portal.File(t.Context(), w.who, w.code, result)
	ot.Must(t, err)
	defer r.Close()
	if !bytes.Equal(ot.MustOf(io.ReadAll(r)), ot.PDF) {
		t.Error("the result has other bytes")
	}

	ot.Must(t, w.Offices[ot.District].Results.Recall(t.Context(), w.Officer(ot.District), child, result, "Cấp nhầm", ""))
	w.switchOff()
	if w.shown().Results[0].Amended.IsZero() {
		t.Error("the recalled result is shown as valid")
	}
}

func TestNeitherPortalGivesAResultWhoseFeeIsOwed(t *testing.T) {
	w := newCopyWorld(t, directory.Fee{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000})
	_, result := w.decide()
	w.switchOff()

	if got := w.shown().Bill.Owed(); got != 8000 {
		t.Errorf("owed = %d, want 8000", got)
	}
	for name, portal := range map[string]*query.Portal{"office": &w.office.Portal, "centre": &w.centre.Portal} {
		if _, r, err := portal.File(t.Context(), w.who, w.code, result); err == nil {
			r.Close()
			t.Errorf("the %s gives the result", name)
		}
	}
}

func TestTheCopyFollowsARestore(t *testing.T) {
	for name, want := range map[directory.OfficeCode]int{ot.Commune: 0, ot.Island: 1} {
		t.Run(string(name), func(t *testing.T) {
			w := newCopyWorld(t)
			n, backup := w.Offices[name], t.TempDir()
			n.Close()
			ot.Must(t, os.CopyFS(backup, os.DirFS(n.Dir)))
			ot.Must(t, os.Chmod(backup+"/store/store.key", 0o600))
			n.Open(name)
			w.ask(ot.NoForm)
			w.switchOff()

			n.Close()
			ot.Must(t, os.RemoveAll(n.Dir), os.Rename(backup, n.Dir))
			n.Open(name)
			w.switchOff()
			if got := len(w.shown().Ask.Wants); got != want {
				t.Errorf("requested items = %d, want %d", got, want)
			}
		})
	}
}

func TestASuccessorTakesTheCopyOver(t *testing.T) {
	for name, before := range map[string]func(*copyWorld){"open": (*copyWorld).switchOff, "ended": (*copyWorld).finish} {
		t.Run(name, func(t *testing.T) {
			w := newCopyWorld(t)
			before(w)
			w.Cut[ot.Commune] = false
			w.Merge(ot.Commune, ot.Successor)
			w.switchOff()
			if w.isCopied() {
				t.Error("the closed office's copy stays")
			}

			w.office = w.Offices[ot.Successor]
			w.switchOff()
			if got := w.shown().Source; got != query.FromCentre {
				t.Errorf("source = %s, want the centre", got)
			}
		})
	}
}

// asked lets the office call the centre, and returns about how many dossiers the centre has asked.
func (w *copyWorld) asked() (n int) {
	w.Line = func(q peer.Question) (time.Duration, error) {
		if q.After == "copy/snapshot" {
			n++
		}
		return 0, nil
	}
	w.Cut[w.office.Code] = false
	ot.Must(w.T, w.office.Portal.Copies.Update(w.T.Context()))
	w.Cut[w.office.Code] = true
	w.Line = nil
	return n
}

func (w *copyWorld) passNight() { w.Now = w.Now.AddDate(0, 0, 1) }

func TestTheCentreAsksOnlyAboutOpenDossiersEachDay(t *testing.T) {
	const open = 35 // more than one call compares
	w := newCopyWorld(t)
	w.finish()
	w.Cut[ot.Commune] = false
	for i := range open {
		submitted := w.Submit(ot.Commune, w.Citizen(fmt.Sprint("citizen", i)))
		ot.MustOf(w.office.Acts.Accept(t.Context(), w.Officer(ot.Commune), submitted, fmt.Sprint("a", i)))
	}
	w.switchOff()

	w.passNight()
	if got := w.asked(); got != open {
		t.Errorf("dossiers asked about after a night = %d, want %d", got, open)
	}
	if got := w.asked(); got != 0 {
		t.Errorf("dossiers asked about again on that day = %d, want 0", got)
	}
}

func TestAnEndedDossierCausesNoQuestion(t *testing.T) {
	w := newCopyWorld(t)
	w.finish()

	restart := func(n *ot.Node) { n.Close(); n.Open(n.Code) }
	for name, happen := range map[string]func(){
		"a night":              w.passNight,
		"the office's restart": func() { restart(w.office) },
		"the centre's restart": func() { restart(w.centre) },
		"another office":       func() { w.Enrol(ot.Successor) },
		"another bank account": func() { w.setAccount("0123456789") },
	} {
		happen()
		if got := w.asked(); got != 0 {
			t.Errorf("questions after %s = %d, want 0", name, got)
		}
	}
	if w.shown().Source != query.FromCentre {
		t.Error("the copy is not shown")
	}
}

func TestAStoppedDossierCausesNoQuestion(t *testing.T) {
	w := newCopyWorld(t, directory.Fee{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000})
	ot.Must(t, w.office.Acts.Stop(t.Context(), w.Officer(ot.Commune), w.chain, dossier.Withdrawn, "", "stop"))
	w.switchOff()

	w.passNight()
	if got := w.asked(); got != 0 {
		t.Errorf("questions after a night = %d, want 0", got)
	}
}

// A successor gets a slip's secret apart from its chain. A reopened office may learn late what it has handed over.
func TestEndedDossiersAreComparedDailyAfterAMergerAndItsUndo(t *testing.T) {
	for name, reform := range map[string]func(*copyWorld){
		"successor": func(w *copyWorld) {
			w.Merge(ot.Commune, ot.Successor)
			w.office = w.Offices[ot.Successor]
		},
		"reopened": func(w *copyWorld) {
			w.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
			w.Reopen(ot.Commune, w.Now)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newCopyWorld(t)
			w.finish()
			w.Cut[ot.Commune] = false
			reform(w)
			w.switchOff()

			w.passNight()
			if got := w.asked(); got != 1 {
				t.Errorf("questions after a night = %d, want 1", got)
			}
		})
	}
}

func (w *copyWorld) setAccount(number string) {
	account := vietqr.Account{Bank: "970436", Number: number, Holder: "UBND"}
	ot.Must(w.T, w.office.Till.SetFeeAccount(w.T.Context(), w.Admin(ot.Commune), account))
}

func TestAnOwedFeeFollowsTheBankAccount(t *testing.T) {
	w := newCopyWorld(t, directory.Fee{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000})
	for _, number := range []string{"0123456789", "9876543210"} {
		w.setAccount(number)
		w.switchOff()
		if got := w.shown().FeeAccount; got == nil || got.Number != number {
			t.Errorf("account = %v, want %s", got, number)
		}
	}
}

func TestTheCopyOfAnEndedDossierFollowsARecall(t *testing.T) {
	w := newCopyWorld(t)
	w.finish()
	w.passNight()
	w.switchOff()

	w.Cut[ot.Commune] = false
	w.Recalls(w.state().Children[0].ID)
	w.switchOff()
	if w.shown().Results[0].Amended.IsZero() {
		t.Error("the recalled result is shown as valid")
	}
}

// Recalls come back from the directory without an event.
func TestAllCopiesAreComparedAfterALossAndOnceItsDepositsAreBack(t *testing.T) {
	w := newCopyWorld(t)
	w.finish()

	w.office.DiskImage()()
	if got := w.asked(); got != 1 {
		t.Errorf("questions after the loss = %d, want 1", got)
	}

	w.Cut[ot.Commune] = false
	w.Report()
	if got := w.asked(); got != 1 {
		t.Errorf("questions once the deposits are back = %d, want 1", got)
	}

	w.passNight()
	if got := w.asked(); got != 0 {
		t.Errorf("questions on the next day = %d, want 0", got)
	}
}

func TestAnEndedDossierThatIsHandedOverLateLeavesNoCopy(t *testing.T) {
	w := newCopyWorld(t)
	w.finish()
	w.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	w.asked()
	if !w.isCopied() {
		t.Fatal("the copy is gone before the hand-over")
	}

	w.Cut[ot.Commune] = false
	w.HandOver(ot.Commune, ot.Successor)
	w.FinishHandOvers()
	w.passNight()
	w.switchOff()
	if w.isCopied() {
		t.Error("the closed office's copy stays")
	}
}

func TestTheCopyExpires(t *testing.T) {
	w := newCopyWorld(t)
	w.finish()
	ended := w.Now
	for _, days := range []int{89, 91} {
		w.Now = ended.AddDate(0, 0, days)
		ot.Must(t, w.centre.Portal.Copies.Expire(t.Context()))
		if got := w.isCopied(); got != (days < 90) {
			t.Errorf("copied after %d days: %v", days, got)
		}
	}
	if !ot.MustOf(w.centre.Eraser.Standing()).Rewritten {
		t.Error("an expired copy asks for a rewrite")
	}
}

func TestTheCopyIsDestroyedWithItsDossier(t *testing.T) {
	for _, first := range []string{"certificate", "update"} { // which reaches the centre
		t.Run(first, func(t *testing.T) {
			w := newCopyWorld(t)
			w.finish()
			w.shown()

			w.Cut[ot.Commune] = false
			ot.MustOf(w.office.Eraser.Destroy(t.Context(), erasure.Decision{Number: "1"}, []digest.Digest{w.chain}, nil))
			w.office.Erase()
			if first == "update" {
				w.Now = w.Now.AddDate(0, 0, 1)
				w.switchOff()
				equal(t, "copied after the update", w.isCopied(), false)
			}

			w.centre.Erase()
			if bytes.Contains(w.centre.Remains(), []byte(w.chain.String())) {
				t.Error("rows of the copy remain")
			}
		})
	}
}

func TestASessionWithoutAVoucherGetsNoCopy(t *testing.T) {
	w := newCopyWorld(t)
	w.switchOff()

	for _, local := range []bool{false, true} {
		w.who.Local = local
		if _, found := w.centre.Portal.Copies.Find(w.who, string(w.office.Code), w.code); found == local {
			t.Errorf("local = %v: found = %v", local, found)
		}
	}
}

func TestTheCentrePrintsEachLetterFromItsWords(t *testing.T) {
	w := newCopyWorld(t)
	w.ask(ot.NoForm)
	ot.Must(t, w.office.Acts.Stop(t.Context(), w.Officer(ot.Commune), w.chain, dossier.Withdrawn, "", "stop"))
	w.switchOff()
	for _, n := range []*ot.Node{w.office, w.centre} {
		if bytes.Contains(n.Remains(), []byte("%PDF-")) {
			t.Errorf("%s stores a PDF that nobody has asked for", n.Code)
		}
	}

	for _, kind := range []letter.Kind{letter.Receipt, letter.Ask, letter.Withdraw, letter.Stop} {
		for _, paper := range []layout.Paper{layout.A4, layout.Roll} {
			w.comparePrints(letter.Which{Kind: kind}, paper)
		}
	}
}

// comparePrints holds the centre's print of a letter against the office's.
func (w *copyWorld) comparePrints(which letter.Which, paper layout.Paper) {
	own := ot.MustOf(w.office.Press.Mine(w.T.Context(), w.who, w.code, which, paper))
	copied := ot.MustOf(w.centre.Press.Mine(w.T.Context(), w.who, w.code, which, paper))

	ownPages, _, _ := bytes.Cut(own.Bytes, []byte("%motcua-seal"))
	copiedPages, _, _ := bytes.Cut(copied.Bytes, []byte("%motcua-permit"))
	if !bytes.Equal(ownPages, copiedPages) {
		w.T.Errorf("%s on %s: the centre's print differs from the office's in more than its seal", which.Kind, paper)
	}

	keys := signedqr.Keys{All: []signedqr.Key{w.stampKey(w.office), w.stampKey(w.centre)}}
	report := ot.MustOf(keys.Examine(copied.Bytes))
	if report.Verdict != signedqr.Genuine || report.Office != w.office.Code {
		w.T.Errorf("%s on %s: %s by %s, want genuine by the office", which.Kind, paper, report.Verdict, report.Office)
	}
}

func (w *copyWorld) stampKey(n *ot.Node) signedqr.Key {
	node := directory.Node{Office: n.Code, Identity: machinekey.Public{Sign: n.Key().Public().Bytes()}}
	return signedqr.KeysOf(&edition.Edition{Nodes: []directory.Node{node}}).All[0]
}

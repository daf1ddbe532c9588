package casework_test

import (
	"bytes"
	"fmt"
	"io"
	"path"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
)

func byAdapter(s *national.Settings) { s.URL, s.PushSecret = s.URL+nationmock.AdapterPath, s.Secret }

func byFront(s *national.Settings) {
	s.URL, s.Front.Steps, s.PushSecret, s.Secret = s.URL+nationmock.FrontPath, nationmock.FrontSteps, s.Secret, ""
}

func onBothRoads(t *testing.T, test func(*testing.T, *world)) {
	t.Run("adapter", func(t *testing.T) { test(t, worldWith(t, byAdapter)) })
	t.Run("front", func(t *testing.T) { test(t, worldWith(t, byFront)) })
}

// filedOnline returns the code of a dossier that was filed at the island, and that the commune has accepted.
func (w *world) filedOnline(who env.Citizen) string {
	alias := w.Submit(ot.Island, who)
	w.Carry()
	code, err := w.commune.Acts.Accept(w.T.Context(), w.officer, alias, "")
	ot.Must(w.T, err)
	return code
}

// fetch is the nation at an address that it was given.
func (w *world) fetch(address string) (io.Reader, error) {
	_, r, err := w.bridge.Result(w.T.Context(), path.Base(path.Dir(address)), path.Base(address))
	return r, err
}

func (w *world) refuses(what, address string) {
	w.T.Helper()
	_, err := w.fetch(address)
	equal(w.T, what, directory.CodeOf(err), directory.NotFound)
}

func TestADossierGoesOutWithTheNationsCodes(t *testing.T) {
	onBothRoads(t, func(t *testing.T, w *world) {
		ctx, who := t.Context(), w.Citizen("hai")
		who.Proofs.Identity = directory.ByNational
		ot.Must(t, w.Offices[ot.Island].TechIDs.Keep(ctx, who.Account, "tech-1"))
		code := w.filedOnline(who)
		h := w.shows(code, national.Accepted)
		equal(t, "account, proof, place", fmt.Sprint(h.Identity, " ", h.Verified, h.Place), "tech-1 12")
		equal(t, "the paper's code", h.Papers[0].Requirement, "TP-G00.000001")

		chain, district := w.commune.ChainOf(code), w.Offices[ot.District]
		w.officer.Name = strings.Repeat("Nguyễn ", 9)
		ot.Must(t, w.commune.Acts.FinishStep(ctx, w.officer, chain, "", ""),
			w.commune.Acts.Forward(ctx, w.officer, chain, "", ""))
		w.Carry()
		kid, result := dossier.ChildID(chain, 0), blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(ot.PDF)}
		ot.Must(t, district.Acts.Receive(ctx, w.leader, kid, ""),
			district.Acts.Decide(ctx, w.leader, kid, dossier.Approved, "", &result, ""),
			district.Acts.Report(ctx, w.leader, kid, "", ""))
		h = w.shows(code, national.Done)
		equal(t, "the result's code", h.Results[0].Code, "KQ.G00.001776")
		equal(t, "steps, each once", len(h.Steps), 4)
		equal(t, "a long name", len([]rune(h.Steps[1].By)), 50)

		h = w.shows(w.receive(ot.Commune).Code, national.Accepted)
		equal(t, "from a counter", fmt.Sprint(h.Identity, h.Verified, h.Numbers), "0[{1 056190000001}]")
	})
}

func TestAnAddressIsForOnePaperAndEnds(t *testing.T) {
	w := worldWith(t, func(s *national.Settings) { s.AddressDays = 3 })
	_, code, held, _ := w.UnderWay()
	other := w.receive(ot.Commune).Code
	address := w.shows(code, national.Processing).Papers[0].URL
	fetches := func() int {
		tree, _ := w.commune.Ledger.ReadTree("test", held.State.Chain)
		return strings.Count(fmt.Sprint(tree.Looks), " file ")
	}
	before := fetches()
	r, err := w.fetch(address)
	ot.Must(t, err)
	b, err := io.ReadAll(iotest.HalfReader(r))
	equal(t, "its bytes", err == nil && int64(len(b)) == held.State.Papers()[0].Size, true)
	equal(t, "looks", fetches(), before+1)

	ends, mac, _ := strings.Cut(path.Base(address), "-")
	w.refuses("with another dossier", other+"/"+path.Base(address))
	w.refuses("with a later end", code+"/9"+ends+"-"+mac)
	w.refuses("without its end", code+"/"+mac)
	w.Now = w.Now.Add(3*24*time.Hour + time.Second)
	w.agree() // the daily comparison does not renew it
	w.refuses("after three days", w.nation.Dossiers()[code].Papers[0].URL)

	ot.Must(t, w.commune.Acts.Extend(t.Context(), w.officer, held.State.Chain, "2027-01-15", "Chờ xác minh", ""))
	_, err = w.fetch(w.shows(code, national.Processing).Papers[0].URL)
	ot.Must(t, err)
}

func TestAFrontThatHasLostADossierGetsItsStepsAgain(t *testing.T) {
	w := worldWith(t, byFront)
	s := w.receive(ot.Commune)
	w.agree()
	ot.Must(t, w.nation.Spoil(s.Code, ""), w.commune.Acts.FinishStep(t.Context(), w.officer, s.Chain, "", ""))
	equal(t, "steps", len(w.shows(s.Code, national.Processing).Steps), 2)
	ot.Must(t, w.nation.Spoil(s.Code, national.Stopped), w.bridge.Mend(t.Context(), ""))
	equal(t, "steps after a mend", len(w.shows(s.Code, national.Processing).Steps), 2)
}

func TestAFrontWithoutACatalogueStillTakesDossiers(t *testing.T) {
	w := worldWith(t, func(s *national.Settings) {
		byFront(s)
		s.Front.Catalogue, s.Front.Procedure = national.None, national.None
	})
	equal(t, "the province's own field", w.shows(w.receive(ot.Commune).Code, national.Accepted).Field, "social")
}

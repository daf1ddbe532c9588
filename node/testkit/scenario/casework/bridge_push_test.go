package casework_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
)

// promotion is under the test province's procedure, of which two communes are in charge.
func promotion() nationmock.Promotion {
	return nationmock.Promotion{
		Procedure: procedure, Trader: "Doanh nghiệp thử", TaxCode: "4200000000", Programme: "Giảm giá", Notice: ot.PDF,
	}
}

func (w *world) onlyTheCommuneIsInCharge() {
	w.bridge.InCharge = func(_ directory.Procedure, o directory.OfficeCode) bool { return o == ot.Commune }
}

func (w *world) pushes(p nationmock.Promotion, want int) string {
	w.T.Helper()
	code, reply, err := w.nation.PushPromotion(w.T.Context(), p)
	ot.Must(w.T, err)
	equal(w.T, "the answer "+reply.Message, reply.Code, want)
	return code
}

// answers returns a check of the answer to a push.
func (w *world) answers(want int) func(nationmock.Reply, error) {
	return func(reply nationmock.Reply, err error) {
		w.T.Helper()
		ot.Must(w.T, err)
		equal(w.T, "the answer "+reply.Message, reply.Code, want)
	}
}

func (w *world) status(code string) nationmock.Status {
	w.T.Helper()
	w.agree()
	all := w.nation.Statuses(code)
	if len(all) == 0 {
		w.T.Fatalf("no status of %s", code)
	}
	return all[len(all)-1]
}

func TestAPushedFilingIsOneDossierAndIsAnsweredWithItsStatus(t *testing.T) {
	onBothRoads(t, func(t *testing.T, w *world) {
		ctx, p := t.Context(), promotion()
		w.onlyTheCommuneIsInCharge()
		w.nation.SetFaults(nationmock.Doubled)
		p.Code = w.pushes(p, national.Taken)
		w.pushes(p, national.Repeated)
		w.nation.SetFaults()
		w.agree()
		chain, alias := w.commune.Only(ledger.BucketNew).Chain, w.commune.Branch.FiledAs(p.Code)
		v, err := w.commune.Desk.Submission(ctx, w.officer, alias)
		equal(t, "its notice is here", err == nil && v.Papers[0].Here && v.Papers[0].Requirement == "form", true)
		equal(t, "statuses before the office has acted", len(w.nation.Statuses(p.Code)), 0)

		code, err := w.commune.Acts.Accept(ctx, w.officer, alias, "")
		ot.Must(t, err)
		s := w.status(p.Code)
		equal(t, "accepted", s.State+" "+s.OwnCode, "2 "+code)
		equal(t, "the trader's account", s.TechID == nationmock.TechID(p.TaxCode), !w.settings.ByFront())
		ot.Must(t, w.commune.Acts.Ask(ctx, w.officer, chain, ot.Demand(ot.NoForm), ""))
		equal(t, "asked", w.status(p.Code).State, "5")
		says(t, w.status(p.Code).Words, ot.NoForm.Reason)

		p.Notice = append(slices.Clone(ot.PDF), "% sửa\n"...)
		w.pushes(p, national.Taken)
		w.pushes(p, national.Repeated)
		equal(t, "after the supplement", w.status(p.Code).State, "2")
		told := len(w.nation.Statuses(p.Code))
		w.Now = w.Now.Add(25 * time.Hour)
		w.agree()
		equal(t, "statuses after a day", len(w.nation.Statuses(p.Code)), told)

		w.giveRole(ot.Island)
		w.agree()
		w.pushes(p, national.Repeated)
		ot.Must(t, w.commune.Acts.Stop(ctx, w.officer, chain, dossier.Withdrawn, "Xin rút", ""))
		says(t, w.status(p.Code).Words, "rút hồ sơ")
		equal(t, "rows, and dossiers by DongBoHoSoMC", fmt.Sprint(len(w.commune.Rows()), len(w.nation.Dossiers())), "1 0")
	})
}

func TestAPushThatComesTwiceAtOnceIsTakenOnce(t *testing.T) {
	w, p := worldWith(t, byAdapter), promotion()
	w.onlyTheCommuneIsInCharge()
	p.Code = "G02.000-261125-0001"
	var all sync.WaitGroup
	codes := make([]int, 4)
	for i := range codes {
		all.Go(func() {
			_, reply, _ := w.nation.PushPromotion(t.Context(), p)
			codes[i] = reply.Code
		})
	}
	all.Wait()
	slices.Sort(codes)
	equal(t, "answers", fmt.Sprint(codes), "[0 1 1 1]")
}

func TestAPushThatCannotBePlacedOutlastsARestart(t *testing.T) {
	onBothRoads(t, func(t *testing.T, w *world) {
		ctx, p := t.Context(), promotion()
		undecided := w.pushes(p, national.Taken)
		p.Procedure = "9.999999"
		unknown := w.pushes(p, national.Taken)
		w.Offices[ot.District].Close()
		w.Offices[ot.District].Open(ot.District)
		w.giveRole(ot.District)
		strays := w.pass(1).Strays
		equal(t, "strays", len(strays), 2)
		for _, s := range strays {
			if s.Code == undecided {
				says(t, s.Words(i18n.EN), "names no office")
				ot.Must(t, w.bridge.Assign(ctx, w.leader, s.ID, string(ot.Commune)))
			} else {
				ot.Must(t, w.bridge.Settle(ctx, w.leader, s.ID, "Tỉnh không có thủ tục này"))
			}
		}
		s := w.status(unknown)
		says(t, s.Words, "Tỉnh không có thủ tục này")
		equal(t, "a refusal", s.State, map[bool]string{true: "11", false: "5"}[w.settings.ByFront()])
		v, err := w.commune.Desk.Submission(ctx, w.officer, w.commune.Branch.FiledAs(undecided))
		equal(t, "its notice is here", err == nil && v.Papers[0].Here, true)
		p.Code, p.Programme = unknown, "Khác"
		w.pushes(p, national.Faulty)
	})
}

func TestAPushWithAFileThatIsNoPaperIsRefusedWhole(t *testing.T) {
	w, p := worldWith(t, byAdapter), promotion()
	w.onlyTheCommuneIsInCharge()
	p.Annexes = [][]byte{[]byte("text")}
	code, reply, err := w.nation.PushPromotion(t.Context(), p)
	says(t, fmt.Sprint(reply, err), "{-1 Không nhận được tệp phu-luc-1.pdf")
	p.Code, p.Annexes = code, [][]byte{ot.PDF}
	w.pushes(p, national.Taken)
}

func TestTheFileOfAChangeIsFetchedOnlyByTheRoad(t *testing.T) {
	onBothRoads(t, func(t *testing.T, w *world) {
		w.onlyTheCommuneIsInCharge()
		code, reply, err := w.nation.PushChange(t.Context(), "http://127.0.0.1", promotion())
		w.answers(national.Taken)(reply, err)
		w.agree()
		v, err := w.commune.Desk.Submission(t.Context(), w.officer, w.commune.Branch.FiledAs(code))
		equal(t, "its file is here", err == nil && v.Papers[0].Here, true)
	})
	w := worldWith(t, byAdapter) // its transport would serve any host from the mock
	w.onlyTheCommuneIsInCharge()
	_, reply, err := w.nation.PushChange(t.Context(), "https://files.example.vn", promotion())
	w.answers(national.Taken)(reply, err)
	says(t, w.pass(2).Strays[0].Words(i18n.EN), "not among --file-hosts")
}

func (w *world) taxes(at directory.OfficeCode, chain digest.Digest) string {
	w.T.Helper()
	news, err := w.Offices[at].Branch.Taxes(chain)
	ot.Must(w.T, err)
	return sums(news)
}

func sums(news []bridge.TaxNews) string {
	var out []string
	for _, n := range news {
		for _, l := range n.Lines {
			out = append(out, fmt.Sprint(l.Amount, l.Paid))
		}
	}
	return strings.Join(out, ", ")
}

func TestLandTaxReachesEveryOfficeOfItsDossierOnce(t *testing.T) {
	w, ctx := worldWith(t, byAdapter), t.Context()
	_, code, held, _ := w.UnderWay() // filed at the island, with the commune, decided by the district
	chain := held.State.Chain
	w.agree()
	w.nation.SetFaults(nationmock.Doubled)
	tax := nationmock.Tax{Dossier: " " + strings.ToLower(code), Number: "TB01", Amount: 500}
	w.answers(national.Taken)(w.nation.PushTaxNotices(ctx, tax, tax)) // two plots
	w.answers(national.Repeated)(w.nation.PushTaxNotices(ctx, tax, tax))
	w.giveRole(ot.Island) // which has not seen it
	w.agree()
	w.answers(national.Taken)(w.nation.PushTaxNotices(ctx, tax, tax))
	tax.Amount = 1000
	w.answers(national.Taken)(w.nation.PushTaxPayment(ctx, tax))
	w.agree()
	for _, at := range []directory.OfficeCode{ot.Commune, ot.District, ot.Island} {
		equal(t, "at "+string(at), w.taxes(at, chain), "500 false, 500 false, 1000 true")
	}

	w.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	w.HandOver(ot.Commune, ot.Successor)
	w.commune.Branch.HandOver(ctx)
	w.Carry()
	equal(t, "at the successor", w.taxes(ot.Successor, chain), "500 false, 500 false, 1000 true")
}

func TestLandTaxWaitsForAnOfficeThatIsCutOff(t *testing.T) {
	w, ctx := worldWith(t, byAdapter), t.Context()
	known := w.receive(ot.Island)
	w.agree()
	w.Cut[ot.Commune] = true
	s := w.receive(ot.Commune)
	reply, err := w.nation.PushTaxNotices(ctx,
		nationmock.Tax{Dossier: s.Code, Number: "TB01", Amount: 5}, nationmock.Tax{Dossier: known.Code, Number: "TB02"})
	says(t, fmt.Sprint(reply, err), "{-1 "+s.Code+" không tồn tại")
	stray := w.pass(1).Strays[0]
	equal(t, "the stray", stray.KindWords(i18n.EN), "A notice or payment of land tax")
	equal(t, "it can be given to an office", stray.Assignable(), false)
	w.Now, w.Cut[ot.Commune] = w.Now.Add(72*time.Hour), false
	w.agree()
	equal(t, "after three days", w.taxes(ot.Commune, s.Chain), "5 false")
}

func TestLandTaxIsToldOnlyToWhomItConcerns(t *testing.T) {
	w, ctx := worldWith(t, byAdapter), t.Context()
	who := w.Citizen("hai")
	code := w.filedOnline(who)
	chain, third := w.commune.ChainOf(code), w.Offices[ot.District]
	w.agree()
	w.answers(national.Taken)(w.nation.PushTaxNotices(ctx, nationmock.Tax{Dossier: code, Number: "TB01", Amount: 5}))
	w.agree()
	equal(t, "at an office without a part", w.taxes(ot.District, chain), "")
	_, err := peer.Call[[]bridge.TaxNews](ctx, &third.Asker, string(ot.Commune), "national/taxes-of", chain)
	equal(t, "before the applicant has looked", directory.CodeOf(err), directory.Denied)
	w.Report()
	_, err = third.Portal.MyDossier(w.As(who), who, code)
	news, errNews := third.Branch.TaxesAt(w.As(who), string(ot.Commune), chain)
	ot.Must(t, err, errNews)
	equal(t, "for the applicant", sums(news), "5 false")

	forged := append([]byte{0xa2, 1, 0x58, 32}, append(chain[:], 2, 0x80)...)
	_, err = w.commune.Arrivals.Topics["national/taxes"](ctx, string(ot.Island), forged)
	equal(t, "from another office than the bridge", directory.CodeOf(err), directory.Denied)
}

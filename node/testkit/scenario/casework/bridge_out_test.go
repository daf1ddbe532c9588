package casework_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"slices"
	"testing"
	"testing/iotest"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/outage"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/store/blob"
	"motcua/node/store/peer"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
)

func TestStatesAndResultsReachTheNation(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	_, code, held, asked := w.UnderWay()
	equal(t, "the nation's field", w.shows(code, national.Processing).Field, "G00-LV01")
	district, file := w.Offices[ot.District], append(slices.Clone(ot.PDF), bytes.Repeat([]byte("%\n"), 200_000)...)
	result := blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(file)}
	ot.Must(t, district.Acts.Receive(ctx, w.leader, asked.ID, ""),
		district.Acts.Decide(ctx, w.leader, asked.ID, dossier.Approved, "", &result, ""),
		district.Acts.Report(ctx, w.leader, asked.ID, "", ""))
	_, r, err := w.bridge.Result(ctx, code, path.Base(w.shows(code, national.Done).Results[0].URL))
	ot.Must(t, err, iotest.TestReader(r, file))
	_, _, err = w.bridge.Result(ctx, code, "another")
	equal(t, "with another token", directory.CodeOf(err), directory.NotFound)

	ot.Must(t, w.commune.Acts.Return(ctx, w.officer, held.State.Chain, dossier.AtDesk, ""))
	var states []national.State
	for _, s := range w.shows(code, national.Returned).Steps {
		states = append(states, s.State)
	}
	says(t, states, "[2 4 4 9 10]")
	equal(t, "dossiers, though three offices hold the chain", len(w.nation.Dossiers()), 1)
	tree, _ := w.commune.Ledger.ReadTree("test", held.State.Chain)
	through := district.Ref(string(ot.District), district.Today()).Name.VI
	says(t, tree.Looks, "Cổng Dịch vụ công quốc gia, qua "+through)

	w.giveRole(ot.Island)
	w.bridge.Portal = "https://island.example"
	address := w.shows(code, national.Returned).Results[0].URL
	says(t, address, w.bridge.Portal)
	w.Recalls(asked.ID)
	_, _, err = w.bridge.Result(ctx, code, path.Base(address))
	equal(t, "after the recall", directory.CodeOf(err), directory.NotFound)
	equal(t, "results after the recall", len(w.shows(code, national.Returned).Results), 0)
	ot.Must(t, w.commune.Endings.Reopen(ctx, w.officer, held.State.Chain, asked.First, "Cấp nhầm", ""))
	equal(t, "the return of a reopened dossier", w.shows(code, national.Processing).Returned, "")
}

func TestADarkDayWithEveryFaultAndARestart(t *testing.T) {
	t.Run("with a mailbox", func(t *testing.T) { darkDay(t, newWorld(t)) })
	onBothRoads(t, darkDay)
}

func darkDay(t *testing.T, w *world) {
	faults := nationmock.BadDay()[1:] // but for the one that takes real time
	before := w.receive(ot.Commune)
	w.agree()
	w.nation.SetFaults(faults...)
	w.nation.Darken(24 * time.Hour)
	ot.Must(t, w.nation.Spoil(before.Code, "")) // it comes back from an old backup
	want := map[string]national.State{before.Code: national.Accepted}
	for range 30 {
		s := w.receive(ot.Commune)
		ot.Must(t, w.commune.Acts.Stop(t.Context(), w.officer, s.Chain, dossier.Withdrawn, "Xin rút", ""))
		want[s.Code] = national.Withdrawn
	}
	want[w.receive(ot.Island).Code] = national.Processing
	w.pass(1)
	equal(t, "outages after a moment's silence", len(w.outages(ot.Island)), 0)
	equal(t, "differences", w.pass(3).Count, 31)
	w.Offices[ot.District].Close()
	w.Offices[ot.District].Open(ot.District)
	w.giveRole(ot.District)
	equal(t, "differences after the restart", w.pass(4).Count, 31)
	equal(t, "the end while it lasts", w.outages(ot.Island)[0].To, 0)

	w.Now = w.Now.Add(24 * time.Hour)
	w.agree()
	got := map[string]national.State{}
	for code, h := range w.nation.Dossiers() {
		got[code] = h.State
	}
	equal(t, "states", fmt.Sprint(got), fmt.Sprint(want))
	all := w.outages(ot.Island)
	equal(t, "outages", len(all), 1)
	equal(t, "its hours", (all[0].To-all[0].From)/3600_000, 24)
}

// lateOnce fails the first call with steps, and keeps it for later.
type lateOnce struct {
	*world
	body []byte
}

func (l *lateOnce) RoundTrip(r *http.Request) (*http.Response, error) {
	b, _ := io.ReadAll(r.Body)
	if r.Body = io.NopCloser(bytes.NewReader(b)); l.body == nil && bytes.Contains(b, []byte("CapNhatTienDoHoSoMC")) {
		l.body = b
		return nil, os.ErrDeadlineExceeded
	}
	return l.world.RoundTrip(r)
}

func TestACallThatTakesEffectLateIsUndone(t *testing.T) {
	w := newWorld(t)
	late, c := &lateOnce{world: w}, national.NewClient(national.Settings{Secret: w.secret, Unit: "H32", Mailbox: "on"})
	c.HTTP.Transport = late
	w.bridge.Connect(c, time.Hour)
	s := w.receive(ot.Commune)
	w.pass(1)
	ot.Must(t, w.commune.Acts.FinishStep(t.Context(), w.officer, s.Chain, "", ""))
	w.shows(s.Code, national.Processing)
	w.RoundTrip(httptest.NewRequest("POST", national.IntegrationPath, bytes.NewReader(late.body)))
	equal(t, "set back", w.nation.Dossiers()[s.Code].State, national.Accepted)
	w.pass(10)
	w.shows(s.Code, national.Processing)
}

func TestDifferencesAreNamedAndMended(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	s := w.receive(ot.Commune)
	w.agree()
	ot.Must(t, w.nation.Spoil(s.Code, national.Stopped), w.commune.Branch.Mend(ctx, w.officer))
	says(t, w.agree().Mended[0].Words(i18n.EN), "State: “Accepted” in the province, “Stopped” at the Portal.")
	ot.Must(t, w.nation.Spoil(s.Code, ""))
	w.Now = w.Now.Add(25 * time.Hour)
	equal(t, "steps after the daily comparison", len(w.shows(s.Code, national.Accepted).Steps), 1)

	w.nation.SetFaults(nationmock.Renamed)
	s = w.receive(ot.Commune)
	w.nation.Ministry(string(ot.Commune), national.Dossier{Applicant: "Người nộp thử", State: national.Done})
	d := w.pass(4)
	says(t, d.Dossiers[0].FaultWords(i18n.EN), "NgayHenTraKetQua")
	says(t, d.Strays[0].Words(i18n.EN), "cannot be read: NgayHenTra.")
	stuck, _ := w.bridge.Stuck(w.leader)
	equal(t, "on the leader's first page", stuck, 2)
	d, err := w.Offices[ot.Island].Branch.Differences(ctx, w.Officer(ot.Island), 0)
	equal(t, "what another office sees", fmt.Sprint(d.Count, d.Mended, err), "0 [] <nil>")
	equal(t, "by a stranger", directory.CodeOf(w.bridge.Rename(ctx, w.officer, "Aa", "Bb")), directory.Denied)
	says(t, w.bridge.Rename(ctx, w.leader, "NgayHenTra", "NgayTra"), "another field")
	ot.Must(t, w.bridge.Rename(ctx, w.leader, "NgayHenTra", "NgayHenTraKetQua"))
	equal(t, "due", w.shows(s.Code, national.Accepted).Due.Millis(), s.Due*1000)

	w.Cut[ot.Island] = true
	w.Procedures = []directory.Procedure{{Code: "1.000001", Name: directory.Text{VI: "Chỉ tỉnh có"}}}
	d = w.pass(1)
	says(t, d.Unheard, string(ot.Island))
	says(t, d.Catalogue, "1.000001")
}

func TestANationThatListsNoStepsGetsEachOnce(t *testing.T) {
	w := newWorld(t)
	w.nation.SetFaults(nationmock.Brief)
	s := w.receive(ot.Commune)
	w.agree()
	ot.Must(t, w.commune.Acts.Extend(t.Context(), w.officer, s.Chain, "2026-12-15", "Chờ xác minh", ""))
	h := w.shows(s.Code, national.Accepted)
	says(t, h.Due, "20261215")
	equal(t, "steps", len(h.Steps), 2)
}

func TestAWrongSecretIsNoOutageAndADeclaredOneReachesAll(t *testing.T) {
	w := newWorld(t)
	ot.Must(t, os.WriteFile(w.secret, []byte("old"), 0o600))
	w.nation.Darken(0)
	says(t, w.pass(6).Fault, "sign-in refused")
	for _, system := range []string{outage.National, "Máy in của huyện"} {
		_, err := w.Offices[ot.District].Outages.Declare(t.Context(), w.leader,
			outage.Outage{System: system, From: w.Now.UnixMilli()},
			&blob.Upload{Name: "tb.pdf", Body: bytes.NewReader(ot.PDF)})
		ot.Must(t, err)
	}
	ot.Must(t, os.WriteFile(w.secret, []byte(secret), 0o600))
	w.agree()
	all := w.outages(ot.Island)
	equal(t, "outages, end, head", fmt.Sprint(len(all), all[0].To, all[0].By), "1 0"+w.leader.Name)
}

func TestOnlyTheBridgeIsAnswered(t *testing.T) {
	w := newWorld(t)
	for _, topic := range []string{"national/visit2", "national/file"} {
		_, err := peer.Call[struct{}](t.Context(), &w.Offices[ot.Island].Asker, string(ot.Commune), topic, struct{}{})
		equal(t, topic, directory.CodeOf(err), directory.Denied)
	}
	for _, topic := range []string{"filing", "wish", "payment", "mirror", "legacy"} {
		_, err := w.commune.Arrivals.Topics["national/"+topic](t.Context(), string(ot.Island), []byte{0xa0})
		equal(t, topic, directory.CodeOf(err), directory.Denied)
	}
}

func TestARejectionIsNoResultAtTheNation(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	_, code, _, asked := w.UnderWay()
	w.Carry()
	acts := &w.Offices[ot.District].Acts
	ot.Must(t, acts.Receive(ctx, w.leader, asked.ID, ""),
		acts.Decide(ctx, w.leader, asked.ID, dossier.Rejected, "Chưa đủ tuổi", nil, ""),
		acts.Report(ctx, w.leader, asked.ID, "", ""))
	h := w.shows(code, national.Stopped)
	equal(t, "reason and end of work", fmt.Sprint(h.Note, h.Settled != ""), "Chưa đủ tuổitrue")
}

func TestAnothersDossierUnderTheSameCodeIsNotOverwritten(t *testing.T) {
	w := newWorld(t)
	s := w.receive(ot.Commune)
	w.nation.Ministry(string(ot.Commune),
		national.Dossier{Code: s.Code, Applicant: "Người khác", Accepted: "20261125070000", State: national.Done})
	d := w.pass(2)
	equal(t, "at the nation", w.nation.Dossiers()[s.Code].Applicant, "Người khác")
	says(t, d.Dossiers[0].Words(i18n.EN), "another dossier")
}

func TestWhatARestoredOfficeLacksIsADifference(t *testing.T) {
	w := newWorld(t)
	s := w.receive(ot.Commune)
	restore := w.commune.BackUp()
	finish := func() { ot.Must(t, w.commune.Acts.FinishStep(t.Context(), w.officer, s.Chain, "", "")) }
	finish()
	lost := w.receive(ot.Commune)
	w.agree()
	restore()
	equal(t, "strays", len(w.pass(2).Strays), 2)
	finish()
	d := w.pass(2)
	equal(t, "differences", d.Count, 1)
	says(t, d.Strays[0].Words(i18n.EN), "lacks dossier "+lost.Code)
}

type noCatalogue struct{ *world }

func (n noCatalogue) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Path == national.SharePath {
		r.URL.Path = "/nowhere"
	}
	return n.world.RoundTrip(r)
}

func TestACatalogueThatIsRefusedIsNoAgreement(t *testing.T) {
	w := newWorld(t)
	c := national.NewClient(national.Settings{Secret: w.secret, Unit: "H32", Mailbox: "on"})
	c.HTTP.Transport = noCatalogue{w}
	w.bridge.Connect(c, time.Hour)
	ot.Must(t, w.bridge.Mend(t.Context(), ""))
	says(t, w.pass(1).Fault, "LayDanhSachTTHC")
}

func TestAKeepersRecallReachesTheNation(t *testing.T) {
	for _, undone := range []bool{false, true} {
		w := newWorld(t)
		_, code, held := w.Returned()
		w.agree()
		w.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
		w.HandOver(ot.Commune, ot.Successor)
		equal(t, "results before", len(w.shows(code, national.Returned).Results), 1)
		if undone {
			w.Reopen(ot.Commune, w.Now)
		}
		w.Recalls(held.State.Children[0].ID)
		equal(t, "results after the recall", len(w.shows(code, national.Returned).Results), 0)
	}
}

package intake_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/integration/national/bridge"
	"motcua/node/integration/national/checkout"
	"motcua/node/integration/national/paygate"
	"motcua/node/store/peer"
	"motcua/node/testkit/mock/paymock"
	ot "motcua/node/testkit/officetest"
)

const (
	secret     = "s3cretOfTwentyLetters"
	resultPath = "/payment/dpnhankqthanhtoanhs"
)

// world has the district as its bridge. Dossiers cost 8,000 đồng at the commune, and are paid at the island's portal.
type world struct {
	*ot.Province
	platform *paymock.Platform
	client   *paygate.Client
	commune  *ot.Node
}

func newWorld(t *testing.T) *world {
	w := &world{Province: ot.NewProvince(t)}
	w.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	w.Annexes = []directory.Annex{{Name: bridge.Annex, Body: fmt.Appendf(nil, `{"bridge":%q}`, ot.District)}}
	w.commune = w.Offices[ot.Commune]
	w.platform = &paymock.Platform{Secret: secret, Now: func() time.Time { return w.Now }}
	file := filepath.Join(t.TempDir(), "secret")
	w.client = &paygate.Client{Transport: paymock.Direct{Handler: w.platform},
		InitURL: "http://127.0.0.1" + paymock.InitPath, QueryURL: "http://127.0.0.1" + paymock.QueryPath,
		BillURL: "http://127.0.0.1" + paymock.BillPath, Partner: paymock.Partner, Secret: file, LookupSecret: file}
	ot.Must(t, os.WriteFile(file, []byte(secret), 0o600))
	w.setAccount(vietqr.Account{Bank: "970436", Number: "0123456789", Holder: "UBND"})
	w.commune.SetUpReceipts()
	w.connect()
	return w
}

func (w *world) setAccount(a vietqr.Account) {
	ot.Must(w.T, w.commune.Till.SetFeeAccount(w.T.Context(), w.Admin(ot.Commune), a))
}

func (w *world) bridge() *checkout.Service { return &w.Offices[ot.District].Checkout }

func (w *world) connect() {
	w.bridge().Offices = func() []directory.OfficeCode { return slices.Sorted(maps.Keys(w.Offices)) }
	w.bridge().Connect(w.client)
}

func (w *world) receive() dossier.State {
	s, err := w.commune.Reception.Receive(w.T.Context(), w.Officer(ot.Commune), counter.Visit{
		Procedure: "1.001776", Intake: dossier.Intake{Channel: dossier.InPerson},
		Applicant: dossier.Applicant{Name: "Người nộp thử", Identity: "056190000001"},
	}, "")
	ot.Must(w.T, err)
	return s
}

func (w *world) try(s dossier.State) checkout.Start {
	return w.Offices[ot.Island].Checkout.Begin(w.T.Context(), ot.Commune, s.Code, s.Chain)
}

func (w *world) begin(s dossier.State) (address string) {
	w.T.Helper()
	start := w.try(s)
	if start.URL == "" {
		w.T.Fatalf("obstacle %d", start.Obstacle)
	}
	return start.URL
}

func (w *world) refuses(s dossier.State, want checkout.Obstacle) {
	w.T.Helper()
	if got := w.try(s); got != (checkout.Start{Obstacle: want}) {
		w.T.Errorf("%+v, want obstacle %d", got, want)
	}
}

// post calls the bridge as the platform does.
func (w *world) post(path string, body []byte, want string) {
	w.T.Helper()
	mux, answer := http.NewServeMux(), httptest.NewRecorder()
	w.bridge().Mount(mux)
	mux.ServeHTTP(answer, httptest.NewRequest(http.MethodPost, path, bytes.NewReader(body)))
	if !strings.Contains(answer.Body.String(), want) {
		w.T.Errorf("%s: %s, want %s", path, answer.Body, want)
	}
}

func (w *world) poll(after time.Duration) error {
	w.Now = w.Now.Add(after)
	_, err := w.bridge().Poll(w.T.Context())
	return err
}

// stands checks what is booked for a dossier, and what the commune's desk has listed.
func (w *world) stands(s dossier.State, booked, listed uint64) {
	w.T.Helper()
	w.Carry()
	ot.Must(w.T, w.commune.Credits.Turn(w.T.Context()))
	_, s, _ = w.commune.Ledger.ChainHere(s.Chain)
	if got := w.listed(ot.Commune); s.Bill.Received() != booked || got != listed {
		w.T.Fatalf("%d booked and %d listed, want %d and %d", s.Bill.Received(), got, booked, listed)
	}
}

func (w *world) listed(at directory.OfficeCode) (sum uint64) {
	open, err := w.Offices[at].Credits.Unbooked(w.Officer(at))
	ot.Must(w.T, err)
	for _, c := range open {
		sum += c.Rest()
	}
	return sum
}

func (w *world) status() checkout.Status {
	s, err := w.bridge().Status()
	ot.Must(w.T, err)
	return s
}

func TestMoneyIsBookedOnceWhicheverTellsItFirst(t *testing.T) {
	w := newWorld(t)
	for _, ways := range []string{"query", "post", "query post post", "post query post"} {
		s := w.receive()
		address := w.begin(s)
		ot.Must(t, w.poll(time.Minute))
		w.stands(s, 0, 0)
		result := w.platform.Pay(address, 0)
		for way := range strings.FieldsSeq(ways) {
			if way == "post" {
				w.post(resultPath, result, `"MaLoi":"00"`)
			} else {
				ot.Must(t, w.poll(time.Minute))
			}
			w.stands(s, 8000, 0)
		}
		w.refuses(s, checkout.NothingOwed)
		if pdf, err := w.bridge().Receipt(t.Context(), s.Code); !bytes.HasPrefix(pdf, []byte("%PDF")) {
			t.Errorf("the platform's receipt: %v", err)
		}
	}
	if s := w.status(); s.Paid != 4 || s.Open != 0 || s.Doubtful != nil {
		t.Errorf("%+v", s)
	}
}

func TestTwoPaidAttemptsAndWrongAmountsAreShown(t *testing.T) {
	w := newWorld(t)
	s := w.receive()
	first, second := w.begin(s), w.begin(s)
	w.platform.Pay(first, 0)
	w.platform.Pay(second, 0)
	ot.Must(t, w.poll(time.Minute))
	w.stands(s, 8000, 8000)

	s = w.receive()
	w.platform.Pay(w.begin(s), 5000)
	ot.Must(t, w.poll(time.Minute))
	w.stands(s, 5000, 8000)
	rest := w.begin(s)
	if order := w.platform.Order(rest); !bytes.Contains(order, []byte(`"SoTien":"3000"`)) ||
		!bytes.Contains(order, []byte(`"TKThuHuong":"0123456789"`)) {
		t.Errorf("%s", order)
	}
	w.post(resultPath, w.platform.Pay(rest, 4000), `"00"`)
	w.stands(s, 8000, 9000)
	if s := w.status(); len(s.Doubtful) != 2 {
		t.Errorf("%+v", s)
	}
}

func TestWhyAPaymentDoesNotBegin(t *testing.T) {
	w := newWorld(t)
	s := w.receive()
	w.refuses(dossier.State{Code: s.Code, Chain: digest.Of(nil)}, checkout.OfficeDown)
	w.refuses(dossier.State{Code: s.Code}, checkout.PlatformDown)
	for office, want := range map[directory.OfficeCode]checkout.Obstacle{
		ot.Commune: checkout.OfficeDown, ot.District: checkout.PlatformDown,
	} {
		w.Cut[office] = true
		w.refuses(s, want)
		w.Cut[office] = false
	}
	w.platform.SetFaults(paymock.Faults{Lost: 1})
	w.refuses(s, checkout.PlatformDown)
	w.platform.SetFaults(paymock.Faults{})
	w.platform.Pay(w.begin(s), 0)
	w.refuses(s, checkout.AlreadyPaid) // before any job has asked
	w.stands(s, 8000, 0)

	s = w.receive()
	for range 20 {
		w.begin(s)
	}
	w.refuses(s, checkout.TooMany)
	w.setAccount(vietqr.Account{})
	w.refuses(s, checkout.NoAccount)

	question := map[int]string{1: s.Code}
	_, err := peer.Call[any](t.Context(), &w.Offices[ot.Island].Asker, string(ot.Commune), "payment/bill", question)
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("an office that is not the bridge asks for a bill: %v", err)
	}
}

func TestABadDayLosesAndDoublesNothing(t *testing.T) {
	w := newWorld(t)
	w.platform.SetFaults(paymock.BadDay())
	var all []dossier.State
	for i := range 8 {
		s, start := w.receive(), checkout.Start{}
		for start.URL == "" {
			start = w.try(s)
		}
		if result := w.platform.Pay(start.URL, 0); i%3 == 0 {
			w.post(resultPath, result, `"00"`)
		}
		all = append(all, s)
	}
	w.platform.SetFaults(paymock.Faults{Down: 1})
	if w.poll(40*24*time.Hour) == nil { // silence ends no attempt, however old
		t.Error("no error from a platform that is down")
	}
	w.platform.SetFaults(paymock.Faults{Down: 3, Lost: 4})
	for range 10 {
		_ = w.poll(10 * time.Minute)
	}
	w.Now = w.Now.Add(-40 * 24 * time.Hour) // the receipts' series is of this year
	for _, s := range all {
		w.stands(s, 8000, 0)
	}
}

func TestARestoredBridgeTakesTheResultOfAnAttemptThatItHasLost(t *testing.T) {
	w := newWorld(t)
	s, restore := w.receive(), w.Offices[ot.District].BackUp()
	result := w.platform.Pay(w.begin(s), 0)
	for range 2 {
		restore()
		w.connect()
		w.post(resultPath, bytes.Replace(result, []byte(":8000"), []byte(":80000"), 1), `"MaLoi":"99"`)
		w.post(resultPath, result, `"MaLoi":"00"`)
		w.stands(s, 8000, 0)
	}
}

// portalResult is that of a payment which began at the National Portal.
func portalResult(reference, code string) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "PAY|00|%s|%s|8000|VND|GD%[2]s|VCB|20261125090000|le phi|%[3]s",
		paymock.Partner, reference, secret))
	return fmt.Appendf(nil, `{"LoaiBanTin":"PAY","MaLoi":"00","MaDoiTac":%q,"MaThamChieu":%q,"SoTien":"8000",
		"MaTienTe":"VND","MaGiaoDich":"GD%[2]s","MaNganHang":"VCB","ThoiGianGD":"20261125090000",
		"ThongTinGiaoDich":"le phi","MaHoSo":%[3]q,"MaXacThuc":"%[4]x"}`, paymock.Partner, reference, code, sum)
}

func TestThePlatformAsksWhatADossierOwes(t *testing.T) {
	w := newWorld(t)
	s, lookup := w.receive(), "/payment/"+secret+"/dptracuuthanhtoanhs"
	question := fmt.Appendf(nil, `{"MaHoSo":%q}`, s.Code)
	w.post("/payment/guess/dptracuuthanhtoanhs", question, "404")
	w.post(lookup, []byte(`{"MaHoSo":"H32.22327-261125-0099"}`), `{"error_code":-1,"message":[]}`)
	w.post(lookup, question, `{"error_code":1,"message":{"DSKhoanNop":[{"NoiDung":"Lệ phí","SoTien":"8000"}]`)
	w.post(resultPath, portalResult("A", s.Code), `"00"`)
	w.stands(s, 8000, 0)
	w.post(lookup, question, `{"error_code":0,"message":[]}`)
	w.post(resultPath, portalResult("B", "no code"), `"00"`)
	if got := w.listed(ot.District); got != 8000 {
		t.Errorf("of money for no office, the bridge's desk has %d", got)
	}
}

func TestAnAbandonedAttemptIsAskedAboutLessAndLessAndThenDeleted(t *testing.T) {
	w := newWorld(t)
	address := w.begin(w.receive())
	for wait := time.Duration(0); w.status().Open > 0; {
		var err error
		w.Now = w.Now.Add(max(wait, w.Now.Sub(time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone))/16))
		wait, err = w.bridge().Poll(t.Context())
		ot.Must(t, err)
	}
	if n := w.platform.Requests(); n < 40 || n > 80 {
		t.Errorf("%d requests about %s", n, path.Base(address))
	}
	for _, want := range []int{1, 0} {
		w.Now = w.Now.AddDate(0, 0, 30)
		if ot.Must(t, w.bridge().Prune(t.Context())); w.status().Unpaid != want {
			t.Errorf("%+v, want %d kept", w.status(), want)
		}
	}
}

func TestOfficesHearWhetherPaymentIsOffered(t *testing.T) {
	w := newWorld(t)
	offered := func(want bool) {
		t.Helper()
		w.bridge().Announce(t.Context())
		if w.Offices[ot.Island].Checkout.Offered() != want {
			t.Errorf("offered is not %t", want)
		}
	}
	w.Cut[ot.Island] = true
	offered(false)
	w.Cut[ot.Island] = false
	offered(true)
	w.Now = w.Now.AddDate(0, 0, 8)
	offered(true)
	w.bridge().Connect(nil)
	offered(false)
	w.post(resultPath, nil, "404")
}

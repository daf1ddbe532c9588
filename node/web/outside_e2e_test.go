//go:build e2e

package web

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account/oidc"
	"motcua/node/account/sso"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/mail"
	"motcua/node/payment/receipt"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/einvoicemock"
	"motcua/node/testkit/mock/identitymock"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/mock/paymock"
	"motcua/node/testkit/mock/signmock"
	"motcua/node/testkit/mock/smsmock"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
	"motcua/replication"
)

// One dossier meets every outside system, each in its real format and on a bad day. It is filed at the island's
// portal, the commune decides it, and the district is the bridge. The faults are planned, not drawn.
func TestOneDossierMeetsEveryOutsideSystemOnABadDay(t *testing.T) {
	d := newBadDay(t)
	d.signIn()
	d.file()
	d.pay()
	d.receipt()
	d.sign()
	d.tell()
	d.report()

	for range 3 { // whatever is still queued has its turn
		d.wait(time.Hour)
	}
	d.hasOneAccount()
	d.hasOnePayment()
	d.hasOneReceipt()
	d.hasEachMessageOnce()
	d.hasOneReport(d.hasOneResult())
	for _, private := range []string{ownerName, badDayNumber, badDayPhone[1:], smsmock.Password, einvoicemock.Password} {
		if strings.Contains(d.log.String(), private) {
			t.Errorf("a log has %q", private)
		}
	}
}

const (
	confirmation = "2.002516" // of what the civil register says; the office writes the result itself
	badDayFee    = "Phí xác nhận thông tin hộ tịch"
	badDayCode   = "H32.22327-261125-0001"
	badDayNumber = "056190000041"
	badDayPhone  = "0905000041"
)

// badDay is the province with a mock of each outside system.
type badDay struct {
	*province
	citizen, clerk *browser
	dossier        string // its page at the desk

	identity, adapter *lossy
	nation            *nationmock.Nation
	platform          *paymock.Platform
	provider          *einvoicemock.Provider
	gateway           *smsmock.Provider
	key               *ownKey
}

func newBadDay(t *testing.T) *badDay {
	d := &badDay{province: newProvince(t), provider: new(einvoicemock.Provider), gateway: new(smsmock.Provider)}
	d.admin("xa", commune)
	d.Annexes = append(d.Annexes, directory.Annex{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.568"}`)})
	d.connectIdentity()
	d.connectPortal()
	d.platform = d.joinPlatform()

	n, ca := d.nodes[commune], d.signing(t)
	n.Signing.Connect(ca.Program(ca.Issue("UBND", trustmock.ECDSA()).Slot(signer.Office)))
	officetest.Trust(t, &n.Signing, ca)
	d.key = n.newOwnKey(t, ca, "xa").at(signing.OnPC)

	post := &mail.Post{Hasty: true, Transport: d.gateway}
	post.Set(mail.Settings{SMS: new(d.gateway.Gateway("esms", "http://127.0.0.1", d.secret(smsmock.Secret("esms"))))})
	n.carriedBy(t, post)

	d.clerk = n.officer(t, "xa")
	d.clerk.get("/vi/desk/receipts/setup").
		fill("/setup", "provider", "vnpt", "tax_code", einvoicemock.TaxCode, "address", "Khánh Hòa").sees()
	d.clerk.get("/vi/desk/settings").link("/fee-account").
		fill("/fee-account", "bank", "970436", "number", "0123456789", "holder", "UBND").sees()
	n.Receipts.ConnectProvider(d.provider.Client(t, receipt.VNPT))
	return d
}

func (d *badDay) secret(text string) string {
	file := filepath.Join(d.t.TempDir(), "secret")
	must(d.t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func (d *badDay) serve(h http.Handler) string {
	server := httptest.NewServer(h)
	d.t.Cleanup(server.Close)
	return server.URL
}

func (d *badDay) connectIdentity() {
	d.identity = new(lossy)
	issuer, n := d.serve(d.identity)+"/identity", d.nodes[island]
	h, err := identitymock.NewWithClock(issuer, "secret", nil, d.clock)
	d.identity.next = h
	s := oidc.National(issuer)
	s.Client, s.Secret, s.Levels = identitymock.Client, d.secret("secret"), []string{identitymock.Level}
	must(d.t, err, sso.National{Env: n.Env}.Set(d.t.Context(), s))
	connectProofs(&n.Accounts.Servers)
}

func (d *badDay) connectPortal() {
	d.nation = nationmock.New(nationmock.Config{Secret: "s3cret", Now: d.clock, Procedures: allProcedures()})
	d.nation.SetFaults(nationmock.Changed)
	d.adapter = &lossy{next: d.nation}
	b := &d.nodes[district].Bridge
	b.Portal = d.nodes[district].url
	b.Offices = func() []replication.Name { return []replication.Name{"H32.22327", "H32.568", "H32.22736"} }
	b.Connect(national.NewClient(national.Settings{
		URL: d.serve(d.adapter) + nationmock.AdapterPath, Secret: d.secret("s3cret"), Unit: "H32", Mailbox: "off",
	}), time.Minute)
}

// wait lets time pass, and then gives each job a turn. A job may fail: its system has a bad day.
func (d *badDay) wait(length time.Duration) {
	d.later(length)
	ctx, n, centre := d.t.Context(), d.nodes[commune], d.nodes[district]
	_, _ = centre.Checkout.Poll(ctx)
	d.carry()
	must(d.t, n.Credits.Turn(ctx))
	_ = n.Receipts.Order(ctx)
	for _, j := range n.Notifier.Jobs() {
		_ = j.Do(ctx)
	}
	_ = centre.Bridge.Turn(ctx)
	d.carry()
}

func (d *badDay) equal(what string, got, want any) {
	d.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		d.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func theOnly[T any](t *testing.T, what string, all []T) T {
	t.Helper()
	if len(all) != 1 {
		t.Fatalf("want one %s, got %+v", what, all)
	}
	return all[0]
}

// signIn: the service spends the first code, and its answer is lost.
func (d *badDay) signIn() {
	// These nodes have no address in the tables. Without one, only localhost leads to the national identity.
	b := d.nodes[island].browser(d.t).atSite(strings.Replace(d.nodes[island].url, "127.0.0.1", "localhost", 1))
	enter := func() *browser {
		return b.get("/vi/sign-in").link("/national").submit("identity", badDayNumber, "name", ownerName)
	}
	d.identity.loses("grant_type=authorization_code")
	enter().says("chưa dùng được VNeID")
	d.citizen = enter().submit("phone", badDayPhone, "new", password, "again", password).sees(ownerName)
}

// file: the Portal takes the dossier and its first steps, and both answers are lost.
func (d *badDay) file() {
	b := d.citizen.get("/vi/procedures/"+confirmation+"/start").fill("/start", "office", string(commune))
	b.link("/form").mend()
	b.attach(b.forms[uploadForm(b)], "can cuoc.pdf", pdf).fill("/papers", "continue", "true")
	alias := b.fill("/submit").sees("Đã nộp hồ sơ").first(`(\w{4}-\w{4}-\w{4})<`)
	d.carry()
	d.dossier = d.clerk.get("/vi/desk/submissions/"+alias).fill("/accept", "fee-0", "8.000").path
	d.clerk.link("/pay").sees("Còn phải nộp: 8.000")
	d.adapter.loses("DongBoHoSoMC", "CapNhatTienDoHoSoMC")
	for range 3 {
		d.wait(time.Minute)
	}
	d.equal("answers still to be lost", d.adapter.waiting(), 0)
	d.equal("the state at the Portal", d.nation.Dossiers()[badDayCode].State, national.Accepted)
	d.nation.Darken(24 * time.Hour)
}

// pay: the first page's address is lost. The bridge learns of the money by QUERY, after an error under status 200 and
// a lost answer. Then the result is posted as well, twice.
func (d *badDay) pay() {
	d.platform.SetFaults(paymock.Faults{Lost: 1})
	d.citizen.get("/vi/dossiers/" + badDayCode + "/pay").sees("8.000").fill("/pay").sees("chưa bị trừ tiền")
	d.platform.SetFaults(paymock.Faults{})
	page := regexp.MustCompile(`http://[^"]+/platform/pay/\w+`).FindString(d.citizen.fill("/pay").body)
	for _, part := range []string{badDayCode, ownerName, badDayNumber, confirmation, `"0123456789"`, `"8000"`} {
		if order := string(d.platform.Order(page)); !strings.Contains(order, part) {
			d.t.Errorf("the order lacks %s: %s", part, order)
		}
	}
	result := d.platform.Pay(page, 0)
	d.provider.Cut(true)
	for _, faults := range []paymock.Faults{{Error: 1}, {Lost: 1}} {
		d.platform.SetFaults(faults)
		before := d.platform.Requests()
		d.wait(5 * time.Minute)
		d.equal("the platform was asked", d.platform.Requests() > before, true)
		d.clerk.get(d.dossier).sees("Còn phải nộp")
	}
	d.platform.SetFaults(paymock.Faults{})
	d.wait(5 * time.Minute)
	d.clerk.get(d.dossier).sees("Đã nộp đủ")
	for range 2 {
		r, err := http.NewRequestWithContext(d.t.Context(), http.MethodPost,
			d.nodes[district].url+"/payment/dpnhankqthanhtoanhs", bytes.NewReader(result))
		must(d.t, err)
		d.nodes[district].browser(d.t).do(r).sees(`"MaLoi":"00"`)
	}
}

// receipt: the line to VNPT is cut. Then it errs under status 200, and then it issues and its answer is lost.
func (d *badDay) receipt() {
	d.clerk.get("/vi/desk").sees("Biên lai chờ cấp số: 1", "Không kết nối được VNPT")
	d.provider.Cut(false)
	d.provider.Fail(einvoicemock.NotIssued, einvoicemock.LostAnswer)
	d.wait(5 * time.Minute)
	d.equal("receipts after the error", len(d.provider.Receipts()), 0)
	d.wait(5 * time.Minute)
	d.equal("receipts after the lost answer", len(d.provider.Receipts()), 1)
	d.clerk.get("/vi/desk").sees("Biên lai chờ cấp số: 1")
	d.wait(5 * time.Minute)
	d.clerk.get("/vi/desk").omits("Biên lai chờ cấp số")
}

// sign: the PC first returns another file, and then posts the right one twice. The last form is sent twice too.
func (d *badDay) sign() {
	b := d.clerk.get(d.dossier + "/draft")
	var typed []string
	for name, v := range b.form("/draft").values {
		if strings.HasPrefix(name, "field-") && v[0] == "" {
			typed = append(typed, name, "Theo sổ hộ tịch")
		}
	}
	b.proposes("", nil, typed...).sees().get(queuePage).sees("Thiếu giấy tờ bắt buộc") // so it is ticked by hand
	round := b.fill(queuePage, "pick", b.first(`name="pick" value="([^"]*)"`)).isAt("/vi/desk/sign/").path
	d.key.pc.SetFault(signmock.Rewritten)
	d.key.signsOnPC(b).sees("không phải văn bản đã hiển thị").omits("Hoàn tất")
	d.key.pc.SetFault(signmock.LostAnswer)
	d.key.signs(b).sees("Đã ký 1")
	b.get(round).finishes().sees("Đã ký 1")
}

// tell: eSMS refuses under status 200, and then sends and its answer is lost.
func (d *badDay) tell() {
	d.gateway.Plan(smsmock.NoCredit, smsmock.LostAnswer)
	before := len(d.gateway.Sent())
	d.wait(time.Minute)
	d.equal("messages after the error", len(d.gateway.Sent()), before)
	d.wait(20 * time.Minute)
	d.equal("messages after the lost answer", len(d.gateway.Sent()), before+1)
}

// report: the Portal has been dark since the dossier was accepted. It comes back, and loses two more answers.
func (d *badDay) report() {
	d.equal("the state at the dark Portal", d.nation.Dossiers()[badDayCode].State, national.Accepted)
	d.nation.Darken(0)
	d.adapter.loses("DongBoHoSoMC", "CapNhatTienDoHoSoMC")
	for range 4 {
		d.wait(time.Minute)
	}
	d.equal("answers still to be lost", d.adapter.waiting(), 0)
}

func (d *badDay) hasOneAccount() {
	var found []string
	for _, a := range d.Accounts {
		if a.Kind != directory.Staff {
			found = append(found, fmt.Sprint(a.Name, " ", a.Identity, " ", a.Proofs.Identity))
		}
	}
	d.equal("accounts", found, []string{fmt.Sprint(ownerName, " ", badDayNumber, " ", directory.ByNational)})
}

func (d *badDay) hasOnePayment() {
	d.clerk = d.nodes[commune].officer(d.t, "xa")
	d.equal("payments", strings.Count(d.clerk.get(d.dossier).sees("Đã nộp đủ").text(), "Thu phí, lệ phí: 8.000"), 1)
	d.clerk.get("/vi/desk/credits").sees("Nền tảng thanh toán quốc gia", "Đã thu 8.000").omits("Chưa ghi thu")
}

func (d *badDay) hasOneReceipt() {
	r := theOnly(d.t, "receipt", d.provider.Receipts())
	d.equal("the receipt", []any{r.Payer, r.Fees, r.Amount}, []any{ownerName, []string{badDayFee}, 8000})
	advice := d.citizen.get("/vi/dossiers/" + badDayCode).first(`href="([^"]+)">Phiếu báo thu`)
	printtest.Says(d.t, []byte(d.citizen.get(advice).body), fmt.Sprintf("ký hiệu %s, số %08d", r.Series, r.Number), r.Key)
}

// hasOneResult returns the signed file.
func (d *badDay) hasOneResult() string {
	d.clerk.get(bookPage).sees("01/UBND", ownerName, "Số tiếp theo 02/UBND")
	file := resultAt(d.clerk, d.dossier)
	d.key.hasSigned(file, 2)
	return file
}

func (d *badDay) hasEachMessageOnce() {
	var texts []string
	for _, m := range d.gateway.Sent() {
		texts = append(texts, m.To+" "+m.Text)
	}
	slices.Sort(texts[:min(2, len(texts))]) // the acceptance and its fee are of one moment

	const head = "84905000041 UBND phuong Vinh Hoa: Ho so " + badDayCode
	d.equal("messages", texts, []string{
		head + " can nop phi 8.000 dong. Nop tai quay hoac chuyen khoan Vietcombank 0123456789, noi dung " +
			"HS223272611250001ZCM",
		head + " da duoc tiep nhan, hen tra ket qua ngay 30/11/2026.",
		head + " da co ket qua. Da duoc chap thuan. Nhan theo cach da chon.",
	})
	d.clerk.get(d.dossier).omits("Chưa báo được")
}

func (d *badDay) hasOneReport(result string) {
	all := d.nation.Dossiers()
	h := all[badDayCode]
	d.equal("dossiers at the Portal", len(all), 1)
	d.equal("the applicant", []any{h.Applicant, h.Identity, h.Verified, h.Numbers, h.Phone},
		[]any{ownerName, identitymock.TechID(badDayNumber), 1, []national.Number{{Kind: "1", Value: badDayNumber}},
			badDayPhone})
	d.equal("the dossier", []any{h.Procedure, h.State, h.PaidOnline}, []any{confirmation, national.Done, 1})
	d.equal("its days", []any{h.Accepted[:8], h.Due[:8], h.Settled[:8]}, "[20261125 20261130 20261125]")
	fee := national.Fee{Name: badDayFee, Amount: "8000", Kind: "1", Code: "2"} // the code is the mock's catalogue's
	d.equal("the fees", h.Fees, []national.Fee{fee})
	var steps []string
	for _, s := range h.Steps {
		steps = append(steps, s.What)
	}
	d.equal("the steps", steps, []string{
		"Tiếp nhận hồ sơ", "Xác định phí, lệ phí phải nộp", "Thu phí, lệ phí",
		"Hoàn thành bước xử lý: Công chức tư pháp - hộ tịch kiểm tra, ghi sổ hộ tịch",
		"Quyết định: Lãnh đạo Ủy ban nhân dân ký",
	})
	signed, paper := theOnly(d.t, "result", h.Results), theOnly(d.t, "paper", h.Papers)
	d.equal("the result's code", signed.Code, "KQ.G00.002516")
	portal := d.nodes[district].browser(d.t).atSite("")
	d.equal("its address gives the signed file", portal.get(signed.URL).body == result, true)
	d.equal("the paper's address gives the paper", portal.get(paper.URL).body == string(pdf), true)
	d.clerk.get("/en/desk/national").sees("Both sides agree")
	d.later(30 * 24 * time.Hour)
	portal.get(signed.URL).isRefused(http.StatusNotFound)
}

// lossy stands before a mock, and loses the answers to chosen requests after their effect.
type lossy struct {
	next http.Handler

	mu    sync.Mutex
	words []string
}

// loses chooses, for each word, the next request that has it in its body.
func (l *lossy) loses(words ...string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.words = words
}

func (l *lossy) waiting() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.words)
}

func (l *lossy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // the mock refuses one that breaks off
	r.Body = io.NopCloser(bytes.NewReader(body))
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.IndexFunc(l.words, func(word string) bool { return strings.Contains(string(body), word) })
	if i < 0 {
		l.next.ServeHTTP(w, r)
		return
	}
	l.words = slices.Delete(l.words, i, i+1)
	l.next.ServeHTTP(httptest.NewRecorder(), r)
	w.WriteHeader(http.StatusGatewayTimeout)
}

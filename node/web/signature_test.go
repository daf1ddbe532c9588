package web

import (
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/signmock"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
	"motcua/node/testkit/scantest"
)

// ownKey is an official's key with the mocks of the PC, the phone's services and the authority's responder.
type ownKey struct {
	t         *testing.T
	node      *node
	ca        *trustmock.Authority
	key       *trustmock.Key
	official  directory.Account
	pc        *signmock.PC
	phone     *signmock.Phone
	responder *signmock.Responder
	outside   signing.Outside
}

const subscriberNumber = "056080001234"

var officialsRSA = sync.OnceValue(trustmock.RSA)

// sealPicture is drawn once for all tests.
var sealPicture = sync.OnceValue(trustmock.Seal)

// newOwnKey connects a node to the mocks, and has its authority certify a key for an official.
func (n *node) newOwnKey(t *testing.T, ca *trustmock.Authority, login string) *ownKey {
	k := &ownKey{t: t, node: n, ca: ca, official: n.p.Accounts[login], responder: signmock.NewResponder(ca)}
	k.key = ca.Issue(k.official.Name, officialsRSA(), func(c *x509.Certificate) {
		c.OCSPServer = []string{"http://127.0.0.1/ocsp"}
	})
	k.pc = &signmock.PC{Now: n.p.clock}
	k.pc.Plug(k.key)
	k.phone = &signmock.Phone{Now: n.p.clock, Keys: map[string]*trustmock.Key{subscriberNumber: k.key}}
	mocks := http.NewServeMux()
	mocks.Handle("/", k.phone)
	mocks.Handle("/ocsp", k.responder)
	service := func(path, profile string) signing.Service {
		return signing.Service{URL: "http://127.0.0.1" + path, Client: signmock.Client, Secret: "s", Profile: profile}
	}
	k.outside = signing.Outside{
		Services: map[signing.Place]signing.Service{
			signing.SmartCA: service(signmock.SmartCAPath, ""), signing.MySign: service(signmock.MySignPath, signmock.Profile),
		},
		ReadSecret: func(string) (string, error) { return signmock.Secret, nil },
		Transport:  signmock.Transport{Handler: mocks},
	}
	n.Signing.Reach(k.outside)
	return k
}

// at binds the key to its official.
func (k *ownKey) at(place signing.Place) *ownKey {
	admin := directory.Account{
		ID: "id-admin", Kind: directory.Staff, Grants: []directory.Grant{{Office: k.node.code, Role: directory.Admin}},
	}
	h := signing.Holder{Place: place, Title: "TM. ỦY BAN NHÂN DÂN\nCHỦ TỊCH", Subscriber: subscriberNumber}
	if place.ByPhone() {
		h.Picture = trustmock.Hand()
	}
	must(k.t, k.node.Signing.Bind(k.t.Context(), admin, k.official, h, k.key.Chain[0].Raw))
	return k
}

// papersToFetch are the addresses of a round's page.
func (b *browser) papersToFetch() (out []string) {
	for _, link := range b.links {
		if strings.HasPrefix(link, "/signing/") {
			out = append(out, b.base+link)
		}
	}
	return out
}

// signsOnPC does what the script of a round's page does, and loads the page again.
func (k *ownKey) signsOnPC(b *browser) *browser {
	b.t.Helper()
	var files []map[string]any
	for i, address := range b.papersToFetch() {
		files = append(files, map[string]any{"FileID": i, "FileName": path.Base(address), "URL": address})
	}
	message, err := json.Marshal(map[string]any{
		"FileUploadHandler": b.base + b.first(`data-upload="([^"]+)"`), "Files": files,
	})
	must(b.t, err)
	k.pc.Do("SignFiles", string(message))
	return b.get(b.path)
}

// signs signs all of a round at the place that its page names, a minute later, and finishes it.
func (k *ownKey) signs(b *browser) *browser {
	b.t.Helper()
	k.node.p.later(time.Minute)
	if b.isAt("/vi/desk/sign/"); b.papersToFetch() != nil {
		return k.signsOnPC(b).finishes()
	}
	code := b.first(`<strong class="code">(\d{4})<`)
	if shown := k.phone.Confirm(subscriberNumber); len(shown) != 1 || !strings.HasSuffix(shown[0], code) {
		b.t.Fatalf("the page has the code %s, and the phone shows %q", code, shown)
	}
	return b.get(b.path).finishes()
}

func (b *browser) finishes() *browser {
	b.t.Helper()
	f := b.form(b.first(`id="finish" method="post" action="([^"]+)"`))
	f.values.Del("pick") // several share this name
	for _, m := range regexp.MustCompile(`name="pick" value="([^"]+)"`).FindAllStringSubmatch(b.body, -1) {
		f.values.Add("pick", m[1])
	}
	return b.send(f, "", nil)
}

// hasSigned fails unless all signatures of a file are valid, and the first is the official's.
func (k *ownKey) hasSigned(file string, signatures int) {
	k.t.Helper()
	all, err := pades.Check([]byte(file), k.node.Signing.Roots().Trust, k.node.Now())
	if err != nil || len(all) < signatures || !all[0].By(k.key.Chain[0]) || pades.VerdictOf(all) != pades.Valid {
		k.t.Fatalf("%v: %+v", err, all)
	}
}

// proposedForKey has proposals at the district, whose signatory has a key at a place.
func proposedForKey(t *testing.T, place signing.Place, n int) (*ownKey, *browser, []string) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, n)
	k := p.nodes[district].newOwnKey(t, p.signing(t), "huyen").at(place)
	for _, at := range paths {
		b.get(at+"/draft").proposes("", nil)
	}
	return k, b, paths
}

func (b *browser) asksToSignAll() *browser { return b.get(queuePage + "?all").fill(queuePage) }

func resultAt(b *browser, at string) string {
	b.t.Helper()
	if b.get(at).countLinks("/proof") == 0 { // a result on paper has none; the last file is the one that holds
		results := b.sees("ký tay").part(`id="results"`, "</section>")
		return b.get(results.first(`(?s).*href="(/vi/desk/files/\w+/\w+)"`)).body
	}

	for name, file := range unzipped(b.t, b.link("/proof").body) {
		if strings.HasPrefix(name, "ket-qua/") {
			return file
		}
	}
	b.t.Fatal("no result at", at)
	return ""
}

var placesAway = []signing.Place{signing.OnPC, signing.SmartCA, signing.MySign}

func TestWhatComesBackFromAPCIsChecked(t *testing.T) {
	t.Parallel()
	k, b, _ := proposedForKey(t, signing.OnPC, 1)
	b.asksToSignAll()
	for fault, words := range map[signmock.Fault]string{
		signmock.Rewritten: "không phải văn bản đã hiển thị", signmock.Commented: "có thay đổi khác ngoài chữ ký",
		signmock.OverText: "che nội dung", signmock.Unsigned: "đúng một chữ ký số",
	} {
		k.pc.SetFault(fault)
		k.signsOnPC(b).sees(words).omits("Hoàn tất")
	}
	k.pc.SetFault(signmock.LostAnswer)
	k.pc.Plug(k.ca.Issue(k.official.Name, trustmock.ECDSA()))
	k.signsOnPC(b).sees("không phải của chứng thư số đã khai báo cho bạn").omits("Hoàn tất")
	k.pc.Plug(k.key)
	k.signs(b).sees("Đã ký 1 quyết định")
	uses, err := k.node.Signing.Uses(k.node.Now().UnixMilli(), 100)
	if !slices.ContainsFunc(uses, func(u signing.Use) bool { return u.Refusal == signing.ErrOtherSigner }) {
		t.Error("the other key is not recorded:", err)
	}
}

func TestAPapersAddressEnds(t *testing.T) {
	t.Parallel()
	k, b, _ := proposedForKey(t, signing.OnPC, 2)
	p, program := k.node.p, k.node.browser(t)
	fetch := func(address string, want int) {
		t.Helper()
		if program.get(strings.TrimPrefix(address, b.base)); program.status != want {
			t.Errorf("status %d, want %d", program.status, want)
		}
	}
	cancelled := b.asksToSignAll().papersToFetch()
	fetch(cancelled[0], http.StatusOK)
	p.staff("pho", district)
	k.node.officer(t, "pho").get(b.path).isRefused(http.StatusGone)
	b.fill("/cancel").isAt(queuePage)
	fetch(cancelled[0], http.StatusNotFound)

	half := b.asksToSignAll().papersToFetch()
	k.pc.SetFault(signmock.Unplugged)
	k.signsOnPC(b).sees("Hoàn tất 1 văn bản")
	fetch(half[0], http.StatusNotFound)
	fetch(half[1], http.StatusOK)
	b.finishes().says("Đã ký 1 quyết định", "01/QĐ-UBND", "Văn bản chưa được ký")
	fetch(half[1], http.StatusNotFound)

	late := b.asksToSignAll().papersToFetch()
	p.later(signing.RoundLife)
	fetch(late[0], http.StatusNotFound)
}

func TestAPaperThatChangesMeanwhileIsNotIssued(t *testing.T) {
	t.Parallel()
	k, b, paths := proposedForKey(t, signing.OnPC, 2)
	round := k.signsOnPC(b.asksToSignAll()).path
	b.get(paths[0]+"/draft").proposes("", nil, "field-amount", "20000000")
	b.get(round).finishes().says("Đã ký 1 quyết định", "01/QĐ-UBND", "đã thay đổi")
}

func TestNothingIsSignedAgainWhenTheOfficesKeyHasFailed(t *testing.T) {
	t.Parallel()
	k, b, _ := proposedForKey(t, signing.OnPC, 2)
	seal := k.ca.Issue("UBND", trustmock.ECDSA()).Slot(signer.Office)
	seal.PIN = "sai"
	k.node.Signing.Connect(k.ca.Program(seal))
	k.signs(b.asksToSignAll()).says().omits("Đã ký 2")
	k.node.Signing.Connect(k.ca.Program(&signer.Slot{Key: seal.Key, Device: seal.Device, PIN: trustmock.PIN}))
	b.asksToSignAll().finishes().sees("Đã ký 2 quyết định", "01/QĐ-UBND", "02/QĐ-UBND")
}

func TestWithoutScriptASignedFileIsUploaded(t *testing.T) {
	t.Parallel()
	k, b, _ := proposedForKey(t, signing.OnPC, 1)
	round := b.asksToSignAll().path
	file, err := pades.Sign([]byte(b.link("/signing/").body),
		pades.Options{Key: k.key.Private, Chain: k.key.Chain, At: k.node.Now()})
	must(t, err)
	b.attach(b.get(round).form("/files"), "khac.pdf", pdf).sees("không phải văn bản đã hiển thị")
	b.attach(b.form("/files"), "da ky.pdf", file).finishes().sees("Đã ký 1 quyết định")
}

func TestARevocationIsLearntByOCSP(t *testing.T) {
	t.Parallel()
	k, b, _ := proposedForKey(t, signing.OnPC, 1)
	keys, ctx := &k.node.Signing, t.Context()
	k.responder.SetFault(signmock.Down)
	if keys.AskRevocations(ctx) == nil {
		t.Error("the job does not report that the authority is down")
	}
	round := k.signsOnPC(b.asksToSignAll()).sees("Hoàn tất").path
	k.responder.SetFault(signmock.None)
	k.responder.Revoke(k.key, k.node.Now())
	k.node.p.later(11 * time.Minute)
	k.outside.NoOCSP = true
	keys.Reach(k.outside)
	must(t, keys.AskRevocations(ctx))
	b.get(queuePage).omits("bị thu hồi")
	k.outside.NoOCSP = false
	keys.Reach(k.outside)
	must(t, keys.AskRevocations(ctx))
	b.get(round).finishes().says("bị thu hồi").omits("Đã ký 1")

	restarted := &signing.Keys{Env: keys.Env}
	trust := restarted.Roots().Trust
	trust.Roots = keys.Roots().Roots
	if j := trust.Judge(k.key.Chain[0], nil, k.node.Now()); j.Standing != pades.Revoked {
		t.Errorf("after a restart the certificate is %s", j.Standing)
	}
	var found []string
	for _, system := range keys.Systems(ctx) {
		if system.Try != nil {
			found = append(found, fmt.Sprint(system.Name, " ", system.Try(ctx)[0].Verdict))
		}
	}
	if want := []string{
		"signing (VGCA Sign Service) untried", "signing (VNPT SmartCA) untried", "signing (Viettel MySign) untried",
		"revocations (OCSP) agrees",
	}; !slices.Equal(found, want) {
		t.Errorf("the connections: %q", found)
	}
}

func TestAClerkIssuesWhatWasSignedOnAPC(t *testing.T) {
	t.Parallel()
	k, b, paths := proposedForKey(t, signing.OnPC, 1)
	b.get(bookPage+"/settings").fill("/settings", "sign", "UBND", "clerk-huyen", "true")
	k.signs(b.asksToSignAll()).sees("Đã chuyển văn thư")
	b.get(issuePage+"?all").fill(issuePage).sees("Đã ban hành 1 văn bản", "01/QĐ-UBND")
	k.hasSigned(resultAt(b, paths[0]), 3)
}

func TestANumberThatWasTakenMeanwhileIsNotIssuedTwice(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 2)
	k := p.nodes[district].newOwnKey(t, p.signing(t), "huyen").at(signing.OnPC)
	round := k.signsOnPC(b.approvesFuneral(paths[0])).path
	form := b.get(paths[1] + "/decide").form("/decide")
	b.attach(form, "ky tay.pdf", pdf, "outcome", "approved", "printed", "01/QĐ-UBND").sees()
	b.get(round).finishes().sees("02-QĐ-UBND")
}

func TestAReportAndCopiesAreSignedWhereTheKeyIs(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	k := w.node.newOwnKey(t, w.ca, "vinh").at(signing.OnPC)
	w.asks("Bằng tốt nghiệp").enter()
	w.scans("Bang tot nghiep")
	k.signs(w.chair.get(ecopyPile).omits("Mã PIN ký số").enter("all", "shown")).sees().omits("Bằng tốt nghiệp")

	const form = "/desk/report?from=2026-09-15&to=2026-12-14"
	k.at(signing.MySign).signs(w.chair.get("/vi"+form).fill(form, "do", "sign")).sees("Báo cáo đã ký", "01/BC-UBND")
}

func TestAScanIsSignedAsATrueCopy(t *testing.T) {
	t.Parallel()
	p, _, b, at := scanningDesk(t)
	n, ca := p.nodes[commune], p.signing(t)
	at = strings.Replace(strings.Split(at, "?")[0], "/en/", "/vi/", 1) + "/scan"
	k := n.newOwnKey(t, ca, "xa")
	scans := func(words string, typed ...string) *browser {
		typed = append(typed, "do", "sign", "paper", "-", "title", words)
		return b.attach(b.get(at).form("/scan"), "a.jpg", scantest.Written(words), typed...)
	}
	saved := func(title string) string {
		address := b.get(at).sees(title).first(`href="(/vi/desk/view/[^"]+)"[^>]*>\s*` + title)
		u, err := url.Parse(address)
		must(t, err)
		return b.get(u.Path + "/" + u.Query().Get("file") + "/whole").body
	}
	b.get(at).omits("Ký số và lưu")
	n.Signing.Connect(ca.Program(k.key.Slot("id-xa"), ca.Issue("UBND", trustmock.ECDSA()).Slot(signer.Office)))
	scans("Giay mot", "pin", "sai").says("Mã PIN không đúng")
	b.attach(b.form("/scan"), "", nil, "do", "sign").says("Nhập mã PIN")
	b.attach(b.form("/scan"), "", nil, "do", "save", "pin", trustmock.PIN).sees("Chưa có trang nào") // by the Enter key
	k.hasSigned(saved("Giay mot"), 2)
	for _, place := range placesAway[:2] {
		k.at(place).signs(scans("Giay " + string(place))).sees("Chưa có trang nào")
		file := saved("Giay " + string(place))
		printtest.Save(t, "scan-"+string(place)+".pdf", []byte(file))
		k.hasSigned(file, 2)
	}
	b.attach(b.get(at).form("/scan"), "ky.pdf", []byte(saved("Giay mot")), "do", "sign", "paper", "-", "title", "Ba").
		says("đã có chữ ký số")
}

func TestTheAdminBindsACertificate(t *testing.T) {
	t.Parallel()
	const list = "/vi/desk/signatures"
	p := newProvince(t)
	p.staff("huyen", district)
	p.staff("trung", district)
	admin := p.Accounts["trung"]
	admin.Name, admin.Grants = "Cán bộ huyen", []directory.Grant{{Office: district, Role: directory.Admin}}
	p.putAccount(admin)
	n := p.nodes[district]
	k := n.newOwnKey(t, p.signing(t), "huyen")
	official := n.officer(t, "huyen")
	official.get(list).isRefused(http.StatusForbidden)
	official.get(list + "/id-huyen").isRefused(http.StatusForbidden)
	b := n.officer(t, "trung").get(list).sees("Mã PIN, khóa tại máy chủ")
	binds := func(id string, file []byte, typed ...string) *browser {
		return b.attach(b.get(list+"/"+id).form(id), "a.cer", file, append([]string{"place", "vgca"}, typed...)...)
	}
	ended := func(c *x509.Certificate) { c.NotAfter = p.clock().Add(-time.Hour) }
	for words, key := range map[string]*trustmock.Key{
		"không mang họ tên": k.ca.Issue("Cán bộ huyenx", trustmock.ECDSA()),
		"đã hết hạn":        k.ca.Issue("Cán bộ huyen", trustmock.ECDSA(), ended),
		"chưa tin cậy":      trustmock.NewAuthority(trustmock.ECDSA(), p.clock).Issue("Cán bộ huyen", trustmock.ECDSA()),
	} {
		binds("id-huyen", key.Chain[0].Raw).says(words)
	}
	binds("id-huyen", []byte("không phải chứng thư")).says("Không tìm thấy chứng thư số")
	signed, err := pades.Sign(registersPDF(t), pades.Options{Key: k.key.Private, Chain: k.key.Chain[:1], At: p.clock()})
	must(t, err)
	binds("id-huyen", signed).sees("Đã lưu cách ký", "USB token", k.key.Chain[0].SerialNumber.Text(16))
	binds("id-trung", signed).says("đã được khai báo cho tài khoản khác")
	binds("id-huyen", nil, "place", "mysign", "subscriber", "1").says("kiểm tra mã thuê bao")
	binds("id-huyen", nil, "place", "mysign", "subscriber", " 056 080 001 234").sees("Viettel MySign")
	left := p.Accounts["huyen"]
	left.Version, left.Grants = left.Version+1, []directory.Grant{{Office: commune, Role: directory.Signatory}}
	p.putAccount(left)
	n.Accounts.RefreshStaff(t.Context())
	b.get(list).sees("Viettel MySign")
	binds("id-huyen", nil, "place", "node").sees("Đã lưu cách ký").omits("Viettel MySign")
}

//go:build e2e

package web

import (
	"crypto/sha256"
	"encoding/base64"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"motcua/node/signing"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/mock/signmock"
	"motcua/node/testkit/printtest"
)

// pcServer serves the mock of a PC over TLS, as the program does, and points the node's pages at it.
func (k *ownKey) pcServer() *httptest.Server {
	server := httptest.NewTLSServer(k.pc)
	k.t.Cleanup(server.Close)
	k.outside.Socket = strings.Replace(server.URL, "https:", "wss:", 1)
	k.node.Signing.Reach(k.outside)
	return server
}

// TestSixtyAreSignedOnAPCFromABrowser has the page's script call the mock of VGCA Sign Service: while that does not
// run, while its person cancels, for one paper, and for sixty with a token that is pulled out half way. The
// signatory's phone confirms one in between.
func TestSixtyAreSignedOnAPCFromABrowser(t *testing.T) {
	k, desk, paths := proposedForKey(t, signing.OnPC, 62)
	pin := sha256.Sum256(k.pcServer().Certificate().RawSubjectPublicKeyInfo)
	b := desk.inChromium("127.0.0.1", chromium.TrustKey(base64.StdEncoding.EncodeToString(pin[:]))).onOfficeScreen()
	call := chromium.CSS("#call")
	signOne := func(at string) {
		b.open(at + "/review").Click(chromium.Saying("Ký ngay hồ sơ này"))
		b.Click(chromium.CSS("form[action$='/signing'] button"))
	}

	k.pc.SetFault(signmock.Down)
	signOne(paths[0])
	b.sees("Không kết nối được với VGCA Sign Service")
	b.Shot("sign-pc-absent")
	messagesMoveNoButton(b, call)
	k.pc.SetFault(signmock.Cancelled)
	b.Click(call)
	b.sees("VGCA Sign Service báo: Chưa ký số")
	k.pc.SetFault(signmock.None)
	b.Click(call)
	b.sees("Đã ký 1 quyết định")

	k.at(signing.SmartCA)
	signOne(paths[1])
	b.sees("Xác nhận ký 1 văn bản trên điện thoại")
	b.Shot("sign-phone")
	k.phone.Confirm(subscriberNumber)
	b.sees("Đã ký 1 quyết định")

	k.at(signing.OnPC).pc.SetFault(signmock.Unplugged)
	b.open(queuePage + "?all")
	b.Shot("sign-queue-pc")
	b.Click(chromium.CSS(".signing-foot button"))
	b.sees("Hoàn tất 30 văn bản")
	b.Shot("sign-pc-half")
	k.pc.SetFault(signmock.None)
	b.Click(call)
	b.sees("Đã ký 60 quyết định")
	desk.get(bookPage).sees("Số tiếp theo 63/QĐ-UBND")
	k.hasSigned(resultAt(desk, paths[61]), 3)
}

// messagesMoveNoButton calls a signing program that accepts the connection, and never answers.
func messagesMoveNoButton(k *keyboard, call chromium.Element) {
	staysPut := k.StaysPut(call)
	k.Eval(`window.WebSocket = class { constructor() { window.socket = this } send() {} }`)
	k.Click(call)
	staysPut("while the page connects")

	k.Eval("socket.onopen()")
	k.Sees("Đang chờ bạn ký")
	staysPut("while the program is open")
	k.Reload()
}

func TestAPhoneThatDoesNotSignDecidesNothing(t *testing.T) {
	for _, place := range placesAway[1:] {
		t.Run(string(place), func(t *testing.T) {
			k, b, _ := proposedForKey(t, place, 1)
			reloads := func(words string) { t.Helper(); b.get(b.path).sees(words).omits("Hoàn tất") }
			k.phone.SetFault(signmock.Down)
			b.asksToSignAll().says("Không liên lạc được với dịch vụ ký số")
			k.phone.SetFault(signmock.None)
			b.asksToSignAll()
			k.phone.Decline(subscriberNumber)
			reloads("đã bị từ chối trên điện thoại")
			b.asksToSignAll()
			k.node.p.later(6 * time.Minute)
			reloads("không được xác nhận kịp")
			b.asksToSignAll()
			k.phone.Confirm(subscriberNumber)
			k.phone.SetFault(signmock.WrongKey)
			reloads("không phải của chứng thư số")
			b.asksToSignAll()
			k.phone.SetFault(signmock.Busy)
			reloads("vẫn tiếp tục hỏi")
			k.phone.SetFault(signmock.None)
			k.phone.EndTokens()
			k.signs(b).sees("Đã ký 1 quyết định", "01/QĐ-UBND")
		})
	}
}

func TestADecisionAtItsOwnFormIsSignedWhereTheKeyIs(t *testing.T) {
	for _, place := range placesAway[:2] {
		t.Run(string(place), func(t *testing.T) {
			p := newProvince(t)
			_, b, paths := p.atDistrict(t, 3)
			k := p.nodes[district].newOwnKey(t, p.signing(t), "huyen").at(place)
			for i, c := range []struct {
				file  []byte
				typed []string
			}{
				{nil, append([]string{"outcome", "approved"}, funeralFields...)},
				{registersPDF(t), []string{"outcome", "approved", "title", "Quyết định", "number", "9/QĐ-UBND"}},
				{nil, []string{"outcome", "rejected", "reason", "Chưa đủ điều kiện"}},
			} {
				name := map[bool]string{true: "du thao.pdf"}[c.file != nil]
				form := b.get(paths[i] + "/decide").form("/decide")
				if i == 0 {
					form = b.previews("/decide", c.typed...).form("/decide")
				}
				b.attach(form, name, c.file, c.typed...)
				if c.file != nil {
					b.says(strangersFile).fill("/decide")
				}
				k.signs(b).sees()
				file := resultAt(b, paths[i])
				k.hasSigned(file, 2)
				check(t, p.nodes[island].browser(t), file, "", nil).sees("Chữ ký số hợp lệ")
			}
		})
	}
}

func TestResultsAreSignedWhereTheKeyIs(t *testing.T) {
	for _, place := range placesAway {
		t.Run(string(place), func(t *testing.T) {
			k, b, paths := proposedForKey(t, place, 2)
			seen := b.get(paths[0] + "/review").omits("Mã PIN ký số").link("/draft/pdf").body
			round := b.asksToSignAll().sees("2 văn bản").path
			if allowed := strings.Contains(b.header.Get("Content-Security-Policy"), "wss:"); allowed == place.ByPhone() ||
				(b.header.Get("Refresh") != "") != place.ByPhone() {
				t.Errorf("the page's headers: %v", b.header)
			}
			if strings.Contains(b.get(queuePage).header.Get("Content-Security-Policy"), "wss:") {
				t.Error("the queue may call the program")
			}
			k.signs(b.asksToSignAll().isAt(round)).sees("Đã ký 2 quyết định", "01/QĐ-UBND", "02/QĐ-UBND")
			b.get(round).finishes().sees("Đã ký 2 quyết định").get(bookPage).sees("Tổng số: 2")
			file := resultAt(b, paths[0])
			if printtest.Save(t, "signed-"+string(place)+".pdf", []byte(file)); !strings.HasPrefix(file, seen) {
				t.Error("what was signed is not what was seen")
			}
			k.hasSigned(file, 3)
			check(t, k.node.p.nodes[island].browser(t), file, "", nil).sees("Chữ ký số hợp lệ")
		})
	}
}

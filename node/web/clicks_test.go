package web

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/web/pages/payment"
)

// These tests do a job from the first page. They follow only links and forms that the page shows, so one more page on
// the way fails them.

const firstPage = "/vi/desk"

var focusedControl = regexp.MustCompile(`<(?:input|select|textarea) [^>]*name="([^"]+)"[^>]* autofocus`)

// typesInto fails unless typing begins in this field, without a click.
func (b *browser) typesInto(name string) *browser {
	b.t.Helper()
	if m := focusedControl.FindStringSubmatch(b.body); m == nil || m[1] != name {
		b.t.Errorf("%s begins in %v, want %s", b.path, m, name)
	}
	return b
}

// railed follows an entry of the rail.
func (b *browser) railed(below string) *browser {
	b.t.Helper()
	if !strings.Contains(railPart.FindString(b.body), `href="`+firstPage+below+`"`) {
		b.t.Fatalf("the rail lacks %s", below)
	}
	return b.get(firstPage + below)
}

// seeksInBox types or scans into the box at the top of the first page.
func (b *browser) seeksInBox(typed string) *browser {
	b.t.Helper()
	return b.get(firstPage).fill("/desk/find", "find", typed)
}

func TestACopyIsCertifiedInThreeClicks(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.get(firstPage).railed("/certify").typesInto("identity").enter("identity", haiCard)
	b.enter("usual", "2").typesInto("p1-pages").enter("p1-pages", "1", "p1-copies", "2").enter().sees("Bản sao: số 01")
}

func TestADossierIsFoundInThreeClicks(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	at := b.takesIn(1, funeral)
	for _, typed := range []string{"van hai", numberOf(1), cardOf(1)} {
		b.seeksInBox(typed).link("/desk/dossiers/").isAt(at)
	}
	b.seeksInBox(firstCode).isAt(at)
}

func TestADraftIsProposedInThreeClicks(t *testing.T) {
	t.Parallel()
	_, b, _ := newProvince(t).atDistrict(t, 1)
	b.get(firstPage).link("/desk/dossiers/").link("/draft").proposes("", nil, "number", "7/QĐ-UBND")
	b.get(firstPage).link("/desk/signing").sees("1 hồ sơ chờ ký").link("&all").typesInto("pin")
}

func TestTheCashIsClosedInThreeClicks(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.nodes[commune].makeReceipts()
	b.takesIn(1, marriageAgain, payment.FeePrefix+"fee-0", "30.000", payment.FeePrefix+"means", "1")
	b.get(firstPage).railed("/cash").typesInto("counted")
	b.fill("/cash", "counted", "30.000", "to", "Thủ quỹ").isAt("/vi/desk/cash/").sees("Ba mươi nghìn đồng")
}

func TestAColleagueIsAddedInThreeClicks(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.admin("quan.tri", commune)
	b := p.nodes[commune].officer(t, "quan.tri").get(firstPage).railed("/settings").link("/desk/colleagues")
	b.typesInto("name").fill("/desk/colleagues", "name", "Nguyễn Thị Hoa", "role", "desk").sees("In 1 thư")
}

func TestADossiersPageNamesItsStateAsTheListDoes(t *testing.T) {
	t.Parallel()
	const state = "Đang thẩm định"
	_, b := atCounter(t)
	b.takesIn(1, birthAlone)
	b.get(firstPage).sees(state).link("/desk/dossiers/").sees("Đã tiếp nhận").part("case-name", "</div>").sees(state)
}

func TestACardInTheBoxLeadsToReceivingAndReturning(t *testing.T) {
	t.Parallel()
	const receive = "Tiếp nhận hồ sơ cho người này"
	p, b := atCounter(t)
	b.seeksInBox(cardOf(1)).sees("Thẻ vừa quét: Nguyễn Văn Hải", numberOf(1), "hồ sơ nào của người này", receive)
	if all, _ := url.QueryUnescape(strings.Join(append(b.links, b.path), " ")); strings.Contains(all, numberOf(1)) {
		t.Errorf("the person is named in %s", all)
	}
	found := b.path
	b.fill("/desk/counter").holds("identity", numberOf(1), "name", "Nguyễn Văn Hải").typesInto("phone")

	at := b.takesIn(1, birthAlone)
	b.seeksInBox(cardOf(1)).sees(firstCode, receive).omits("Trả kết quả (")
	b.decides(at, "1", pdf)
	b.seeksInBox("van hai").sees(firstCode).omits(receive)
	p.setLine(commune, true)
	p.only(t, directory.Specialist).seeksInBox(cardOf(1)).sees("Thẻ vừa quét").omits(receive).omits("Trả kết quả (").
		get(found).omits("Thẻ vừa quét")
	b.seeksInBox(cardOf(1)).sees("Trả kết quả (1)").fill("/desk/return").holds("collector", numberOf(1))
	b.enter().sees("Đã ghi nhận trả kết quả")
}

package nationmock

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"motcua/directory"
	"motcua/node/base/httpclient"
)

type pushTarget struct {
	address string
	client  *http.Client
}

// PushTo names the portal of the bridge's office, on this machine. Pushes carry the mock's secret as their key. A
// transport, if there is one, takes the place of the network.
func (n *Nation) PushTo(portal string, transport http.RoundTripper) {
	loopback := func(a netip.Addr) error {
		if !a.IsLoopback() {
			return errors.New("the mock pushes only to this machine")
		}
		return nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.province = pushTarget{portal, httpclient.Options{
		Timeout: time.Minute, MaxAnswer: 1 << 20, Transport: transport,
		Connections: httpclient.Connections{CheckAddress: loopback, SingleUse: true},
	}.Client()}
}

// Reply is the province's answer to a push: 0 done, 1 a repeat, -1 a fault.
type Reply struct {
	Code    int    `json:"error_code"`
	Message string `json:"message"`
}

// push returns the first answer. Under the fault Doubled it pushes again, as after a lost answer.
func (n *Nation) push(ctx context.Context, operation string, body object) (Reply, error) {
	n.mu.Lock()
	to, twice := n.province, n.strikes(Doubled, 1)
	n.mu.Unlock()
	if to.address == "" {
		return Reply{}, errors.New("the mock was not told where to push")
	}
	b, _ := json.Marshal(body) // it holds texts and numbers
	address := to.address + "/national/" + operation + "?" + url.Values{"SecurityKey": {n.config.Secret}}.Encode()
	reply, err := to.post(ctx, address, b)
	if err == nil && twice {
		_, err = to.post(ctx, address, b)
	}
	return reply, err
}

func (to pushTarget) post(ctx context.Context, address string, b []byte) (reply Reply, _ error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(b))
	if err != nil {
		return reply, errors.New("push: the portal's address is malformed")
	}
	req.Header.Set("Content-Type", "application/json")
	res, err := to.client.Do(req)
	if err != nil {
		return reply, fmt.Errorf("push: %w", errors.Unwrap(err)) // without the address, which has the key
	}
	defer res.Body.Close()
	if err := json.NewDecoder(res.Body).Decode(&reply); err != nil {
		return reply, fmt.Errorf("push: HTTP status %d, and no answer in JSON", res.StatusCode)
	}
	return reply, nil
}

// Promotion is a trader's notice of a sales promotion, or of a change to one.
type Promotion struct {
	Code                       string // the Portal's; made up if it is empty
	Procedure                  string // by default the national one
	Trader, TaxCode, Programme string
	Notice                     []byte // the signed file
	Annexes                    [][]byte
}

// begin returns the code and the members that notice and change have in common.
func (n *Nation) begin(p Promotion, procedure string) (string, object) {
	n.mu.Lock()
	defer n.mu.Unlock()
	code := cmp.Or(p.Code, n.newCode("G02.000"))
	if n.data.Statuses[code] == nil {
		n.data.Statuses[code] = []Status{}
	}
	return code, object{
		"MaTTHC": cmp.Or(p.Procedure, procedure), "TenThuongNhan": p.Trader, "MaSoThue": p.TaxCode, "SoVanBan": "01/TB",
		"DienThoai": "02583000000", "Email": "", "NguoiLienHe": "",
		"DiaChiDoanhNghiep": object{"MaTinh": "56", "MaHuyen": "", "MaXa": "", "DiaChiChiTiet": "Địa chỉ thử"},
	}
}

// PushPromotion pushes a notice, and returns its code at the Portal.
func (n *Nation) PushPromotion(ctx context.Context, p Promotion) (code string, _ Reply, _ error) {
	code, body := n.begin(p, "2.000033")
	annexes := []object{}
	for i, b := range p.Annexes {
		annexes = append(annexes, object{"TenTepDinhKem": fmt.Sprintf("phu-luc-%d.pdf", i+1), "Base64": b})
	}
	body["MaHoSo"], body["TenChuongTrinhKhuyenMai"], body["TaiLieuNop"] = code, p.Programme, annexes
	body["TenTepDonDangKy"], body["TepDonDangKy"] = "thong-bao.pdf", p.Notice
	reply, err := n.push(ctx, "addtthcKhuyenMai", body)
	return code, reply, err
}

// PushChange pushes a change to a promotion. Its file waits at the mock, whose address for the province is base.
func (n *Nation) PushChange(ctx context.Context, base string, p Promotion) (code string, _ Reply, _ error) {
	code, data := n.begin(p, "2.001474")
	data["MaHoSoQG"], data["ThongTinSuaDoi"] = code, object{"TenChuongTrinhKM": p.Programme}
	data["TenTepDangKy"] = "sua-doi.pdf"
	data["URLTepDangKy"] = base + AdapterPath + "/files/" + n.Paper("", "", p.Notice).ID
	reply, err := n.push(ctx, "nhanhsdvcqg", object{"isUpdating": "False", "data": data})
	return code, reply, err
}

// Tax is a line of a notice of land tax, or what is paid on one.
type Tax struct {
	Dossier, Number, TaxCode, What string
	Amount                         uint64
	Failed                         bool // of a payment
}

// PushTaxNotices pushes one file with some lines.
func (n *Nation) PushTaxNotices(ctx context.Context, lines ...Tax) (Reply, error) {
	file := bytes.NewBufferString(xml.Header + "<DATA><BODY>")
	element := func(name, text string) {
		fmt.Fprintf(file, "<%s>", name)
		xml.EscapeText(file, []byte(text))
		fmt.Fprintf(file, "</%s>", name)
	}
	for _, t := range lines {
		file.WriteString("<ROW_LIST>")
		element("MA_HSO", t.Dossier)
		file.WriteString("<LIST>")
		element("MA_SO_THUE", t.TaxCode)
		element("SO_QUYET_DINH", t.Number)
		element("NGAY_QUYET_DINH", n.config.Now().In(directory.Zone).Format("02-01-2006"))
		element("TEN_TIEUMUC", cmp.Or(t.What, "Lệ phí trước bạ nhà đất"))
		element("SO_TIEN", fmt.Sprint(t.Amount))
		file.WriteString("</LIST></ROW_LIST>")
	}
	file.WriteString("</BODY></DATA>")
	return n.push(ctx, "nhantbthuedvcqg", object{
		"service": "NhanThongBaoThueDat", "isUpdating": "False", "data": object{"FileThongBaoThue": file.Bytes()},
	})
}

// PushTaxPayment pushes what has become of a payment on a notice.
func (n *Nation) PushTaxPayment(ctx context.Context, t Tax) (Reply, error) {
	state := 1
	if t.Failed {
		state = 0
	}
	return n.push(ctx, "nhanhsdvcqg", object{"service": "NhanChungTuThueDat", "isUpdating": false, "data": object{
		"MaHoSo": t.Dossier, "MaSoThue": t.TaxCode, "HoTenNguoiNopTien": "Người nộp thử",
		"SoCMTNguoiNopTien": "056190000999", "DiaChiNguoiNopTien": "Địa chỉ thử",
		"UrlFileChungTu": "https://portal.example.vn/chung-tu/" + url.PathEscape(t.Number),
		"ThongTinThanhToan": object{
			"MaThongBaoThue": t.Number, "ThoiGianThanhToan": n.now(), "SoTien": json.Number(fmt.Sprint(t.Amount, ".0")),
			"NoiDungThanhToan": cmp.Or(t.What, "Nộp thuế đất"), "TrangThaiThanhToan": state,
		},
	}})
}

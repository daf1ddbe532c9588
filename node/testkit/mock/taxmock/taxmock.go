// Package taxmock mocks the tax office behind a gateway, in tests and in the demo. It misbehaves on purpose.
//
// It takes a summary in the tax office's envelope, checks both by the rules for invoices, and gives the technical
// answer (999) or the result of the check (204). A bare summary gets a gateway's answer in JSON. It checks the form of
// a signature, but does not verify it.
package taxmock

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
)

// Fault is what goes wrong with one request.
type Fault int

// The faults.
const (
	None        Fault = iota
	Down              // status 503
	Maintenance       // status 200 with a web page
	Pending           // no decision yet: the technical answer alone
	WrongAnswer       // accepts another summary
	LostAnswer        // takes the summary, and breaks the connection
	Silent            // never answers
	Refusing          // refuses a good summary
)

// Office is an http.Handler. Set its fields before the first request.
type Office struct {
	Faults []Fault                          // of the requests in turn, again and again
	Take   func(key string, summary []byte) // called once for each summary that is accepted

	mu       sync.Mutex
	requests int
	accepted map[string]bool   // by key
	receipts map[string]string // date and amount, by tax code, series and number
}

// message is a request. A bare summary has no header.
type message struct {
	XMLName xml.Name                                                           `xml:"TDiep"`
	Header  struct{ PBan, MNGui, MNNhan, MLTDiep, MTDiep, MST, SLuong string } `xml:"TTChung"`
	Data    struct {
		Summary []byte `xml:",innerxml"`
	} `xml:"DLieu"`
}

// verdict is an answer before it is written. Status is "accepted", "refused", "pending" or "malformed".
type verdict struct{ status, text string }

func (o *Office) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodPost {
		w.WriteHeader(http.StatusMethodNotAllowed)
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 2<<20))
	if err != nil {
		http.Error(w, "too large", http.StatusRequestEntityTooLarge)
		return
	}
	var m message
	if xml.Unmarshal(body, &m) != nil {
		m = message{}
		m.Data.Summary = body
	}
	switch o.nextFault() {
	case Down:
		w.WriteHeader(http.StatusServiceUnavailable)
	case Maintenance:
		fmt.Fprint(w, "<html>Hệ thống đang bảo trì</html>")
	case Silent:
		<-r.Context().Done()
	case LostAnswer:
		o.judge(m)
		panic(http.ErrAbortHandler)
	case Pending:
		m.answer(w, verdict{status: "pending"})
	case WrongAnswer:
		m.Header.MTDiep, m.Data.Summary = m.Header.MNGui+strings.Repeat("0", 32), nil
		m.answer(w, verdict{status: "accepted"})
	case Refusing:
		m.answer(w, verdict{"refused", "Chứng thư số chưa được đăng ký"})
	case None:
		m.answer(w, o.judge(m))
	}
}

func (o *Office) nextFault() Fault {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.Faults) == 0 {
		return None
	}
	o.requests++
	return o.Faults[(o.requests-1)%len(o.Faults)]
}

func (m message) isBare() bool { return m.XMLName.Local == "" }
func (m message) key() string  { return digest.Of(m.Data.Summary).String() }

func (m message) answer(w io.Writer, v verdict) {
	if m.isBare() {
		json.NewEncoder(w).Encode(map[string]string{"key": m.key(), "status": v.status, "text": v.text})
		return
	}
	kind, text := 999, escaped(v.text)
	notice := "<MTDiep>" + escaped(m.Header.MTDiep) + "</MTDiep><MNGui>" + escaped(m.Header.MNGui) + "</MNGui>"
	switch v.status {
	case "pending":
		notice += "<TTTNhan>0</TTTNhan>"
	case "malformed":
		notice += "<TTTNhan>1</TTTNhan><DSLDo><LDo><MLoi>0</MLoi><MTa>" + text + "</MTa></LDo></DSLDo>"
	case "accepted":
		kind, notice = 204, "<DLTBao><So>"+text+"</So><LTBao>2</LTBao><KQKTra>1</KQKTra></DLTBao>"
	case "refused":
		kind, notice = 204, "<DLTBao><LTBao>4</LTBao><KQKTra>0</KQKTra><LBTHop><DSLDo><LDo><STT>1</STT><MTLoi>"+text+
			"</MTLoi><HDXLy>Sửa và gửi lại</HDXLy></LDo></DSLDo></LBTHop></DLTBao>"
	}
	fmt.Fprintf(w, `<?xml version="1.0" encoding="UTF-8"?><TDiep><TTChung><PBan>2.1.1</PBan><MNGui>TCT</MNGui>`+
		`<MNNhan>%s</MNNhan><MLTDiep>%d</MLTDiep><MTDiep>TCT%s</MTDiep><MTDTChieu>%s</MTDTChieu></TTChung>`+
		`<DLieu><TBao>%s</TBao></DLieu></TDiep>`,
		escaped(m.Header.MNGui), kind, strings.ToUpper(m.key()[32:]), escaped(m.Header.MTDiep), notice)
}

func escaped(s string) string {
	var b strings.Builder
	xml.EscapeText(&b, []byte(s))
	return b.String()
}

var messageID = regexp.MustCompile(`^([VK](?:\d{10}|\d{13}))[0-9A-F]{32}$`)

func (m message) hasGoodHeader(taxCode string) bool {
	h, id := m.Header, messageID.FindStringSubmatch(m.Header.MTDiep)
	return h.PBan == "2.1.1" && id != nil && id[1] == h.MNGui && h.MNNhan == "TCT" && h.MLTDiep == "400" &&
		h.MST == taxCode && h.SLuong == "1"
}

type summary struct {
	Head      struct{ MST, KDLieu, LDau, BSLThu, DVTTe string } `xml:"DLBTHop>TTChung"`
	Lines     []struct{ KHBLai, SBLai, NLap, STien string }     `xml:"DLBTHop>NDBTHDLieu>DSDLieu>DLieu"`
	Signature struct {
		Value  string `xml:"SignatureValue"`
		Method struct {
			Algorithm string `xml:",attr"`
		} `xml:"SignedInfo>SignatureMethod"`
		Properties struct {
			Serial string `xml:"SigningCertificate>Cert>IssuerSerial>X509SerialNumber"`
		} `xml:"Object>QualifyingProperties>SignedProperties>SignedSignatureProperties"`
	} `xml:"DSCKS>NNT>Signature"`
}

func (s summary) isWellFormed() bool {
	_, err := time.Parse("02/01/2006", s.Head.KDLieu)
	round := s.Head.LDau == "1" || s.Head.LDau == "0" && s.Head.BSLThu != ""
	signed := s.Signature.Value != "" && s.Signature.Properties.Serial != "" &&
		strings.Contains(s.Signature.Method.Algorithm, "#rsa-sha")
	return err == nil && round && signed && s.Head.DVTTe != "" && len(s.Lines) > 0
}

// judge refuses a message in another form, and a number that it knows with another date or amount.
func (o *Office) judge(m message) verdict {
	var s summary
	switch err := xml.Unmarshal(m.Data.Summary, &s); {
	case !m.isBare() && !m.hasGoodHeader(s.Head.MST):
		return verdict{"malformed", "Thông tin chung của thông điệp không hợp lệ"}
	case err != nil || !s.isWellFormed():
		return verdict{"refused", "Sai định dạng hoặc thiếu chữ ký số"}
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.accepted == nil {
		o.accepted, o.receipts = map[string]bool{}, map[string]string{}
	}
	told, key := map[string]string{}, m.key()
	for _, l := range s.Lines {
		name := s.Head.MST + " " + l.KHBLai + " " + l.SBLai
		told[name] = l.NLap + " " + l.STien
		if known, ok := o.receipts[name]; ok && known != told[name] {
			return verdict{"refused", "Trùng số biên lai " + name}
		}
	}
	if !o.accepted[key] {
		o.accepted[key] = true
		maps.Copy(o.receipts, told)
		o.Take(key, m.Data.Summary)
	}
	return verdict{"accepted", "THU-NGHIEM-" + key[:8]}
}

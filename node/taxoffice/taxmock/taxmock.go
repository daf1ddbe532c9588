// Package taxmock mocks the tax office's gateway, in tests and in the demo. It misbehaves on purpose. It checks that a
// summary has a signature, but does not verify it.
package taxmock

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"sync"

	"motcua/crypto/digest"
	"motcua/node/taxoffice"
)

// Fault is what goes wrong with one request.
type Fault int

// The faults.
const (
	None        Fault = iota
	Down              // status 503
	Maintenance       // status 200 with a web page
	Pending           // no decision yet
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

func (o *Office) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 2<<20))
	if err != nil {
		http.Error(w, "too large", http.StatusRequestEntityTooLarge)
		return
	}
	a := taxoffice.Answer{Key: digest.Of(body).String()}
	switch o.nextFault() {
	case Down:
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	case Maintenance:
		fmt.Fprint(w, "<html>Hệ thống đang bảo trì</html>")
		return
	case Silent:
		<-r.Context().Done()
		return
	case LostAnswer:
		o.judge(a.Key, body)
		panic(http.ErrAbortHandler)
	case Pending:
		a.Status = taxoffice.Pending
	case WrongAnswer:
		a.Key, a.Status = digest.Of(nil).String(), taxoffice.Accepted
	case Refusing:
		a.Status, a.Text = taxoffice.Refused, "Chứng thư số chưa được đăng ký"
	case None:
		a.Status, a.Text = o.judge(a.Key, body)
	}
	json.NewEncoder(w).Encode(a)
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

// judge refuses a summary without a signature, and a number that it knows with another date or amount.
func (o *Office) judge(key string, body []byte) (status, text string) {
	var s struct {
		TaxCode   string                                        `xml:"DLBTHop>TTChung>MST"`
		Lines     []struct{ KHBLai, SBLai, NLap, STien string } `xml:"DLBTHop>NDBTHDLieu>DSDLieu>DLieu"`
		Signature string                                        `xml:"DSCKS>TCThu>Signature>SignatureValue"`
	}
	if xml.Unmarshal(body, &s) != nil || len(s.Lines) == 0 || s.Signature == "" {
		return taxoffice.Refused, "Sai định dạng hoặc thiếu chữ ký số"
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.accepted == nil {
		o.accepted, o.receipts = map[string]bool{}, map[string]string{}
	}
	told := map[string]string{}
	for _, l := range s.Lines {
		name := s.TaxCode + " " + l.KHBLai + " " + l.SBLai
		told[name] = l.NLap + " " + l.STien
		if known, ok := o.receipts[name]; ok && known != told[name] {
			return taxoffice.Refused, "Trùng số biên lai " + name
		}
	}
	if !o.accepted[key] {
		o.accepted[key] = true
		maps.Copy(o.receipts, told)
		o.Take(key, body)
	}
	return taxoffice.Accepted, "THU-NGHIEM-" + key[:8]
}

package taxoffice

import (
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"motcua/crypto/xades"
	"motcua/directory/input"
	"motcua/node/payment/receipt"
)

// The envelope (TDiep) and its answers are those of electronic invoices. The kinds for receipts are not known.
const (
	envelopeVersion = "2.1.1"
	receiver        = "TCT"
	summaryKind     = "400"
	malformedKind   = "-1"
	validData       = "2" // LTBao of a notice that finds no fault
	maxReasons      = 2000
)

var senderCode = regexp.MustCompile(`^[VK](\d{10}|\d{13})$`)

func (g Gateway) sendEnvelope(ctx context.Context, key string, summary []byte) (Answer, error) {
	id := g.Sender + strings.ToUpper(key[:32]) // the same for every attempt
	message, err := envelope(g.Sender, id, summary)
	if err != nil {
		return Answer{}, err
	}
	res, err := g.request(ctx, http.MethodPost, key, message)
	if err != nil {
		return Answer{}, err
	}
	defer res.Body.Close()
	if res.StatusCode/100 != 2 {
		return Answer{}, fmt.Errorf("the gateway answers with HTTP status %d", res.StatusCode)
	}
	body, err := io.ReadAll(res.Body)
	if err != nil {
		return Answer{}, fmt.Errorf("read the gateway's answer: %w", err)
	}
	a, err := readAnswer(body, id)
	a.Key = key
	return a, err
}

// envelope wraps a signed summary, whose bytes stay as they are.
func envelope(sender, id string, summary []byte) ([]byte, error) {
	var s struct {
		TaxCode string `xml:"DLBTHop>TTChung>MST"`
	}
	if err := xml.Unmarshal(summary, &s); err != nil {
		return nil, fmt.Errorf("read the summary: %w", err)
	}
	if bytes.HasPrefix(summary, []byte("<?xml")) {
		_, summary, _ = bytes.Cut(summary, []byte("?>"))
	}
	tag, field := xades.Tag, xades.Text
	return xades.Document(tag("TDiep",
		tag("TTChung", field("PBan", envelopeVersion), field("MNGui", sender), field("MNNhan", receiver),
			field("MLTDiep", summaryKind), field("MTDiep", id), field("MST", s.TaxCode), field("SLuong", 1)),
		tag("DLieu", xades.Element(bytes.TrimSpace(summary))))), nil
}

// answerMessage has the members of the technical answer (999) and of the result of the check (204).
type answerMessage struct {
	XMLName xml.Name `xml:"TDiep"`
	Kind    string   `xml:"TTChung>MLTDiep"`
	About   string   `xml:"TTChung>MTDTChieu"`
	Fault   string   `xml:"DLieu>TBao>TTTNhan"`
	Notice  string   `xml:"DLieu>TBao>DLTBao>LTBao"`
	Valid   string   `xml:"DLieu>TBao>DLTBao>KQKTra"`
	Number  string   `xml:"DLieu>TBao>DLTBao>So"`
	Deal    string   `xml:"DLieu>TBao>DLTBao>MGDDTu"`
}

// readAnswer reads the tax office's answer to the message with an id.
func readAnswer(body []byte, id string) (Answer, error) {
	var m answerMessage
	if xml.Unmarshal(body, &m) != nil || strings.TrimSpace(m.About) != id {
		return Answer{}, errors.New("the gateway's answer is not about this summary")
	}
	valid, notice, fault := strings.TrimSpace(m.Valid), strings.TrimSpace(m.Notice), strings.TrimSpace(m.Fault)
	switch {
	case valid == "1" || valid == "" && notice == validData:
		return Answer{Status: Accepted, Text: receipt.Clip(input.Line(cmp.Or(m.Number, m.Deal)), 100)}, nil
	case valid == "0" || notice != "" || fault == "1" || strings.TrimSpace(m.Kind) == malformedKind:
		return Answer{Status: Refused, Text: reasons(body)}, nil
	case fault == "0":
		return Answer{Status: Received}, nil
	}
	return Answer{}, errors.New("the tax office's answer has no result")
}

// reasons collects codes, faults and remedies. They stand in several lists, one for each kind of data.
func reasons(body []byte) string {
	var all []string
	for d := xml.NewDecoder(bytes.NewReader(body)); ; {
		token, err := d.Token()
		if err != nil {
			return receipt.Clip(strings.Join(all, "; "), maxReasons)
		}
		start, ok := token.(xml.StartElement)
		if !ok || !slices.Contains([]string{"MLoi", "MTa", "MTLoi", "HDXLy"}, start.Name.Local) {
			continue
		}
		var s string
		if d.DecodeElement(&s, &start) == nil && input.Line(s) != "" {
			all = append(all, input.Line(s))
		}
	}
}

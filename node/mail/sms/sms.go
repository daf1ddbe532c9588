// Package sms is the client of SMS and Zalo providers: VNPT, Viettel, eSMS and Zalo ZNS.
//
// All of them send only what was registered with them as a template, and all answer a failure with status 200. So a
// [Message] has its kind and its values apart, and success is read from the body.
//
// Every repeat of a message has the same request id. eSMS refuses a repeat on the same day, and Viettel and VNPT's
// interface for banks have a refusal for one: these count as success, unless eSMS has rejected the first.
// Zalo has none.
//
// # Sources
//
// No client has met its real provider. Thanh Hóa's system is HuanVu201/DichVuCong_KhoaLuan_PASETO on GitHub.
//
//   - VNPT: Thanh Hóa and other public clients agree on request and codes. One client shows the list of templates.
//   - Viettel: Thanh Hóa's client, generated from the WSDL, agrees with VietOpenCPS/opencps-v2 and others. That
//     errCode 0 of the balance means success is assumed.
//   - eSMS: its documentation, devesms/gitbook_esms_for_develop_v2.
//   - Zalo: five or more public clients. Token renewal follows Thanh Hóa, and one client shows a refused renewal.
package sms

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"

	"motcua/directory/input"
	"motcua/node/base/probe"
)

// Template is the wording of one kind of message. In its text, a parameter stands as {name}.
type Template struct {
	Kind   string   `json:"kind"`
	Text   string   `json:"text"`
	Params []string `json:"params"` // in the order of the text
}

// Fill returns the text with values in the places of the parameters.
func (t Template) Fill(values []string) string {
	var pairs []string
	for i, name := range t.Params {
		pairs = append(pairs, "{"+name+"}", values[i])
	}
	return strings.NewReplacer(pairs...).Replace(t.Text)
}

// Message is a template with its values.
type Message struct {
	Template
	ID     string   // hexadecimal, at least 16 digits; the same for each repeat
	To     string   // 0905123456
	Values []string // one for each parameter
}

func (m Message) international() string { return "84" + strings.TrimPrefix(m.To, "0") }

// number is the id as a decimal number below a bound, for providers that want one.
func (m Message) number(below uint64) string {
	n, _ := strconv.ParseUint(m.ID[:16], 16, 64)
	return strconv.FormatUint(n%(below-1)+1, 10)
}

// Cause is what a fault is about, and so what helps.
type Cause uint8

// The causes.
const (
	BadMessage Cause = iota // this message was refused, and the office can mend that; others may go
	BadNumber               // nothing will ever reach this number
	BadAccount              // nothing goes until the office acts
	Passing                 // nothing goes for a while
	repeated                // no fault: the provider has this message already
)

// Fault is a provider's refusal.
type Fault struct {
	Code    string // "eSMS 101"
	Cause   Cause
	Meaning string // of the code, and what to do
	Words   string // the provider's own. They may name the addressee: keep them out of logs
}

func (f *Fault) Error() string { return strings.TrimSuffix(f.Code+": "+f.Meaning, ": ") }

// meaning is an entry in a provider's table of codes.
type meaning struct {
	cause Cause
	words string
}

// The meanings that several providers have.
var (
	wrongAccount  = meaning{BadAccount, "the credentials are refused; check --sms-account and --sms-secret"}
	wrongAddress  = meaning{BadAccount, "this machine's IP address is not admitted; have the provider register it"}
	wrongBrand    = meaning{BadAccount, "the brand name is unknown or not active; check --sms-account"}
	noCredit      = meaning{BadAccount, "the credit or quota is used up; buy more from the provider"}
	wrongTemplate = meaning{BadMessage, "the template differs or is not approved; see motcua node notices templates"}
	wrongNetwork  = meaning{BadMessage, "the brand name is not registered with the addressee's network"}
	wrongNumber   = meaning{BadNumber, "the number is not valid"}
	busy          = meaning{Passing, "the provider is busy or has an error"}
	sentBefore    = meaning{repeated, ""}
)

// faultOf looks a code up. One that is not known counts against the one message.
func faultOf(provider string, c code, table map[code]meaning, words string) error {
	m := table[c]
	if m.cause == repeated {
		return nil
	}
	return &Fault{Code: fmt.Sprintf("%s %.40s", provider, c), Cause: m.cause, Meaning: m.words, Words: words}
}

// code is a JSON text or number.
type code string

func (c *code) UnmarshalJSON(b []byte) error {
	var s string
	if json.Unmarshal(b, &s) == nil {
		*c = code(strings.TrimSpace(s))
		return nil
	}
	var n json.Number
	err := json.Unmarshal(b, &n)
	*c = code(n)
	return err
}

// errFormat is the error for an answer that says neither yes nor no.
var errFormat = errors.New("the answer is not in the provider's format")

// Client talks to one provider.
type Client struct {
	Settings
	Secret string       // in the form that the provider's entry names
	HTTP   *http.Client // bounds the time and the size of an answer
	Tokens *Tokens      // for Zalo
}

// Send returns nil once the provider has the message. After an error that is no [Fault], that is not known.
func (c Client) Send(ctx context.Context, m Message) error {
	p := providers()[c.Provider]
	if err := c.CheckSecret(c.Secret); err != nil {
		return err
	}
	if p.needsIDs && c.Templates[m.Kind] == "" {
		return &Fault{Code: "no template " + m.Kind, Meaning: "register it, and name its id with --sms-templates"}
	}
	return p.send(c, ctx, m)
}

// do returns the body of an answer with status 200.
func (c Client) do(ctx context.Context, method, address string, h http.Header, body []byte) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header = h
	resp, err := c.HTTP.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	f := &Fault{Code: fmt.Sprint("status ", resp.StatusCode), Cause: BadAccount, Meaning: "check the address in --sms"}
	switch {
	case resp.StatusCode == http.StatusOK:
		return io.ReadAll(resp.Body)
	case resp.StatusCode == http.StatusTooManyRequests, resp.StatusCode >= http.StatusInternalServerError:
		f.Cause, f.Meaning = busy.cause, busy.words
	}
	return nil, f
}

// callJSON posts in, or asks by GET where that is nil.
func (c Client) callJSON(ctx context.Context, address string, h http.Header, in, out any) error {
	method, body := http.MethodGet, []byte(nil)
	if in != nil {
		method = http.MethodPost
		body, _ = json.Marshal(in) // texts alone
		h.Set("Content-Type", "application/json")
	}
	b, err := c.do(ctx, method, address, h, body)
	if err == nil && json.Unmarshal(input.Decode(b), out) != nil {
		return errFormat
	}
	return err
}

// Probe checks the account, and the templates that the office needs. It sends nothing.
func (c Client) Probe(ctx context.Context, needed []Template) []probe.Finding {
	if err := c.CheckSecret(c.Secret); err != nil {
		return []probe.Finding{finding("reading the secret", err)}
	}
	return append(providers()[c.Provider].probe(c, ctx, needed), probe.Finding{
		Check: "delivering", Verdict: probe.Untried, Remedy: "Send one with motcua node notices try TELEPHONE.",
	})
}

// finding quotes a provider's code, but not its words.
func finding(check string, err error) probe.Finding {
	f := probe.Finding{Check: check, Verdict: probe.Differs}
	fault, refused := errors.AsType[*Fault](err)
	switch {
	case err == nil:
		f.Verdict = probe.Agrees
	case refused && fault.Cause == Passing:
		f.Verdict, f.Says, f.Remedy = probe.Silent, fault.Error(), "Try again later."
	case refused && fault.Meaning != "":
		f.Says, f.Remedy = "refused with "+fault.Code, strings.ToUpper(fault.Meaning[:1])+fault.Meaning[1:]+"."
	case refused:
		f.Says, f.Remedy = "refused with "+fault.Code, "Ask the provider what this code means, and check the account."
	case probe.IsSilence(err):
		return probe.Unreachable(check, err)
	default:
		f.Says, f.Remedy = err.Error(), probe.SendReport
	}
	return f
}

// checkTemplates asks of each needed template what is wrong with the registered one, "" for nothing.
func (c Client) checkTemplates(needed []Template, wrong func(t Template, id string) string) probe.Finding {
	var faults, unnamed []string
	for _, t := range needed {
		if id := c.Templates[t.Kind]; id == "" && c.NeedsIDs() {
			unnamed = append(unnamed, t.Kind)
		} else if how := wrong(t, id); how != "" {
			faults = append(faults, t.Kind+" "+how)
		}
	}
	if len(unnamed) > 0 {
		faults = append(faults, "no id is named for "+strings.Join(unnamed, ", "))
	}
	if len(faults) == 0 {
		return probe.Finding{Check: "templates", Verdict: probe.Agrees}
	}
	remedy := "Register what motcua node notices templates lists"
	if c.NeedsIDs() {
		remedy += ", and name the ids with --sms-templates"
	}
	return probe.Finding{
		Check: "templates", Verdict: probe.Differs, Says: strings.Join(faults, "; "), Remedy: remedy + ".",
	}
}

// untriedTemplates is for providers that compare a text with the templates only when it is sent.
func untriedTemplates() probe.Finding {
	return probe.Finding{
		Check: "brand name and templates", Verdict: probe.Untried,
		Remedy: "Register what motcua node notices templates lists.",
	}
}

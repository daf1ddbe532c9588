package einvoice_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/probe"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
	"motcua/node/testkit/mock/einvoicemock"
)

var providers = []receipt.Provider{receipt.VNPT, receipt.Viettel}

func order(payer receipt.Party) einvoice.Order {
	items := []dossier.Charge{{Name: "Phí <A> & B", Amount: 5000}, {Name: strings.Repeat("Phí ", 200), Amount: 3000}}
	return einvoice.Order{
		Receipt: receipt.Receipt{
			Issuer: receipt.Party{TaxCode: einvoicemock.TaxCode}, Payer: payer, Code: "H32.1-270104-0001", Means: dossier.Cash,
		},
		Part: receipt.PartsOf(digest.Of([]byte(payer.Name)), items, "")[0], Today: "2027-01-04",
	}
}

func TestAKeyHasOneReceiptAndTextStaysText(t *testing.T) {
	const name = `Công ty "A&B" ]]></CusName> \u0041`
	for _, provider := range providers {
		p := new(einvoicemock.Provider)
		server, c := httptest.NewServer(p), p.Client(t, provider)
		defer server.Close()
		c.URL, c.Transport = server.URL+"/", nil
		o := order(receipt.Party{Name: name, TaxCode: "0000000001-001"})
		first, errFirst := c.Issue(t.Context(), o)
		again, errAgain := c.Issue(t.Context(), o)
		found, errFind := c.Find(t.Context(), einvoicemock.TaxCode, o.Part.Key)
		if err := errors.Join(c.Validate(), errFirst, errAgain, errFind); err != nil {
			t.Fatal(provider, err)
		}
		if first.Ref.String() != "27TBB 00000001" || first.Code == "" || again != first || found != first {
			t.Errorf("%s: %+v, then %+v, found %+v", provider, first, again, found)
		}
		all := p.Receipts()
		if r := all[0]; len(all) != 1 || r.Payer != name || r.TaxCode != "0000000001-001" || r.Amount != 8000 ||
			r.Fees[0] != "Phí <A> & B" || r.Means != "Tiền mặt" {
			t.Errorf("%s has %+v", provider, all)
		}
	}
}

// A refusal promises that nothing was issued. Every other failure leaves that open.
func TestOnlyWhatHadNoEffectIsARefusal(t *testing.T) {
	for _, provider := range providers {
		for fault, want := range map[einvoicemock.Fault]receipt.Trouble{
			einvoicemock.Down: "", einvoicemock.Maintenance: "", einvoicemock.LostOrder: "", einvoicemock.LostAnswer: "",
			einvoicemock.Limited:   receipt.Busy,
			einvoicemock.NotIssued: receipt.Busy, einvoicemock.Refusing: receipt.BadData,
		} {
			p := new(einvoicemock.Provider)
			p.Fail(fault)
			_, err := p.Client(t, provider).Issue(t.Context(), order(receipt.Party{Name: "Lê Hai"}))
			refusal, refused := errors.AsType[*einvoice.Refusal](err)
			if err == nil || refused != (want != "") || refused && refusal.Trouble != want ||
				strings.Contains(err.Error(), "Lê Hai") {
				t.Errorf("%s, fault %d: %v, want %q", provider, fault, err, want)
			}
		}
	}
}

// answering gives every request one answer, but lets Viettel's sign-in pass.
type answering struct {
	status int
	body   string
}

func (a answering) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Path == "/auth/login" {
		a = answering{http.StatusOK, `{"access_token": "t"}`}
	}
	return &http.Response{StatusCode: a.status, Body: io.NopCloser(strings.NewReader(a.body))}, nil
}

func TestViettelsAnswersToASearch(t *testing.T) {
	for a, want := range map[answering]string{
		{200, `{"errorCode": null, "result": [{"invoiceNo": "AB/19E0000522"}]}`}: "AB/19E 00000522",
		{200, `{"errorCode": "", "result": []}`}:                                 " 00000000",
		{400, `{"code": 400, "message": "INVOICE_NOT_FOUND", "data": "x"}`}:      " 00000000",
		{400, `{"code": 400, "message": "TAX_CODE_NOT_FOUND", "data": "x"}`}:     "",
		{200, `{"result": [{"invoiceNo": "27TBB123456789"}]}`}:                   "",
		{200, `{}`}: "",
		{200, `{"errorCode": null, "x": "` + strings.Repeat("x", 1<<20) + `"}`}: "",
	} {
		c := new(einvoicemock.Provider).Client(t, receipt.Viettel)
		c.Transport = a
		got, err := c.Find(t.Context(), einvoicemock.TaxCode, "KEY")
		if (err != nil) != (want == "") || err == nil && got.Ref.String() != want {
			t.Errorf("%.80s: %+v, %v", a.body, got, err)
		}
	}
}

func TestVNPTsAnswersToASearch(t *testing.T) {
	const item = "<Data><Item><serial>27TBB</serial><invNum>%d</invNum></Item></Data>"
	for result, want := range map[string]string{
		fmt.Sprintf(item, 7): "27TBB 00000007", "OK:" + fmt.Sprintf(item, 7): "27TBB 00000007",
		"<Data/>": " 00000000", "": " 00000000", "ERR:6": " 00000000",
		fmt.Sprintf(item, 0): "", "ERR:1": "", "ERR:5": "", "ERR:": "", "<html/>": "",
	} {
		c := new(einvoicemock.Provider).Client(t, receipt.VNPT)
		c.Transport = answering{http.StatusOK, "<Envelope><Body><R><listInvByCusFkeyResult><![CDATA[" + result +
			"]]></listInvByCusFkeyResult></R></Body></Envelope>"}
		got, err := c.Find(t.Context(), einvoicemock.TaxCode, "KEY")
		if (err != nil) != (want == "") || err == nil && got.Ref.String() != want {
			t.Errorf("%q: %+v, %v", result, got, err)
		}
	}
}

func FuzzAnIssuedReceiptHasANumber(f *testing.F) {
	f.Add(`{"errorCode": null, "result": {"invoiceNo": "27TBB1"}}`)
	f.Add(`<Envelope><Body><R><ImportAndPublishInvResult>OK:;-_1</ImportAndPublishInvResult></R></Body></Envelope>`)
	settings := new(einvoicemock.Provider).Client(f, "").Settings
	f.Fuzz(func(t *testing.T, body string) {
		for _, provider := range providers {
			c := &einvoice.Client{Settings: settings, Transport: answering{http.StatusOK, body}}
			c.Provider = provider
			got, err := c.Issue(t.Context(), order(receipt.Party{Name: "A"}))
			if err == nil && (got.Ref.Number == 0 || got.Ref.Number > receipt.MaxNumber || got.Ref.Series == "") {
				t.Errorf("%s: %+v", provider, got)
			}
		}
	})
}

func TestTheProbeIssuesNothingAndTellsNoSecret(t *testing.T) {
	for _, provider := range providers {
		for name, c := range map[string]struct {
			spoil func(*einvoicemock.Provider, *einvoice.Client)
			want  probe.Verdict
		}{
			"all is right":   {func(*einvoicemock.Provider, *einvoice.Client) {}, probe.Agrees},
			"wrong password": {func(_ *einvoicemock.Provider, c *einvoice.Client) { c.Secret = c.AdminSecret }, probe.Differs},
			"cut line":       {func(p *einvoicemock.Provider, _ *einvoice.Client) { p.Cut(true) }, probe.Silent},
			"another format": {func(_ *einvoicemock.Provider, c *einvoice.Client) {
				c.Transport = answering{http.StatusOK, "<html>Lê Hai</html>"}
			}, probe.Differs},
		} {
			p := new(einvoicemock.Provider)
			client := p.Client(t, provider)
			c.spoil(p, client)
			found := client.Probe(t.Context(), einvoicemock.TaxCode)
			if all := fmt.Sprint(found); found[0].Verdict != c.want || len(p.Receipts()) > 0 ||
				strings.Contains(all, "p<a>") || strings.Contains(all, "Lê Hai") || strings.Contains(all, "token-") {
				t.Errorf("%s, %s: %s", provider, name, all)
			}
		}
	}
}

func TestSettingsAreChecked(t *testing.T) {
	for want, spoil := range map[string]func(*einvoice.Settings){
		"https":       func(s *einvoice.Settings) { s.URL = "http://receipts.example.vn" },
		"password":    func(s *einvoice.Settings) { s.URL = "https://a:b@receipts.example.vn" },
		"admin":       func(s *einvoice.Settings) { s.Admin = "" },
		"series":      func(s *einvoice.Settings) { s.Series = "27 TAA" },
		"payers":      func(s *einvoice.Settings) { s.Portal = "bienlai" },
		"read secret": func(s *einvoice.Settings) { s.Secret += "-absent" },
	} {
		s := new(einvoicemock.Provider).Client(t, receipt.VNPT).Settings
		if spoil(&s); !strings.Contains(fmt.Sprint(s.Validate()), want) {
			t.Errorf("%s: %v", want, s.Validate())
		}
	}
}

// shortTokens gives tokens for a minute, and answers an expired one with status 500.
type shortTokens struct{ given []time.Time }

func (s *shortTokens) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	switch {
	case r.URL.Path == "/auth/login":
		s.given = append(s.given, time.Now())
		io.WriteString(w, `{"access_token": "a", "expires_in": 60}`)
	case time.Since(s.given[len(s.given)-1]) >= time.Minute:
		w.WriteHeader(http.StatusInternalServerError)
	default:
		io.WriteString(w, `{"result": []}`)
	}
	return w.Result(), nil
}

func TestViettelsTokenIsRenewedBeforeItExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		service := new(shortTokens)
		c := new(einvoicemock.Provider).Client(t, receipt.Viettel)
		c.Transport = service
		for range 4 {
			if _, err := c.Find(t.Context(), einvoicemock.TaxCode, "key"); err != nil {
				t.Fatal(err)
			}
			time.Sleep(40 * time.Second)
		}
		if len(service.given) != 2 {
			t.Errorf("tokens = %d, want 2", len(service.given))
		}
	})
}

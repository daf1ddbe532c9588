package mail_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/base/probe"
	"motcua/node/mail"
	"motcua/node/testkit/mock/smsmock"
)

const phone, abroad = "0905123456", "84905123456"

// contract is an office that has registered all templates with a provider.
type contract struct {
	*mail.Post
	t       *testing.T
	gateway *mail.Gateway
	mock    *smsmock.Provider
}

func newContract(t *testing.T, provider string) *contract {
	c := &contract{t: t, mock: new(smsmock.Provider)}
	c.gateway = new(c.mock.Gateway(provider, "http://127.0.0.1:1", write(t, "sms", smsmock.Secret(provider))))
	c.start(t.TempDir())
	if err := c.Settings().Validate(); err != nil {
		t.Fatal(err)
	}
	return c
}

func (c *contract) start(dir string) {
	c.Post = &mail.Post{Hasty: true, Dir: dir, Transport: c.mock}
	c.Set(mail.Settings{SMS: c.gateway})
}

func (c *contract) sendWithin(ctx context.Context, n mail.Notice) error {
	line, err := c.Open(ctx, mail.SMS)
	if err != nil {
		return err
	}
	defer line.Close()
	return line.Send(ctx, phone, n)
}

func (c *contract) send(n mail.Notice) error { return c.sendWithin(c.t.Context(), n) }

func (c *contract) mustSend(n mail.Notice) {
	c.t.Helper()
	if err := c.send(n); err != nil {
		c.t.Fatal(mail.Explain(err))
	}
}

func code(digits string) mail.Notice {
	return mail.Notice{
		Event: digest.Of([]byte(digits)), Lang: i18n.EN,
		Words: mail.Worded(i18n.EN, "code.subject", "code.to_recover", digits, "123"),
	}
}

func eachProvider(t *testing.T, test func(t *testing.T, provider string, c *contract)) {
	for _, provider := range mail.Providers() {
		t.Run(provider, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, provider, newContract(t, provider)) })
		})
	}
}

func TestEveryKindOfMessageFitsItsRegisteredTemplate(t *testing.T) {
	eachProvider(t, func(t *testing.T, provider string, c *contract) {
		c.mustSend(asked)
		c.mustSend(code("40271953"))
		want := []string{
			"UBND xa Dien An: Ho so H32.22693-261118-0001 can bo sung, cham nhat ngay 04/12/2026. Gui qua mang hoac tai quay.",
			"40271953 la ma dat lai mat khau cua tai khoan Mot cua ...123,",
		}
		if provider == "zalo" {
			want = []string{"UBND xã Diên An: Hồ sơ H32.22693-261118-0001 cần bổ sung,", "40271953 là mã đặt lại"}
		}
		for i, got := range c.mock.Sent() {
			if got.To != abroad || !strings.HasPrefix(got.Text, want[i]) {
				t.Errorf("%+v, want %s", got, want[i])
			}
		}
		for i, r := range c.gateway.Registrations() {
			n := asked
			n.Event, n.Office, n.Until = digest.Of([]byte{byte(i)}), `Sở "A" & <B> {code}`, time.Time{}
			n.News = mail.ParseNews(r.Kind)
			key := strings.NewReplacer("code_", "code.to_", "mandate_", "mandate.told_", "offer", "offers.told").Replace(r.Kind)
			key = strings.Replace(key, "on_behalf", "behalf.told", 1)
			key = strings.Replace(key, "undo", "undo.told", 1)
			if n.News == mail.Arrived { // it reads as an acceptance, and Viettel sends the same text only once
				n.Until = asked.Until
			}
			if r.Kind == "trial" {
				n = mail.Trial(i18n.VI, n.Office, "", asked.At)
			} else if n.News == mail.None {
				n.Words = mail.Worded(i18n.VI, "code.subject", key, "111", "222")
			}
			c.mustSend(n)
		}
		if sent := c.mock.Sent(); len(sent) != 2+len(c.mock.Templates) || strings.Contains(fmt.Sprint(sent), "⟦") {
			t.Errorf("%d templates, and sent: %v", len(c.mock.Templates), sent)
		}
	})
}

func TestAProviderIsSpokenToOverTheNetwork(t *testing.T) {
	for _, provider := range mail.Providers() {
		c := &contract{t: t, mock: new(smsmock.Provider), Post: &mail.Post{Dir: t.TempDir()}}
		site := httptest.NewServer(c.mock)
		defer site.Close()
		c.Set(mail.Settings{SMS: new(c.mock.Gateway(provider, site.URL, write(t, "sms", smsmock.Secret(provider))))})
		c.mustSend(asked)
		if c.mock.Plan(smsmock.LostAnswer); c.send(code("1")) == nil || len(c.mock.Sent()) != 2 {
			t.Errorf("%s: %v", provider, c.mock.Sent())
		}
	}
}

// outcome is what package notify makes of an error.
func outcome(err error) string {
	r, refused := errors.AsType[*mail.Refusal](err)
	switch {
	case err == nil:
		return "sent"
	case refused && r.Final:
		return "given up"
	case refused:
		return "put off"
	}
	return "all wait"
}

func TestLastingAndPassingFaultsAreToldApart(t *testing.T) {
	eachProvider(t, func(t *testing.T, provider string, c *contract) {
		c.mustSend(code("1"))
		expect := func(what, want string) {
			t.Helper()
			err := c.send(asked)
			if outcome(err) != want || strings.Contains(fmt.Sprint(err), phone[1:]) || len(c.mock.Sent()) != 1 {
				t.Errorf("%s: %s (%v), want %s", what, outcome(err), err, want)
			}
		}
		for _, f := range []smsmock.Fault{smsmock.TooMany, smsmock.Down, smsmock.ErrorPage} {
			c.mock.Plan(f)
			expect(fmt.Sprint("fault ", f), "all wait")
		}
		if c.mock.Plan(smsmock.NoCredit); provider == "viettel" {
			expect("a refusal that is not known", "put off")
		} else {
			expect("no credit", "all wait")
		}
		c.mock.Unknown = []string{abroad}
		expect("a bad number", "given up")
		c.mock.Unknown, c.mock.Templates = nil, nil
		expect("a template that is not registered", "put off")
		c.gateway.URL = strings.ReplaceAll(c.gateway.URL, "template.asked", "template.ready")
		expect("a template without an id", "put off")
		c.gateway.Secret = write(t, "sms", "wrong:wrong")
		if err := c.send(code("2")); outcome(err) != "all wait" || !strings.Contains(err.Error(), "--sms-secret") {
			t.Errorf("a wrong secret: %v", err)
		}
	})
}

func TestAfterALostAnswerTheRepeatHasTheSameID(t *testing.T) {
	eachProvider(t, func(t *testing.T, provider string, c *contract) {
		c.mustSend(code("1"))
		c.mock.Plan(smsmock.LostAnswer, smsmock.Slow)
		got := []string{outcome(c.send(asked)), outcome(c.send(asked)), outcome(c.send(asked))}
		sent := c.mock.Sent()[1:]
		arrives := map[string]int{"esms": 1, "viettel": 1, "vnpt": 3, "zalo": 3}[provider]
		if !slices.Equal(got, []string{"all wait", "all wait", "sent"}) || len(sent) != arrives ||
			len(slices.Compact(sent)) != 1 || sent[0].ID == "" || sent[0].ID == c.mock.Sent()[0].ID {
			t.Errorf("%v: %v", got, c.mock.Sent())
		}
	})
}

func TestVNPTsInterfaceForBanksSendsNoRepeat(t *testing.T) {
	c := newContract(t, "vnpt")
	c.mock.ForBanks = true
	c.mock.Plan(smsmock.LostAnswer)
	if first, second := c.send(asked), c.send(asked); first == nil || second != nil || len(c.mock.Sent()) != 1 {
		t.Errorf("%v, %v: %v", first, second, c.mock.Sent())
	}
}

func TestZalosTokenOutlivesRestartsAndIsRenewedOnce(t *testing.T) {
	c := newContract(t, "zalo")
	c.mustSend(asked)
	c.start(c.Dir)
	c.mock.Plan(smsmock.DeadToken)
	var senders sync.WaitGroup
	for i := range 8 {
		senders.Go(func() {
			if err := c.send(code(fmt.Sprint(i))); err != nil {
				t.Error(err)
			}
		})
	}
	senders.Wait()
	kept, _ := os.ReadFile(filepath.Join(c.Dir, "zalo.json"))
	if len(c.mock.Sent()) != 9 || !strings.Contains(string(kept), "refresh-token-2") {
		t.Errorf("sent %d, kept %s", len(c.mock.Sent()), kept)
	}

	c.mock.Plan(smsmock.DeadToken, smsmock.LostAnswer)
	if first, second := c.send(asked), c.send(asked); first == nil ||
		!strings.Contains(fmt.Sprint(second), "fresh refresh token") {
		t.Errorf("after a lost renewal: %v; %v", first, second)
	}
	c.gateway.Secret = write(t, "sms", smsmock.APIKey+":refresh-token-3")
	c.mustSend(asked)
}

func TestNoTokenOfZaloIsSpentThatCouldNotBeKept(t *testing.T) {
	c := newContract(t, "zalo")
	dir := filepath.Join(c.Dir, "missing")
	if c.start(dir); outcome(c.send(asked)) != "all wait" || os.Mkdir(dir, 0o700) != nil {
		t.Fatal("sent without a place for the token")
	}
	c.start(dir)
	c.mustSend(asked)
}

// late answers after a while.
type late struct{ http.RoundTripper }

func (l late) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := l.RoundTripper.RoundTrip(r)
	select {
	case <-r.Context().Done():
		return nil, r.Context().Err()
	case <-time.After(10 * time.Second):
		return resp, err
	}
}

func TestARenewalGoesOnWhenThePersonStopsWaiting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newContract(t, "zalo")
		c.Transport = late{c.mock}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		start := time.Now()
		if err := c.sendWithin(ctx, code("1")); err == nil || time.Since(start) != time.Second {
			t.Errorf("after %v: %v", time.Since(start), err)
		}
		time.Sleep(time.Minute)
		c.start(c.Dir)
		c.mustSend(asked)
	})
}

func TestAProviderIsProbedWithoutAMessage(t *testing.T) {
	eachProvider(t, func(t *testing.T, provider string, c *contract) {
		expect := func(what string, want probe.Verdict, says string) {
			t.Helper()
			gateway := c.Systems()[1]
			raw := fmt.Sprint(gateway.Try(t.Context())) // before the second guard
			if !strings.Contains(raw, " "+string(want)+" "+says) || strings.Contains(raw, smsmock.Password) ||
				strings.Contains(raw, "token-") || want == probe.Agrees && strings.Contains(raw, string(probe.Differs)) {
				t.Errorf("%s: %s, want %s %s", what, raw, want, says)
			}
		}
		expect("all is well", probe.Agrees, "")
		c.mock.Plan(smsmock.ErrorPage)
		expect("another format", probe.Differs, "the answer is not in the provider's format")
		c.mock.Plan(smsmock.Slow)
		expect("no answer", probe.Silent, "no answer came in time")
		c.mock.Plan(smsmock.TooMany)
		expect("too many requests", probe.Silent, "status 429")
		if provider == "vnpt" || provider == "zalo" {
			c.mock.Templates[0].Text += " {P9} <name>"
			expect("another parameter", probe.Differs, "accepted has ")
			c.mock.Templates = c.mock.Templates[1:]
			expect("a missing template", probe.Differs, "accepted is ")
			c.gateway.URL = strings.ReplaceAll(c.gateway.URL, "template.accepted", "template.ready")
			expect("a missing id", probe.Differs, "")
		}
		c.gateway.Secret = write(t, "sms", "wrong:wrong")
		expect("a wrong secret", probe.Differs, "refused with ")
		if len(c.mock.Sent()) > 0 {
			t.Errorf("the probe has sent %v", c.mock.Sent())
		}
	})
}

// answering is a gateway that gives one answer, with status 200.
type answering string

func (a answering) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(string(a)))}, nil
}

func TestAnErrorUnderStatus200IsAnError(t *testing.T) {
	c := &contract{t: t, Post: &mail.Post{Hasty: true}}
	c.Set(mail.Settings{SMS: &mail.Gateway{URL: "http://127.0.0.1:1/sms"}})
	for want, bodies := range map[string][]string{
		"sent": {
			"", "OK", "errand 7 queued", `{"id": "a"}`, `{"error": 0}`, `{"error": null, "errors": []}`, `{"error": ""}`,
			`{"errorCode": "00"}`, `{"error_code": 200}`, `{"status": 1, "success": true}`, `{"CodeResult": "124"}`,
			`{"RPLY": {"ERROR": "0"}}`, `{"error": false, "status": "queued"}`, "[1]",
		},
		"put off": {
			`{"success": false}`, `{"error": "no credit for 84905123456"}`, `{"error": -124}`, `{"status": "FAILED"}`,
			`{"error_code": "-1"}`, `{"errors": [{"code": 3}]}`, `{"CodeResult": "101"}`, `{"RPLY": {"ERROR": 7}}`, "ERR:1",
			`{"CodeResult": "124", "SendStatus": "4"}`,
		},
	} {
		for _, body := range bodies {
			c.Transport = answering(body)
			if err := c.send(asked); outcome(err) != want || strings.Contains(fmt.Sprint(err), phone[1:]) {
				t.Errorf("%s: %s (%v), want %s", body, outcome(err), err, want)
			}
		}
	}
	if found := c.Systems()[1].Try(t.Context()); found[0].Verdict != probe.Agrees || found[1].Verdict != probe.Untried {
		t.Errorf("probed: %v", found)
	}
}

func FuzzAnAnswerWithoutTheProvidersYesIsNoSuccess(f *testing.F) {
	for _, seed := range []string{`{}`, `null`, `{"RPLY": {}}`, `{"error": {}}`, `<a><Body><b><return/></b></Body></a>`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, body string) {
		for _, provider := range mail.Providers() {
			c := newContract(t, provider)
			c.Transport = answering(body)
			if c.send(asked) == nil && !strings.ContainsAny(body, "013D&\\") {
				t.Errorf("%s takes %q for success", provider, body)
			}
		}
	})
}

func TestAProvidersSettingsAreChangedAndChecked(t *testing.T) {
	const esms = "esms+https://rest.esms.vn/MainService.svc/json#brandname=UBND+A"
	const viettel = "user=a,cp_code=b,brandname=c"
	type change = mail.GatewayChange
	for _, c := range []struct {
		before string
		change change
		want   string
	}{
		{"https://lgsp.vn/sms", change{Provider: " eSMS", Account: " Brandname = UBND A ,"}, esms},
		{esms, change{URL: "https://thu.vn/json"}, "esms+https://thu.vn/json#brandname=UBND+A"},
		{esms, change{URL: "https://lgsp.vn/sms", Provider: "none"}, "= https://lgsp.vn/sms <nil>"},
		{esms, change{Provider: "zalo", Account: "app_id=1", Templates: "asked=5"}, "#app_id=1&template.asked=5 <nil>"},
		{"zalo+https://a.vn#app_id=1&template.asked=5", change{Templates: "asked=,ready=6"}, "1&template.ready=6 <nil>"},
		{"", change{Provider: "viettel", URL: "http://a.vn", Account: viettel + ",plain_http=yes"}, "user=a <nil>"},
		{"", change{Provider: "viettel", URL: "http://a.vn", Account: viettel}, "travel in clear"},
		{"", change{Provider: "vnpt"}, "address from your contract"},
		{"", change{Provider: "vnpt", URL: "https://a.vn", Account: "agent=1,label=2"}, "needs contract=…,api_user=…"},
		{"", change{Provider: "speedsms"}, "want one of esms, viettel, vnpt, zalo"},
		{"https://lgsp.vn/sms", change{Account: "user=a"}, "name the provider"},
		{esms, change{Account: "password=x"}, `has no "password"`},
		{esms, change{Account: "brandname"}, "want NAME=VALUE"},
		{esms, change{Templates: "asked=1"}, "takes no ids"},
		{"zalo+https://a.vn#app_id=1", change{Templates: "askd=1"}, `"askd" is none of accepted`},
	} {
		url, err := c.change.Apply(c.before)
		if err == nil {
			err = mail.Settings{SMS: &mail.Gateway{URL: url}}.Validate()
		}
		if got := fmt.Sprint("= ", url, " ", err); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s, want %s", c.change, got, c.want)
		}
	}
}

func TestOnlyTheTemplatesOfTheChosenNewsAreNeeded(t *testing.T) {
	g := mail.Gateway{URL: "vnpt+https://a.vn#template.asked=5", News: []string{"asked", "ready"}}
	want := "ready arrived reminded unanswered fee complaint complained filed trial on_behalf code_allow code_confirm " +
		"code_open code_phone code_recover mandate_ended mandate_given offer undo"
	if got := strings.Join(g.Unregistered(), " "); got != want {
		t.Errorf("got %s", got)
	}
}

func TestCodesMeanWhatTheirProvidersSay(t *testing.T) {
	for _, x := range []struct{ provider, answer, want string }{
		{"zalo", `{"error": -115}`, "all wait"},
		{"zalo", `{"error": -103}`, "all wait"},
		{"zalo", `{"error": -147}`, "all wait"},
		{"esms", `{"CodeResult": "143"}`, "all wait"},
		{"esms", `{"CodeResult": "201"}`, "put off"},
		{"esms", `{"CodeResult": "124", "SendStatus": "4"}`, "put off"},
		{"esms", `{"CodeResult": "124", "SendStatus": "5"}`, "sent"},
	} {
		c := newContract(t, x.provider)
		c.mustSend(code("1"))
		c.Transport = answering(x.answer)
		if got := outcome(c.send(asked)); got != x.want {
			t.Errorf("%s %s: %s, want %s", x.provider, x.answer, got, x.want)
		}
	}
}

func (c *contract) probeSays(want string) {
	c.t.Helper()
	if got := fmt.Sprint(c.Systems()[1].Try(c.t.Context())); !strings.Contains(got, want) {
		c.t.Errorf("the probe says %s, want %q", got, want)
	}
}

func TestZalosRulesForTemplates(t *testing.T) {
	c := newContract(t, "zalo")
	for _, r := range c.gateway.Registrations() {
		if n := len([]rune(r.Title)); n < 9 || n > 65 || strings.Contains(strings.ToLower(r.Text), "ông/bà") {
			t.Errorf("Zalo would not register %+v", r)
		}
	}
	c.mock.Lengths = map[string]int{"office": 30}
	n := asked
	n.Office = "Trung tâm Phục vụ hành chính công tỉnh Khánh Hòa"
	c.mustSend(n)
	if got := c.mock.Sent()[0].Text; !strings.Contains(got, "...: Hồ sơ "+n.Code) {
		t.Errorf("sent %q, want a shortened office and the whole code", got)
	}
	c.mock.Types = map[string]string{"date": "DATE"}
	c.probeSays(`asked has date as "DATE"`)
	c.mock.Lengths["code"] = 20
	c.probeSays("asked allows 20 characters for code")
	if c.send(n) == nil {
		t.Error("a part of a code was sent")
	}
}

func TestTheTemplatesAtESMSAreCompared(t *testing.T) {
	c := newContract(t, "esms")
	c.probeSays("templates " + string(probe.Agrees))
	c.mock.Templates[0].Text = strings.Replace(c.mock.Templates[0].Text, "{P2,30}", "{P1,20}", 1)
	c.probeSays("accepted allows 20 characters for code")
	c.mock.Templates = c.mock.Templates[1:]
	c.probeSays("accepted is not registered")
}

package probe

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"
	"unicode/utf8"
)

func finds(findings ...Finding) func(context.Context) []Finding {
	return func(context.Context) []Finding { return findings }
}

func TestSystemsAreTriedSideBySideAndInBoundedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		never := make(chan []Finding)
		defer close(never)
		waits := func(ctx context.Context) []Finding {
			<-ctx.Done()
			return []Finding{{Check: "first", Verdict: Agrees}, Unreachable("second", ctx.Err())}
		}
		start := time.Now()
		r := Report{Systems: Run(t.Context(), []System{
			{Name: "slow", Try: waits},
			{Name: "slow too", Try: waits},
			{Name: "stuck", Try: func(context.Context) []Finding { return <-never }},
			{Name: "faulty", Try: func(context.Context) []Finding { panic("index out of range") }},
			{Name: "fine", Try: finds(Finding{Verdict: Untried}, Finding{Verdict: Agrees})},
		})}
		if took := time.Since(start); took != Patience+grace {
			t.Errorf("took %v", took)
		}
		if !slices.Equal(r.Silent(), []string{"slow", "slow too", "stuck"}) ||
			!slices.Equal(r.Differing(), []string{"faulty"}) || len(r.Systems[0].Findings) != 2 ||
			r.Systems[4].Verdict != Agrees {
			t.Errorf("%s", r)
		}
	})
}

func TestTheReportInWords(t *testing.T) {
	at := time.Date(2026, 12, 27, 8, 0, 0, 0, time.FixedZone("", 7*3600))
	r := Report{Version: "motcua v1", Office: "H32.1", At: at}
	r.Systems = Run(t.Context(), []System{
		{Name: "bank", Command: "motcua node bank", Secrets: []string{"token-of-the-bank"}},
		{Name: "e-mail", Try: finds(Finding{Check: "connecting", Verdict: Agrees},
			Finding{"signing in", Differs, "refused token-of-the-bank", "Check the password."})},
	})
	const want = `Outside systems of office H32.1, 27/12/2026 08:00 +07:00
motcua v1

e-mail
  agrees   connecting
  differs  signing in: refused [secret]
           → Check the password.

Not configured
  bank                               motcua node bank

Systems that agree: 0. That differ: 1. Silent: 0. Untried: 0.
`
	if r.String() != want {
		t.Errorf("%s", r)
	}
}

func TestSecretsAndPersonalNumbersAreStruckOut(t *testing.T) {
	redact := redactor([]string{"p@ss w/rd", "APIKEY0A:SECRETKEY0B", "pw1", "secret", ""})
	for text, want := range map[string]string{
		"wrong: p@ss w/rd, p%40ss+w%2Frd, cEBzcyB3L3Jk":    "wrong: [secret], [secret], [secret]",
		"key apikey0a unknown; xSECRETKEY0Bx":              "key [secret] unknown; x[secret]x",
		"pw1 for upw12":                                    "[secret] for upw12",
		"https://an:pw@host.vn/a?token=abc failed":         "https://[secret]@host.vn/a?[query] failed",
		"got eyJhbGciOiJSUzI1NiJ9.e30.c2ln":                "got [secret]",
		"no box an.nguyen@example.vn":                      "no box [e-mail]",
		"056090001234, 225123456, 225 123 456":             "[number], [number], [number]",
		"0905 123 456 or 0905.123.456, +84 905 123 456":    "[number] or [number], [number]",
		"SDT84905123456, (0258) 3822 123, 056 090 001 234": "SDT[number], [number], [number]",
		"one\r\nline\x1b[2J":                               "one line [2J",
	} {
		if got := redact(text); got != want {
			t.Errorf("%q became %q, want %q", text, got, want)
		}
	}
	for _, text := range []string{
		"192.168.100.200:8080", "2026-12-27 08:00:00", "office 000.00.00.H32, 3.000181.000.00.00.H22", "ERR:13, 550 5.1.1",
	} {
		if got := redact(text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}

func TestASecretThatOnlyTheSettingsNameIsStruckOut(t *testing.T) {
	files := SecretFiles(fstest.MapFS{
		"receipts.json": {Data: []byte(`{"url": "u", "secret": "file-one", "admin_secret": "file-two"}`)},
		"signing.json":  {Data: []byte(`{"services": [{"secret_file": "file-three"}]}`)},
		"spoilt.json":   {Data: []byte(`{`)},
	})
	if slices.Sort(files); !slices.Equal(files, []string{"file-one", "file-three", "file-two"}) {
		t.Errorf("%q", files)
	}
	got := Run(t.Context(), []System{{Try: finds(Finding{Says: "wrong: mat-khau"})}}, "mat-khau")
	if says := got[0].Findings[0].Says; says != "wrong: [secret]" {
		t.Error(says)
	}
}

func FuzzRedact(f *testing.F) {
	f.Add("mật khẩu\xff", "before ", " after")
	f.Fuzz(func(t *testing.T, secret, before, after string) {
		secret = "Zq" + secret + "Xk7w"
		got := redactor([]string{secret})(before + secret + after)
		if strings.Contains(got, secret) || utf8.RuneCountInString(got) > maxText+1 {
			t.Errorf("%q", got)
		}
	})
}

func TestSilenceIsExplainedWithoutTheAddress(t *testing.T) {
	private := httptest.NewUnstartedServer(http.NotFoundHandler())
	private.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	private.StartTLS()
	defer private.Close()
	_, untrusted := http.Get(private.URL)
	for want, err := range map[string]error{
		"sms.example.vn was not found": &net.DNSError{Name: "sms.example.vn"},
		"refused":                      &net.OpError{Err: syscall.ECONNREFUSED},
		"in time":                      context.DeadlineExceeded,
		"not trusted":                  errors.Unwrap(untrusted),
		"odd":                          errors.New("odd"),
	} {
		err = &url.Error{Op: "Post", URL: "https://sms.example.vn/TOKEN", Err: err}
		f := Unreachable("calling", err)
		if !IsSilence(err) || !strings.Contains(f.Says, want) || strings.Contains(f.Says, "TOKEN") || f.Remedy == "" {
			t.Errorf("%s: %+v", want, f)
		}
	}
	if IsSilence(errors.New("answer 500")) || IsSilence(nil) {
		t.Error("an answer counts as silence")
	}
}

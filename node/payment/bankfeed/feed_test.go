package bankfeed

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/payment/reconcile"
	"motcua/node/testkit/mock/paymock"
)

const account = "0123456789"

var paths = map[string]string{"sepay": paymock.SePayPath, "casso": paymock.CassoPath}

func secretFile(t testing.TB) string {
	file := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(file, []byte("s3cret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func feedOf(provider, secret string, h http.Handler, now func() time.Time) *Feed {
	f, _ := New(Config{
		Provider: provider, URL: "http://127.0.0.1" + paths[provider], Secret: secret,
		Now: now, Transport: paymock.Direct{Handler: h},
	})
	return f
}

// follower reads a feed as the job does, on a clock of its own.
type follower struct {
	t      *testing.T
	feed   *Feed
	banks  *paymock.Banks
	now    time.Time
	cursor string
	got    map[string]reconcile.Transfer
}

func follow(t *testing.T, provider string) *follower {
	f := &follower{t: t, now: time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone), got: map[string]reconcile.Transfer{}}
	now := func() time.Time { return f.now }
	f.banks = &paymock.Banks{Secret: "s3cret", Now: now}
	f.feed = feedOf(provider, secretFile(t), f.banks, now)
	return f
}

func (f *follower) turn() error {
	f.now = f.now.Add(f.feed.Wait())
	all, next, err := f.feed.Read(f.t.Context(), []string{account}, f.cursor)
	for _, t := range all {
		f.got[t.ID] = t
	}
	f.cursor = next
	return err
}

func TestNoTransferIsMissedOnABadDay(t *testing.T) {
	for provider := range paths {
		f, sent := follow(t, provider), 0
		send := func(n int, at time.Time) {
			for range n {
				sent++
				f.banks.Transfer(account, 8000, "HS223272611250001", at)
			}
		}
		turns := func(n int) {
			t.Helper()
			for range n {
				send(1, f.now) // pages shift under the sweep
				_ = f.turn()
			}
			f.banks.SetFaults(paymock.Faults{})
			if f.turn(); len(f.got) != sent {
				t.Fatalf("%s: %d of %d, cursor %s", provider, len(f.got), sent, f.cursor)
			}
		}
		f.banks.Transfer(account, 8000, "before the office connected", f.now.AddDate(0, 0, -1))
		f.banks.Transfer(account, -8000, "money that left", f.now)
		f.banks.Transfer("999", 8000, "another account", f.now)
		turns(2)
		send(550, f.now) // the line is cut for ten days
		f.now = f.now.AddDate(0, 0, 10)
		send(550, f.now)
		f.banks.SetFaults(paymock.Faults{Down: 7, Error: 5, Busy: 11})
		turns(map[string]int{"sepay": 40, "casso": 9}[provider])
		send(1, f.now.AddDate(0, 0, -2)) // the bank reports it late, behind the first page
		f.now = f.now.Add(sweepEvery)
		turns(map[string]int{"sepay": 13, "casso": 3}[provider])
		if !strings.Contains(f.cursor, "2026-12-02") {
			t.Errorf("%s still reads old days: %s", provider, f.cursor)
		}
	}
}

func TestATransferIsReadWithTheTimeOfVietNam(t *testing.T) {
	for provider := range paths {
		f := follow(t, provider)
		at := f.now
		reference := f.banks.Transfer(account, 8000, "nộp\nlệ phí", at)
		f.turn()
		got := append(slices.Collect(maps.Values(f.got)), reconcile.Transfer{})[0]
		want := reconcile.Notice{Source: account, ID: got.ID, Amount: 8000, At: at.UnixMilli(), Text: "nộp lệ phí"}
		if got.Notice != want || got.Reference != reference {
			t.Errorf("%s: %+v", provider, got)
		}
	}
}

func TestRetryAfterIsHeeded(t *testing.T) {
	for provider := range paths {
		f := follow(t, provider)
		f.banks.SetFaults(paymock.Faults{Busy: 1})
		if err := f.turn(); !strings.Contains(fmt.Sprint(err), "429") || f.feed.Wait() < 2*time.Minute {
			t.Errorf("%s: %v, and waits %v", provider, err, f.feed.Wait())
		}
	}
	now := time.Unix(1_800_000_000, 0)
	dated := http.Header{"Retry-After": {now.Add(time.Hour).UTC().Format(http.TimeFormat)}}
	if got := retryAfter(dated, now); got != time.Hour {
		t.Errorf("a date gives %v", got)
	}
}

// The offices start together, as after a power cut, and their clocks are up to 0.2 s off either way.
func TestAProvinceBehindOneAddressStaysWithinTheLimit(t *testing.T) {
	const offices = 172
	secret := secretFile(t)
	synctest.Test(t, func(t *testing.T) {
		banks, end := &paymock.Banks{Secret: "s3cret"}, time.Now().Add(10*time.Minute)
		for i := range offices {
			f := feedOf("sepay", secret, banks, func() time.Time {
				return time.Now().Add(time.Duration(i*7%5-2) * 100 * time.Millisecond)
			})
			f.config.Place = func() (int, int) { return i, offices }
			go func() {
				for time.Sleep(f.Wait()); time.Now().Before(end); time.Sleep(f.Wait()) {
					f.Read(t.Context(), nil, "")
				}
			}()
		}
		time.Sleep(15 * time.Minute)
		if all, limited := banks.Requests(); limited != 0 || all < 1195 || all > 1205 {
			t.Errorf("%d requests in ten minutes, %d above the limit", all, limited)
		}
	})
}

func saying(body string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, body) })
}

const oddPage = `{"error":0,"data":{"page":1,"totalPages":1,"records":[
	{"id":1,"amount":"8.000","when":"2026-11-25","bankSubAccId":"0123456789","description":"Nguyễn Văn A"},
	{"id":2,"amount":"8000","when":"2026-11-25T09:00:00","bankSubAccId":"0123456789","tid":null}]}}`

func TestAnUnreadableTransactionIsToldAndHoldsUpNoOther(t *testing.T) {
	f := follow(t, "casso")
	f.feed.config.Transport = paymock.Direct{Handler: saying(oddPage)}
	if err := f.turn(); !strings.Contains(fmt.Sprint(err), "no proper amount") || f.got["2"].Amount != 8000 {
		t.Errorf("%v, %v", f.got, err)
	}
	f.feed.config.Transport = paymock.Direct{Handler: f.banks}
	if f.turn() == nil {
		t.Error("it is forgotten before the next sweep")
	}
	if f.now = f.now.Add(sweepEvery); f.turn() != nil {
		t.Error("it is still told after a clean sweep")
	}
}

func TestTheProbe(t *testing.T) {
	banks := func(secret, to string, f paymock.Faults) http.Handler {
		b := &paymock.Banks{Secret: secret}
		b.SetFaults(f)
		b.Transfer(to, 8000, "Nguyễn Văn A", time.Now())
		return b
	}
	for provider := range paths {
		for _, c := range []struct {
			want string
			h    http.Handler
		}{
			{"agrees agrees", banks("s3cret", account, paymock.Faults{})},
			{"agrees differs", banks("s3cret", "999", paymock.Faults{})},
			{"differs", banks("another", account, paymock.Faults{})},
			{"differs", saying(`{"transactions":["s3cret Nguyễn"]}`)},
			{"differs", saying(oddPage)},
			{"silent", banks("s3cret", account, paymock.Faults{Down: 1})},
			{"untried", banks("s3cret", account, paymock.Faults{Busy: 1})},
		} {
			var verdicts []string
			findings := feedOf(provider, secretFile(t), c.h, time.Now).Probe(t.Context(), []string{account})
			for _, f := range findings {
				verdicts = append(verdicts, string(f.Verdict))
			}
			all := fmt.Sprint(findings)
			if strings.Join(verdicts, " ") != c.want || strings.Contains(all, "s3cret") || strings.Contains(all, "Nguyễn") {
				t.Errorf("%s, want %s: %s", provider, c.want, all)
			}
		}
	}
}

func FuzzAnswers(f *testing.F) {
	f.Add([]byte(oddPage))
	f.Add([]byte(`{"data":[{"id":"a","amount_in":1}],"meta":{"pagination":{"has_more":true}}}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, parse := range []func([]byte) (page, error){parseSePay, parseCasso} {
			p, _ := parse(b)
			for _, got := range p.transfers {
				if got.ID == "" || got.Amount == 0 || got.At <= 0 {
					t.Errorf("%+v", got)
				}
			}
		}
	})
}

func TestATransferToAVirtualAccountIsRead(t *testing.T) {
	for provider, body := range map[string]string{
		"sepay": `{"meta": {"pagination": {"has_more": false}}, "data": [{"id": 1, "amount_in": 8000,
			"transaction_date": "2026-11-25 09:00:00", "account_number": "0123456789", "va": "96247UBND"}]}`,
		"casso": `{"error": 0, "data": {"page": 1, "totalPages": 1, "records": [{"id": 1, "amount": 8000,
			"when": "2026-11-25", "bankSubAccId": "0123456789", "virtualAccount": "96247UBND"}]}}`,
	} {
		bank := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, body) })
		for atDesk, want := range map[string]int{"96247UBND": 1, account: 1, "96247KHAC": 0} {
			got, _, err := feedOf(provider, secretFile(t), bank, time.Now).Read(t.Context(), []string{atDesk}, "")
			if err != nil || len(got) != want {
				t.Fatalf("%s, account %s: transfers = %d, %v; want %d", provider, atDesk, len(got), err, want)
			}
			if want > 0 && got[0].Source != account {
				t.Errorf("%s: source = %s, want %s", provider, got[0].Source, account)
			}
		}
	}
}

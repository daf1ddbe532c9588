package casework_test

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/node/account/apikey"
	"motcua/node/base/probe"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/replication/job"
)

// onlyOptions answers OPTIONS as a receiver does that knows only POST, and refuses every event.
type onlyOptions struct{}

func (onlyOptions) RoundTrip(r *http.Request) (*http.Response, error) {
	status := map[string]int{http.MethodOptions: http.StatusMethodNotAllowed, http.MethodPost: http.StatusForbidden}
	return &http.Response{StatusCode: status[r.Method], Body: http.NoBody}, nil
}

func TestAWebhookIsProbedWithoutAnEvent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := officetest.NewProvince(t).WithFields().Offices[commune]
		expect := func(want string) {
			t.Helper()
			report := probe.Report{Systems: probe.Run(t.Context(), n.Webhooks.Systems())}.String()
			if !strings.Contains(report, want) || strings.Contains(report, "SECRET") {
				t.Errorf("want %q in\n%s", want, report)
			}
		}
		expect("Not configured\n  webhooks")
		key, _ := n.ReadingKey(apikey.PersonalNone)
		must(t, n.Webhooks.Set(t.Context(), store.Webhook{Key: key, URL: "https://program.invalid/SECRET"}, ""))
		n.Webhooks.Transport = new(program) // it takes no request without an event
		expect("silent   reaching the receiver")
		n.Webhooks.Transport = onlyOptions{}
		expect("webhook (https://program.invalid)\n  agrees   reaching the receiver")
		ctx, stop := context.WithCancel(t.Context())
		defer synctest.Wait()
		defer stop()
		go job.Run(ctx, n.Log, n.Webhooks.Jobs()...)
		n.ReceivesBirth()
		time.Sleep(time.Second)
		expect("differs  delivering events: the last attempt failed: the receiver answered with status 403")
	})
}

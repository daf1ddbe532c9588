package web

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"

	"motcua/node/mail"
	"motcua/node/store/env"
)

// The people of a counter share an address. A code must not use up the turn of the visit that it leads to.
func TestThirtyGuestsAtOneAddressGetCodesAndNobodyMore(t *testing.T) {
	t.Parallel()
	n := family(t).nodes[commune]
	sent := n.sendsSMS(t)
	for i := range 30 {
		b := n.browser(t).get("/vi/guest").
			fill("/guest", "name", "Nguyễn Văn Hải", "identity", haiNumber, "phone", fmt.Sprintf("09050004%02d", i))
		if len(sent) != 1 {
			t.Fatalf("guest %d was sent %d codes", i+1, len(sent))
		}
		b.fill("/guest", "phone_code", regexp.MustCompile(`\d{8}`).FindString((<-sent).Text)).isAt("/vi/dossiers")
	}
	n.portalOf(t, "hai").get("/vi/account/profile").fill("/profile", "phone", "0905000499").sees("chưa được xác nhận")
	if len(sent) > 0 {
		t.Error("an account gets a code beyond the bound of its address")
	}
}

// deadGateway does not answer. It notes for how long each caller would have waited.
type deadGateway struct {
	mail.Post
	patience chan time.Duration
}

func (g *deadGateway) Open(ctx context.Context, _ mail.Channel) (mail.Line, error) {
	deadline, _ := ctx.Deadline()
	g.patience <- time.Until(deadline)
	return nil, os.ErrDeadlineExceeded
}

func TestAFormDoesNotWaitLongForADeadGateway(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	gateway := &deadGateway{patience: make(chan time.Duration, 10)}
	gateway.Set(mail.Settings{SMS: &mail.Gateway{URL: "http://sms.invalid"}})
	n.carriedBy(t, gateway)
	for form, send := range map[string]func() *browser{
		"guest":        func() *browser { return n.asGuest(t) },
		"registration": func() *browser { return n.registered(t, "hai.nguyen") },
	} {
		send().sees("không gửi được tin nhắn")
		if len(gateway.patience) != 1 {
			t.Fatalf("%s: the gateway was tried %d times", form, len(gateway.patience))
		}
		if wait := <-gateway.patience; wait <= 0 || wait > 2*env.AskTime {
			t.Errorf("%s: would wait %v", form, wait)
		}
	}
}

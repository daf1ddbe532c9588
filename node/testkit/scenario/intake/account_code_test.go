package intake_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/mail"
	"motcua/node/testkit/officetest"
)

// meter is a gateway that counts.
type meter struct{ sent int }

func (m *meter) Open(context.Context, mail.Channel) (mail.Line, error) { return m, nil }
func (m *meter) Send(context.Context, string, mail.Notice) error       { m.sent++; return nil }
func (m *meter) Close() error                                          { return nil }

func TestCodesBySMSHaveDailyCaps(t *testing.T) {
	p, gateway, ctx := officetest.NewProvince(t), new(meter), t.Context()
	codes := account.NewCodes(&p.Offices[xa].Proofs, gateway, session.NewLimiter(func() time.Time { return p.Now }))
	const phone = "0905000000"
	for range 7 * 60 { // for two purposes, each of which has its own growing waits
		codes.AskOfPhone(ctx, i18n.VI, phone)
		codes.AskToOpen(ctx, i18n.VI, directory.Account{Phone: phone}, "AAAA-BBBB-CCCC")
		p.Now = p.Now.Add(time.Minute)
	}
	if gateway.sent != 15 {
		t.Errorf("%d codes to one number", gateway.sent)
	}
	var last error
	for i := range 1100 {
		_, last = codes.AskOfPhone(ctx, i18n.VI, fmt.Sprint("0905", 100000+i))
		p.Now = p.Now.Add(16 * time.Second)
	}
	if gateway.sent != 1000 || !errors.Is(last, account.ErrManyCodes) {
		t.Errorf("%d codes from the office; the last request: %v", gateway.sent, last)
	}
	p.Now = p.Now.Add(4 * time.Hour) // past midnight
	if _, err := codes.AskOfPhone(ctx, i18n.VI, phone); err != nil {
		t.Errorf("on the next day: %v", err)
	}
}

package web

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func TestOnlyWhoIsSignedInAtTheDeskGoesFirst(t *testing.T) {
	r := httptest.NewRequest(http.MethodPost, "/", nil)
	r.RemoteAddr = "[2001:db8::7]:1234"
	signed := session.Session{Account: "a"}
	for _, c := range []*site.Request{{R: r, Site: ui.Desk}, {R: r, Site: ui.Portal, Session: signed}} {
		if got := site.SenderOf(c); !got.Visitor || got.Address != "2001:db8::" {
			t.Errorf("%+v", got)
		}
	}
	if got := site.SenderOf(&site.Request{R: r, Site: ui.Desk, Session: signed}); got.Visitor {
		t.Errorf("an officer: %+v", got)
	}
}

func TestAFileThatGotNoTurnIsToldSo(t *testing.T) {
	c := &site.Request{Lang: i18n.EN}
	fault, err := c.FileFault(fmt.Errorf("attachment: %w", workpool.ErrBusy), 0)
	if !strings.Contains(fault, "busy") || err != nil || c.Status != http.StatusServiceUnavailable {
		t.Errorf("%q, %v, status %d", fault, err, c.Status)
	}
}

package web

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/internal/base/heavy"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/session"
	"motcua/node/text"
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
	c := &site.Request{Lang: text.EN}
	fault, err := c.FileFault(fmt.Errorf("attachment: %w", heavy.ErrBusy), 0)
	if !strings.Contains(fault, "busy") || err != nil || c.Status != http.StatusServiceUnavailable {
		t.Errorf("%q, %v, status %d", fault, err, c.Status)
	}
}

package web

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/dossier/action"
	"motcua/node/web/site"
)

// TestEveryActShowsItsForm sends each form with too long a text, which brings it back whatever the dossier's state.
func TestEveryActShowsItsForm(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	alias := file(t, p.nodes[commune].registered(t, "hai.nguyen"), "")
	xa := p.nodes[commune].officer(t, "xa")
	at := strings.TrimPrefix(xa.get("/vi/desk/submissions/"+alias).fill("/accept").path, "/vi")
	long := strings.Repeat("x", 4001)
	for e := range action.All() {
		if len(e.Form.Fields) == 0 {
			continue
		}
		for _, l := range i18n.Langs() {
			xa.send(formSeen{
				action: "/" + string(l) + at + "/" + e.Name, post: true,
				multipart: slices.ContainsFunc(e.Form.Fields, bringsFiles),
				values:    url.Values{"once": {site.NewOnce()}, "note": {long}, "reason": {long}},
			}, "", nil)
			if !strings.Contains(xa.body, `name="`+e.Form.Text+`"`) {
				t.Errorf("act %s lacks the control %q that Form.Text names (status %d)", e.Name, e.Form.Text, xa.status)
			}
			if s := xa.text(); strings.ContainsAny(s, "⟦%") || !strings.Contains(s, l.T(e.Words().Button)) {
				t.Errorf("act %s lacks words in %s, or what fills them in: %.800s", e.Name, l, s)
			}
		}
	}
	for _, name := range []string{"accept", "noted", "nothing"} {
		f := formSeen{action: "/vi" + at + "/" + name, post: true, values: url.Values{"once": {site.NewOnce()}}}
		if xa.get(f.action).status != http.StatusNotFound || xa.send(f, "", nil).status != http.StatusNotFound {
			t.Errorf("%s has no page, and answers with status %d", name, xa.status)
		}
	}
}

func bringsFiles(f action.Field) bool {
	return slices.Contains([]action.Field{action.Enclosure, action.Result, action.RegisterEntry, action.Brought}, f)
}

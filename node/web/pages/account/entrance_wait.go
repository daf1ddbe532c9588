package account

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// waitWords says where and until when a recovered account works; "" if it works everywhere.
func waitWords(c *site.Request, a directory.Account) string {
	w := a.Proofs.AccessWait
	if !w.Runs(c.Now()) {
		return ""
	}
	return c.Lang.T("undo.waits", c.Lang.Time(time.Unix(w.Until, 0)), c.Lookup.OfficeName(c, w.Office))
}

// showWait answers a sign-in that must wait, with a link to the portal where it works.
func showWait(c *site.Request, a directory.Account, portal string) error {
	way := ui.Way{Warning: waitWords(c, a)}
	if portal != "" {
		office := c.Lookup.OfficeName(c, a.Proofs.AccessWait.Office)
		way.Links = []ui.Link{{URL: strings.TrimSuffix(portal, "/") + c.Base() + "/sign-in", Label: office}}
	}
	return showWays(c, ui.Ways{Heading: c.Lang.T("undo.waits_title"), Parts: []ui.Way{way}})
}

// undo takes the code with which an owner stops a recovery.
func (h *CodePages) undo(c *site.Request) error {
	l := c.Lang
	p := ui.Ways{Heading: l.T("undo.title"), Text: l.T("undo.lead"), Parts: []ui.Way{{
		Button: l.T("undo.do"),
		Fields: []ui.Field{{Name: "code", Label: l.T("undo.code"), Kind: ui.TextField, Auto: "off", Width: "m"}},
	}}}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, p)
	}

	code := site.TypedCode(v, "code")
	wrong := ui.Problem{Field: "code", Text: l.T("undo.wrong")}
	if code == "" || len(code) > client.MaxCode {
		return showWays(c, p, wrong)
	}
	if h.signIn.Limiter.Write("undo "+c.Address()) > 0 {
		return showWays(c, p, faultAt(c, "code", "fault.too_many")...)
	}

	err = h.national.proofs.Undo(c.R.Context(), code)
	switch directory.CodeOf(err) {
	case "":
		return c.RedirectDone("/sign-in", "recovery_stopped")
	case directory.Denied:
		return showWays(c, p, wrong)
	}
	return refusedWays(c, p, "code", err)
}

package site

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Show renders a page with c.Status, as [Request.ShowAs] does.
func (c *Request) Show(p ui.Page) error { return c.ShowAs(c.Status, p) }

// ShowAs renders a page with an HTTP status. Status 0 means 200, or 422 if the page's form has a problem.
func (c *Request) ShowAs(status int, p ui.Page) error {
	f := c.framer.frame(c)
	f.Viewer, f.Guest, f.Around = c.Viewer, c.guest, c.Around
	f.Unsent.Before = c.sentBefore()
	if c.AtWork {
		f.Alarms = append(voucherAlarm(c), c.framer.alarms(c)...)
	}
	if c.Site == ui.Desk && PathOf(c) != ClockPath {
		f.Alarms = append(clockAlarm(c), f.Alarms...)
	}
	if c.Site == ui.Portal {
		f.Alarms = localAlarms(c)
	}
	if c.AsksForm {
		f.FormScript = ui.FormScript().Path
	}
	if u, ok := p.(interface{ Uploads() bool }); ok && u.Uploads() && c.Site == ui.Portal {
		f.FileScript = ui.ScriptNamed("files").Path
	}
	if err := c.framer.slot.Fill(c, &f); err != nil {
		return err
	}
	body, err := c.Unsent.render(c, f, p)
	if err != nil {
		return err
	}
	if c.showsResent() {
		status = http.StatusConflict
	}
	if status == 0 {
		status = http.StatusOK
		if ui.Wrong(p) {
			status = http.StatusUnprocessableEntity
		}
	}
	h := c.W.Header()
	policy := h.Get("Content-Security-Policy")
	if ui.Scripted(p) || f.FileScript != "" {
		policy = ScriptPolicy
	}
	framed := h.Get("X-Frame-Options") == "SAMEORIGIN" // such a page has set its own policy
	if ui.Asks(p) || c.AsksForm || c.staff != nil && !framed {
		policy = FetchPolicy
	}
	if ui.Renews(p) {
		policy = FetchPolicy
		h.Del("Refresh") // the page itself comes again
	}
	if s, ok := p.(interface{ PageSocket() string }); ok && s.PageSocket() != "" {
		policy = FetchPolicy + " " + s.PageSocket() // it ends with connect-src
	}
	if c.InlinePictures {
		const own = "img-src 'self'"
		policy = strings.Replace(policy, own, own+" data:", 1)
	}
	if c.Embeds {
		policy += "; object-src 'self'"
	}
	if c.Viewer != "" || c.Embeds {
		policy += WithFrames
	}
	// a form's redirect may pass by it
	if province := c.framer.address.On(c.Date()); province != "" && c.Site == ui.Portal {
		const forms = "form-action 'self'"
		policy = strings.Replace(policy, forms, forms+" "+province, 1)
	}
	h.Set("Content-Security-Policy", policy)
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Language", string(c.Lang))
	h.Set("Vary", "Accept-Encoding")
	if Zips(c.R) {
		body = Zipped(body)
		h.Set("Content-Encoding", "gzip")
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	if answersBrowsersPost(c, status, p) {
		c.shown.redirect(c, status, body)
		return nil
	}
	c.W.WriteHeader(status)
	c.W.Write(body)
	return nil
}

// pagePath returns the address of this page without the language prefix. The link to the other language uses it.
func (c *Request) pagePath() string {
	if c.OwnPath != "" {
		return c.OwnPath
	}
	u := c.R.URL
	path := PathOf(c)
	if !strings.HasPrefix(path, "/") {
		return "/"
	}
	if u.RawQuery != "" && c.R.Method == http.MethodGet {
		path += "?" + u.RawQuery
	}
	return path
}

// AskForm shows a small form, with each problem beside its field.
func (c *Request) AskForm(p ui.Ask, faults []ui.Problem) error {
	p.Form = NewForm(faults...)
	p.Fields = ui.Beside(p.Fields, faults)
	p.Action = cmp.Or(p.Action, c.R.URL.EscapedPath())
	c.OwnPath = strings.TrimPrefix(p.Action, c.Base())
	return c.Show(p)
}

// ShowTill shows a page with the faults of its form.
func ShowTill(c *Request, p ui.TillPage, faults []ui.Problem) error {
	if f := p.Ask; f != nil {
		p.Form = NewForm(faults...)
		if path := c.R.URL.EscapedPath(); !strings.HasPrefix(f.Action, path+"?") { // a form may add a query
			f.Action = path
		}
		f.Fields, f.More = ui.Beside(f.Fields, faults), ui.Beside(f.More, faults)
	}
	return c.Show(p)
}

// Redirect answers with 303 See Other. The path has no language prefix.
func (c *Request) Redirect(path string) error {
	if c.showsResent() { // the form is gone, and the next page would not say that the post was held back
		return c.Show(ui.Worded(c.Lang, "resent"))
	}
	if err := c.keepAnswer(path); err != nil {
		return err
	}

	http.Redirect(c.W, c.R, c.Base()+path, http.StatusSeeOther)
	return nil
}

// Tag makes a label from the key of its words, in a tone.
func Tag(l i18n.Lang, key string, tone i18n.Tone, args ...any) ui.Tag {
	return ui.Tag{Label: l.T(key, args...), Tone: tone}
}

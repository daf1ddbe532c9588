package site

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"net/http"
	"net/url"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/account"
	"motcua/node/base/clock"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/quota"
	"motcua/node/web/ui"
	"motcua/replication/spool"
	"motcua/replication/storage/disk"
)

// Errors that any handler may return. They are shown as 404 and 400.
var (
	ErrNotFound  = directory.Errorf("open page", directory.NotFound, "no such page")
	ErrMalformed = directory.Errorf("read form", directory.Invalid, "the form is incomplete or malformed")
)

// Refusal is an error that brings its own page and HTTP status.
type Refusal struct {
	Code int
	Page ui.Trouble
}

// Error returns the heading of the page.
func (s *Refusal) Error() string { return s.Page.Heading }

// BrokenRule refuses a request that breaks a rule. The words say which.
func BrokenRule(l i18n.Lang, status int, words string) error {
	return &Refusal{Code: status, Page: ui.BrokenRule(l, words)}
}

// Unreached refuses a request because the office that must answer it cannot be reached.
func Unreached(c *Request) error {
	return &Refusal{Code: http.StatusServiceUnavailable, Page: ui.Unreached(c.Lang)}
}

// StatusOf is the HTTP status of an error.
func StatusOf(err error) int {
	var tooBig *http.MaxBytesError
	var bound *quota.Refusal
	switch {
	case errors.As(err, &bound) && !bound.Disk:
		return http.StatusTooManyRequests
	case errors.As(err, &tooBig), errors.Is(err, blob.ErrTooLarge):
		return http.StatusRequestEntityTooLarge
	case errors.Is(err, store.ErrHeadMoved):
		return http.StatusConflict
	case errors.Is(err, disk.ErrFull), errors.Is(err, spool.ErrNoRoom):
		return http.StatusInsufficientStorage
	}
	if _, ok := errors.AsType[*dossier.Rule](err); ok {
		return http.StatusConflict
	}
	switch directory.CodeOf(err) {
	case directory.Invalid:
		return http.StatusBadRequest
	case directory.NotFound:
		return http.StatusNotFound
	case directory.Conflict:
		return http.StatusConflict
	case directory.Denied:
		return http.StatusForbidden
	case directory.NoLeader:
		return http.StatusServiceUnavailable
	case directory.Exhausted:
		return http.StatusTooManyRequests
	}
	return http.StatusInternalServerError
}

// notFound handles unknown addresses. At the portal the page still names who is signed in.
func (h *Host) notFound(c *Request) error {
	if c.Site == ui.Portal {
		h.Auth.Greet(c)
	}
	return ErrNotFound
}

// fail shows the page for an error. An internal error is logged with a reference, which the page shows too. The log
// has the route's pattern, never the address.
func (c *Request) fail(err error) {
	if errors.Is(err, context.Canceled) {
		return // nobody is there to see it
	}
	if r, ok := errors.AsType[*resent](err); ok {
		c.answerResent(r)
		return
	}
	if s, ok := errors.AsType[*Refusal](err); ok {
		showTrouble(c, s.Code, s.Page)
		return
	}
	if f, ok := errors.AsType[*account.NotMine](err); ok {
		showTrouble(c, http.StatusForbidden, ui.OtherField(c.Lang, c.Lookup.FieldName(c, f.Field)))
		return
	}
	if _, ok := errors.AsType[*ledger.FileLost](err); ok {
		showTrouble(c, http.StatusServiceUnavailable, ui.LostFile(c.Lang))
		return
	}
	if errors.Is(err, blob.ErrMalware) {
		showTrouble(c, http.StatusForbidden, ui.Worded(c.Lang, "malware"))
		return
	}
	if errors.Is(err, workpool.ErrBusy) {
		c.W.Header().Set("Retry-After", "5")
		showTrouble(c, http.StatusServiceUnavailable, ui.Busy(c.Lang))
		return
	}
	if errors.Is(err, store.ErrFenced) {
		showTrouble(c, http.StatusServiceUnavailable, ui.Worded(c.Lang, "paused"))
		return
	}
	if errors.Is(err, clock.ErrInDoubt) {
		showTrouble(c, http.StatusServiceUnavailable, noTime(c))
		return
	}
	if errors.Is(err, store.ErrDamaged) {
		showTrouble(c, http.StatusServiceUnavailable, ui.DamagedRecords(c.Lang, c.Site))
		return
	}
	if gone, ok := errors.AsType[*ledger.DossierDestroyed](err); ok {
		code := http.StatusGone
		if errors.Is(err, ErrNotFound) { // the route promises that status
			code = http.StatusNotFound
		}
		showTrouble(c, code, ui.Worded(c.Lang, "destroyed", gone.Code, c.Lang.Day(gone.On)))
		return
	}
	if lost, ok := errors.AsType[*ledger.DossierLost](err); ok {
		p := ui.LostDossier(c.Lang, c.Site == ui.Desk, lost.Code, c.OfficeName(lost.Office))
		showTrouble(c, http.StatusServiceUnavailable, p)
		return
	}
	if showLocal(c, err) {
		return
	}
	code := StatusOf(err)
	ref := ""
	switch code {
	case http.StatusInternalServerError:
		var b [4]byte
		rand.Read(b[:])
		ref = hex.EncodeToString(b[:])
		c.Log.Error("request failed", "ref", ref, "route", c.R.Pattern, "err", err)
	case http.StatusInsufficientStorage:
		c.Log.Error("request failed for want of room", "route", c.R.Pattern, "err", err)
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		showTrouble(c, code, ui.BrokenRule(c.Lang, c.In(rule.Message)))
		return
	}
	showStatus(c, code, ref)
}

func showStatus(c *Request, code int, ref string) {
	p := ui.NewTrouble(c.Lang, code)
	p.Ref = ref
	showTrouble(c, code, p)
}

func showTrouble(c *Request, code int, p ui.Trouble) {
	if code == http.StatusForbidden || code == http.StatusTooManyRequests {
		c.Journal("access", securitylog.Refused)
	}
	if home := c.Base() + "/"; c.Site == ui.Desk && p.Link.URL == home {
		p.Link.URL = c.Base() + "/desk"
		if at := subjectPath(c); at != "" && code == http.StatusConflict {
			p.Link = c.Link(at, "problem.dossier")
		}
	}
	c.OwnPath = "/"
	if err := c.ShowAs(code, p); err != nil {
		c.Log.Error("page of errors not shown", "err", err)
		http.Error(c.W, http.StatusText(code), code)
	}
}

// subjectPath is the address of the dossier or submission that a page of the desk is about, "" for none.
func subjectPath(c *Request) string {
	if chain, err := digest.Parse(c.R.PathValue("chain")); err == nil {
		return "/desk/dossiers/" + chain.String()
	}
	if code := c.R.PathValue("code"); code != "" {
		return "/desk/submissions/" + url.PathEscape(code)
	}
	return ""
}

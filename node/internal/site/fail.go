package site

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"net/http"
	"net/url"

	"motcua/crypto/digest"
	"motcua/crypto/disk"
	"motcua/directory"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/clock"
	"motcua/node/internal/heavy"
	"motcua/node/internal/quota"
	"motcua/node/internal/ui"
	"motcua/node/ledger"
	"motcua/node/people"
	"motcua/node/store"
	"motcua/replication/spool"
)

// failPages say what went wrong with a request.
type failPages struct {
	gate   *Auth
	lookup *Lookup
}

var (
	ErrNotFound  = directory.Errorf("open page", directory.NotFound, "no such page")
	ErrMalformed = directory.Errorf("read form", directory.Invalid, "the form is incomplete or malformed")
)

// notFound answers for addresses that there are not. Who is signed in at the portal sees that he still is.
func (h *failPages) notFound(c *Request) error {
	if c.Site == ui.Portal {
		h.gate.Greet(c)
	}
	return ErrNotFound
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

// Refusal is an answer that has a page of its own: what stands in the way, and its status.
type Refusal struct {
	Code int
	Page ui.Trouble
}

func (s *Refusal) Error() string { return s.Page.Heading }

// fail shows an error. A fault of ours is logged under a reference that the page names; the log holds the pattern of
// the address, never the address.
func (h *failPages) fail(c *Request, err error) {
	if errors.Is(err, context.Canceled) {
		return // nobody is there to see it
	}
	if s, ok := errors.AsType[*Refusal](err); ok {
		showTrouble(c, s.Code, s.Page)
		return
	}
	if f, ok := errors.AsType[*people.NotMine](err); ok {
		showTrouble(c, http.StatusForbidden, ui.OtherField(c.Lang, h.lookup.FieldName(c, f.Field)))
		return
	}
	if _, ok := errors.AsType[*ledger.FileLost](err); ok {
		showTrouble(c, http.StatusServiceUnavailable, ui.LostFile(c.Lang))
		return
	}
	if errors.Is(err, heavy.ErrBusy) {
		c.W.Header().Set("Retry-After", "5")
		showTrouble(c, http.StatusServiceUnavailable, ui.Busy(c.Lang))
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
	if lost, ok := errors.AsType[*ledger.DossierLost](err); ok {
		p := ui.LostDossier(c.Lang, c.Site == ui.Desk, lost.Code, c.OfficeName(lost.Office))
		showTrouble(c, http.StatusServiceUnavailable, p)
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
	if home := c.Base() + "/"; c.Site == ui.Desk && p.Link.URL == home {
		p.Link.URL = c.Base() + "/desk"
		if at := subjectName(c); at != "" && code == http.StatusConflict {
			p.Link = ui.Link{URL: c.Base() + at, Label: c.Lang.T("problem.dossier")}
		}
	}
	c.OwnPath = "/"
	if err := c.ShowAs(code, p); err != nil {
		c.Log.Error("page of errors not shown", "err", err)
		http.Error(c.W, http.StatusText(code), code)
	}
}

// subjectName is the address of the dossier or submission that a page of the desk is about, "" for none.
func subjectName(c *Request) string {
	if chain, err := digest.Parse(c.R.PathValue("chain")); err == nil {
		return "/desk/dossiers/" + chain.String()
	}
	if code := c.R.PathValue("code"); code != "" {
		return "/desk/submissions/" + url.PathEscape(code)
	}
	return ""
}

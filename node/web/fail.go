package web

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
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/store"
	"motcua/replication/spool"
)

// failPages say what went wrong with a request.
type failPages struct {
	gate   *gate
	lookup *lookup
}

var (
	errNotFound  = directory.Errorf("open page", directory.NotFound, "no such page")
	errMalformed = directory.Errorf("read form", directory.Invalid, "the form is incomplete or malformed")
)

// notFound answers for addresses that there are not. Who is signed in at the portal sees that he still is.
func (h *failPages) notFound(c *call) error {
	if c.door == page.Portal {
		h.gate.greet(c)
	}
	return errNotFound
}

// status is the HTTP status of an error.
func status(err error) int {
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

// stop is an answer that has a page of its own: what stands in the way, and its status.
type stop struct {
	code int
	page page.Trouble
}

func (s *stop) Error() string { return s.page.Heading }

// fail shows an error. A fault of ours is logged under a reference that the page names; the log holds the pattern of
// the address, never the address.
func (h *failPages) fail(c *call, err error) {
	if errors.Is(err, context.Canceled) {
		return // nobody is there to see it
	}
	if s, ok := errors.AsType[*stop](err); ok {
		showTrouble(c, s.code, s.page)
		return
	}
	if f, ok := errors.AsType[*people.NotMine](err); ok {
		showTrouble(c, http.StatusForbidden, page.OtherField(c.l, h.lookup.fieldName(c, f.Field)))
		return
	}
	if _, ok := errors.AsType[*ledger.FileLost](err); ok {
		showTrouble(c, http.StatusServiceUnavailable, page.LostFile(c.l))
		return
	}
	if errors.Is(err, heavy.ErrBusy) {
		c.w.Header().Set("Retry-After", "5")
		showTrouble(c, http.StatusServiceUnavailable, page.Busy(c.l))
		return
	}
	if errors.Is(err, clock.ErrInDoubt) {
		showTrouble(c, http.StatusServiceUnavailable, noTime(c))
		return
	}
	if errors.Is(err, store.ErrDamaged) {
		showTrouble(c, http.StatusServiceUnavailable, page.DamagedRecords(c.l, c.door))
		return
	}
	if lost, ok := errors.AsType[*ledger.DossierLost](err); ok {
		p := page.LostDossier(c.l, c.door == page.Desk, lost.Code, c.name(lost.Office))
		showTrouble(c, http.StatusServiceUnavailable, p)
		return
	}
	code := status(err)
	ref := ""
	switch code {
	case http.StatusInternalServerError:
		var b [4]byte
		rand.Read(b[:])
		ref = hex.EncodeToString(b[:])
		c.log.Error("request failed", "ref", ref, "route", c.r.Pattern, "err", err)
	case http.StatusInsufficientStorage:
		c.log.Error("request failed for want of room", "route", c.r.Pattern, "err", err)
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		showTrouble(c, code, page.BrokenRule(c.l, c.in(rule.Message)))
		return
	}
	showStatus(c, code, ref)
}

func showStatus(c *call, code int, ref string) {
	p := page.NewTrouble(c.l, code)
	p.Ref = ref
	showTrouble(c, code, p)
}

func showTrouble(c *call, code int, p page.Trouble) {
	if home := c.base() + "/"; c.door == page.Desk && p.Link.URL == home {
		p.Link.URL = c.base() + "/desk"
		if at := subjectName(c); at != "" && code == http.StatusConflict {
			p.Link = page.Link{URL: c.base() + at, Label: c.l.T("problem.dossier")}
		}
	}
	c.path = "/"
	if err := c.showAs(code, p); err != nil {
		c.log.Error("page of errors not shown", "err", err)
		http.Error(c.w, http.StatusText(code), code)
	}
}

// subjectName is the address of the dossier or submission that a page of the desk is about, "" for none.
func subjectName(c *call) string {
	if chain, err := digest.Parse(c.r.PathValue("chain")); err == nil {
		return "/desk/dossiers/" + chain.String()
	}
	if code := c.r.PathValue("code"); code != "" {
		return "/desk/submissions/" + url.PathEscape(code)
	}
	return ""
}

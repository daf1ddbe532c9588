package api

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/base/workpool"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/tombstone/revocation"
	"motcua/node/web/api/schema"
	"motcua/replication/spool"
	"motcua/replication/storage/disk"
)

const problemType = "application/problem+json"

// problem is a failure as RFC 9457 words it.
type problem struct {
	Type   string         `json:"type" doc:"urn:motcua:problem: and the code."`
	Title  string         `json:"title"`
	Status int            `json:"status"`
	Code   string         `json:"code" doc:"What a program tells failures apart by. It never changes."`
	Detail string         `json:"detail" doc:"For people: why it failed, and what to do."`
	Rule   string         `json:"rule,omitempty" doc:"With the code rule: which rule of the dossier forbids the action."`
	Cause  string         `json:"cause,omitempty" doc:"With the code not_found: destroyed, if the dossier was."`
	Errors []schema.Fault `json:"errors,omitempty" doc:"With the code invalid: each thing to fix."`
}

func (p *problem) Error() string { return p.Code + ": " + p.Detail }

// pageAdvice is the end of a message that is of use only in a browser.
var pageAdvice = regexp.MustCompile(`(?i);? (reload the page|(hãy |vui lòng )?tải lại trang).*`)

// refuse makes the error that a handler returns for a failure of its own.
func refuse(status int, code, format string, args ...any) *problem {
	return &problem{
		Type: "urn:motcua:problem:" + code, Title: http.StatusText(status), Status: status, Code: code,
		Detail: pageAdvice.ReplaceAllString(fmt.Sprintf(format, args...), ""),
	}
}

func notFound(format string, args ...any) *problem {
	return refuse(http.StatusNotFound, "not_found", format, args...)
}

var errCutShort = refuse(http.StatusBadRequest, "invalid", "the body broke off; send the request again")

// invalid refuses an input for its faults; it is nil for none.
func invalid(faults ...schema.Fault) error {
	if len(faults) == 0 {
		return nil
	}
	p := refuse(http.StatusBadRequest, "invalid", "%s: %s", cmp.Or(faults[0].Pointer, "body"), faults[0].Detail)
	for _, f := range faults {
		f.Detail = pageAdvice.ReplaceAllString(f.Detail, "")
		p.Errors = append(p.Errors, f)
	}
	return p
}

// faultAt refuses an input for one fault.
func faultAt(pointer, format string, args ...any) error {
	return invalid(schema.Fault{Pointer: pointer, Detail: fmt.Sprintf(format, args...)})
}

// sentinels are the errors of other rooms that have a code of their own. The first that fits counts.
var sentinels = []struct {
	err          error
	status       int
	code, remedy string
}{
	{apikey.ErrUnknown, 401, "key_unknown", "a key works only at the office that made it"},
	{apikey.ErrRevoked, 401, "key_revoked", "ask the office's admin for another"},
	{apikey.ErrExpired, 401, "key_expired", "ask the office's admin for another"},
	{revocation.ErrUnsure, 503, "key_unconfirmed",
		"try again when the connection is back, or ask the admin for another key"},
	{blob.ErrTooLarge, 413, "too_large", "a document may have 20 MiB and a result 50 MiB"},
	{workpool.ErrBusy, 503, "busy", "send the request again in a moment"},
	{store.ErrFenced, 503, "paused", "tell the office's admin, and send the same request again later"},
	{store.ErrHeadMoved, 409, "conflict", "read the dossier again"},
	{disk.ErrFull, 507, "disk_full", "tell the office's admin, and send the request again later"},
	{spool.ErrNoRoom, 507, "disk_full", "tell the office's admin, and send the request again later"},
	{store.ErrDamaged, 503, "damaged", "the node is looking for a whole copy; try again later"},
}

var statuses = map[directory.Code]int{
	directory.Invalid: 400, directory.Denied: 403, directory.NotFound: 404, directory.Conflict: 409,
	directory.Exhausted: 429, directory.NoLeader: 503,
}

// problemOf words an error; it is nil for a fault of the node.
func problemOf(err error, lang string) *problem {
	if p, ok := errors.AsType[*problem](err); ok {
		return p
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		status := http.StatusConflict
		if rule.Code == dossier.RuleRole {
			status = http.StatusForbidden
		}
		p := refuse(status, "rule", "%s", ruleWords(rule, lang))
		p.Rule = string(rule.Code)
		return p
	}
	if e, ok := errors.AsType[*account.NotMine](err); ok {
		return refuse(http.StatusForbidden, "other_field", "the key is not for the field of work %q", e.Field)
	}
	if e, ok := ledger.AsDestroyed(err); ok {
		p := notFound("dossier %s was destroyed on %s", e.Code, e.On)
		p.Cause = "destroyed"
		return p
	}
	if errors.Is(err, blob.ErrKind) {
		return refuse(http.StatusUnsupportedMediaType, "file_kind", "%v", err)
	}
	if errors.As(err, new(*ledger.FileLost)) || errors.As(err, new(*ledger.DossierLost)) {
		err = store.ErrDamaged
	}
	for _, s := range sentinels {
		if errors.Is(err, s.err) {
			return refuse(s.status, s.code, "%v; %s", s.err, s.remedy)
		}
	}
	if e, ok := errors.AsType[*directory.Error](err); ok && statuses[e.Code] != 0 {
		return refuse(statuses[e.Code], string(e.Code), "%s", e.Message)
	}
	return nil
}

// ruleWords are those that the desk shows, except where the desk would name colleagues.
func ruleWords(r *dossier.Rule, lang string) string {
	if r.Code == dossier.RuleRole {
		return "the key's roles do not allow this; what only a signatory may do needs a signatory's mandate"
	}
	return r.Message.In(lang)
}

// fail answers with a problem. A fault of the node is logged under a reference, with the pattern of the address alone.
func (s *service) fail(w http.ResponseWriter, r *http.Request, err error) {
	p := problemOf(err, langOf(r))
	if p == nil && errors.Is(err, context.Canceled) {
		p = refuse(http.StatusServiceUnavailable, "stopped", "the request was broken off; send it again")
	}
	if p == nil {
		ref := rand.Text()[:8]
		s.office.Log.Error("request failed", "ref", ref, "route", r.Pattern, "err", err)
		p = refuse(http.StatusInternalServerError, "internal",
			"the node has failed; send the request again, and give province IT the reference %s if it stays so", ref)
	}
	switch p.Status {
	case http.StatusUnauthorized:
		w.Header().Set("WWW-Authenticate", `Bearer realm="motcua"`)
	case http.StatusTooManyRequests, http.StatusServiceUnavailable:
		w.Header().Set("Retry-After", "5")
	}
	body, _ := json.Marshal(p) // texts and numbers only
	send(w, p.Status, problemType, body)
}

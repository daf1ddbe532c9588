package desk

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/office"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/unsent"
	"motcua/replication"
	"motcua/replication/bundle"
)

// outboxPages show what waits for other offices, and carry it on a stick.
type outboxPages struct {
	line     site.Line
	lists    *query.Lists
	post     *office.Post
	sendings *query.Sendings
	sticks   site.Sticks
}

func (op *outboxPages) outbox(c *site.Request, a directory.Account) error {
	return op.showOutbox(c, a, "")
}

// showOutbox shows the page, with what was wrong with a file from a stick.
func (op *outboxPages) showOutbox(c *site.Request, a directory.Account, fault string) error {
	sending, troubles, err := op.sendings.ForDesk(a)
	if err != nil {
		return err
	}
	base := c.Base() + "/desk/outbox"
	out := Outbox{
		Form: site.NewForm(),
		Line: site.Tag(c.Lang, "outbox.up", i18n.Good), Edition: c.Lookup.Edition.Number(),
		EditionAt: time.UnixMilli(c.Lookup.Edition.Cut()), Retry: base + "/retry", Stick: base + "/stick",
	}
	if fault != "" {
		out.Problems = []ui.Problem{{Field: "stick", Text: fault}}
	}
	if out.Reached, out.Known = op.line.Reach(); !op.line.Line() || out.Reached == 0 {
		out.Line, out.Reached = site.Tag(c.Lang, "outbox.down", i18n.Bad), 0
	} else if !op.line.DirectoryInReach() {
		out.Line = site.Tag(c.Lang, "outbox.no_directory", i18n.Wait)
	}
	if err := op.listParcels(c, &out, sending); err != nil {
		return err
	}
	troubles, out.RefusedPages = site.Paged(c, outboxPath, "refused", troubles)
	for _, t := range troubles {
		out.Refused = append(out.Refused, Parcel{
			To: c.OfficeName(t.To), What: parcelWords(c.Lang, t.Kind), Code: t.Code,
			Why: i18n.Address(c.Lang.Refusal(t.Refusal), t.Note), Fix: wayOut(c.Lang, t.Refusal), Since: t.At,
		})
	}
	untold, err := op.lists.Untold(a)
	if err != nil {
		return err
	}
	untold, out.UntoldPages = site.Paged(c, outboxPath, "untold", untold)
	out.Untold = caseRows(c, untold)
	return c.Show(out)
}

const outboxPath = "/desk/outbox"

// listParcels shows a page of the parcels that are past their lifetime, and a page of the others.
func (op *outboxPages) listParcels(c *site.Request, out *Outbox, all []query.Sending) error {
	late := slices.DeleteFunc(slices.Clone(all), func(s query.Sending) bool { return !s.Overdue })
	waiting := slices.DeleteFunc(all, func(s query.Sending) bool { return s.Overdue })
	late, out.LatePages = site.Paged(c, outboxPath, "late", late)
	waiting, out.ParcelPages = site.Paged(c, outboxPath, "waiting", waiting)
	err := op.sendings.AddProgress(waiting)
	for _, s := range late {
		out.Late = append(out.Late, op.parcelOf(c, s))
	}
	for _, s := range waiting {
		out.Parcels = append(out.Parcels, op.parcelOf(c, s))
	}
	return err
}

// reached is how many other machines this one is connected to.
func (op *outboxPages) reached() int {
	n, _ := op.line.Reach()
	return n
}

// parcelOf words a parcel that has not been acknowledged.
func (op *outboxPages) parcelOf(c *site.Request, s query.Sending) Parcel {
	p := Parcel{
		To: c.OfficeName(s.To), What: parcelWords(c.Lang, s.Kind), Code: s.Code, Since: s.Since, Last: s.Tried,
		Tries: s.Attempts, Why: undelivered(c.Lang, s.Reason),
		Raised: s.Raised, Within: s.Within, Done: s.Done, Bytes: s.Bytes, Office: string(s.To.Code),
		Keep:  c.Base() + "/desk/outbox/" + s.Parcel.String() + "/keep",
		Stick: c.Base() + "/desk/outbox/stick?" + url.Values{"to": {string(s.To.Code)}}.Encode(),
	}
	switch {
	case s.Sending && (!op.line.Line() || op.reached() == 0):
		// an attempt that still waits for an answer which cannot come
		p.Next = c.Lang.T("outbox.no_line")
	case s.Sending:
		p.Next = c.Lang.T("outbox.sending")
	case s.Closed:
		p.Next = c.Lang.T("outbox.closed", c.Lang.Moment(s.Next, c.Now()))
	case s.Next.After(c.Now()):
		p.Next = c.Lang.T("outbox.next", c.Lang.Moment(s.Next, c.Now()))
	}
	if s.Carrier == replication.ByRelay {
		p.Way = c.Lang.T("outbox.by_relay")
	}
	return p
}

// retry has what waits for an office tried now, or everything.
func (op *outboxPages) retry(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if err := op.post.Retry(c.R.Context(), a, directory.OfficeCode(site.Typed(v, "to"))); err != nil {
		return err
	}
	return c.RedirectDone("/desk/outbox", "retry")
}

// keepSending gives a parcel past its lifetime another one.
func (op *outboxPages) keepSending(c *site.Request, a directory.Account) error {
	id, err := digest.Parse(c.R.PathValue("parcel"))
	if err != nil {
		return directory.Errorf("keep sending", directory.NotFound, "no such parcel")
	}
	if err := op.post.KeepSending(c.R.Context(), a, id); err != nil {
		return err
	}
	return c.RedirectDone("/desk/outbox", "keep")
}

// stick gives a bundle to save onto a stick: sealed parcels that nobody on the way can read.
func (op *outboxPages) stick(c *site.Request, a directory.Account) error {
	if _, _, err := op.sendings.ForDesk(a); err != nil {
		return err
	}
	name, write, err := op.sticks.Bundle(c.R.URL.Query()["to"])
	if err != nil {
		return directory.Errorf("bundle", directory.NotFound, "%v", err)
	}
	h := c.W.Header()
	h.Set("Content-Type", "application/octet-stream")
	h.Set("Content-Disposition", `attachment; filename="`+name+`"`)
	if err := write(c.W); err != nil {
		c.Log.Error("bundle not written", "err", err)
		panic(http.ErrAbortHandler) // the browser must not take half a bundle for a whole one
	}
	return nil
}

// takeStick takes in a file that another office has saved onto a stick. A repeat has no second effect.
func (op *outboxPages) takeStick(c *site.Request, a directory.Account) error {
	if _, _, err := op.sendings.ForDesk(a); err != nil {
		return err
	}
	_, up, err := c.StreamedUpload()
	if err != nil {
		return err
	}
	if up == nil {
		return op.showOutbox(c, a, c.Lang.T("fault.file"))
	}
	taken, err := op.sticks.TakeBundle(c.R.Context(), up.Body)
	c.Drain()
	switch {
	case err != nil:
		c.Log.Info("bundle not taken", "err", err)
		return op.showOutbox(c, a, stickFault(c.Lang, err))
	case taken == 0:
		return c.RedirectDone("/desk/outbox", "stick_known")
	}
	return c.RedirectDone("/desk/outbox", "stick_taken")
}

// stickFault words what is wrong with a bundle, or with a part of it.
func stickFault(l i18n.Lang, err error) string {
	for _, f := range []struct {
		err error
		key string
	}{
		{unsent.ErrGone, "fault.file_gone"},
		{bundle.ErrNotBundle, "fault.stick_not"}, {bundle.ErrForeign, "fault.stick_foreign"},
		{bundle.ErrNewer, "fault.stick_newer"},
		{replication.ErrTooNew, "fault.stick_newer"}, {bundle.ErrTruncated, "fault.stick_damaged"},
		{bundle.ErrDamaged, "fault.stick_damaged"},
		{replication.ErrMalformed, "fault.stick_damaged"},
	} {
		if errors.Is(err, f.err) {
			return l.T(f.key)
		}
	}
	return l.T("fault.stick_part")
}

// undelivered words the reason of a failed attempt; "" before the first.
func undelivered(l i18n.Lang, r replication.Reason) string {
	if r == "" {
		return ""
	}
	if s, err := l.Message("parcel.why." + string(r)); err == nil {
		return s
	}
	return l.T("parcel.why.fault")
}

func parcelWords(l i18n.Lang, kind string) string {
	switch kind {
	case "submission", "request", "report", "status", "hand_over", "ended", "scans", "message":
		return l.T("parcel." + kind)
	}
	return l.T("parcel.other")
}

// wayOut says what to do about a refusal.
func wayOut(l i18n.Lang, refusal string) string {
	if s, err := l.Message("parcel.fix." + refusal); err == nil {
		return s
	}
	return l.T("parcel.fix.other")
}

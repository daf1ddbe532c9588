package web

import (
	"errors"
	"net/url"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/session"
	"motcua/node/stamp"
	"motcua/node/text"
	"motcua/node/view"
)

// trackPages tell how far a dossier is to whoever has its code and a proof.
type trackPages struct {
	slots *portalSlots

	gate    *gate
	limiter *session.Limiter
	lookup  *lookup
	portal  *view.Portal
}

func (h *trackPages) track(c *call) error {
	h.gate.greet(c)
	code := typed(c.r.URL.Query(), "code")
	return c.show(page.Track{Form: page.Form{Once: newOnce()}, Fields: page.TrackFields(c.l, code, "")})
}

// trackDo shows where a dossier is. It changes nothing, so it answers by itself: the four digits belong in no address.
func (h *trackPages) trackDo(c *call) error {
	h.gate.greet(c)
	v, err := c.post()
	if err != nil {
		return err
	}
	other := &otherCode{code: stamp.CodeIn(typed(v, "code"))}
	if err := h.slots.otherCode.fill(c, other); err != nil {
		return err
	}
	if other.path != "" {
		return c.see(other.path)
	}
	code, last, faults := typedProof(c.l, v)
	alias, mayBeEarlier := dossier.EarlierAlias(code)
	var misshapen []page.Problem // said only if the system before did not give this code either
	if mayBeEarlier && len(faults) == 1 && faults[0].Field == "code" {
		misshapen, faults = append(faults, page.Problem{Field: "last", Text: c.l.T("earlier.check")}), nil
	}
	if len(faults) == 0 && h.limiter.Ask(c.address()) > 0 {
		faults = []page.Problem{{Text: c.l.T("fault.too_many")}}
	}
	var t view.Track
	if len(faults) == 0 {
		t, err = h.portal.Track(c.r.Context(), code, last)
		if misshapen != nil && directory.CodeOf(err) == directory.Denied {
			faults = misshapen
		} else if err != nil {
			if faults, err = trackFault(c.l, err); err != nil {
				return err
			}
			faults = append(faults, misshapen...)
		}
	}
	if len(faults) > 0 {
		return c.show(page.Track{
			Form: page.Form{Once: newOnce(), Problems: faults}, Fields: page.Beside(page.TrackFields(c.l, code, last), faults),
		})
	}
	if v.Has("calendar") {
		return sendCalendar(c, t, h.lookup)
	}
	out := h.tracked(c, t)
	if t.Alias == alias && t.Code != input.Code(code) {
		out.Earlier, code = input.Code(code), t.Code
	}
	if out.Contacts = h.lookup.contacts(c, t.Office, t.Holder); hasDate(t) {
		out.Calendar, out.Once = []page.Row{{Label: "code", Value: code}, {Label: "last", Value: last}}, newOnce()
	}
	if err := h.slots.tracked.fill(c, trackedSlot{code, t, &out}); err != nil {
		return err
	}
	if t.Status.Ended() {
		out.Rate, out.Once = []page.Row{{Label: "code", Value: code}, {Label: "last", Value: last}}, newOnce()
	}
	return c.show(out)
}

// typedProof reads a code and the digits that go with it.
func typedProof(l text.Lang, v url.Values) (code, last string, faults []page.Problem) {
	code = stamp.CodeIn(typed(v, "code"))
	last, four := lastFour(typed(v, "last"))
	if _, ok := dossier.NormalCode(code); !ok {
		faults = append(faults, page.Problem{Field: "code", Text: l.T("fault.code")})
	}
	if !four {
		faults = append(faults, page.Problem{Field: "last", Text: l.T("fault.last")})
	}
	return code, last, faults
}

// trackFault words an answer that is no dossier; the error is one that is no answer.
func trackFault(l text.Lang, err error) ([]page.Problem, error) {
	if _, lost := errors.AsType[*ledger.DossierLost](err); lost {
		return nil, err
	}
	key := ""
	switch directory.CodeOf(err) {
	case directory.NotFound, directory.Denied:
		key = "fault.track"
	case directory.NoLeader:
		key = "fault.track_cut"
	case directory.Exhausted:
		key = "fault.too_many"
	default:
		return nil, err
	}
	return []page.Problem{{Text: l.T(key)}}, nil
}

func (h *trackPages) tracked(c *call, t view.Track) page.Tracked {
	holder := c.name(t.Holder)
	if gone(t.Status) {
		holder = ""
	}
	due := dueIn(c, t.Status, t.Due)
	if due == nil && t.Status == dossier.StatusWaiting {
		due = &page.Due{Promise: c.l.T("due.not_running", holder)}
	}
	return page.Tracked{
		Code: t.Code, Procedure: c.in(t.Procedure), Root: c.name(t.Office), Holder: holder, Standing: c.l.State(t.Status),
		Due: due, AsOf: t.AsOf, Fresh: t.Fresh, Corrected: t.Corrected,
		Closed: h.lookup.closedElsewhere(c, t.Office.Code),
	}
}

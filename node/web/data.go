package web

import (
	"errors"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/damage"
	"motcua/node/drill"
	"motcua/node/page"
	"motcua/node/store"
	"motcua/node/upkeep"
)

// dataPages show damage to stored data, and let the office's admin settle it.
type dataPages struct {
	rights admins
	store  *store.Store
}

func (h *dataPages) showStoredData(c *call, _ directory.Account) error {
	c.listsDamage = true
	r, err := upkeep.ReportOf(h.store, c.now())
	if err != nil {
		return err
	}
	p := page.NewStoredData(c.l, r.Damage, r.Read)
	drills, _ := drill.RecordOf(h.store) // damage to it is listed like any other
	for _, d := range drills.Reports {
		p.Drills = append(p.Drills, page.Drill{At: d.At, Passed: d.Passed, Dossiers: d.Dossiers, Papers: d.Papers})
	}
	return c.show(p)
}

// decisionOf begins an admin's decision about the kind of damage that the address names.
func (h *dataPages) decisionOf(c *call, a directory.Account) (upkeep.Decision, error) {
	d := upkeep.Decision{Seen: c.now(), Settlement: damage.Settlement{At: c.now(), By: a.Name}}
	if d.Kind.UnmarshalText([]byte(c.r.PathValue("kind"))) != nil {
		return d, errNotFound
	}
	if !h.rights.IsAdmin(a) {
		return d, directory.Errorf("settle damage", directory.Denied, "only the office's admin does that")
	}
	return d, nil
}

func (h *dataPages) settleForm(c *call, a directory.Account) error {
	d, err := h.decisionOf(c, a)
	if err != nil {
		return err
	}
	return h.askSettlement(c, d)
}

func (h *dataPages) askSettlement(c *call, d upkeep.Decision, faults ...page.Problem) error {
	r, err := upkeep.ReportOf(h.store, c.now())
	if err != nil {
		return err
	}
	for _, g := range r.Damage {
		if g.Kind == d.Kind && g.State == damage.Open {
			p := page.SettleDamage(c.l, g, d.Code, d.Reason)
			p.Hidden = []page.Row{{Label: "seen", Value: strconv.FormatInt(d.Seen.UnixMilli(), 10)}}
			return c.askForm(p, faults)
		}
	}
	return c.see("/desk/data")
}

func (h *dataPages) settleDamage(c *call, a directory.Account) error {
	d, err := h.decisionOf(c, a)
	if err != nil {
		return err
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	seen, err := strconv.ParseInt(v.Get("seen"), 10, 64)
	if err != nil {
		return errMalformed
	}
	d.Seen, d.Code, d.Reason = time.UnixMilli(seen), multiline(v, "code"), multiline(v, "reason")
	switch _, err := upkeep.Settle(c.r.Context(), h.store, d); {
	case errors.Is(err, upkeep.ErrReason):
		fault := c.l.T("data.no_reason", strconv.Itoa(upkeep.MaxReason))
		return h.askSettlement(c, d, page.Problem{Field: "reason", Text: fault})
	case errors.Is(err, upkeep.ErrNotOpen) && d.Code != "":
		return h.askSettlement(c, d, page.Problem{Field: "code", Text: c.l.T("data.no_code")})
	case err != nil && !errors.Is(err, upkeep.ErrNotOpen): // a form that is sent again finds nothing open
		return err
	}
	return c.see("/desk/data")
}

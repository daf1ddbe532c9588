package desk

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/backup/restorecheck"
	"motcua/node/backup/scrub"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/tombstone"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// dataPages show damage to stored data, and let the office's admin settle it.
type dataPages struct {
	rights site.Admins
	store  *store.Store
	ledger *ledger.Ledger
}

func (h *dataPages) showStoredData(c *site.Request, _ directory.Account) error {
	c.ListsDamage = true
	r, err := scrub.ReportOf(h.store, c.Now())
	if err != nil {
		return err
	}
	p := NewStoredData(c.Lang, r.Damage, r.Read)
	if p.Loss, err = h.loss(c, r.Damage); err != nil {
		return err
	}
	drills, _ := restorecheck.RecordOf(h.store) // damage to it is listed like any other
	for _, d := range drills.Reports {
		p.Drills = append(p.Drills, Drill{
			At: d.At, Passed: d.Passed, Dossiers: d.Dossiers, Papers: d.Papers, Lacking: d.Lacking != "",
		})
	}
	return c.Show(p)
}

// loss is nil unless data were lost lately, or a loss is not dealt with.
func (h *dataPages) loss(c *site.Request, groups []damage.Group) (p *Loss, err error) {
	isOpen := func(g damage.Group) bool { return g.Kind == damage.OldCopy && g.State == damage.Open }
	err = h.store.View(func(t *store.Tx) error {
		status, errStatus := tombstone.StatusIn(t)
		lately, errLately := h.ledger.RestoredLately(t)
		if lately || !status.CaughtUp() || slices.ContainsFunc(groups, isOpen) {
			p = newLoss(c.Lang, h.ledger.LifeCycles.All(), status)
		}
		return errors.Join(errStatus, errLately)
	})
	if err == nil && p != nil {
		p.Restore, err = ledger.LastRestorePoint(h.store)
	}
	return p, ledger.UnlessDamaged(err)
}

// decisionOf begins an admin's decision about the kind of damage that the address names.
func (h *dataPages) decisionOf(c *site.Request, a directory.Account) (scrub.Decision, error) {
	d := scrub.Decision{Seen: c.Now(), At: c.Now(), By: a.Name}
	if d.Kind.UnmarshalText([]byte(c.R.PathValue("kind"))) != nil {
		return d, site.ErrNotFound
	}
	if !h.rights.IsAdmin(a) {
		return d, directory.Errorf("settle damage", directory.Denied, "only the office's admin does that")
	}
	return d, nil
}

func (h *dataPages) settleForm(c *site.Request, a directory.Account) error {
	d, err := h.decisionOf(c, a)
	if err != nil {
		return err
	}
	return h.askSettlement(c, d)
}

func (h *dataPages) askSettlement(c *site.Request, d scrub.Decision, faults ...ui.Problem) error {
	r, err := scrub.ReportOf(h.store, c.Now())
	if err != nil {
		return err
	}
	for _, g := range r.Damage {
		if g.Kind == d.Kind && g.State == damage.Open {
			p := SettleDamage(c.Lang, g, d.Code, d.Reason)
			p.Hidden = ui.Hidden("seen", strconv.FormatInt(d.Seen.UnixMilli(), 10))
			return c.AskForm(p, faults)
		}
	}
	return c.Redirect("/desk/data")
}

func (h *dataPages) settleDamage(c *site.Request, a directory.Account) error {
	d, err := h.decisionOf(c, a)
	if err != nil {
		return err
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	seen, err := strconv.ParseInt(v.Get("seen"), 10, 64)
	if err != nil {
		return site.ErrMalformed
	}
	d.Seen, d.Code, d.Reason = time.UnixMilli(seen), site.Multiline(v, "code"), site.Multiline(v, "reason")
	switch _, err := scrub.Settle(c.R.Context(), h.store, d); {
	case errors.Is(err, scrub.ErrReason):
		fault := c.Lang.T("data.no_reason", strconv.Itoa(scrub.MaxReason))
		return h.askSettlement(c, d, ui.Problem{Field: "reason", Text: fault})
	case errors.Is(err, scrub.ErrNotOpen) && d.Code != "":
		return h.askSettlement(c, d, ui.Problem{Field: "code", Text: c.Lang.T("data.no_code")})
	case err != nil && !errors.Is(err, scrub.ErrNotOpen): // a colleague may have settled it
		return err
	}
	return c.Redirect("/desk/data")
}

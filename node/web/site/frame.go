package site

import (
	"log/slog"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/account/entrypoint"
	"motcua/node/backup/scrub"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/quota"
	"motcua/node/web/ui"
)

// framer makes what surrounds every page: the office, the state of the line, and alarms.
type framer struct {
	line     Line
	brand    *Annex[brand]
	address  *Annex[string]
	menu     *Menu
	slot     Slot[*ui.Frame]
	sendings *query.Sendings
	store    *store.Store
	quota    *quota.Quota
}

// frame builds the frame of a request's page.
func (fr *framer) frame(c *Request) ui.Frame {
	f := ui.Frame{
		Lang: c.Lang, Site: c.Site, Path: c.pagePath(), Province: c.In(c.Lookup.Edition.Genesis().Province), User: c.User,
		Admin: c.Admin, Now: c.Now(), CSS: ui.CSS(c.Site).Path, Office: c.Lookup.ThisOffice(c),
	}
	if c.Site == ui.Portal {
		f.Brand = fr.brand.On(c.Date()).in(c)
	}
	if c.staff != nil {
		f.Shell = fr.menu.shell(c, *c.staff)
		f.Idle = c.idle
	}
	if done := c.Notice(); done != "" {
		f.Notice = c.Lang.T("notice." + done)
		f.Cautions = slices.Contains(cautions, done)
		c.SetNotice("", "")
	}
	if page := env.PageOf(c.R.Context()); page != nil && f.Notice == "" && c.Site == ui.Portal {
		f.Notice = behindNotice(c, page)
	}
	if c.shared != nil {
		f.Fresh = c.shared.stamp.fresh
	} else {
		f.Fresh = fr.freshness(c.Log)
	}
	return f
}

// freshness returns the state of the node's connection, with times to the minute.
func (fr *framer) freshness(log *slog.Logger) ui.Fresh {
	f := ui.Fresh{Cut: !fr.line.Line(), Revoked: fr.line.Revoked()}
	if !f.Cut && !fr.line.DirectoryInReach() {
		up, _ := fr.line.Reach() // it walks the whole province, so it is asked last
		f.Cut, f.Alone = up == 0, up > 0
	}
	if node, ok := fr.line.(Failover); ok {
		f.Paused = node.Paused()
		f.ReadOnly = node.ReadOnly()
	}

	strip, err := fr.sendings.Strip()
	if err != nil {
		log.Error("freshness unknown", "err", err)
		return f
	}
	f.Synced, f.Waiting = strip.Contact.Truncate(time.Minute), strip.Waiting
	return f
}

// behindNotice says that a page has not waited for what is elsewhere, and as of when it shows that; else it is "".
func behindNotice(c *Request, page *env.Page) string {
	switch asking, asOf := page.Behind(); {
	case !asking:
		return ""
	case asOf.IsZero():
		return c.Lang.T("mine.asking")
	default:
		return c.Lang.T("mine.asking_as_of", c.Lang.Time(asOf))
	}
}

// alarms returns the warnings above a page of the desk. The page of stored data lists the damage itself.
func (fr *framer) alarms(c *Request) (out []ui.Alarm) {
	r, err := scrub.ReportOf(fr.store, c.Now())
	if err != nil {
		c.Log.Error("damage not known", "err", err)
	}
	if !c.ListsDamage {
		out = ui.DamageAlarms(c.Lang, r.Damage, c.Now())
		out = append(out, fr.restoreAlarms(c)...)
	}
	switch r.Room {
	case scrub.Full:
		out = append(out, ui.Alarm{Text: c.Lang.T("data.full")})
	case scrub.NoPapers:
		out = append(out, ui.Alarm{Text: c.Lang.T("data.no_papers")})
	default:
		if fr.quota.Closed() {
			out = append(out, ui.Alarm{Text: c.Lang.T("data.portal_full")})
		}
	}
	return append(out, fr.standbyAlarms(c)...)
}

// restoreAlarmTime is for how long the desk warns after a restore.
const restoreAlarmTime = 7 * 24 * time.Hour

// restoreAlarms tell the admin and the signatories which work a recent restore may have lost.
func (fr *framer) restoreAlarms(c *Request) []ui.Alarm {
	inCharge := c.Admin || c.staff != nil && c.staff.Has(c.Here, directory.Signatory, c.Date())
	if !inCharge {
		return nil
	}

	p, err := ledger.LastRestorePoint(fr.store)
	if err != nil {
		c.Log.Error("last restore not known", "err", err)
	}
	if c.Now().After(p.At.Add(restoreAlarmTime)) {
		return nil
	}
	return []ui.Alarm{{Text: c.Lang.T("data.restored", c.Lang.Time(p.At), c.Lang.Time(p.Until)), Link: true}}
}

func (fr *framer) standbyAlarms(c *Request) []ui.Alarm {
	switch node, ok := fr.line.(Failover); {
	case !ok || node.ReadOnly():
	case node.Paused():
		return []ui.Alarm{{Text: c.Lang.T("standby.paused")}}
	case node.StandbyDown():
		return []ui.Alarm{{Text: c.Lang.T("standby.down")}}
	}
	return nil
}

// readAddress returns the one address of the province's portal, "" where it has none.
func readAddress(annex []byte) string { return entrypoint.AddressIn(directory.Annex{Body: annex}) }

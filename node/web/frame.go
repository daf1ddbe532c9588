package web

import (
	"motcua/node/front"
	"motcua/node/internal/quota"
	"motcua/node/page"
	"motcua/node/store"
	"motcua/node/text"
	"motcua/node/upkeep"
	"motcua/node/view"
)

// framer makes what surrounds every page: the office, the state of the line, and alarms.
type framer struct {
	edition  Edition
	line     Line
	lookup   *lookup
	slot     slot[*page.Frame]
	sendings *view.Sendings
	store    *store.Store
	quota    *quota.Quota
}

// frame is what surrounds the page.
func (fr *framer) frame(c *call) page.Frame {
	f := page.Frame{
		Lang: c.l, Site: c.door, Path: c.other(), Province: c.in(fr.edition.Genesis().Province), User: c.user,
		Admin: c.admin, Head: c.head, Now: c.now(), CSS: page.CSS(c.door).Path,
		Office: fr.lookup.thisOffice(c), NoCounter: c.noCounter,
	}
	if done := c.done(); done != "" {
		f.Notice = c.l.T("notice." + done)
		c.tell("", "")
	}
	up, _ := fr.line.Reach()
	f.Fresh.Cut = !fr.line.Line() || up == 0
	f.Fresh.Alone = !f.Fresh.Cut && !fr.line.DirectoryInReach()
	f.Fresh.Revoked = fr.line.Revoked()
	if strip, err := fr.sendings.Strip(); err == nil {
		f.Fresh.Synced, f.Fresh.Waiting = strip.Contact, strip.Waiting
	} else {
		c.log.Error("freshness unknown", "err", err)
	}
	return f
}

func tag(l text.Lang, key string, tone text.Tone) page.Tag {
	return page.Tag{Label: l.T(key), Tone: tone}
}

// alarms are what stands above a page of the desk. The page of stored data lists the damage itself.
func (fr *framer) alarms(c *call) (out []page.Alarm) {
	r, err := upkeep.ReportOf(fr.store, c.now())
	if err != nil {
		c.log.Error("damage not known", "err", err)
	}
	if !c.listsDamage {
		out = page.DamageAlarms(c.l, r.Damage, c.now())
	}
	switch r.Room {
	case upkeep.Full:
		out = append(out, page.Alarm{Text: c.l.T("data.full")})
	case upkeep.NoPapers:
		out = append(out, page.Alarm{Text: c.l.T("data.no_papers")})
	default:
		if fr.quota.Closed() {
			out = append(out, page.Alarm{Text: c.l.T("data.portal_full")})
		}
	}
	return out
}

// provinceAddress is the one address of the province's portal, "" where it has none.
func (fr *framer) provinceAddress(c *call) string {
	a, _ := fr.edition.Annex(front.Annex, c.date())
	return front.AddressIn(a)
}

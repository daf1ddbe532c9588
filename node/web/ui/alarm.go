package ui

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/store/damage"
)

// alarmCodes bounds the codes that an alarm names.
const alarmCodes = 3

// Alarm stands above every page of the desk while data are damaged or the disk is full.
type Alarm struct {
	Text  string
	Codes []string
	More  bool // there are further codes
	Link  bool // the page of stored data says more
	Do    Link // where somebody can mend it; zero for nowhere
}

// DamageAlarms words the open damage.
func DamageAlarms(l i18n.Lang, groups []damage.Group, now time.Time) (out []Alarm) {
	for _, g := range groups {
		if what, _ := g.Kind.Words(l); g.State == damage.Open {
			out = append(out, Alarm{
				Text: l.T("data.alarm", what, l.Moment(g.Since, now)), Link: true,
				Codes: g.Codes[:min(len(g.Codes), alarmCodes)], More: len(g.Codes) > alarmCodes,
			})
		}
	}
	return out
}

// DamagedRecords is the page for a dossier or draft whose records the disk has damaged (status 503).
func DamagedRecords(l i18n.Lang, door Site) Trouble {
	t := Worded(l, "damaged")
	if door == Desk {
		t.Do = l.T("problem.damaged.desk")
	}
	return t
}

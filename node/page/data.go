package page

import (
	"time"

	"motcua/node/damage"
	"motcua/node/text"
)

// StoredData tells the staff what of the office's data is lost or damaged, and what to do.
type StoredData struct {
	Damage []DamageCard
	Read   time.Time // when everything was last read through; zero for never
	Drills []Drill   // newest first
}

// Drill is a trial restore of the office's backup.
type Drill struct {
	At               time.Time
	Passed           bool
	Dossiers, Papers int
}

func (StoredData) file() string             { return "data" }
func (StoredData) title(l text.Lang) string { return l.T("data.title") }

// DamageCard is a group of damages with its words.
type DamageCard struct {
	damage.Group
	What, Remedy string
	Tag          Tag
}

// NewStoredData words the page.
func NewStoredData(l text.Lang, groups []damage.Group, read time.Time) StoredData {
	tags := map[damage.State]Tag{
		damage.Open:    {Label: l.T("data.open"), Tone: text.Bad},
		damage.Mended:  {Label: l.T("data.mended"), Tone: text.Good},
		damage.Settled: {Label: l.T("data.settled"), Tone: text.Wait},
	}
	p := StoredData{Read: read}
	for _, g := range groups {
		what, remedy := l.Damage(g.Kind)
		p.Damage = append(p.Damage, DamageCard{g, what, remedy, tags[g.State]})
	}
	return p
}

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
func DamageAlarms(l text.Lang, groups []damage.Group, now time.Time) (out []Alarm) {
	for _, g := range groups {
		if what, _ := l.Damage(g.Kind); g.State == damage.Open {
			out = append(out, Alarm{
				Text: l.T("data.alarm", what, l.Moment(g.Since, now)), Link: true,
				Codes: g.Codes[:min(len(g.Codes), alarmCodes)], More: len(g.Codes) > alarmCodes,
			})
		}
	}
	return out
}

// SettleDamage asks the admin what the office has done about a group of damages.
func SettleDamage(l text.Lang, g damage.Group, code, reason string) Ask {
	what, _ := l.Damage(g.Kind)
	p := Ask{
		Heading: l.T("data.settle"), Text: what, Warning: l.T("data.settle_how"), Button: l.T("data.settle"),
		Back: "/" + string(l) + "/desk/data",
	}
	if len(g.Codes) > 1 || code != "" {
		p.Fields = []Field{{
			Name: "code", Label: l.T("data.code"), Hint: l.T("data.code_hint"), Kind: TextField, Optional: true,
			Value: code,
		}}
	}
	p.Fields = append(p.Fields, Field{Name: "reason", Label: l.T("data.reason"), Kind: AreaField, Value: reason})
	return p
}

// DamagedRecords is the page for a dossier or draft whose records the disk has damaged (status 503).
func DamagedRecords(l text.Lang, door Site) Trouble {
	t := worded(l, "damaged")
	if door == Desk {
		t.Do = l.T("problem.damaged.desk")
	}
	return t
}

package desk

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/store/damage"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// StoredData tells the staff what of the office's data is lost or damaged, and what to do.
type StoredData struct {
	Damage []DamageCard
	Read   time.Time // when everything was last read through; zero for never
	Drills []Drill   // newest first
	Loss   *Loss     // nil if there was none
}

// Drill is a trial restore of the office's backup.
type Drill struct {
	Lacking          bool // files that the settings name
	At               time.Time
	Passed           bool
	Dossiers, Papers int
}

func (StoredData) PageFile() string             { return "data" }
func (StoredData) PageTitle(l i18n.Lang) string { return l.T("data.title") }

// DamageCard is a group of damages with its words.
type DamageCard struct {
	damage.Group
	What, Remedy string
	Tag          ui.Tag
	Names        []string // of the records in conflict
}

// NewStoredData words the page.
func NewStoredData(l i18n.Lang, groups []damage.Group, read time.Time) StoredData {
	tags := map[damage.State]ui.Tag{
		damage.Open:    {Label: l.T("data.open"), Tone: i18n.Bad},
		damage.Mended:  {Label: l.T("data.mended"), Tone: i18n.Good},
		damage.Settled: {Label: l.T("data.settled"), Tone: i18n.Wait},
	}
	p := StoredData{Read: read}
	for _, g := range groups {
		tag := tags[g.State]
		if g.Replayed && g.State == damage.Open {
			tag = site.Tag(l, "data.replayed", i18n.Wait)
		}

		what, remedy := g.Kind.Words(l)
		card := DamageCard{Group: g, What: what, Remedy: remedy, Tag: tag}
		for _, record := range g.Records {
			card.Names = append(card.Names, record.In(string(l)))
		}
		p.Damage = append(p.Damage, card)
	}
	return p
}

// SettleDamage asks the admin what the office has done about a group of damages.
func SettleDamage(l i18n.Lang, g damage.Group, code, reason string) ui.Ask {
	what, _ := g.Kind.Words(l)
	p := ui.Ask{
		Heading: l.T("data.settle"), Text: what, Warning: l.T("data.settle_how"), Button: l.T("data.settle"),
		Back: "/" + string(l) + "/desk/data",
	}
	if len(g.Codes) > 1 || code != "" {
		p.Fields = []ui.Field{{
			Name: "code", Label: l.T("data.code"), Hint: l.T("data.code_hint"), Kind: ui.TextField, Optional: true,
			Value: code,
		}}
	}
	p.Fields = append(p.Fields, ui.Field{Name: "reason", Label: l.T("data.reason"), Kind: ui.AreaField, Value: reason})
	return p
}

package release

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/health"
)

// Annex is the name of the annex whose body is an Offer.
const Annex = "release"

// Offer is a release with its timetable. Nodes ignore fields that they do not know.
type Offer struct {
	Version string `json:"version,omitempty"` // repeats that of Signed, for whoever approves; "" offers nothing
	// From is the day on whose evening the offices in First take the release. The others follow within Nights.
	From   directory.Date         `json:"from,omitempty"`
	First  []directory.OfficeCode `json:"first,omitempty"`
	Nights int                    `json:"nights,omitempty"`
	Hold   []directory.OfficeCode `json:"hold,omitempty"` // these stay as they are
	// Withdrawn has the offices that took the release go back.
	Withdrawn bool   `json:"withdrawn,omitempty"`
	Signed    Signed `json:"signed,omitempty"`
}

// ID tells offers apart. A node does not try again under the ID under which it has failed.
func (o Offer) ID() string { return o.Version + "@" + string(o.From) }

const maxNights = 30

// Validate checks all but the signatures.
func (o Offer) Validate() error {
	r, err := o.Signed.Unverified()
	switch {
	case err != nil:
		return err
	case r.Version != o.Version:
		return fmt.Errorf("it offers %.70q, but %s is what was signed", o.Version, r.Version)
	case o.From == "" || len(o.First) == 0:
		return errors.New("name the first night, and the offices that take the release first")
	case o.Nights < 1 || o.Nights > maxNights:
		return fmt.Errorf("%d nights: want 1 to %d", o.Nights, maxNights)
	}
	for _, code := range o.First {
		if slices.Contains(o.Hold, code) {
			return fmt.Errorf("%s is both first and held; choose one", code)
		}
	}
	return directory.Period{From: o.From}.Validate()
}

// Builtin offers nothing.
func Builtin() []byte { return []byte("{}") }

// Lint checks the body of the annex.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var o Offer
	err := catalogue.DecodeStrictly(body, &o)
	if err == nil && (o.Version != "" || o.Signed != nil) {
		err = o.Validate()
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

// The quiet hours, counted from midnight in the province.
const (
	day        = 24 * time.Hour
	nightStart = 22 * time.Hour
	nightTurns = 6 * time.Hour // the last turn is before 04:00
	nightEnd   = 5 * time.Hour
	noonStart  = 12 * time.Hour
	noonEnd    = noonStart + 30*time.Minute
)

// Turns gives each office that is not held a time of its own. After the first offices come those high in the chart:
// the ones below send them work, which they must be able to read.
func (o Offer) Turns(offices []directory.Office) map[directory.OfficeCode]time.Time {
	rest := slices.DeleteFunc(topDown(offices), func(c directory.OfficeCode) bool {
		return slices.Contains(o.First, c) || slices.Contains(o.Hold, c)
	})
	turns := map[directory.OfficeCode]time.Time{}
	spread := func(codes []directory.OfficeCode, from directory.Date, nights int) {
		for i, code := range codes {
			at := nightTurns * time.Duration(nights) / time.Duration(len(codes)) * time.Duration(i)
			turns[code] = from.AddDays(int(at / nightTurns)).Time().Add(nightStart + at%nightTurns)
		}
	}
	spread(o.First, o.From, 1)
	spread(rest, o.From.AddDays(1), o.Nights)
	return turns
}

func topDown(offices []directory.Office) []directory.OfficeCode {
	parent, depth := map[directory.OfficeCode]directory.OfficeCode{}, map[directory.OfficeCode]int{}
	for _, o := range offices {
		parent[o.Code] = o.Parent
	}
	for code, above := range parent {
		for ; above != "" && depth[code] < len(offices); above = parent[above] {
			depth[code]++
		}
	}
	return slices.SortedFunc(maps.Keys(parent), func(a, b directory.OfficeCode) int {
		return cmp.Or(depth[a]-depth[b], len(a)-len(b), cmp.Compare(a, b))
	})
}

// Due tells whether an office may change its program at a moment: at night, from its turn on. A machine that has
// missed two nights is probably switched off every evening, and may use the lunch break.
func Due(turn, now time.Time) bool {
	clock := now.Sub(directory.DateOf(now).Time())
	night, noon := clock >= nightStart || clock < nightEnd, clock >= noonStart && clock < noonEnd
	return !now.Before(turn) && (night || noon && now.Sub(turn) > day)
}

// Obstacle says why an office must wait although its turn has come, "" if it need not: the release has failed
// somewhere, or is not running at all the first offices.
func (o Offer) Obstacle(office directory.OfficeCode, seen map[directory.OfficeCode]health.Sighting) string {
	for _, code := range slices.Sorted(maps.Keys(seen)) {
		if p := seen[code].Pulse; p != nil && p.FailedOffer == o.ID() && !slices.Contains(o.Hold, code) {
			return fmt.Sprintf("%s has failed at %s", o.Version, code)
		}
	}
	if slices.Contains(o.First, office) {
		return ""
	}
	for _, code := range o.First {
		if p := seen[code].Pulse; p == nil || Later(o.Version, p.Release) {
			return fmt.Sprintf("%s has not proved itself at %s yet", o.Version, code)
		}
	}
	return ""
}

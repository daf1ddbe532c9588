package tariff

import (
	"encoding/json"
	"strconv"
	"strings"

	"motcua/directory"
)

// onTime is the ID of the relief for a death that is registered within onTimeDays (Law on Civil Status 60/2014,
// art. 33). Another term stands in the ID: a birth has "on_time_60" (art. 15).
const (
	onTime     = "on_time"
	onTimeDays = 15
)

// Days is the term after a death or birth within which a filing earns the relief, 0 for one that needs proof.
func (r Relief) Days() int {
	if r.ID == onTime {
		return onTimeDays
	}
	term, ok := strings.CutPrefix(r.ID, onTime+"_")
	days, err := strconv.ParseUint(term, 10, 16)
	if !ok || err != nil {
		return 0
	}
	return int(days)
}

func (c Case) earns(r Relief) bool {
	return r.Days() > 0 && c.Died != "" && c.Died <= c.On && c.On <= c.Died.AddDays(r.Days())
}

// registeredDay reads the answer "death.day", "deceased_on" or "child.born". It is "" unless that is a whole date.
func registeredDay(answers []byte) directory.Date {
	var form struct {
		Death      struct{ Day directory.Date }
		DeceasedOn directory.Date `json:"deceased_on"`
		Child      struct{ Born directory.Date }
	}
	_ = json.Unmarshal(answers, &form) // an answer of another type stays empty
	for _, day := range []directory.Date{form.Death.Day, form.DeceasedOn, form.Child.Born} {
		if day != "" && day.Validate() == nil {
			return day
		}
	}
	return ""
}

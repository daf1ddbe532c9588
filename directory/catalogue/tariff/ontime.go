package tariff

import (
	"encoding/json"
	"strconv"
	"strings"

	"motcua/directory"
)

// onTime is the ID of the relief for a death that is registered within onTimeDays (Law on Civil Status 60/2014,
// art. 33). A province gives another term in the ID, as in "on_time_30".
const (
	onTime     = "on_time"
	onTimeDays = 15
)

// Days is the term after a death within which a filing earns the relief. It is 0 for a relief that needs proof.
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

// dayOfDeath reads the answer "death.day" or "deceased_on". It is "" unless that is a whole date.
func dayOfDeath(answers []byte) directory.Date {
	var form struct {
		Death      struct{ Day directory.Date }
		DeceasedOn directory.Date `json:"deceased_on"`
	}
	_ = json.Unmarshal(answers, &form) // an answer of another type stays empty
	for _, day := range []directory.Date{form.Death.Day, form.DeceasedOn} {
		if day != "" && day.Validate() == nil {
			return day
		}
	}
	return ""
}

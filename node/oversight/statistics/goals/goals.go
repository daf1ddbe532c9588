// Package goals is the configuration table of the province's targets. They score nothing: the national index has its
// own thresholds.
package goals

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier/indicator"
	"motcua/node/store/env"
)

// Annex names the table.
const Annex = "goals"

// Builtin is the body that holds while none is published: the province's plan.
func Builtin() []byte {
	return []byte(`{"on_time": 100, "online": 30, "shorter": 30, "satisfied": 80, "electronic": 100}` + "\n")
}

type table struct {
	OnTime     float64 `json:"on_time"`
	Online     float64 `json:"online"`
	Shorter    float64 `json:"shorter"`
	Satisfied  float64 `json:"satisfied"`
	Electronic float64 `json:"electronic"`
}

// Validate checks that all are percentages.
func (t table) Validate() error {
	all := []float64{t.OnTime, t.Online, t.Shorter, t.Satisfied, t.Electronic}
	if slices.Min(all) < 0 || slices.Max(all) > 100 {
		return errors.New("give each goal in percent, up to 100; 0 is no goal")
	}
	return nil
}

// Lint checks the body that an editor has written.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var t table
	err := catalogue.DecodeStrictly(body, &t)
	if err == nil {
		err = t.Validate()
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

// On returns the goals of a period that ends on a day. Until the table is published, that of reports gives Shorter.
func On(here *env.Env, day directory.Date) indicator.Goals {
	t := env.AnnexOn[table](here, Annex, day, Builtin())
	if _, published := here.Catalogue.Annex(Annex, day); !published {
		t.Shorter = float64(env.AnnexOn[indicator.Definitions](here, indicator.Annex, day, indicator.Builtin()).Shorter)
	}
	return indicator.Goals(t)
}

package complaint

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/sorting"
)

// Annex names the annex of the catalogue that has the time limits.
const Annex = "complaints"

//go:embed limits.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Limits are the times for one kind of case. All count from the moment at which it was sent or passed on, but a
// complaint's Answer and Extended, which count from when it was taken up.
type Limits struct {
	Basis    string          `json:"basis"`
	Examine  directory.Limit `json:"examine"`      // to decline it, or to take a complaint up
	Ask      directory.Limit `json:"ask,omitzero"` // to ask the sender for more
	Answer   directory.Limit `json:"answer"`
	Extended directory.Limit `json:"extended,omitzero"` // in the place of Answer, for a difficult complaint
}

// Limits are those for a kind of case that is sent on a day.
func (r *Register) Limits(k Kind, on directory.Date) (Limits, error) {
	body := Builtin()
	if a, published := r.Catalogue.Annex(Annex, on); published {
		body = a.Body
	}
	var all map[Kind]Limits
	if err := json.Unmarshal(body, &all); err != nil {
		return Limits{}, fmt.Errorf("read the configuration table %s: %w", Annex, err)
	}
	return all[k], nil
}

// Lint checks the body that an editor has written.
func Lint(body []byte, _ catalogue.Tables) (out []catalogue.Finding) {
	require := func(ok bool, path, why string) {
		if !ok {
			out = append(out, catalogue.Finding{Code: catalogue.BadAnnex, Path: path, Args: []string{why}})
		}
	}
	var all map[Kind]Limits
	if err := catalogue.DecodeStrictly(body, &all); err != nil {
		require(false, "", err.Error())
		return out
	}
	kinds := sorting.Keys(all)
	require(slices.Equal(kinds, []Kind{Appeal, Complaint, Feedback}), "", "give feedback, complaint and appeal")
	for _, k := range kinds {
		limit := func(name string, l directory.Limit, optional bool) {
			days := l.Amount > 0 && l.Amount <= 366 && (l.Unit == directory.Day || l.Unit == directory.WorkingDay)
			require(days || optional && l == directory.Limit{}, string(k)+"."+name,
				"give 1 to 366 of the unit day or working_day")
		}
		require(all[k].Basis != "", string(k)+".basis", "name the law that sets the times")
		limit("examine", all[k].Examine, false)
		limit("ask", all[k].Ask, true)
		limit("answer", all[k].Answer, false)
		limit("extended", all[k].Extended, k == Feedback)
	}
	return out
}

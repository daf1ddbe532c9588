package search

import (
	_ "embed"
	"encoding/json"
	"fmt"

	"motcua/directory"
)

// Annex is the name under which a province publishes its [Words].
const Annex = "words"

// Words is the everyday vocabulary of a catalogue. Codes that the catalogue lacks are passed over.
//
// In Fillers and in what is said for a [Term], a word may have alternatives: "sổ/bìa đỏ/hồng" is four phrases.
type Words struct {
	// Fillers say nothing of what is sought: "tôi muốn", "ở đâu".
	Fillers    []string  `json:"fillers"`
	Terms      []Term    `json:"terms"`
	Procedures []Sayings `json:"procedures"`
	// Common are the codes of the procedures that most people come for. They win ties, and stand in where nothing
	// matches.
	Common  []string `json:"common"`
	Matters []Matter `json:"matters"`
	Probes  []Probe  `json:"probes"`
}

// Term is a phrase of official names, with what people say for it.
type Term struct {
	Means string `json:"means"`
	// General is set for a term that many fields share, such as "cấp lại". It weighs less than a subject.
	General bool     `json:"general,omitempty"`
	Said    []string `json:"said"`
}

// Sayings are ways to ask for one procedure, beside its own synonyms. One saying for each idea is enough, because the
// terms supply the variants.
type Sayings struct {
	Code string   `json:"code"`
	Said []string `json:"said"`
	// Hints are words that often come up when people tell their case. Unlike a saying, a hint is no line
	// that a question can cover.
	Hints []string `json:"hints,omitempty"`
}

// Matter is something that people ask for and that another authority does.
type Matter struct {
	ID    string         `json:"id"`
	Name  directory.Text `json:"name"`
	Whose directory.Text `json:"whose"` // who does it, and where to go
	Said  []string       `json:"said"`
	// Related are the codes to offer beside it.
	Related []string `json:"related,omitempty"`
	// Unless are codes of procedures that do it. The matter is left out where the catalogue has one of them.
	Unless []string `json:"unless,omitempty"`
}

// Probe is a question whose answer [Lint] checks.
type Probe struct {
	Query string   `json:"query"`
	Finds string   `json:"finds,omitempty"` // a code that must be among the first three
	Never []string `json:"never,omitempty"` // codes that must not be offered
}

//go:embed words.json
var builtin string

// Builtin returns the body of the annex that holds while a province has published none.
func Builtin() []byte { return []byte(builtin) }

// Read reads the body of an annex. It passes over members that a later version may add.
func Read(body []byte) (w Words, err error) {
	if err := json.Unmarshal(body, &w); err != nil {
		return Words{}, fmt.Errorf("configuration table %s: %w", Annex, err)
	}
	return w, nil
}

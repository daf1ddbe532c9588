package tariff

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Annex is the name under which a [Book] is published.
const Annex = "tariffs"

// Bounds that keep every product of an amount and a count within 64 bits.
const (
	MaxAmount = 1_000_000_000_000 // đồng
	MaxCount  = 1_000_000
)

// Channel is the way by which a dossier is handed in. Append only.
type Channel string

// The channels, named as the national portal names them.
const (
	Direct Channel = "direct"
	Online Channel = "online"
	Postal Channel = "postal"
)

// Unit is what a fee is counted by. Append only.
type Unit string

// The units.
const (
	Once    Unit = "" // for the dossier
	PerCopy Unit = "copy"
	PerPage Unit = "page" // of each copy
	PerCase Unit = "case" // each signature, transaction or document
)

// Book holds the rates and exemptions of a province. The zero Book has none.
type Book struct {
	Rates   []Rate   `json:"rates"`
	Reliefs []Relief `json:"reliefs"`
	// Own are the rates that one office has entered for fees that are set by a rule. They are not published, and
	// count only where none of Rates holds. Of two that rank alike, the first counts.
	Own []Rate `json:"-"`
}

// Scope says where a rate or relief holds, and by which law.
type Scope struct {
	Procedures []string         `json:"procedures"`
	Fee        string           `json:"fee,omitempty"`      // its Vietnamese name; "" for every fee of the procedure
	Channels   []Channel        `json:"channels,omitempty"` // none stands for all
	Valid      directory.Period `json:"valid,omitzero"`     // the day of filing counts
	Basis      string           `json:"basis"`
}

// Rate is the price of a fee. An Amount of 0 is a price too.
type Rate struct {
	Scope
	Amount uint64 `json:"amount"` // đồng for each unit
	Per    Unit   `json:"per,omitempty"`
	// A price by the page may be Later from page FromPage on, and Most for one copy. 0 stands for no such rule.
	FromPage uint64 `json:"from_page,omitempty"`
	Later    uint64 `json:"later,omitempty"`
	Most     uint64 `json:"most,omitempty"`
}

// Relief is an exemption (miễn) or reduction (giảm) for which an officer sees the proof.
type Relief struct {
	Scope
	ID      string         `json:"id"`
	Name    directory.Text `json:"name"`    // who has it
	Percent uint64         `json:"percent"` // taken off; 100 exempts
}

//go:embed builtin.json
var builtin string

// Builtin is the body of the annex that holds until a province publishes its own. It has the exemptions that the
// national portal states, and no rates: provincial councils set those.
func Builtin() []byte { return []byte(builtin) }

// Parse reads the body of the annex. Members that it does not know are ignored.
func Parse(body []byte) (Book, error) {
	var b Book
	if err := json.Unmarshal(body, &b); err != nil {
		return Book{}, fmt.Errorf("read tariffs: %w", err)
	}
	return b, nil
}

func (s Scope) holds(procedure string, c Case) bool {
	return slices.Contains(s.Procedures, procedure) && s.Valid.Contains(c.On) &&
		(len(s.Channels) == 0 || slices.Contains(s.Channels, c.Channel))
}

// Covers tells whether the scope is about a fee of its procedures.
func (s Scope) Covers(f directory.Fee) bool {
	return s.Fee == "" && !IsExtra(f) || normalize.Key(s.Fee) == normalize.Key(f.Name.VI)
}

// rateFor finds the rate of a fee. One that names its channel goes before one for all; then the later one counts.
func (b Book) rateFor(procedure string, f directory.Fee, c Case) (best Rate, ok bool) {
	for _, r := range b.Rates {
		if r.holds(procedure, c) && r.Covers(f) && (!ok || r.outranks(best.Scope)) {
			best, ok = r, true
		}
	}
	return best, ok
}

func (s Scope) outranks(other Scope) bool {
	if named := len(s.Channels) > 0; named != (len(other.Channels) > 0) {
		return named
	}
	return s.Valid.From > other.Valid.From
}

// Less is an amount after the relief, rounded down to the đồng.
func (r Relief) Less(amount uint64) uint64 { return amount * (100 - min(r.Percent, 100)) / 100 }

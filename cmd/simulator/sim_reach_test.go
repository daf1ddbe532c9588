package simulator_test

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/store"
)

// reachFile lists every action of package action and every declared table. One that no story reaches has its reason.
const reachFile = "testdata/reach.txt"

// reach is how much of the product some stories have met.
type reach struct {
	stories, steps, passed      int
	ordinary, dossiers, actions int // of the stories that have ended
	procedures                  map[string]bool
	declared                    map[string]bool // such as "action accepted" and "table till/receipts"
	reached                     map[string]bool // those, and such as "move certify"
	occupied                    map[string]bool // the places of those tables
	pairs                       map[pair]bool
	answers                     map[string]tally // by their kind, such as "due dates"
	abstentions                 map[string]int   // by their reason
}

// A tally tells how often a value was held against the simulator's own answer, and how often it had none.
type tally struct{ checked, unknown int }

// A pair has met when the upheaval has hit an office where the action was done before.
type pair struct{ action, upheaval string }

func newReach() *reach {
	return &reach{
		declared: map[string]bool{}, reached: map[string]bool{}, occupied: map[string]bool{}, pairs: map[pair]bool{},
		answers: map[string]tally{}, procedures: map[string]bool{}, abstentions: map[string]int{},
	}
}

// noteStory counts the dossiers of a story, and the actions that people took on them.
func (r *reach) noteStory(s *simulation) {
	r.stories++
	if s.ordinary {
		r.ordinary++
	}

	r.dossiers += len(s.dossiers)
	r.actions += s.cases.done + len(s.money.entries) + len(s.money.bookings)
	for _, d := range s.dossiers {
		r.procedures[d.procedure] = true
	}
}

func (r *reach) noteAnswer(kind string, checked bool) {
	n := r.answers[kind]
	if checked {
		n.checked++
	} else {
		n.unknown++
	}
	r.answers[kind] = n
}

// canAnswer counts a check, and tells whether it can be made. Unknown is the reason why it cannot, or "".
func (r *reach) canAnswer(kind, unknown string) bool {
	r.noteAnswer(kind, unknown == "")
	if unknown != "" {
		r.abstentions[unknown]++
	}
	return unknown == ""
}

func (r *reach) answered() (line string) {
	var all tally
	for _, kind := range slices.Sorted(maps.Keys(r.answers)) {
		n := r.answers[kind]
		line += fmt.Sprintf("; %s: %d checked, %d not", kind, n.checked, n.unknown)
		all.checked += n.checked
		all.unknown += n.unknown
	}
	line += fmt.Sprintf("; in all: %d checked, %d not", all.checked, all.unknown)

	commonestFirst := func(a, b string) int { return r.abstentions[b] - r.abstentions[a] }
	for _, reason := range slices.SortedFunc(maps.Keys(r.abstentions), commonestFirst) {
		line += fmt.Sprintf("\n%6d not checked: %s", r.abstentions[reason], reason)
	}
	return line
}

// noteMove counts a move that did not pass. Earlier are those of the same story.
func (r *reach) noteMove(t *turn, earlier []*turn) {
	r.reached["move "+t.name] = true
	if t.ordinary || !isUpheaval(t.name) {
		return
	}
	for _, e := range earlier {
		hit := func(code directory.OfficeCode) bool { return len(t.touched) == 0 || t.touched[code] }
		if !isUpheaval(e.name) && (len(e.touched) == 0 || slices.ContainsFunc(slices.Collect(maps.Keys(e.touched)), hit)) {
			r.pairs[pair{e.name, t.name}] = true
		}
	}
}

func isUpheaval(name string) bool {
	_, upheavals := allMoves()
	return slices.ContainsFunc(upheavals, func(m move) bool { return m.name == name })
}

func (r *reach) noteDeclared(o *office.Office) {
	for _, table := range o.LifeCycles.All() {
		r.declared["table "+table.Place.Name()] = true
	}
	for e := range action.All() {
		r.declared["action "+e.Event] = true
	}
}

// noteTables counts the tables of an office that have rows.
func (r *reach) noteTables(o *office.Office) error {
	if len(r.declared) == 0 {
		r.noteDeclared(o)
	}
	return o.Store.View(func(t *store.Tx) error {
		places, err := store.Occupied(t)
		for _, place := range places {
			if r.occupied[place.String()] {
				continue
			}
			table, ok := o.LifeCycles.Find(place)
			if !ok {
				return fmt.Errorf("%s has rows in %v, which nobody declares", o.Code, place)
			}
			r.occupied[place.String()] = true
			r.reached["table "+table.Place.Name()] = true
		}
		return err
	})
}

// noteActions counts the actions in the dossiers of an office.
func (r *reach) noteActions(o *office.Office) error {
	return o.Store.View(func(t *store.Tx) error {
		rows, _, err := t.Rows().Newest("", math.MaxInt32)
		for _, row := range rows {
			records, err := t.Chain(row.Chain)
			if err != nil && !errors.Is(err, store.ErrNotFound) {
				return err
			}
			chain, err := dossier.ReadChain(records)
			if err != nil {
				return err
			}
			for _, signed := range chain {
				r.reached["action "+action.Of(signed.Event.Kind).Event] = true
			}
		}
		return err
	})
}

func (r *reach) String() string {
	count := func(kind string) string {
		var reached, all int
		for name := range r.declared {
			if strings.HasPrefix(name, kind) {
				all++
				if r.reached[name] {
					reached++
				}
			}
		}
		return fmt.Sprintf("%d of %d kinds of %s", reached, all, kind)
	}

	work := fmt.Sprintf("%d dossiers of %d procedures, %d actions", r.dossiers, len(r.procedures), r.actions)
	line := fmt.Sprintf("%d stories, %d of them ordinary, %s, %d steps of which %d skipped, %s, %s",
		r.stories, r.ordinary, work, r.steps, r.passed, count("action"), count("table"))
	if r.ordinary < r.stories {
		actions, upheavals := allMoves()
		line += fmt.Sprintf(", %d of %d pairs", len(r.pairs), len(actions)*len(upheavals))
	}
	return line + r.answered()
}

// readReasons returns the names in [reachFile], each with its reason or "".
func readReasons(t *testing.T) map[string]string {
	text, err := os.ReadFile(reachFile)
	if err != nil {
		t.Fatal(err)
	}
	reasons := map[string]string{}
	for line := range strings.Lines(string(text)) {
		name, reason, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if name != "" && !strings.HasPrefix(name, "#") {
			reasons[name] = reason
		}
	}
	return reasons
}

// checkListed fails unless [reachFile] lists just what the product declares. One story is enough for that.
func (r *reach) checkListed(t *testing.T) {
	reasons := readReasons(t)
	for _, name := range slices.Sorted(maps.Keys(r.declared)) {
		if _, listed := reasons[name]; !listed {
			t.Errorf("%s lacks %q: list it, and write a move that reaches it or the reason why none does", reachFile, name)
		}
		delete(reasons, name)
	}
	for name := range reasons {
		t.Errorf("%s lists %q, which the product does not declare", reachFile, name)
	}
}

// missing are the moves, actions and tables that were not reached and have no reason.
func (r *reach) missing(t *testing.T) (names []string) {
	reasons := readReasons(t)
	for _, m := range everyMove() {
		reasons["move "+m.name] = ""
	}
	for _, name := range slices.Sorted(maps.Keys(reasons)) {
		if !r.reached[name] && reasons[name] == "" {
			names = append(names, name)
		}
	}
	return names
}

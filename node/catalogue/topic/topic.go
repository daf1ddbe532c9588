// Package topic is the taxonomy of the portal: it groups the catalogue's many fields of work into a dozen topics, and
// says what the home page and the page for businesses offer. It reads the annex "topics", and is pure.
//
// The annex need not fit the catalogue. What it names and the catalogue lacks is left out, and a field that it does
// not place belongs to the topic [Other].
package topic

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// Annex names the annex.
const Annex = "topics"

// Other is the id of the topic that takes the fields of no other.
const Other = "other"

// The home page has room for so many topics, with names of so many characters.
const (
	maxTopics = 13
	maxName   = 28
)

//go:embed topics.json
var builtin []byte

// Builtin is the annex that holds while none is published.
func Builtin() []byte { return slices.Clone(builtin) }

// Book is the body of the annex.
type Book struct {
	Topics []Topic `json:"topics"`
	// Events give life events of the annex "guides" their place on the home page.
	Events   []Event `json:"events"`
	Business []Group `json:"business"`
}

// Topic is a group of fields.
type Topic struct {
	ID     string         `json:"id"`
	Name   directory.Text `json:"name"`
	Fields []string       `json:"fields"`
	// Words place a field that no topic lists, if its Vietnamese name has one of them. Accents do not count.
	Words []string `json:"words,omitempty"`
}

// Event is the short name and the picture of a life event.
type Event struct {
	ID   string         `json:"id"`
	Name directory.Text `json:"name"`
	Icon string         `json:"icon,omitempty"` // one of Icons
}

// Icons are the pictures that an event may have.
func Icons() []string {
	return strings.Fields("baby rings leaf home map key shop bank heart people person book file")
}

// Picture is the event's icon, or a plain one if it has none that this version knows.
func (e Event) Picture() string {
	if slices.Contains(Icons(), e.Icon) {
		return e.Icon
	}
	return "file"
}

// Group is a section of the page for businesses and investors.
type Group struct {
	Name       directory.Text `json:"name"`
	Events     []string       `json:"events,omitempty"`
	Procedures []string       `json:"procedures,omitempty"`
	Fields     []string       `json:"fields,omitempty"`
}

// Read returns a published annex, and the built-in one if that is missing or not valid.
func Read(body []byte) Book {
	var published, own Book
	if json.Unmarshal(body, &published) == nil && published.Validate() == nil {
		return published
	}
	json.Unmarshal(builtin, &own) // the tests have read it
	return own
}

// Of returns the id of the one topic that a field belongs to. Among words, the longest decides.
func (b Book) Of(f directory.Field) string {
	for _, t := range b.Topics {
		if slices.Contains(t.Fields, f.ID) {
			return t.ID
		}
	}
	name, id, longest := " "+normalize.Fold(f.Name.VI)+" ", Other, 0
	for _, t := range b.Topics {
		for _, w := range t.Words {
			if w = normalize.Fold(w); len(w) > longest && strings.Contains(name, " "+w+" ") {
				id, longest = t.ID, len(w)
			}
		}
	}
	return id
}

var validID = lazy.Regexp(`^[a-z0-9_]{1,40}$`)

// Validate checks that the names fit the home page, and that no field is in two topics.
func (b Book) Validate() error {
	if len(b.Topics) == 0 || len(b.Topics) > maxTopics {
		return fmt.Errorf("topics: %d, want 1 to %d", len(b.Topics), maxTopics)
	}
	ids, topicOf := map[string]bool{Other: true}, map[string]string{}
	for _, t := range b.Topics {
		if !validID().MatchString(t.ID) || ids[t.ID] {
			return fmt.Errorf("topic %.40q: want an id of a to z, digits and _ that is unique, and not %q", t.ID, Other)
		}
		ids[t.ID] = true
		for _, f := range t.Fields {
			if first, twice := topicOf[f]; twice {
				return fmt.Errorf("the field %.40q is in the topics %s and %s; keep one", f, first, t.ID)
			}
			topicOf[f] = t.ID
		}
	}
	return b.validNames()
}

func (b Book) validNames() (err error) {
	for _, t := range b.Topics {
		err = cmp.Or(err, validName("topic "+t.ID, t.Name, maxName))
	}
	for _, e := range b.Events {
		err = cmp.Or(err, validName("event "+e.ID, e.Name, maxName))
	}
	for i, g := range b.Business {
		err = cmp.Or(err, validName(fmt.Sprintf("business[%d]", i), g.Name, 2*maxName))
	}
	return err
}

func validName(of string, name directory.Text, most int) error {
	if strings.TrimSpace(name.VI) == "" {
		return fmt.Errorf("%s: the Vietnamese name is missing", of)
	}
	if n := max(utf8.RuneCountInString(name.VI), utf8.RuneCountInString(name.EN)); n > most {
		return fmt.Errorf("%s: its name has %d characters, at most %d", of, n, most)
	}
	return nil
}

// Lint checks an annex before it is published. It refuses an unknown icon, which a node would pass over.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var b Book
	err := catalogue.DecodeStrictly(body, &b)
	err = cmp.Or(err, b.Validate())
	for _, e := range b.Events {
		if e.Icon != "" && !slices.Contains(Icons(), e.Icon) {
			err = cmp.Or(err, fmt.Errorf("event %s: no icon is named %.40q; there are %v", e.ID, e.Icon, Icons()))
		}
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

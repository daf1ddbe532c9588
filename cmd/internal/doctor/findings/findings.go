// Package findings makes the one list of what is wrong with a server, and brings it to people: through the doctor,
// the first page of admin and head, and e-mail. Package doctor has the checks.
//
// A host answers for all its offices, and on a pilot for the directory too. It asks them over their admin sockets, and
// sends mail itself. So it needs neither a running directory nor room in a database.
package findings

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/health"
)

// Item is a finding with its identity.
type Item struct {
	doctor.Finding
	Key
	// Accepted is set for a known risk, whose grade is then fine.
	Accepted *Acceptance `json:"accepted,omitempty"`
}

// MarshalJSON gives a check its released name, which scripts match. The id tells those of one name apart.
func (it Item) MarshalJSON() ([]byte, error) {
	if it.Check == "off-site copy" {
		it.Check = "one machine"
	}

	type plain Item
	return json.Marshal(plain(it))
}

// Key stays the same for as long as a trouble lasts.
type Key struct {
	ID     string               `json:"id"`               // the check's English name, such as "backup-space"
	Office directory.OfficeCode `json:"office,omitempty"` // on a host; "" for the whole machine
}

// directoryPrefix begins the ids of a directory server's findings.
const directoryPrefix = "directory-"

func itemsOf(prefix string, office directory.OfficeCode, found ...doctor.Finding) (items []Item) {
	for _, f := range found {
		name := strings.ReplaceAll(strings.ToLower(f.In("en").Check), "'", "")
		items = append(items, Item{Finding: f, Key: Key{prefix + strings.ReplaceAll(name, " ", "-"), office}})
	}
	return items
}

func (it Item) isFine() bool { return it.Grade == health.Fine }

func (it Item) name() directory.Text {
	name := directory.Text{EN: it.In("en").Check, VI: it.In("vi").Check}
	if strings.HasPrefix(it.ID, directoryPrefix) {
		return doctor.Say("%s (directory)", "%s (danh bạ)", name)
	}
	return name
}

func (it Item) words() directory.Text { return directory.Text{EN: it.Words, VI: it.In("vi").Words} }

func (it Item) remedy() directory.Text { return directory.Text{EN: it.Do, VI: it.In("vi").Do} }

func (it Item) saying(words, remedy directory.Text) Item {
	it.Finding = doctor.Found(it.Check, it.Grade, words, remedy)
	return it
}

// Report returns a list as people read it. What several offices share is said once, and remedies fit the machine.
func (s Server) Report(items []Item) (out []Item) {
	var offices [][]string
	for _, it := range items {
		i := slices.IndexFunc(out, it.sharedWith)
		if i < 0 {
			i = len(out)
			out = append(out, it)
			offices = append(offices, nil)
		}
		offices[i] = append(offices[i], string(it.Office))
	}

	for i, it := range out {
		words := it.words()
		switch {
		case s.Kind != Host:
		case strings.HasPrefix(it.ID, directoryPrefix):
			words = doctor.Say("the directory: %s", "danh bạ: %s", words)
		case it.Office == "":
		case len(offices[i]) == 1:
			words = doctor.Say("%s: %s", "%s: %s", it.Office, words)
		case it.isFine():
			words = doctor.Say("%d offices; at %s: %s", "%d cơ quan; tại %s: %s", len(offices[i]), it.Office, words)
		default:
			words = doctor.Say("%s; at the first: %s", "%s; tại cơ quan đầu: %s", someOf(offices[i]), words)
		}
		out[i] = it.saying(words, s.fitRemedy(it))
	}
	return out
}

// Named puts the name of the server's folder before each finding, for a list of several servers.
func (s Server) Named(items []Item) (out []Item) {
	for _, it := range items {
		out = append(out, it.saying(doctor.Say("%s: %s", "%s: %s", filepath.Base(s.Dir), it.words()), it.remedy()))
	}
	return out
}

func (it Item) sharedWith(other Item) bool {
	twoOffices := it.Office != "" && other.Office != "" && it.Office != other.Office
	sameState := it.Grade == other.Grade && (it.Accepted == nil) == (other.Accepted == nil)
	return twoOffices && sameState && it.ID == other.ID && it.Do == other.Do
}

func someOf(codes []string) directory.Text {
	const most = 5
	if len(codes) > most {
		return doctor.Say("%s and %d more", "%s và %d cơ quan khác", strings.Join(codes[:most], ", "), len(codes)-most)
	}
	return doctor.Say("%s", "%s", strings.Join(codes, ", "))
}

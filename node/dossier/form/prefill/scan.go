package prefill

import (
	"net/url"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// Scan is a card that was scanned into the name or the number of a person of a form.
type Scan struct {
	Name, Number string            // the ids of those two questions
	Facts        map[string]string // what the card says, by question; nil if it cannot be read

	Field, Typed string // where it was scanned into, and as what
	Garbled      bool
	Replaces     string // the name of another person that stood there
}

// TakeCards puts what each scanned card says in the place of its scan. One that cannot be read is taken out, so that
// the next is not typed behind it.
func TakeCards(f *form.Form, posted url.Values) (all []Scan) {
	for _, id := range sorting.Keys(posted) {
		before, typed := SplitScan(posted.Get(id))
		if !idcard.IsScan(typed) {
			continue
		}
		asked := questionsBeside(f, id)
		if asked == nil {
			continue
		}

		posted.Set(id, before)
		s := Scan{Name: asked["name"], Number: asked["identity"], Field: id, Typed: typed}
		if card, err := idcard.Read(typed); err == nil {
			who := dossier.Applicant{Name: card.Name, Identity: card.Identity}
			s.Facts = Person{Applicant: who, Card: idcard.ReadDetails(typed)}.facts(asked)
			s.Garbled = card.Garbled
			s.replace(posted)
		}
		all = append(all, s)
	}
	return all
}

func (s *Scan) replace(posted url.Values) {
	name, number := posted.Get(s.Name), posted.Get(s.Number)
	if number != "" && number != s.Facts[s.Number] {
		posted.Del(s.Name) // it must not stay beside the number of a card whose name is spoilt
	}
	if s.Facts[s.Name] != "" && !form.SameName(name, s.Facts[s.Name]) {
		s.Replaces = name
	}

	for id, value := range s.Facts {
		posted.Set(id, value)
	}
}

// scanBehind is a scan behind a name or a whole number.
var scanBehind = lazy.Regexp(`^(\d{12}|[^|]*[^\d|])\d{12}\|`)

// SplitScan parts a scan from what stood in its field before.
func SplitScan(typed string) (before, scan string) {
	m := scanBehind().FindStringSubmatchIndex(typed)
	if _, err := idcard.Read(typed); m == nil || err == nil {
		return "", typed
	}
	return typed[:m[3]], typed[m[3]:]
}

// SpouseOf keeps who was the applicant in a couple's form, when the other of the two has become the applicant.
func SpouseOf(f *form.Form, values map[string]string, former, now Person) (Scan, bool) {
	role := roleBySex(former)
	if role == "" || role == roleBySex(now) {
		return Scan{}, false
	}

	for _, q := range KnownParts(f.Parts()) {
		if q.Known != role+".name" || !form.SameName(values[q.ID], former.Name) {
			continue
		}
		if asked := questionsBeside(f, q.ID); asked != nil {
			return Scan{Name: q.ID, Number: asked["identity"], Facts: former.facts(asked)}, true
		}
	}
	return Scan{}, false
}

// cardFacts are the ends of the ids of the questions that a card answers.
var cardFacts = []string{"name", "identity", "born", "sex", "nationality", "paper.kind", "paper.issued"}

// questionsBeside finds the questions about one person, by fact. It is nil unless the id asks for the name or the
// number of somebody of whom the form asks both.
func questionsBeside(f *form.Form, id string) map[string]string {
	asked := map[string]string{}
	if m, _ := meaning.Of(id); m.Role != "" {
		for _, q := range f.Fields() {
			if other, _ := meaning.Of(q.ID); other.Role == m.Role && asked[string(other.Kind)] == "" {
				asked[string(other.Kind)] = q.ID
			}
		}
	}

	for _, end := range []string{"name", "identity", "paper.number"} {
		group, ok := strings.CutSuffix(id, end)
		if !ok {
			continue
		}
		for _, fact := range cardFacts {
			if _, has := f.Field(group + fact); has {
				asked[fact] = group + fact
			}
		}
		if _, has := f.Field(group + "paper.number"); has {
			asked["identity"] = group + "paper.number"
		}
	}

	name, number := asked["name"], asked["identity"]
	if name == "" || number == "" || id != name && id != number {
		return nil
	}
	return asked
}

// facts answers the questions about a person.
func (p Person) facts(asked map[string]string) map[string]string {
	known := map[string]string{
		"name": p.Name, "identity": p.Identity, "born": p.Card.Born, "sex": p.sex(), "nationality": p.nationality(),
		"paper.kind": p.paper()[".kind"], "paper.issued": p.Card.Issued,
	}

	out := map[string]string{}
	for fact, value := range known {
		if asked[fact] != "" && value != "" {
			out[asked[fact]] = value
		}
	}
	return out
}

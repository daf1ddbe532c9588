package documentkind

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/dossier"
)

// Annex is the name under which a Book is published.
const Annex = "papers"

//go:embed papers.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Book is the annex. Capitals, marks and punctuation of its phrases do not count.
type Book struct {
	Kinds []Kind `json:"kinds"`
	// LeadWords may stand before the name of a paper: "bản sao".
	LeadWords []string `json:"lead_words"`
	// Anew is how the names of papers begin that serve one dossier alone.
	Anew []string `json:"anew"`
	// Own are the words after "của" that mean the person concerned.
	Own []string `json:"own"`
	// Authority are the names of the optional papers that a relation or a mandate replaces.
	Authority []string `json:"authority"`
	// InPerson are the procedures that nobody files for another.
	InPerson  []string   `json:"in_person"`
	Relations []Relation `json:"relations"`
	Details   Details    `json:"details"`
	Topics    []Topic    `json:"topics"`

	written map[string]string // the first name of each kind as the editor wrote it, by id
}

// Read reads the body of the annex.
func Read(body []byte) (*Book, error) {
	b := new(Book)
	if err := json.Unmarshal(body, b); err != nil {
		return nil, fmt.Errorf("read configuration table %s: %w", Annex, err)
	}
	lists := [][]string{b.LeadWords, b.Anew, b.Own, b.Authority}
	b.written = map[string]string{}
	for _, k := range b.Kinds {
		if lists = append(lists, k.Names); len(k.Names) > 0 {
			b.written[k.ID] = k.Names[0]
		}
	}
	for _, phrases := range lists {
		for i, p := range phrases {
			phrases[i] = normalize.Alike(p)
		}
	}
	return b, nil
}

var (
	idForm    = lazy.Regexp(`^[a-z][a-z0-9_]{0,36}$`)
	paperForm = lazy.Regexp(`^` + PaperPrefix + `[a-z0-9_]{1,36}$`)
)

// Lint checks the body that an editor has written.
func Lint(body []byte, _ catalogue.Tables) (out []catalogue.Finding) {
	var b Book
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	var path string
	var seen []string
	want := func(holds bool, what string) {
		if !holds {
			out = append(out, catalogue.Finding{Code: catalogue.BadAnnex, Path: path, Args: []string{"want " + what}})
		}
	}
	enter := func(list string, i int, id string, texts ...directory.Text) {
		path = fmt.Sprintf("%s[%d]", list, i)
		want(idForm().MatchString(id) && !slices.Contains(seen, list+id), "an id of its own, of a-z, 0-9 and _")
		seen = append(seen, list+id)
		for _, t := range texts {
			want(t.VI != "" && fits(t), "Vietnamese words, of at most 600 bytes")
		}
	}
	for i, k := range b.Kinds {
		enter("kinds", i, k.ID)
		want(len(k.Names) > 0 && k.Months >= 0, "names, and no negative months")
	}
	for i, t := range b.Topics {
		enter("topics", i, t.ID, t.Label)
	}
	for i, r := range b.Relations {
		enter("relations", i, r.ID, r.Label, r.As)
		want(grounds[r.Ground] != 0, "the ground related, authorised or representing")
		want(len(r.Papers) <= dossier.MaxFilerPapers, "at most 8 papers")
		for j, p := range r.Papers {
			enter(fmt.Sprintf("relations[%d].papers", i), j, p.ID, p.Name)
			want(paperForm().MatchString(p.ID), "an id that begins with "+PaperPrefix)
			want(fits(p.Note), "a note of at most 600 bytes")
		}
	}
	return out
}

func fits(t directory.Text) bool { return max(len(t.VI), len(t.EN)) <= dossier.MaxName }

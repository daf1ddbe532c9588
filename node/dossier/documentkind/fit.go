package documentkind

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// Kind is a paper that several procedures ask for.
type Kind struct {
	ID    string   `json:"id"`
	Names []string `json:"names"` // how its name may begin
	// Personal says that a person has one of it. Of land certificates or birth certificates a family has several.
	Personal bool `json:"personal,omitempty"`
	Months   int  `json:"months,omitempty"` // for how long it is offered; 0: for ever
}

// Fit is how well a paper answers a requirement.
type Fit int

// The fits.
const (
	None  Fit = iota
	Maybe     // it is of the kind, but may be about another person or thing
	Sure
)

// Name is the name of a paper or requirement, as the book understands it.
type Name struct {
	words    string // folded, without lead words
	kinds    []string
	personal bool
	others   bool // it says that the paper is somebody else's
	anew     bool
	months   int
}

var (
	leadNumber = lazy.Regexp(`^([0-9]+|[a-z]) `)
	ageLimit   = lazy.Regexp(`(?:khong|chua) qua ([0-9]{1,2}) (?:[a-z]+ )?thang`)
)

// Name reads the Vietnamese name of a paper.
func (b *Book) Name(vi string) Name {
	n := Name{words: b.withoutLead(normalize.Alike(strings.ReplaceAll(vi, ";", " hoặc "))), personal: true}
	what, whose, owned := strings.Cut(n.words, " cua ")
	n.others, n.anew = owned && !slices.Contains(b.Own, whose), n.words == "" || begins(n.words, b.Anew) != ""
	for more := true; more; _, what, more = strings.Cut(what, " hoac ") {
		what = b.withoutLead(what)
		for _, k := range b.Kinds {
			if begins(what, k.Names) != "" {
				n.kinds, n.personal, n.months = append(n.kinds, k.ID), n.personal && k.Personal, max(n.months, k.Months)
			}
		}
	}
	if limit := ageLimit().FindStringSubmatch(n.words); limit != nil {
		n.months, _ = strconv.Atoi(limit[1]) // one or two digits
	}
	n.personal = n.personal && len(n.kinds) > 0
	return n
}

// KindOf is the id of the kind that a title names first, "" for none.
func (b *Book) KindOf(title string) string {
	if kinds := b.Name(title).kinds; len(kinds) > 0 {
		return kinds[0]
	}
	return ""
}

// NameOf is the name of a kind for people to read, "" for an unknown id.
func (b *Book) NameOf(id string) string { return b.written[id] }

func (b *Book) withoutLead(words string) string {
	for {
		rest := strings.TrimSpace(words[len(begins(words, b.LeadWords)):])
		if rest = rest[len(leadNumber().FindString(rest)):]; rest == words {
			return words
		}
		words = rest
	}
}

// begins returns the phrase with which the words begin, "" for none.
func begins(words string, phrases []string) string {
	for _, p := range phrases {
		if rest, ok := strings.CutPrefix(words, p); ok && (rest == "" || rest[0] == ' ') {
			return p
		}
	}
	return ""
}

// Fit judges a held paper against a requirement. SameOwner tells that both dossiers are of one person.
func (want Name) Fit(held Name, sameOwner bool) Fit {
	shared := 0
	for _, k := range held.kinds {
		if slices.Contains(want.kinds, k) {
			shared++
		}
	}
	own := want.personal && !want.others
	switch {
	case want.anew || held.anew, shared == 0 && want.words != held.words, own && !sameOwner:
		return None
	case own && !held.others && shared == len(held.kinds):
		return Sure
	}
	return Maybe
}

// TooOld tells whether a paper of a date has ceased to serve for the requirement.
func (want Name) TooOld(dated, now time.Time) bool {
	return want.months > 0 && dated.AddDate(0, want.months, 0).Before(now)
}

// HasKind tells whether the book knows the paper.
func (want Name) HasKind() bool { return len(want.kinds) > 0 }

package counter

import (
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/finder"
	"motcua/node/document/idcard"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// pickControl chooses a procedure by its code, and knownControl, behind the prefix of a person, chooses that person by
// one of their dossiers. Buttons and suggestions send them. Such a post stores nothing.
const pickControl, knownControl = "pick", "known"

// The bounds of what is offered.
const (
	maxUsual      = 16
	maxSuggested  = 7
	maxByName     = 4 // of those
	leastOfPerson = 3 // characters that are typed before persons are suggested
)

// suggestion is a line below a field.
type suggestion struct {
	Value string `json:"value"`
	Name  string `json:"name"`
	Note  string `json:"note"`
}

// suggest answers the script while an officer types. It is a POST, so that no name stands in an address.
func (h *counterPages) suggest(c *site.Request, a directory.Account) error {
	if err := h.requireOfficer(c, a); err != nil {
		return err
	}
	in, err := c.Post()
	if err != nil {
		return err
	}
	out, typed := []suggestion{}, site.Typed(in, "typed")
	switch {
	case len(normalize.Words(typed)) == 0 || len(typed) > normalize.MaxQuery || idcard.IsScan(typed):
	case in.Get("for") == pickControl:
		for _, p := range proceduresFor(c, h.services.Catalogue.At(c.Date()).Catalogue, typed) {
			s := h.services.Service(c, p)
			out = append(out, suggestion{p.Code, s.Name, i18n.Address(p.Code, s.Level, s.Elsewhere.Label)})
		}
		out = h.suggestLocal(c, out, typed)
	case utf8.RuneCountInString(typed) >= leastOfPerson:
		c.LogSearch(typed)
		found, err := h.register.Suggest(a, typed)
		if err != nil {
			return err
		}
		for _, p := range found {
			out = append(out, suggestion{p.Chain.String(), p.Name, desk.ApartWords(c, p.Born, p.Place)})
		}
	}
	return site.SendJSON(c, out)
}

// proceduresFor lists the procedures whose short name is being typed, the most used first, and then what the search
// finds by everyday words. Half a word is not counted as a search in vain.
func proceduresFor(c *site.Request, all *finder.Catalogue, typed string) (out []directory.Procedure) {
	begun := " " + strings.Join(normalize.Words(typed), " ")
	for _, p := range all.Procedures {
		if len(out) < maxByName && strings.Contains(" "+strings.Join(normalize.Words(c.Short(p)), " "), begun) {
			out = append(out, p)
		}
	}
	for _, p := range all.Search(typed, "").Procedures {
		listed := slices.ContainsFunc(out, func(o directory.Procedure) bool { return o.Code == p.Code })
		if !listed && len(out) < maxSuggested {
			out = append(out, p)
		}
	}
	return out
}

// takeKnown puts the number of a suggested person in the place of what was typed of anybody.
func (g *Form) takeKnown(prefix string) {
	chain, err := digest.Parse(g.Values.Get(prefix + knownControl))
	if err != nil || !g.Posts || g.Err != nil {
		return
	}
	var identity string
	identity, g.Err = g.register.IdentityIn(g.actor, chain)
	g.forgetPerson(prefix)
	g.Values.Del("was-" + prefix + "identity")
	g.Values.Set(prefix+"identity", identity)
	g.Grew = true
}

// takePick puts the code of a chosen procedure in the place of the words that were typed.
func (f *visitForm) takePick() {
	if code := f.Values.Get(pickControl); code != "" && f.Posts {
		f.Values.Set("q", code)
		f.Grew = true
	}
}

// usual are the most used procedures that this office decides, and then those that it only receives. Certifications
// have screens of their own. They are left out also before their books are opened, so that no button ever moves.
func (f *visitForm) usual() []ui.Option {
	var own, others []ui.Option
	ix := f.services.Catalogue.At(f.Call.Date())
	wording := f.books.Wording(f.Call.Date())
	for _, p := range ix.Procedures { // the most used come first
		if ix.Cards.Of(p).Rank == 0 {
			break
		}
		_, certifies := wording.KindOf(p.Code)
		switch o := (ui.Option{Value: p.Code, Label: f.Call.Short(p)}); {
		case certifies:
		case f.reception.OfficeFor(p) == f.Call.Here:
			own = append(own, o)
		default:
			others = append(others, o)
		}
	}
	all := append(own, others...)
	return all[:min(len(all), maxUsual)]
}

package certification

import (
	"cmp"
	"fmt"
	"net/url"
	"strconv"

	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func contractID(c certentry.Contract) string { return string(c.Office) + "/" + c.Ref.String() }

// askContract asks what an amendment changes. It offers the entries of the typed number and of the first party. A
// contract that the books do not have is named in words.
func (s *screen) askContract(e *certentry.Entry) {
	e.Deed.Amends = s.Line("amends", "certify.amends")
	card, _ := site.TypedCard(s.Values.Get("a1-identity")) // its own field reports a fault
	found, err := s.pages.books.Contracts(s.actor, e.Deed.Amends, card.Identity)
	s.Err = cmp.Or(s.Err, err)
	if len(found) == 0 {
		return
	}
	options := []option{{"", s.Lang.T("certify.other_contract")}}
	var chosen certentry.Entry
	for _, x := range found {
		link := certentry.Contract{Office: cmp.Or(x.From, s.Call.Here), Ref: x.Ref}
		label := fmt.Sprintf("%s/%d: %s (%s)", certentry.Digits(x.Ref.Number), x.Ref.Year, x.Paper, x.Names())
		options = append(options, option{contractID(link), label})
		if s.Values.Get("contract") == contractID(link) {
			chosen = x
			e.Contract = link
		}
	}
	if !s.Values.Has("contract") {
		s.GoTo("contract")
	}
	s.Begin("")
	id := s.pick("contract", "certify.contract", options)
	if id != "" {
		e.Contract.Cancels = s.askCancels()
		e.Deed.Amends = s.cite(chosen)
		s.takeContract(id, chosen)
	}
	s.Begin("")
}

// askCancels has no default: a cancellation that is booked as an amendment leaves the contract standing.
func (s *screen) askCancels() bool {
	chosen := s.pick("cancels", "certify.effect", []option{
		{"", s.Lang.T("certify.effect_unchosen")},
		{"false", s.Lang.T("certify.changes_contract")},
		{"true", s.Lang.T("certify.cancels")},
	})
	s.Need(chosen == "", "cancels", "certify.need_effect")
	return chosen == "true"
}

func (s *screen) cite(e certentry.Entry) string {
	cited := i18n.VI.T("certify.cited", s.pages.books.NumberOf(e), i18n.VI.Day(e.Day()))
	if e.From != "" {
		cited += ", " + s.pages.headAt(e.From, e.Time()).Name
	}
	return cited
}

// takeContract fills in the parties and plots of a contract that was just chosen, where none are typed. That counts
// as an access to its dossier.
func (s *screen) takeContract(id string, e certentry.Entry) {
	s.Hidden = append(s.Hidden, ui.Row{Label: "was-contract", Value: id})
	if s.Values.Get("was-contract") == id {
		return
	}
	s.Grew = true
	_, err := s.pages.entriesOf(s.Call, s.actor, e.Chain.String())
	s.Err = cmp.Or(s.Err, err)
	if !s.typed("", "a1-identity", "b1-identity") {
		fillSides(s.Values, e.Corrected())
	}
	if e.Kind != certentry.Will && !s.typed(plotPrefix(0), "serial", "book", "parcel") {
		fillPlots(s.Values, e.Deed.Plots)
	}
}

func fillContract(v url.Values, c certentry.Contract) {
	if c.Office == "" {
		return
	}
	v.Set("contract", contractID(c))
	v.Set("was-contract", contractID(c))
	v.Set("cancels", strconv.FormatBool(c.Cancels))
}

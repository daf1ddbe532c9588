package delivery

import (
	"cmp"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/document/idcard"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/result/delivery"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/match"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// sought is what an officer has scanned or typed. The zero value is no search.
type sought struct {
	words string      // a code, a number, or words of a name
	card  idcard.Card // zero unless one was scanned
}

// readSought reads the search field. The fault is in words, "" for none.
func readSought(l i18n.Lang, raw string) (s sought, fault string) {
	if idcard.IsScan(raw) {
		card, key := site.TypedCard(raw)
		if key != "" {
			return s, l.T(key)
		}
		return sought{card.Identity, card}, ""
	}
	s.words = signedqr.CodeIn(strings.TrimSpace(raw))
	if faults := site.SearchFaults(l, s.words); len(faults) > 0 {
		return sought{}, faults[0].Text
	}
	return s, ""
}

// code is the dossier's code that is sought, "" where it is something else.
func (s sought) code() string {
	code, ok := dossier.NormalCode(s.words)
	if _, err := dossier.ParseCode(code); !ok || err != nil {
		return ""
	}
	return code
}

// number is the identity number that is sought, "" where it is something else.
func (s sought) number() string {
	number := directory.NormalIdentity(s.words)
	isPhone := directory.ValidPhone(directory.NormalPhone(s.words)) // some look like tax codes
	isCodeEnd := strings.Index(s.words, "-") == len("270103")
	if s.card.Identity == "" && (isPhone || isCodeEnd || !directory.ValidIdentity(number)) {
		return ""
	}
	return number
}

func isEntitled(all []dossier.Collector, number string) bool {
	return number != "" && slices.ContainsFunc(all, func(e dossier.Collector) bool { return e.Identity == number })
}

// fits tells whether the result of another office is sought. Its packet has no phone number.
func (s sought) fits(o delivery.Offer) bool {
	end, _ := match.EndOfCode(s.words)
	if o.Code == s.code() || end.Ends(o.Code) || isEntitled(o.Entitled, directory.NormalIdentity(s.words)) {
		return true
	}
	name, words := normalize.Words(o.Applicant), normalize.Words(s.words)
	return len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(name, w) })
}

// entry is a line of the page, with what the page needs to choose it.
type entry struct {
	Waiting
	chain   digest.Digest
	person  string // the same for all of this office's dossiers of one identity number
	onShelf bool
	stage   stage
	since   int64  // Unix milliseconds
	foundBy string // the name that a search has found, if it is not the applicant's
	rank    match.Rank
}

// stage orders what is found of a person.
type stage uint8

const (
	ready stage = iota
	inProgress
	ended
)

// toReturn is the list of the office's own results that wait. Whoever stands at the counter hands them over.
var toReturn = query.Filter{Bucket: ledger.BucketReturn, All: true, Whole: true}

// count is the length of the list that the page shows at first.
func (h *returnPages) count(_ *site.Request, a directory.Account) (ui.Count, error) {
	own, err := h.lists.Counts(a, toReturn)
	if err != nil {
		return ui.Count{}, err
	}
	replaced, err := h.replacements.ToHandOver(a)
	if err != nil {
		return ui.Count{}, err
	}
	sent, err := h.shelf.Waiting(a)
	return ui.Count{N: own[0] + len(replaced) + len(sent)}, err
}

// countForCard tells a list that was found by a card how many results wait for its holder.
func (h *returnPages) countForCard(c *site.Request, s desk.StaffSlot[desk.List]) error {
	card := s.Page.Scanned
	if card == nil || !card.AtCounter {
		return nil
	}
	found, _, err := h.find(c, s.Actor, sought{card.Identity, card.Card})
	for _, e := range found {
		if e.stage == ready {
			card.Ready++
		}
	}
	return err
}

// find lists what is sought, the ready first. Without a search it lists all that waits, the longest first. More
// tells that a search has found more than these.
func (h *returnPages) find(c *site.Request, a directory.Account, s sought) (out []entry, more bool, _ error) {
	filter := toReturn
	if s.words != "" {
		filter = query.Filter{Search: s.words, All: true, N: query.MaxPage}
	}
	own, err := h.lists.List(c.R.Context(), a, filter)
	if err != nil {
		return nil, false, err
	}
	for _, l := range own.Lines {
		out = append(out, ownEntry(c, l))
	}
	if out, err = h.withParties(c, a, s, out); err != nil {
		return nil, false, err
	}
	if out, err = h.withReplacements(c, a, s, out); err != nil {
		return nil, false, err
	}
	if out, err = h.withCameBack(c, a, s, out); err != nil {
		return nil, false, err
	}
	sent, err := h.shelf.Waiting(a)
	for _, i := range sent {
		if s.words == "" || s.fits(i.Offer) {
			out = append(out, h.shelfEntry(c, i))
		}
	}

	typed := match.Typed(s.words)
	for i := 0; s.words != "" && i < len(out); i++ {
		out[i].rank = typed.Rank(cmp.Or(out[i].foundBy, out[i].Name))
	}
	sorting.SortStableFunc(out, compareEntries)
	return out, own.Next != "", err
}

// compareEntries puts names with other marks than were typed last, and otherwise what is ready first.
func compareEntries(a, b entry) int {
	if (a.rank == match.OtherMarks) != (b.rank == match.OtherMarks) {
		return cmp.Compare(a.rank, b.rank)
	}
	if a.stage == ready && b.stage == ready {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.since, b.since))
	}
	return cmp.Or(cmp.Compare(a.stage, b.stage), cmp.Compare(a.rank, b.rank))
}

// maxByParty bounds the dossiers that are found by the persons in their forms.
const maxByParty = 20

// withParties adds the dossiers of which a search names a party, or the child or the deceased. A number finds only
// those which its holder may collect.
func (h *returnPages) withParties(c *site.Request, a directory.Account, s sought, found []entry) ([]entry, error) {
	if s.words == "" || s.code() != "" {
		return found, nil
	}

	hits, _, err := h.subjects.Search(a, s.words, maxByParty)
	for _, hit := range hits {
		who := hit.Person
		wanted := who.Acts || who.Role.Concerned() && hit.Text == who.Name
		if wanted && !slices.ContainsFunc(found, func(e entry) bool { return e.chain == hit.Row.Chain }) {
			e := ownEntry(c, h.lists.Line(hit.Row))
			if hit.Text == who.Name {
				e.foundBy = who.Name
			}
			found = append(found, e)
		}
	}
	return found, err
}

func ownEntry(c *site.Request, l query.Line) entry {
	e := entry{chain: l.Chain, person: ledger.SubjectOf(l.Row), stage: inProgress,
		Name: l.Applicant, Apart: desk.ApartWords(c, l.Row.Born, l.Row.Place), Procedure: c.In(l.Procedure),
		Code: l.Code, Tag: present.StatusTag(c, l.Summary), About: party.OfRow(l.Row).Beside()}

	switch {
	case l.Summary.Post == status.CameBack, l.Summary.Post == status.Lost:
		e.stage, e.since = ready, l.Updated.UnixMilli()
	case l.Status.Ended():
		e.stage = ended
	case l.Row.Bucket == string(ledger.BucketReturn) && l.Kind == store.RowRoot:
		e.stage, e.since = ready, cmp.Or(l.Row.Decided, l.Updated.UnixMilli())
		e.Since = c.Lang.Date(env.Millis(e.since))
	default:
		e.Since = present.TimeLeft(c, l.Summary).Label
	}
	if l.Owed > 0 {
		e.Owed = c.Lang.Money(l.Owed)
	}
	return e
}

func (h *returnPages) shelfEntry(c *site.Request, i delivery.Item) entry {
	e := entry{chain: i.Chain, onShelf: true, since: i.Arrived,
		Name: i.Offer.Applicant, Apart: c.Lang.T("return.sent_by", rootOf(c, i)), Procedure: h.procedure(c, i.Offer),
		Code: i.Offer.Code, Since: c.Lang.Date(env.Millis(i.Arrived)), Tag: shelfTag(c.Lang, i)}
	if i.Offer.Owed > 0 {
		e.Owed = c.Lang.Money(i.Offer.Owed)
	}
	return e
}

// ofOnePerson tells whether a search has found what one person comes for. A code and an identity number name one
// person. A name, a phone or a procedure may be that of several.
func ofOnePerson(s sought, found []entry) bool {
	another := func(e entry) bool {
		return e.person != found[0].person || e.Name != found[0].Name || e.Apart != found[0].Apart
	}
	exact := s.code() != "" || s.number() != ""
	return len(found) > 0 && (exact || !slices.ContainsFunc(found, another))
}

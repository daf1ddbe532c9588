package counter

import (
	"maps"
	"net/url"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/dossier/terms"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
)

// cardControl begins the name of a hidden field that carries what the card of a person of the form has said. The id of
// that person's number follows.
const cardControl = payment.FormPrefix + "_card-"

// takeCards reads the cards that were scanned into the procedure's form, and returns those that can be read.
func takeCards(f *visitForm, questions *form.Form, posted url.Values) (read []prefill.Scan) {
	for _, scan := range prefill.TakeCards(questions, posted) {
		f.Grew = true
		if _, fault := site.TypedCard(scan.Typed); fault != "" {
			f.Fault(true, payment.FormPrefix+scan.Field, fault)
			continue
		}

		if scan.Garbled {
			f.Tell(i18n.Wait, "counter.scan_garbled")
			f.GoTo(payment.FormPrefix + scan.Name)
		}
		if scan.Replaces != "" {
			f.Tell(i18n.Wait, "counter.replaced", scan.Replaces)
		}
		read = append(read, scan)
	}

	if spouse, ok := prefill.SpouseOf(questions, questions.Posted(posted), f.subject.former, f.subject.details()); ok {
		f.Tell(i18n.Info, "counter.spouse_stays", f.subject.former.Name)
		read = append(read, spouse)
	}
	return read
}

// keepCards puts what cards have just said into the answers, and carries it from post to post while each number stays.
func keepCards(f *visitForm, t *typedForm, scans []prefill.Scan) {
	cards := map[string]map[string]string{}
	for name := range f.Values {
		if number, ok := strings.CutPrefix(name, cardControl); ok {
			facts, _ := url.ParseQuery(f.Values.Get(name)) // what cannot be read counts as typed
			cards[number] = site.TypedAll(facts)
		}
	}
	for _, scan := range scans {
		cards[scan.Number] = scan.Facts
		maps.Copy(t.Values, scan.Facts)
	}

	t.onCards = map[string]string{}
	for _, number := range sorting.Keys(cards) {
		facts := cards[number]
		if t.Values[number] != facts[number] {
			maps.DeleteFunc(t.Values, func(id, value string) bool { return facts[id] == value && !t.identifies(id) })
			continue
		}

		maps.Copy(t.onCards, facts)
		f.Hide(cardControl+number, form.AsPosted(facts).Encode())
		if facts[number] != f.subject.Identity {
			f.partyCards++
		}
	}
}

// noteCleared says so where answers that were filled in have gone, because their group names somebody else.
func noteCleared(f *visitForm, sent, now map[string]string) {
	if f.subject.fresh || f.filer.fresh {
		return
	}

	for id := range sent {
		ofCard := strings.HasSuffix(id, "born") || strings.HasSuffix(id, "paper.issued")
		if ofCard && now[id] == "" && sent[id] != "" {
			f.Tell(i18n.Wait, "counter.card_cleared")
			return
		}
	}
}

// tickScanned ticks the identity card once it has been scanned, and unticks it when somebody else stands there.
func (f *visitForm) tickScanned() {
	for _, doc := range f.terms.Documents {
		if f.cardTick == "" && f.hasScanned(doc) {
			f.cardTick = "has-" + doc.ID
		}
	}

	before := f.Values.Get("was-card-tick")
	if !f.changed("card-tick", f.cardTick) && !f.another {
		return
	}
	if !f.another && strings.HasPrefix(before, "has-") {
		f.Values.Del(before)
	}
	if f.cardTick != "" {
		f.Values.Set(f.cardTick, "true")
	}
}

// hasScanned tells whether a document is the card of who stands at the counter, or those of a couple, and all are
// scanned. The catalogue says whose card it means only in the document's name.
func (f *visitForm) hasScanned(doc terms.Document) bool {
	who := f.subject
	if f.whom != "self" {
		who = f.filer
	}
	in := f.visit.Intake
	if doc.Use != terms.Shown || in.Channel != dossier.InPerson || !in.CardSeen || who.card == (idcard.Details{}) {
		return false
	}

	card, whose, _ := strings.Cut(normalize.Name(doc.Name.VI), " cua ")
	ofRequester := whose == "nguoi yeu cau" || strings.HasPrefix(whose, "nguoi di ")
	ofCouple := strings.HasPrefix(whose, "hai ben") && f.partyCards > 0
	return strings.HasPrefix(card, "the can cuoc") && (ofRequester || ofCouple)
}

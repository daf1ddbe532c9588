package web

import (
	"cmp"
	"errors"
	"maps"
	"net/url"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/idcard"
	"motcua/node/page"
	"motcua/node/persons"
	"motcua/node/text"
)

// typedCard reads a field that takes a number or the scan of a card. Fault is a key of package text, "" for none.
func typedCard(raw string) (card idcard.Card, fault string) {
	if !idcard.IsScan(raw) {
		card.Identity = directory.NormalIdentity(raw)
		if card.Identity != "" && !directory.ValidIdentity(card.Identity) {
			return idcard.Card{}, "counter.bad_identity"
		}
		return card, ""
	}
	switch card, err := idcard.Read(raw); {
	case errors.Is(err, idcard.ErrNumber):
		return card, "counter.scan_number"
	case errors.Is(err, idcard.ErrSeveral):
		return card, "counter.scan_several"
	case err != nil:
		return card, "counter.scan_parts"
	default:
		return card, ""
	}
}

// attendee is a person on a form of the counter.
type attendee struct {
	dossier.Applicant
	known   persons.Person
	checked dossier.Applicant // what of that a counter has checked
	fresh   bool              // looked up by this post
	scanned bool

	filer       bool // hands in for another
	card        idcard.Details
	cardAddress string // of a filer
}

// person asks for number and name, and fills in what card and register say. The names of its fields have a prefix.
func (g *counterForm) person(prefix, numberLabel, nameLabel string) (who attendee) {
	name := prefix + "identity"
	card, fault := typedCard(g.values.Get(name))
	who.Identity, who.scanned = card.Identity, idcard.IsScan(g.values.Get(name))
	who.filer = prefix == "filer-"
	g.keepCard(prefix, g.values.Get(name), card, &who)
	if fault == "" || who.scanned { // a broken scan is cleared, so that the next is not typed behind it
		g.values.Set(name, card.Identity)
	}
	if card.Identity != "" && g.err == nil {
		who.known, g.err = g.register.Find(g.call.r.Context(), g.actor, card.Identity)
	}
	if !who.known.Declared {
		who.checked = who.known.Applicant
	}
	before, filled := g.values.Get("was-"+name), g.values.Get("was-"+prefix+"filled")
	if fault != "" {
		g.fault(true, name, fault)
		g.changed(name, before)
		g.unread = true
	} else if who.fresh = g.changed(name, card.Identity) || who.scanned && g.posts; who.fresh {
		fills := who.scanned || who.known.Name != ""
		if before != "" && before != card.Identity && (fills || filled != "") { // else a slip in the number is mended
			g.forget(prefix+"name", prefix+"phone", prefix+"address", prefix+"email", prefix+"card", prefix+"twice")
		}
		if g.grew, filled = true, ""; fills {
			filled = "1"
			g.fillIn(prefix, card, who.checked)
		}
	}
	g.changed(prefix+"filled", filled)
	g.takeOffers(prefix, who)
	g.line(name, numberLabel)
	who.Name = g.line(prefix+"name", nameLabel)
	if known := who.checked.Name; known != "" && who.Name != "" && !persons.SameName(known, who.Name) {
		g.note(page.Tag{Label: g.l.T("counter.other_name", known), Tone: text.Bad})
	}
	return who
}

// fillIn fills in a person. A card that was read well has the last word on name and address. What a counter has
// checked before fills the fields that are still empty.
func (g *counterForm) fillIn(prefix string, card idcard.Card, known dossier.Applicant) {
	if !card.Garbled {
		g.values.Set(prefix+"name", cmp.Or(card.Name, typed(g.values, prefix+"name")))
		g.values.Set(prefix+"address", cmp.Or(card.Address, typed(g.values, prefix+"address")))
	}
	if name := typed(g.values, prefix+"name"); name != "" && !persons.SameName(name, known.Name) {
		known = dossier.Applicant{}
	}
	for field, value := range map[string]string{
		"name": cmp.Or(known.Name, card.Name), "address": cmp.Or(known.Address, card.Address),
		"phone": known.Phone, "email": known.Email,
	} {
		g.values.Set(prefix+field, cmp.Or(typed(g.values, prefix+field), value))
	}
	if card.Garbled && (known.Name == "" || known.Address == "") {
		g.note(tag(g.l, "counter.scan_garbled", text.Wait))
		g.goTo(prefix + "name")
	}
}

// offers are the details that the officer may take with a tick, by field: what was only declared, and the address on
// record where the card has another, for people move and keep their cards. Another person's details are not offered.
func (g *counterForm) offers(prefix string, who attendee) map[string]string {
	name, offered := typed(g.values, prefix+"name"), who.known.Offered
	if name != "" && !persons.SameName(name, who.known.Name) {
		return nil
	}
	all := map[string]string{
		"phone": offered.Phone, "email": offered.Email, "address": cmp.Or(offered.Address, who.checked.Address),
	}
	if name == "" {
		all["name"] = offered.Name
	}
	maps.DeleteFunc(all, func(field, v string) bool { return v == "" || v == typed(g.values, prefix+field) })
	return all
}

// takeOffers fills in the offers that are ticked. The form is then shown again, so the officer sees what is stored.
func (g *counterForm) takeOffers(prefix string, who attendee) {
	for field, value := range g.offers(prefix, who) {
		if g.values.Get(prefix+"take-"+field) != "" && g.posts && !who.fresh {
			g.values.Set(prefix+field, value)
			g.grew = true
		}
	}
	g.forget(prefix + "take-")
}

// offer adds a tick for each offer among some fields, and tells whether one of them was only declared.
func (g *counterForm) offer(prefix string, who attendee, fields ...string) (declared bool) {
	all := g.offers(prefix, who)
	for _, field := range fields {
		value, label := all[field], "counter.take_declared"
		if field == "address" && value == who.checked.Address {
			label = "counter.take_recorded"
		}
		if value != "" {
			tick := g.field(prefix+"take-"+field, g.l.T(label, text.Lower(g.l.T("register."+field)), value), page.CheckField)
			g.part().Offers = append(g.part().Offers, tick)
			declared = declared || label == "counter.take_declared"
		}
	}
	return declared
}

// contact asks how a person is reached, by some of "phone", "address" and "email". None must be given.
func (g *counterForm) contact(who *attendee, prefix string, ways ...string) {
	given := url.Values{}
	for _, way := range ways {
		f := g.field(prefix+way, g.l.T("register."+way), page.TextField)
		f.Optional = true
		g.add(f)
		given.Set(way, f.Value)
	}
	in, faults := typedContact(g.l, given, false)
	who.Phone, who.Address, who.Email = in.Phone, in.Address, in.Email
	for _, f := range faults {
		g.faults = append(g.faults, page.Problem{Field: prefix + f.Field, Text: f.Text})
	}
	if g.offer(prefix, *who, append([]string{"name"}, ways...)...) {
		g.note(tag(g.l, "counter.declared", text.Wait))
	}
	switch {
	case who.Identity == "":
	case who.checked.Name != "":
		g.note(tag(g.l, "counter.known", text.Good))
	case who.fresh && who.Name == "":
		g.goTo(prefix + "name")
	case who.fresh && who.Phone == "":
		g.goTo(prefix + "phone")
	}
}

var (
	channels = map[string]dossier.Channel{
		"counter": dossier.InPerson, "post": dossier.Postal, "assisted": dossier.Assisted,
	}
	grounds = map[string]dossier.AuthorityKind{
		"authorised": dossier.Authorised, "related": dossier.Related, "representing": dossier.Representing,
	}
)

// askPeople asks whose dossier it is, how it comes, and who brings it.
func (f *visitForm) askPeople() {
	f.begin(f.l.T("counter.subject"))
	f.subject = f.person("", "counter.identity", "counter.name")
	f.contact(&f.subject, "", "phone", "address", "email")
	f.need(f.subject.Name == "", "name", "counter.no_name")
	if directory.KindOf(f.subject.Identity) == directory.Business && f.values.Get("for") != "organisation" {
		f.values.Set("for", "organisation")
		f.grew = true
	}
	f.begin("")
	in := &f.visit.Intake
	f.whom = f.choice("for", "counter.for", "self", "another", "organisation")
	if f.values.Get("assist") != "" {
		f.values.Set("channel", "assisted")
	}
	in.Channel = channels[f.choice("channel", "counter.channel", "counter", "post", "assisted")]
	f.visit.Applicant, in.Organisation = f.subject.Applicant, f.whom == "organisation"
	present, prefix := f.subject, ""
	if f.whom != "self" {
		f.filer = f.askFiler()
		present, prefix = f.filer, "filer-"
	}
	if present.scanned && present.fresh {
		f.values.Set(prefix+"card", "true")
	}
	if in.Channel == dossier.Postal {
		in.PostItem = f.line("item", "counter.item")
	} else {
		in.CardSeen = f.tick(prefix+"card", "counter.card")
	}
	if f.subject.Name != "" && len(dossier.TrackNumbers(f.visit.Applicant, in)) == 0 {
		f.note(tag(f.l, "counter.no_track", text.Wait))
	}
}

// askFiler asks who hands in for another, and by what right. An organisation's letter needs nobody.
func (f *visitForm) askFiler() attendee {
	f.begin(f.l.T("counter.filer"))
	in := &f.visit.Intake
	who := f.person("filer-", "counter.filer_identity", "counter.filer_name")
	f.contact(&who, "filer-", "phone")
	f.fault(who.Identity != "" && who.Identity == f.subject.Identity && !in.Organisation,
		"filer-identity", "counter.filer_same")
	findMandates(f, who)
	rights := []string{"authorised", "related"}
	if in.Organisation {
		rights = []string{"representing", "authorised"}
	}
	f.begin("")
	right := dossier.Authority{Kind: grounds[f.choice("right", "counter.ground", rights...)]}
	if right.Kind == dossier.Authorised {
		right.Number = f.line("right-number", "counter.ground_number")
		if f.line("right-date", "counter.ground_date") != "" {
			var faults []page.Problem
			right.Date, faults = typedDay(f.l, f.values, "right-date")
			f.faults = append(f.faults, faults...)
		}
	}
	right.Relation = f.line("relation", "counter.relation")
	if who.Applicant == (dossier.Applicant{}) && in.Organisation && in.Channel == dossier.Postal {
		return who
	}
	f.need(who.Name == "" && who.Identity == "", "filer-identity", "counter.no_filer")
	f.need(who.Name == "" && who.Identity != "", "filer-name", "counter.no_filer")
	f.need(right.Kind == dossier.Authorised && right.Number == "" && right.Date == "" &&
		len(f.elsewhere.mandates) == 0,
		"right-number", "counter.no_authorisation")
	f.need(right.Kind == dossier.Related && right.Relation == "", "relation", "counter.no_relation")
	in.Filer, in.Authority = who.Applicant, right
	return who
}

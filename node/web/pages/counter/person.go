package counter

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form/prefill"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Attendee is a person on a form of the counter.
type Attendee struct {
	dossier.Applicant
	known   customer.Person
	checked dossier.Applicant // what of that a counter has checked
	fresh   bool              // looked up by this post
	scanned bool

	former prefill.Person // whom this post has replaced

	filer       bool // hands in for another
	card        idcard.Details
	cardAddress string // of a filer
}

// Sex is what the scanned card says, "" without one.
func (a Attendee) Sex() string { return a.card.Sex }

// Person asks for number and name, and fills in what card and register say. The names of its fields have a prefix.
func (g *Form) Person(prefix, numberLabel, nameLabel string) (who Attendee) {
	g.takeKnown(prefix)
	name := prefix + "identity"
	g.takeScan(prefix)
	card, fault := site.TypedCard(g.Values.Get(name))
	card.Address, _ = g.Call.Lists().Address(card.Address)
	who.Identity, who.scanned = card.Identity, idcard.IsScan(g.Values.Get(name))
	who.filer = prefix == "filer-"
	g.keepCard(prefix, g.Values.Get(name), card, &who)
	if fault == "" || who.scanned { // a broken scan is cleared, so that the next is not typed behind it
		g.Values.Set(name, card.Identity)
	}
	if card.Identity != "" && g.Err == nil {
		g.Call.LogSearch(card.Identity)
		who.known, g.Err = g.register.Find(g.Call.R.Context(), g.actor, card.Identity)
		who.known.Address, _ = g.Call.Lists().Address(who.known.Address)
	}
	if !who.known.Declared {
		who.checked = who.known.Applicant
	}
	before, filled := g.Values.Get("was-"+name), g.Values.Get("was-"+prefix+"filled")
	if fault != "" {
		g.Fault(true, name, fault)
		g.changed(name, before)
		g.unread = true
	} else if who.fresh = g.changed(name, card.Identity) || who.scanned && g.Posts; who.fresh {
		fills := who.scanned || who.known.Name != ""
		if before != "" && before != card.Identity && (fills || filled != "") { // else a slip in the number is mended
			who.former = g.formerPerson(prefix)
			g.forgetPerson(prefix)
		}
		if g.Grew, filled = true, ""; fills {
			filled = "1"
			g.fillIn(prefix, card, who.checked)
		}
	}
	g.changed(prefix+"filled", filled)
	g.takeOffers(prefix, who)
	g.Line(name, numberLabel)
	who.Name = g.Line(prefix+"name", nameLabel)
	if known := who.checked.Name; known != "" && who.Name != "" && !customer.SameName(known, who.Name) {
		g.Tell(i18n.Bad, "counter.other_name", known)
	}
	return who
}

// takeScan moves a card that was scanned into the name, or behind what was typed, to the field of the number.
func (g *Form) takeScan(prefix string) {
	for _, field := range []string{prefix + "identity", prefix + "name"} {
		if before, scan := prefill.SplitScan(g.Values.Get(field)); idcard.IsScan(scan) {
			g.Values.Set(field, before)
			g.Values.Set(prefix+"identity", scan)
		}
	}
}

// formerPerson returns the person of the page before, and says that another has taken the place.
func (g *Form) formerPerson(prefix string) prefill.Person {
	var who Attendee
	who.Identity, who.Name = g.Values.Get("was-"+prefix+"identity"), site.Typed(g.Values, prefix+"name")
	g.Tell(i18n.Wait, "counter.replaced", cmp.Or(who.Name, who.Identity))

	kept, _ := url.ParseQuery(g.Values.Get(prefix + cardDetails)) // what cannot be read is not known
	if kept.Get("of") == who.Identity {
		who.card = detailsIn(kept)
	}
	return who.details()
}

func (g *Form) forgetPerson(prefix string) {
	g.Forget(prefix+"name", prefix+"phone", prefix+"address", prefix+"email", prefix+"card", prefix+"twice")
}

// Whole is the person with the address that card or register gave, which the form carries unseen, and with the phone
// and e-mail that a counter has checked.
func (g *Form) Whole(prefix string, who Attendee) dossier.Applicant {
	who.Address = site.Typed(g.Values, prefix+"address")
	g.Hide(prefix+"address", who.Address)
	if known := who.checked; customer.SameName(known.Name, who.Name) {
		who.Phone, who.Email = known.Phone, known.Email
	}
	return who.Applicant
}

// fillIn fills in a person. A card that was read well has the last word on name and address. What a counter has
// checked before fills the fields that are still empty.
func (g *Form) fillIn(prefix string, card idcard.Card, known dossier.Applicant) {
	if !card.Garbled {
		g.Values.Set(prefix+"name", cmp.Or(card.Name, site.Typed(g.Values, prefix+"name")))
		g.Values.Set(prefix+"address", cmp.Or(card.Address, site.Typed(g.Values, prefix+"address")))
	}
	if name := site.Typed(g.Values, prefix+"name"); name != "" && !customer.SameName(name, known.Name) {
		known = dossier.Applicant{}
	}
	for field, value := range map[string]string{
		"name": cmp.Or(known.Name, card.Name), "address": cmp.Or(known.Address, card.Address),
		"phone": known.Phone, "email": known.Email,
	} {
		g.Values.Set(prefix+field, cmp.Or(site.Typed(g.Values, prefix+field), value))
	}
	if card.Garbled && (known.Name == "" || known.Address == "") {
		g.Tell(i18n.Wait, "counter.scan_garbled")
		g.GoTo(prefix + "name")
	}
}

// offers are the details that the officer may take with a tick, by field: what was only declared, and the address on
// record where the card has another, for people move and keep their cards. Another person's details are not offered.
func (g *Form) offers(prefix string, who Attendee) map[string]string {
	name, offered := site.Typed(g.Values, prefix+"name"), who.known.Offered
	if name != "" && !customer.SameName(name, who.known.Name) {
		return nil
	}
	all := map[string]string{
		"phone": offered.Phone, "email": offered.Email, "address": cmp.Or(offered.Address, who.checked.Address),
	}
	if name == "" {
		all["name"] = offered.Name
	}
	maps.DeleteFunc(all, func(field, v string) bool { return v == "" || v == site.Typed(g.Values, prefix+field) })
	return all
}

// takeOffers fills in the offers that are ticked. The form is then shown again, so the officer sees what is stored.
func (g *Form) takeOffers(prefix string, who Attendee) {
	for field, value := range g.offers(prefix, who) {
		if g.Values.Get(prefix+"take-"+field) != "" && g.Posts && !who.fresh {
			g.Values.Set(prefix+field, value)
			g.Grew = true
		}
	}
	g.Forget(prefix + "take-")
}

// offer adds a tick for each offer among some fields, and tells whether one of them was only declared.
func (g *Form) offer(prefix string, who Attendee, fields ...string) (declared bool) {
	all := g.offers(prefix, who)
	for _, field := range fields {
		value, label := all[field], "counter.take_declared"
		if field == "address" && value == who.checked.Address {
			label = "counter.take_recorded"
		}
		if value != "" {
			tick := g.Field(prefix+"take-"+field, g.Lang.T(label, i18n.Lower(g.Lang.T("register."+field)), value),
				ui.CheckField)
			g.Part().Offers = append(g.Part().Offers, tick)
			declared = declared || label == "counter.take_declared"
		}
	}
	return declared
}

// contact asks how a person is reached, by some of "phone", "address" and "email". None must be given.
func (g *Form) contact(who *Attendee, prefix string, ways ...string) {
	given := url.Values{}
	for _, way := range ways {
		f := g.Field(prefix+way, g.Lang.T("register."+way), ui.TextField)
		g.Add(f)
		given.Set(way, f.Value)
	}
	in, faults := site.TypedContact(g.Lang, given, false)
	who.Phone, who.Address, who.Email = in.Phone, in.Address, in.Email
	g.AddFaults(prefix, faults)
	if g.offer(prefix, *who, append([]string{"name"}, ways...)...) {
		g.Tell(i18n.Wait, "counter.declared")
	}
	switch {
	case who.Identity == "":
	case who.checked.Name != "":
		g.Tell(i18n.Good, "counter.known")
	case who.fresh && who.Name == "":
		g.GoTo(prefix + "name")
	case who.fresh && who.Phone == "":
		g.GoTo(prefix + "phone")
	}
}

// askPeople asks whose dossier it is, how it comes, and who brings it.
func (f *visitForm) askPeople() {
	f.Begin("")
	f.subject = f.Person("", "counter.identity", "counter.name")
	f.contact(&f.subject, "", "phone", "address", "email")
	f.Need(f.subject.Name == "", "name", "counter.no_name")
	if directory.KindOf(f.subject.Identity) == directory.Business && f.Values.Get("for") != "organisation" {
		f.Values.Set("for", "organisation")
		f.Grew = true
	}

	fields := f.Part().Fields
	f.Part().Fields = fields[:len(fields)-1]
	email := fields[len(fields)-1]
	if f.subject.Name != "" {
		f.showSubject()
	}
	f.BeginQuiet(f.Lang.T("counter.unusual"), false)
	f.Add(email)

	in := &f.visit.Intake
	f.whom = f.Choice("for", "counter.for", "self", "another", "organisation")
	if f.Values.Get("assist") != "" {
		f.Values.Set("channel", "assisted")
	}
	in.Channel = present.Channels[f.Choice("channel", "counter.channel", "counter", "post", "assisted")]
	f.visit.Applicant, in.Organisation = f.subject.Applicant, f.whom == "organisation"
	f.Part().Folded = email.Value == "" && f.whom == "self" && in.Channel == dossier.InPerson

	present, prefix := f.subject, ""
	if f.whom != "self" {
		f.filer = f.askFiler()
		present, prefix = f.filer, "filer-"
	}
	if present.scanned && present.fresh {
		f.Values.Set(prefix+"card", "true")
	}
	if f.whom == "self" && (present.card == idcard.Details{} || f.Values.Get("card") == "") && present.Identity != "" {
		f.Begin("") // no scan has answered it
	}
	if in.Channel == dossier.Postal {
		in.PostItem = f.Line("item", "counter.item")
		if mailroom.Mistyped(input.Code(in.PostItem)) {
			f.Tell(i18n.Wait, "counter.check_digit")
		}
	} else {
		in.CardSeen = f.Tick(prefix+"card", "counter.card")
	}
	if f.subject.Name != "" && len(dossier.TrackNumbers(f.visit.Applicant, in)) == 0 {
		f.Begin("")
		f.Tell(i18n.Wait, "counter.no_track")
	}
}

// showSubject turns what is known of the person concerned into text. Empty fields stay fields.
func (f *visitForm) showSubject() {
	who, asked := f.subject, f.Parts[0]
	hasValue := func(field ui.Field) bool { return field.Value != "" }
	known := slices.DeleteFunc(slices.Clone(asked.Fields), func(field ui.Field) bool { return !hasValue(field) })
	asked.Fields = slices.DeleteFunc(asked.Fields, hasValue)

	f.Parts = nil
	f.showFacts([]string{who.Name, i18n.Address(who.Identity, who.Phone), who.Address}, known)
	f.Parts = append(f.Parts, asked)
}

// askFiler asks who hands in for another, and by what right. An organisation's letter needs nobody.
func (f *visitForm) askFiler() Attendee {
	f.Begin(f.Lang.T("counter.filer"))
	in := &f.visit.Intake
	who := f.Person("filer-", "counter.filer_identity", "counter.filer_name")
	f.contact(&who, "filer-", "phone")
	f.Fault(who.Identity != "" && who.Identity == f.subject.Identity && !in.Organisation,
		"filer-identity", "counter.filer_same")
	findMandates(f, who)
	rights := []string{"authorised", "related"}
	if in.Organisation {
		rights = []string{"representing", "authorised"}
	}
	f.Begin("")
	right := dossier.Authority{Kind: present.Grounds[f.Choice("right", "counter.ground", rights...)]}
	if right.Kind == dossier.Authorised {
		right.Number = f.Line("right-number", "counter.ground_number")
		if f.Line("right-date", "counter.ground_date") != "" {
			var faults []ui.Problem
			right.Date, faults = site.TypedDay(f.Lang, f.Values, "right-date")
			f.Faults = append(f.Faults, faults...)
		}
	}
	right.Relation = f.Line("relation", "counter.relation")
	if who.Applicant == (dossier.Applicant{}) && in.Organisation && in.Channel == dossier.Postal {
		return who
	}
	f.Need(who.Name == "" && who.Identity == "", "filer-identity", "counter.no_filer")
	f.Need(who.Name == "" && who.Identity != "", "filer-name", "counter.no_filer")
	f.Need(right.Kind == dossier.Authorised && right.Number == "" && right.Date == "" &&
		len(f.elsewhere.mandates) == 0,
		"right-number", "counter.no_authorisation")
	f.Need(right.Kind == dossier.Related && right.Relation == "", "relation", "counter.no_relation")
	in.Filer, in.Authority = who.Applicant, right
	return who
}

package simulator_test

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	webclient "motcua/node/testkit/browser"
)

const counterPage = "/desk/counter"

// applying makes a move of a channel. The office often starts on the dossier at once.
func applying(by channel) func(*turn) {
	return func(t *turn) {
		d := t.newApplication(t.someProcedure(func(p directory.Procedure) bool {
			return by != online || p.Office == "" || t.hasNode(p.Office)
		}))
		d.channel = by
		if by == online {
			t.applyOnline(d)
		} else {
			t.receiveAtCounter(d)
		}

		t.try(func() { t.workOn(d, oneOf(t, 0, 0, 0, 1, 1, 2, allSteps)) })
	}
}

// newApplication chooses the applicant, the office in charge and the counter.
func (t *turn) newApplication(p directory.Procedure) *toldDossier {
	d := &toldDossier{applicant: t.newApplicant(), keeper: t.someCommune(), procedure: p.Code}
	d.correct = true
	if f, err := form.Compile(p.Form); err == nil && slices.ContainsFunc(f.Fields(), isOfParent) {
		d.applicant.Identity = strings.Replace(d.applicant.Identity, applicantsNumber, "056194", 1)
	}
	d.inCharge = cmp.Or(p.Office, d.keeper)

	switch {
	case t.hasNode(p.Office):
		d.keeper = oneOf(t, p.Office, p.Office, centre, d.keeper)
	case p.Office != "":
		d.keeper = oneOf(t, centre, centre, d.keeper)
	case p.Limit.Amount > 0 && t.oneIn(4):
		d.inCharge = oneOf(t, t.someCommune(), t.someCommune(), communeWithoutNode)
	}
	return d
}

// receiveAtCounter takes a dossier on paper, and records it. Pairs of names and values go before the dice.
func (t *turn) receiveAtCounter(d *toldDossier, typed ...string) {
	who := d.applicant
	born := strings.ReplaceAll(birthdayOf(who.Identity), "/", "")
	card := fmt.Sprintf("%s||%s|%s|Nữ|%s|14082024", who.Identity, who.Name, born, who.Address)
	way := map[channel]string{atCounter: "counter", byPost: "post"}[d.channel]

	t.insist(d.keeper, func() {
		b := t.desk(d.keeper, oneOf(t, clerk, second)).get(counterPage)
		b.fill(counterPage, "q", d.procedure, "identity", card, "channel", way)
		b.finishVisit(d, append([]string{"phone", who.Phone}, typed...)...)
	})
}

// finishVisit answers what the counter's form asks, confirms the documents, and accepts the dossier.
func (b *browser) finishVisit(d *toldDossier, typed ...string) {
	t := b.t
	t.say("%s at %s for %s", d.procedure, d.keeper, d.inCharge)
	onPaper := t.drawAnswers(d, b.office)

	f := b.form(counterPage)
	copied := url.Values{}
	for range 5 { // an answer may bring further questions
		before := f.Values.Encode()
		maps.Copy(copied, b.copyFromPaper(f, onPaper))
		t.answerCase(f)
		if f.Values.Has("office") {
			f.Fill("office", string(d.inCharge))
		}
		if f.Values.Encode() == before {
			break
		}
		f = b.send(f, nil, "look", "true").form(counterPage)
	}

	if !b.says(i18n.VI.T("till.open")) {
		t.claimRelief(f, "pay-relief")
	}
	if documents := b.page.Main().Addresses("input", "name", "has-"); len(documents) > 0 {
		f.Fill(strings.TrimSuffix(documents[0], "-originals"), "true") // some procedures need any one of theirs
	}

	typed = append([]string{"confirm", "store", "pay-means", "0"}, typed...)
	for range 3 { // the form is stored once the clerk has seen its sums
		d.chain = b.send(f, nil, typed...).ok().url.Query().Get("done")
		if d.chain != "" {
			d.told = t.toldAt(d.keeper)
			d.filed = b.sent
			maps.Copy(d.filed, copied) // the page has put names in the place of codes
			d.receivedBy = b.officer
			t.tellCode(d, b.find(dossierCode))
			t.dossiers = append(t.dossiers, d)
			t.say("%s", d.code)
			return
		}
		f = b.form(counterPage)
	}
	t.pass("not received: %v", b)
}

// copyFromPaper types whom a dossier is about, and the counts on which its fee depends.
// It returns the communes that it has typed.
func (b *browser) copyFromPaper(f webclient.Form, onPaper url.Values) url.Values {
	communes := url.Values{}
	isEmpty := func(control string) bool { return f.Values.Has(control) && f.Values.Get(control) == "" }
	for e := range b.page.Main().All("div", "fieldset") {
		if !strings.Contains(e.Get("class"), "identifying") {
			continue
		}
		for control := range e.AsForm().Values {
			if !isEmpty(control) {
				continue
			}
			f.Fill(control, onPaper.Get(strings.TrimPrefix(control, "form-")))
			if strings.HasSuffix(control, "commune") {
				communes[control] = f.Values[control]
			}
		}
	}

	for _, count := range []string{"form-copies", "form-pages", "pay-fee-copies", "pay-fee-pages", "pay-fee-cases"} {
		if isEmpty(count) {
			f.Fill(count, b.t.someCount())
		}
	}
	return communes
}

// caseControls are those of a form that ask about the case.
func caseControls(f webclient.Form) []string {
	isOther := func(control string) bool { return !strings.HasPrefix(control, "a-") }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(f.Choices)), isOther)
}

// answerCase answers the open questions about the case, and tells whether there were any.
func (t *turn) answerCase(f webclient.Form) (answered bool) {
	for _, control := range caseControls(f) {
		if f.Values.Get(control) == "" {
			f.Fill(control, oneOf(t, f.Choices[control]...))
			answered = true
		}
	}
	return answered
}

// claimRelief sometimes chooses one of the exemptions that a form offers.
func (t *turn) claimRelief(f webclient.Form, control string) {
	if reliefs := f.Choices[control]; len(reliefs) > 0 && t.oneIn(3) {
		f.Fill(control, oneOf(t, reliefs...))
	}
}

// applyOnline hands in a whole form with its documents at some portal, and records it.
func (t *turn) applyOnline(d *toldDossier) {
	if t.hasNode(d.inCharge) {
		d.keeper = d.inCharge
	}
	d.inCharge = d.keeper
	portal := oneOf(t, d.keeper, centre, t.someCommune())
	if t.centreReceivesFor(d.inCharge) {
		d.keeper = centre
	}
	t.say("%s at %s for %s", d.procedure, portal, d.inCharge)

	t.insist(portal, func() {
		b := t.enterPortal(d, portal).get("/procedures/" + d.procedure + "/start")
		draft := b.fill("/start", "office", string(d.inCharge)).ok().draftPath()
		d.filed = t.drawAnswers(d, portal)

		f := b.get(draft + "/form").form("/form")
		maps.DeleteFunc(f.Values, func(name string, _ []string) bool { return name != "once" && name != form.SeenField })
		maps.Copy(f.Values, d.filed)
		f = b.send(f, nil).ok().form("/papers")
		if t.answerCase(f) {
			f = b.send(f, nil, "case", "true").ok().form("/papers")
		}
		for _, control := range caseControls(f) {
			d.filed.Set(control, f.Values.Get(control))
		}
		d.filed.Set("office", string(d.inCharge))

		b.attachDocuments(f)
		if b.get(draft + "/check").says(i18n.VI.T("check.warn")) {
			t.fail("a correct application has a warning: %.900s", b.text())
		}
		b.fill("/submit").shows("Đã nộp hồ sơ")
		d.told = t.toldAt(portal)
		d.alias = path.Base(b.url.Path)
	})

	t.dossiers = append(t.dossiers, d)
	t.say("%s", d.alias)
	time.Sleep(time.Second) // for it to arrive
}

// enterPortal opens an account for the applicant, or has her come as a guest.
func (t *turn) enterPortal(d *toldDossier, portal directory.OfficeCode) *browser {
	who := d.applicant
	d.hasAccount = (t.oneIn(2) || d.wantsAccount) && t.isOnline(portal) && t.nodeStatus(portal).Directory
	if d.hasAccount {
		who.Account = t.register(who.Account)
		time.Sleep(time.Second) // for every server to hear of it
		return t.portal(portal, who)
	}

	b := t.guest(portal).get("/guest")
	return b.fill("/guest", "name", who.Name, "identity", who.Identity, "phone", who.Phone).ok()
}

// attachDocuments uploads the first document of the page, and each other one that is not optional.
func (b *browser) attachDocuments(f webclient.Form) {
	var files []webclient.File
	for heading := range b.page.Main().All("h2") {
		control := "file-" + strings.TrimPrefix(heading.Get("id"), "s-")
		optional := len(slices.Collect(heading.All("span", "small"))) > 0
		if slices.Contains(f.FileControls, control) && (!optional || files == nil) {
			files = append(files, *b.t.uniquePDF(control))
		}
	}

	f.Fill("continue", "true")
	r, err := f.Request(b.t.t.Context(), b.url.String(), files...)
	b.t.fatal(err)
	b.load(r).ok()
}

// changeProcedure receives a dossier again, under another procedure of the same office.
func (t *turn) changeProcedure() {
	c := t.someCase(func(c *casePage) bool { return len(c.links("?change=")) > 0 && t.paidFor(c.dossier) == 0 })
	wrong := c.dossier
	office := t.procedureOf(wrong.procedure).Office
	right := t.someProcedure(func(p directory.Procedure) bool {
		return p.Office == office && p.Code != wrong.procedure && p.Limit.Amount > 0
	})
	c.changeTo(right.Code)
}

// changeTo returns the dossier that takes this one's place. Pairs of names and values are typed at the counter.
func (c *casePage) changeTo(procedure string, typed ...string) *toldDossier {
	t, wrong := c.t, c.dossier
	d := &toldDossier{applicant: wrong.applicant, keeper: wrong.keeper, procedure: procedure}
	d.inCharge = wrong.inCharge
	d.channel = wrong.channel
	d.replaces = wrong
	t.insist(c.office, func() { c.link("?change=").fill(counterPage, "q", procedure).finishVisit(d, typed...) })

	wrong.changedTo = d
	c.note("procedure_changed", d.filed)
	t.lookUp(wrong)
	return d
}

func isOfParent(q form.Field) bool {
	return strings.HasPrefix(q.ID, "mother") || strings.HasPrefix(q.ID, "parent.")
}

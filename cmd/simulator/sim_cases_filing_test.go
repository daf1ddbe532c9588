package simulator_test

import (
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

const landCertificate = "1.012783"

// onlineProcedures have forms that [usualAnswers] fills in: marital status, extract, land certificate.
var onlineProcedures = []string{"1.004873", "2.000635", landCertificate}

// counterProcedures differ in their routes and results.
var counterProcedures = []string{
	"1.004873", "1.014027", "1.013225", // the office drafts the result
	"1.001193", "1.001612", // a ministry's register gives it
	"1.013831", landCertificate, // a department decides, with and without the tax office
	"1.010811", "1.010811", // a department without a node decides
	"2.000635", // the counter may finish it at once
	"2.001023", // two results
	"1.011609", // a public posting
}

// filing makes a move of a way to file. The office often starts on the dossier at once.
func filing(file func(*turn, *toldDossier)) func(*turn) {
	return func(t *turn) {
		d := &toldDossier{applicant: t.somebody(), keeper: t.someCommune(), procedure: oneOf(t, counterProcedures...)}
		file(t, d)
		t.dossiers = append(t.dossiers, d)
		t.say("%s of %s", d.name(), d.procedure)
		t.try(func() { t.workOn(d, oneOf(t, 0, 0, 1, 2, allSteps)) })
	}
}

func (t *turn) fileAtCounter(d *toldDossier) { t.fileAtCounterWith(d) }

// fileAtCounterWith also types pairs of names and values into the procedure's form.
func (t *turn) fileAtCounterWith(d *toldDossier, typed ...string) {
	typed = append(typed, "confirm", "store", "pay-means", "0", "card", "true")
	who := d.applicant
	b := t.desk(d.keeper, oneOf(t, clerk, second)).get(counterPage)
	b.fill(counterPage, "q", d.procedure, "identity", who.Identity, "name", who.Name, "phone", who.Phone)
	inCharge := string(oneOf(t, d.keeper, t.someCommune()))
	for range 4 {
		f := b.form(counterPage)
		if slices.Contains(f.Choices["office"], inCharge) {
			f.Values.Set("office", inCharge)
		}
		for _, child := range []string{"form-child.name", "form-child_name"} {
			if f.Values.Has(child) {
				f.Values.Set(child, "Trần Bảo An")
			}
		}
		for control, why := range b.objections() {
			f.Values.Set(control, answerTo(f, control, why))
		}
		d.chain = b.send(f, nil, typed...).url.Query().Get("done")
		if d.chain == "" {
			continue
		}
		d.told = t.toldAt(d.keeper)
		d.filed = b.sent
		t.tellCode(d, b.find(dossierCode))
		if t.oneIn(3) {
			b.send(f, nil).shows(d.code)
		}
		return
	}
	t.fail("the counter does not take %s: %v", d.procedure, b)
}

const dossierCode = `(H32[.\d]+-\d{6}-\d+)`

// tellCode notes the code that an applicant gets.
func (t *turn) tellCode(d *toldDossier, code string) {
	if code == "" || code != d.code && slices.Contains(t.cases.codes, code) {
		t.fail("the code %q is not one of its own", code)
	}
	t.cases.codes = append(t.cases.codes, code)
	keeper, _ := t.booksOf(d.keeper)
	d.code = code
	d.accepted = t.toldAt(keeper)
}

func (t *turn) fileByAPI(d *toldDossier) {
	who := d.applicant
	body := map[string]any{
		"procedure": d.procedure, "channel": "postal",
		"applicant": map[string]string{"name": who.Name, "identity": who.Identity, "phone": who.Phone},
	}
	var first, repeat chainView
	t.callAPI(d.keeper, "/dossiers", body).decode(&first)
	t.callAPI(d.keeper, "/dossiers", body).decode(&repeat)
	if repeat.Code != first.Code {
		t.fail("a repeated request got %s after %s", repeat.Code, first.Code)
	}
	d.told = t.toldAt(d.keeper)
	d.channel = byPost
	d.chain = first.ID
	t.tellCode(d, first.Code)
}

func (t *turn) fileWithAccount(d *toldDossier) {
	d.hasAccount = true
	t.fileDraft(d, t.portal(t.someCommune(), d.applicant))
}

func (t *turn) fileAsGuest(d *toldDossier) {
	who := d.applicant
	b := t.guest(t.someCommune()).get("/guest")
	t.fileDraft(d, b.fill("/guest", "name", who.Name, "identity", who.Identity, "phone", who.Phone).ok())
}

func (t *turn) fileDraft(d *toldDossier, b *browser) {
	d.procedure = oneOf(t, onlineProcedures...)
	b.get("/procedures/" + d.procedure + "/start?a-had_certificate=no") // as from the guide
	draft := b.fill("/start", "office", string(d.keeper)).ok().draftPath()
	d.channel = online
	d.filed = b.sent
	maps.Copy(d.filed, b.complete(b.get(draft+"/form").form("/form"), nil).sent)
	b.submitDraft(draft)
	maps.Copy(d.filed, b.sent)
	if !strings.Contains(b.url.Path, "/submissions/") {
		t.pass("not handed in: %v", b)
	}
	d.told = t.toldAt(b.office)
	d.alias = path.Base(b.url.Path)
	time.Sleep(time.Second) // for it to arrive
}

// draftPath is the address of the draft that is shown.
func (b *browser) draftPath() string {
	_, below, found := strings.Cut(b.url.Path, "/drafts/")
	if !found {
		b.t.pass("no draft: %v", b)
	}
	id, _, _ := strings.Cut(below, "/")
	return "/drafts/" + id
}

func (b *browser) submitDraft(draft string) {
	if controls := b.get(draft+"/papers").page.Root().Addresses("input", "name", "file-"); len(controls) > 0 {
		b.send(b.form("/papers"), b.t.uniquePDF(controls[0]))
	}
	b.complete(b.get(draft+"/check").form("/submit"), nil)
}

// applicantActs replies, revises or withdraws at a portal.
func (t *turn) applicantActs() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isOpenCase() && d.hasAccount && !d.applicant.dead })
	b := t.portal(t.someCommune(), d.applicant).get("/dossiers/" + d.name()).ok()
	for _, f := range b.page.Main().Forms() {
		if action := path.Base(f.Action); (action == "reply" || action == "correct") && !t.oneIn(4) {
			b.submitDraft(b.send(f, nil).draftPath())
			if action == "reply" {
				d.requests = append(d.requests, toldAction{told: t.toldAt(b.office), event: "supplemented"})
			}
			t.say("%s %s", action, d.name())
			return
		}
	}
	b.complete(b.link("/withdraw").form("/withdraw"), nil, "reason", t.uniqueNote())
	t.say("withdraws %s", d.name())
}

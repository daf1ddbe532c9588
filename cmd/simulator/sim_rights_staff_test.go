package simulator_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	webclient "motcua/node/testkit/browser"
)

// deniesRight tells whether a page refuses somebody for who they are.
func (b *browser) deniesRight(j job) bool {
	if j == strangerJob {
		return strings.HasSuffix(b.url.Path, "/sign-in")
	}

	reasons := []string{
		"Việc này cần vai trò", "Vai trò của tài khoản này không cho phép", "không có vai trò trong lĩnh vực",
		"Không được phép xem trang này", "Chỉ người ký duyệt được yêu cầu thêm",
		"Chỉ công chức Bộ phận Một cửa được", "Văn bản này do người ký duyệt ký",
	}
	refusal := b.text() // in full: alarms may come first
	if len(b.objections()) > 0 {
		refusal = b.refusal()
	}
	isGiven := func(reason string) bool { return strings.Contains(refusal, reason) }
	return b.refused() && slices.ContainsFunc(reasons, isGiven)
}

// checkRight holds the answer to a request against the table of rights.
func (b *browser) checkRight(j job, may bool, what string) {
	b.t.reach.noteAnswer("rights", true)
	switch {
	case may && b.refused():
		b.t.fail("the %s is refused %s: %s", j, what, b.refusal())
	case !may && !b.deniesRight(j):
		b.t.fail("the %s has no right to %s, and gets: %s", j, what, b.refusal())
	}
}

// sendAsOwn sends a form of somebody else's page. With that page's token it would be refused whatever the rights.
func (b *browser) sendAsOwn(f webclient.Form, typed ...string) *browser {
	f.Values = maps.Clone(f.Values)
	return b.send(f, nil, append(typed, "once", fmt.Sprint("form-", b.t.Uint64()))...)
}

// tryOthersActions has the forms that the head is offered sent by all who may not, at two steps of a dossier.
func (t *turn) tryOthersActions() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	t.say("%s", d.name())
	t.tryAllActions(d)

	t.try(func() {
		t.workOn(d, oneOf(t, 1, 2, 3))
		t.tryAllActions(d)
	})
}

func (t *turn) tryAllActions(d *toldDossier) {
	v := t.chainAtWork(d)
	v, _ = t.chainAt(v.at, v.ID) // with its history
	staff := t.staffWithJobs(v.at)
	c := t.openCase(d, v, head)
	for _, action := range c.offered() {
		if whoMayDo[action] != nil {
			t.try(func() { t.tryAction(c, action, staff) })
		}
	}
}

// tryOthersMoney has a debt taken, and its payment refunded, by all who may not.
func (t *turn) tryOthersMoney() {
	b, d, _ := t.someDebt()
	debt := t.askedFor(d, b.link("/pay").form("/pay"))
	v := t.lookUp(d)
	staff := t.staffWithJobs(v.at)
	t.tryAction(t.openCase(d, v, head), "pay", staff)

	t.payInCash(d, debt)
	t.tryAction(t.openCase(d, v, head), "refund", staff)
}

// jobsFor is [whoMayDo] with the manual's exceptions. The page shows the action's form.
func (t *turn) jobsFor(c *casePage, action string) []job {
	may := slices.Clone(whoMayDo[action])
	switch {
	case action == "ask" && c.chain.wasAskedSinceAcceptance():
		may = []job{signatoryJob}
	case action == "step" && c.says("Hoàn thành bước: Bộ phận Một cửa"):
		may = append(may, deskJob)
	}

	if t.isCivilStatus(c.dossier) {
		may = append(may, registrarJob)
	}
	return may
}

// wasAskedSinceAcceptance leaves out the guidance on a submission, which is no request to supplement.
func (v chainView) wasAskedSinceAcceptance() bool {
	return v.count("accepted") > 0 && v.lastOf("asked").After(v.timeOf("accepted"))
}

func (t *turn) tryAction(c *casePage, action string, staff map[job]*browser) {
	f := t.withPad(c.fillIn(action).filled)
	may := t.jobsFor(c, action)
	what := fmt.Sprintf("%s %s", action, c.dossier.name())

	right := oneOf(t, may...)
	staff[right].get(c.url.RequestURI()).checkRight(right, true, what)

	// Those who do not see the dossier are all refused alike, so one of them is enough.
	outsider := oneOf(t, adminJob, registrarJob, strangerJob)
	for _, j := range []job{deskJob, specialistJob, signatoryJob, outsider} {
		if !slices.Contains(may, j) {
			staff[j].sendAsOwn(f).checkRight(j, false, what)
		}
	}
	t.checkNothingDone(c.chain, action)
	t.say("no %s", action)
}

// checkNothingDone fails the story if a chain has gained an action since it was read.
func (t *turn) checkNothingDone(before chainView, action string) {
	events := eventsOf(action)
	after, _ := t.chainAt(before.at, before.ID)
	if after.count(events...) != before.count(events...) {
		t.fail("%s of %s was refused, and is in the history: %v", action, before.Code, after.History)
	}
}

// tryOthersPages has one of each job open a dossier, and some pages of the office.
func (t *turn) tryOthersPages() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.code != "" })
	v := t.lookUp(d)
	if v.Accepted.IsZero() {
		t.pass("the acceptance of %s is lost", d.code)
	}
	staff := t.staffWithJobs(v.at)
	t.say("%s", v.Code)

	ofDossier := []string{v.page(), oneOf(t, "/desk/slips/"+v.Code, "/desk/evidence/"+v.ID)}
	if files := t.desk(v.at, head).get(v.page()).links("/desk/files/"); len(files) > 0 && !t.lossSince(d.at) {
		ofDossier = append(ofDossier, files[0])
	}
	ofOffice := slices.Sorted(maps.Keys(whoMayOpen))

	for _, j := range jobs {
		b := staff[j]
		for _, page := range ofDossier {
			b.get(page).checkRight(j, t.maySee(j, d), page)
		}
		if !t.maySee(j, d) && b.get("/desk/list?view=all&scope=all&procedure="+d.procedure).says(v.Code) {
			t.fail("the list of the %s has %s", j, v.Code)
		}
		for _, page := range ofOffice {
			if may := slices.Contains(whoMayOpen[page], j); !may || v.at == homeCommune {
				b.get(page).checkRight(j, may, page)
			}
		}
	}
	t.tryAdminsForms(v.at, staff)
	if v.at == homeCommune {
		t.tryToCertify(staff)
	}
}

// tryToCertify has a copy entered by those who are no desk officers of that field.
func (t *turn) tryToCertify(staff map[job]*browser) {
	const page = "/desk/certify"
	j := oneOf(t, specialistJob, signatoryJob, adminJob)
	staff[j].get(page).checkRight(j, false, page)

	b := staff[registrarJob]
	t.try(func() { t.completeEntries(b.askForCopy(t.somebody(), t.documentTitle(0)), "copies") })
	b.checkRight(registrarJob, false, "certify")
}

// tryAdminsForms has somebody else change the office's bank account, and make a key.
func (t *turn) tryAdminsForms(code directory.OfficeCode, staff map[job]*browser) {
	const account = "9999999999"
	j := oneOf(t, deskJob, specialistJob, signatoryJob, strangerJob)
	b := t.desk(code, head)

	f := b.get("/desk/fee-account").form("/fee-account")
	staff[j].sendAsOwn(f, "bank", "970436", "number", account, "holder", "UBND").checkRight(j, false, f.Action)
	if strings.Contains(b.get("/desk/fee-account").body, account) {
		t.fail("the %s has changed the bank account", j)
	}

	name := t.uniqueNote()
	f = b.get("/desk/keys/make").form("/make")
	staff[j].sendAsOwn(f, "name", name, "purpose", "Lập sổ", "fields", "true").checkRight(j, false, f.Action)
	if b.get("/desk/keys").says(name) {
		t.fail("the %s has made a key", j)
	}
}

// tryToSecond has a clerk ask for a person's data. Only a signatory who is no admin can confirm that.
func (t *turn) tryToSecond() {
	const confirmations = "/desk/confirmations"
	who, code := t.somebody(), t.someCommune()
	b := t.desk(code, clerk).get(deskDataPage)
	b.fill(deskDataPage, "identity", who.Identity, "name", who.Name, "seen", "true").ok()
	if !b.waitsForSecond() {
		t.fail("a clerk alone opens a person's data: %v", b)
	}

	requests := t.desk(code, deputy).get(confirmations).page.Main().Forms()
	if len(requests) == 0 {
		t.fail("the deputy of %s has nothing to confirm", code)
	}
	for _, wrong := range []post{clerk, second, head} {
		for _, f := range requests {
			t.desk(code, wrong).sendAsOwn(f)
		}
		t.reach.noteAnswer("rights", true)
	}

	b.seconded() // it fails unless she is still waiting
	t.say("at %s", code)
}

package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

// fillsBirth answers the whole form of a birth as the father, and returns the address of the draft.
func (b *browser) fillsBirth(p *province, more ...string) string {
	b.t.Helper()
	draft := strings.TrimSuffix(b.opensForm(birthCode).path, "/form")
	answers := append(p.sampleOf(birthCode, ""), "requester.relation", "father", "parents", "both",
		"mother.name", "Lê Thị Na", "mother.born", "1990", "mother.paper.kind", "number",
		"mother.paper.number", "056190000456", "father.born", "1988")
	for _, person := range []string{"child", "mother", "father"} {
		answers = append(answers, person+".ethnicity", "Kinh", person+".nationality", "Việt Nam")
	}
	for _, person := range []string{"requester", "mother"} {
		answers = append(answers, person+".residence.street", "7 Yersin",
			person+".residence.commune", "Phường Nha Trang, tỉnh Khánh Hòa")
	}

	b.fill("/form", append(answers, more...)...).sees()
	return draft
}

// changesAnswer changes one answer from the check, on the page that asks it.
func (b *browser) changesAnswer(draft, name, value string) *browser {
	b.t.Helper()
	for _, link := range append([]string(nil), b.get(draft+"/check").links...) {
		if strings.Contains(link, "/questions/") && b.get(link).hasControl(name) {
			return b.fill("back=check", name, value)
		}
	}
	b.t.Fatalf("no page asks %s", name)
	return b
}

func TestAnAnswerFollowsAnotherOnlyByItsTick(t *testing.T) {
	t.Parallel()
	const tick = "father.ethnicity._same"
	p, n := officialProvince(t)
	hai := n.registered(t, "hai")

	draft := hai.fillsBirth(p)
	hai.changesAnswer(draft, "mother.ethnicity", "Tày").get(draft+"/form").holds("father.ethnicity", "Kinh")

	draft = hai.fillsBirth(p, tick, "true")
	hai.changesAnswer(draft, "mother.ethnicity", "Tày").holds("father.ethnicity", "Tày", tick, "true")
	hai.get(draft+"/form").holds(tick, "true").changesAnswer(draft, tick, "")
	hai.changesAnswer(draft, "mother.ethnicity", "Nùng").get(draft+"/form").holds("father.ethnicity", "Tày")
}

func TestAChangedRelationMixesNoPersons(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	hai := n.registered(t, "hai")

	hai.changesAnswer(hai.fillsBirth(p), "requester.relation", "mother")
	hai.sees("đã được thay", "Người mẹ").holds("mother.born", "")

	hai.get(hai.fillsBirth(p)+"/form").fill("/form", "requester.relation", "mother")
	hai.says("đã được thay").holds("mother.born", "", "father.name", "")
}

func TestAKeptPageEndsTheCopiesOfLaterPages(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	hai := n.registered(t, "hai").opensPages(birthCode)
	draft, _, _ := strings.Cut(hai.path, "/questions/")
	answers := append(p.sampleOf(birthCode, ""), "requester.relation", "father", "parents", "both")
	hai.answersPage(answers)

	kept := hai.form(hai.path)
	for !hai.hasControl("mother.name") {
		hai.answersPage(answers)
	}
	hai.send(kept, "", nil, append(answers, "requester.relation", "mother")...).sees()
	hai.get(draft+"/form").holds("father.name", "")
}

func TestADraftGoesToAnotherOfficeAndIsOfferedAgain(t *testing.T) {
	t.Parallel()
	const truongSa directory.OfficeCode = "H32.22736"
	const start = "/en/procedures/1.013831/start"
	p := provinceOf(t, khanhhoa.Offices2025(), firstWard, truongSa)
	p.full.Procedures = procedures2025()
	p.Annexes = annexes2025()
	hai := p.nodes[firstWard].registered(t, "hai")

	draft := hai.get(start).omits("already begun").fill("/start", "office", string(firstWard)).path
	hai.link("/form").fill("/form", "user.name", "Võ Mai", "user.paper.number", "", "_later", "true").sees()
	hai.get(start).sees("already begun").link(draft).link(draft+"/office").holds("office", string(firstWard))
	hai.sees("Time limit: instead of").fill("/office", "office", string(homeAffairs)).isAt(draft + "/office")
	hai.fill("/office", "office", string(truongSa)).get(draft+"/check").sees("Trường Sa", "Võ Mai")
}

func TestTheApplicantSeesContradictionsButNoOtherDossier(t *testing.T) {
	t.Parallel()
	const warning = "không khớp với số định danh 056190000456"
	p, n := officialProvince(t)
	hai := n.registered(t, "hai")

	draft := hai.fillsBirth(p)
	hai.get(draft+"/check").omits(warning).changesAnswer(draft, "mother.born", "1991").sees(warning).fill("/submit")
	clerk := n.officer(t, "xa")
	clerk.get("/vi/desk/list").link("/desk/submissions/").sees(warning).fill("/accept").sees()

	sau := n.browser(t).get("/vi/register").fill("/register", "name", "Võ Sáu", "identity", "056188000777",
		"phone", "0905 777 456", "login", "sau", "password", password).sees()
	draft = sau.fillsBirth(p, "requester.name", "Võ Nam", "requester.paper.kind", "number",
		"requester.paper.number", haiNumber)
	sau.get(draft + "/check").omits("hai họ tên").fill("/submit").sees()
	clerk.get("/vi/desk/list").link("/desk/submissions/").sees(haiNumber + " được ghi với hai họ tên")
}

func TestAnswersThatFollowFromOthersAreProposed(t *testing.T) {
	t.Parallel()
	_, b, _ := onlyOffice(t, firstWard)

	draft := b.get("/en/procedures/1.000894/start").fill("/start").path
	b.link("/form").holds("wife.nationality", "Việt Nam").fill("/form", "husband.nationality", "FRA", "_later", "true")
	b.get(draft + "/check").sees("does not agree")

	draft = b.get("/en/procedures/1.014027/start").fill("/start").path
	b.link("/form").fill("/form", "person.born", "02/03/1940", "_later", "true")
	b.get(draft+"/form").holds("pension.age", "from_75")

	b.get(fishingPage).sees("Must I go? Yes")
}

package offer

import (
	"net/url"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/offer"
	"motcua/node/casework/offer/residents"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	all := sampleItems()
	sampleList(s, all)
	sampleCases(s, all)
	sampleOffers(s, all)
	sampleResidents(s)
	var counts []offer.Count
	for _, it := range all[1:] {
		counts = append(counts, offer.Count{
			Rule: *it.Rule, Due: 1240, Offered: 1100, Filed: 870, Served: 812, Declined: 31, Waiting: 96, Missed: 4, Unfit: 40,
		})
	}
	s.AddDesk("offers-figures", figuresPage(s.Lang, counts, 2026, 2026))
	s.AddDesk("offers-figures-none", figuresPage(s.Lang, nil, 2025, 2026))
}

// sampleItems are due: two pensions, funeral money, a task and a reminder.
func sampleItems() (out []offer.Item) {
	const today = "2026-11-23"
	rules, _ := eligibility.Read(nil)
	resident := func(name, identity, born string, died directory.Date, facts ...string) eligibility.Resident {
		return eligibility.Resident{Died: died, Facts: facts,
			Name: name, Identity: identity, Born: born, Sex: "female", Ethnicity: "Kinh", Address: "Thôn Văn Đăng"}
	}
	facts := rules.Listed([]eligibility.Resident{
		resident("Lê Thị Nở", "056150000101", "1950", ""), resident("Võ Thị Lành", "056151000102", "1951-11-02", ""),
		resident("Hồ Thị Sương", "056139000103", "1939-04-09", "2026-11-05", eligibility.Death, eligibility.Pension),
	}, today)
	facts = append(facts, rules.Facts(eligibility.Dossier{
		Chain: digest.Of(nil), Code: "H32.22327-261110-0004", Procedure: "1.001193", Standing: eligibility.Granted,
		Day: "2026-11-10", Answers: eligibility.Answers{"child.name": "Trần Bảo An", "child.born": "2026-11-02"},
		Applicant: eligibility.Person{Name: "Trần Văn Hải", Identity: "056090000104", Phone: "0905000104"},
	}, "")...)
	for _, c := range rules.Cases(facts, today) {
		out = append(out, offer.Item{Case: c, ID: c.Rule.ID + c.Cause.Person.Identity, State: offer.Due})
	}
	return out
}

func sampleMaySend(it offer.Item, way offer.Way) bool {
	return it.State == offer.Due && it.Rule.Action != eligibility.Task &&
		(way == offer.ByLetter || it.To.Phone != "")
}

// inState is an item that was asked by letter.
func inState(it offer.Item, state offer.State, answer offer.Answer) offer.Item {
	it.State, it.Offer = state, offer.Offer{
		Code: "N4K7-Q2MX-8RTD", Day: "2026-11-16", Way: offer.ByLetter, By: "Đỗ Thị Kim Oanh", Batch: "b", Answer: answer,
	}
	return it
}

func sampleList(s *sampler.Sampler, all []offer.Item) {
	l, once := s.Lang, ui.Form{Once: "sample"}
	due := pageOfList(l, query{state: offer.Due}, all, all, sampleMaySend)
	due.Form, due.Tools = once, []ui.Link{sampler.Link(s, "offers.residents")}
	due.Warnings = warnings(l, &offer.Survey{
		Unnamed: []string{"H32.22327-261102-0007"}, List: offer.List{Day: "2026-10-01"},
	}, true)
	s.AddDesk("offers-due", due)
	later := []offer.Item{
		inState(all[0], offer.Asked, ""), inState(all[1], offer.Filed, offer.Yes),
		inState(all[1], offer.Closed, offer.No), inState(all[0], offer.Doubtful, ""),
	}
	found := pageOfList(l, query{state: offer.Due, words: "thi"}, later, later, sampleMaySend)
	found.Form = once
	found.tellSent(l, "b", later)
	s.AddDesk("offers-found", found)
	s.AddDesk("offers-none", pageOfList(l, query{state: offer.Due}, nil, nil, sampleMaySend))
	silence := silencePage(l, "", "")
	silence.Form = once
	s.AddDesk("offers-silence", silence)
}

func sampleDraft(it offer.Item, posted url.Values) typedDraft {
	var d offer.Draft
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if p.Code == it.Rule.Procedure {
			d.Form, _ = form.Compile(p.Form) // it is built in
		}
	}
	known := it.Prefill(eligibility.Known{Street: it.Cause.Person.Address, Commune: "22651"})
	return typed(d.Filled(known, it.Rule.Draft.Asks), posted)
}

func sampleField(s *sampler.Sampler, d *typedDraft, dense bool) ui.Field {
	w := d.widget(nil)
	w.Lang, w.Dense = s.Lang, dense
	return w.Field()
}

func sampleCases(s *sampler.Sampler, all []offer.Item) {
	l := s.Lang
	add := func(name string, it offer.Item, faults []ui.Problem, d *filled) {
		page := pageOfCase(l, it, sampleMaySend, "", faults)
		page.Once, page.Draft = "sample", d
		s.AddDesk(name, page)
	}
	d := sampleDraft(all[1], nil)
	draft := d.page(l, []ui.Field{sampleField(s, &d, true)}, nil)
	draft.Visit = counterFields(l, all[1], d)
	add("offer-case-counter", all[1], nil, draft)
	add("offer-case-doubtful", inState(all[0], offer.Doubtful, ""), nil, nil)
	add("offer-case-task-wrong", all[3], ui.FaultAt(l, "decision", "offers.no_decision", 60), nil)
}

func sampleOffers(s *sampler.Sampler, all []offer.Item) {
	l := s.Lang
	add := func(name string, it offer.Item, posted url.Values, faults []ui.Problem) {
		page := pageOfOffer(l, it, "0102")
		page.Form = ui.Form{Once: "sample", Problems: faults}
		if it.Answerable() && it.Rule.Action == eligibility.Prepare {
			d := sampleDraft(it, posted)
			page.Draft = d.page(l, []ui.Field{phoneField(l, ""), sampleField(s, &d, false)}, faults)
		}
		s.Add(name, "", page)
	}
	open := openPage(l, "N4K7-Q2MX-8RTD", "")
	open.Once = "sample"
	s.Add("offer-open", "", open)
	add("offer-pension", inState(all[1], offer.Asked, ""), nil, nil)
	add("offer-whole-wrong", inState(all[1], offer.Asked, ""), url.Values{markControl: {""}, doControl: {showWhole}},
		ui.FaultAt(l, offer.PhoneField, "fault.phone"))
	add("offer-funeral", inState(all[2], offer.Asked, ""), nil, nil)
	add("offer-reminder", inState(all[4], offer.Asked, ""), nil, nil)
	add("offer-declined", inState(all[1], offer.Closed, offer.No), nil, nil)
	add("offer-filed", inState(all[1], offer.Filed, offer.Yes), nil, nil)
}

func sampleResidents(s *sampler.Sampler) {
	l := s.Lang
	add := func(name string, page ui.Board) {
		page.Once = "sample"
		s.AddDesk(name, page)
	}
	list := offer.List{
		Day: "2026-10-01", By: "Đỗ Thị Kim Oanh", People: 31_204, Dead: 118, Left: 2, Columns: residents.Columns()[:8],
	}
	add("offers-residents-preview", previewPage(l, previewPath, list.Day, list, residents.List{
		People:  []eligibility.Resident{{Name: "Tống Văn Hai", Born: "1944-01-13"}},
		Columns: list.Columns, Unread: []string{"Nghề nghiệp"},
		LeftOut: catalogue.Omissions{{Rows: []int{0, 1}, Why: catalogue.TitleRow}},
	}))
	add("offers-residents", residentsPage(l, list, []residents.Skipped{
		{Row: 17, Column: residents.Number, Why: residents.OtherYear}, {Sheet: "Thôn 2", Row: 940, Why: residents.Hidden},
	}, nil, nil))
	add("offers-residents-wrong", residentsPage(l, offer.List{}, nil, nil,
		ui.FaultAt(l, "file", "offers.nobody")))
	remove := removePage(l)
	remove.Once = "sample"
	s.AddDesk("offers-residents-remove", remove)
}

package destruction

import (
	"fmt"
	"slices"
	"time"

	"motcua/node/records/destruction"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store/retention"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	dueSamples(s)
	listSamples(s)
	partSamples(s)
	orderSamples(s)
}

func sampleDue() []destruction.Due {
	group := func(class string, book retention.Book, year int) destruction.Group {
		return destruction.Group{Class: class, Book: book, Year: year}
	}
	return []destruction.Due{
		{Group: group("certified_copies", "", 2022), Free: 18_412, Held: 3},
		{Group: group("certified_copies", "", 2023), Free: 21_067},
		{Group: group("certified_signatures", "", 2023), Free: 3_190, Held: 1, List: "HTL-261102-01"},
		{Group: group("certified_transactions", "", 2005), Free: 412, Unarchived: 37},
		{Group: group("not_accepted", "", 2023), Free: 655},
		{Group: group("stopped", "", 2023), Held: 2},
		{Group: group("accounting", retention.Receipts, 2015), Free: 24_530, Held: 4},
		{Group: group("logs", retention.Looks, 2024), Free: 231_904, Held: 56},
		{Group: group("logs", retention.Notices, 2024), Free: 40_112},
	}
}

func dueSamples(s *sampler.Sampler) {
	l, schedule := s.Lang, retention.Read(nil)
	v := destruction.Survey{
		At: s.Now, Due: sampleDue(),
		Held: map[destruction.Reason]int{destruction.Ordered: 3, destruction.Disputed: 1, destruction.Unpaid: 2},
		Stock: []destruction.Stock{
			{Dossiers: 31_220}, {Class: "civil_status", Dossiers: 12_874},
			{Class: "certified_copies", Dossiers: 58_301, Next: "2026-12-31"},
		},
	}
	page := duePage(l, schedule, v, nil)
	page.Once = "sample"
	s.AddDesk("records-due", page)
	page.Problems = ui.FaultAt(l, "", "records.fault.choose")
	s.AddDesk("records-due-wrong", page)
	s.AddDesk("records-due-empty", duePage(l, schedule, destruction.Survey{At: s.Now}, nil))
	s.AddDesk("records-classes", classesPage(l, schedule, v))
}

func sampleStamp(s *sampler.Sampler, name string, daysAgo int) destruction.Stamp {
	return destruction.Stamp{Name: name, At: s.Now.AddDate(0, 0, -daysAgo).UnixMilli()}
}

// sampleList has some approvals, the last of them so many days ago.
func sampleList(s *sampler.Sampler, approvals, daysAgo int) destruction.List {
	list := destruction.List{Proposer: sampleStamp(s, "Trần Thị Bích Ngọc", daysAgo+3)}
	list.Number = "HTL-" + list.Proposer.Time().Format("060102") + "-01"
	taken := func(d destruction.Due) bool { return d.Free == 0 || d.List != "" }
	for _, d := range slices.DeleteFunc(sampleDue()[1:], taken) {
		c := retention.Read(nil).Class(d.Class)
		list.Parts = append(list.Parts, destruction.Part{
			Group: d.Group, Title: c.Name, Years: c.Years, Basis: c.Basis, Unconfirmed: c.Unconfirmed != "", Listed: d.Free,
		})
	}
	list.Parts[1].Out = 1
	for _, name := range []string{"Lê Văn Hùng", "Nguyễn Thị Thu Hà"}[:approvals] {
		list.Approvals = append(list.Approvals, destruction.Approval{By: sampleStamp(s, name, daysAgo)})
		list.Decision = "214/QĐ-UBND"
	}
	return list
}

func listSamples(s *sampler.Sampler) {
	l := s.Lang
	proposed := Review{List: sampleList(s, 1, 1), Unarchived: 37,
		held: map[destruction.Reason]int{destruction.Disputed: 1}}
	approved := Review{List: sampleList(s, 2, 12), bar: "records.fault.closed", clockOff: true}
	off := Review{List: sampleList(s, 2, 90), bar: approved.bar}
	off.CalledOff, off.Why = sampleStamp(s, "Lê Văn Hùng", 80), "Chờ kết luận của Thanh tra tỉnh"
	done := Review{List: sampleList(s, 2, 30), bar: approved.bar, erasure: erasure.Standing{Unpublished: 2}}
	done.Begun, done.Ended, done.Silent = s.Now.Add(-time.Minute).UnixMilli(), s.Now.UnixMilli(), 1
	for i, p := range done.Parts {
		done.Parts[i].Destroyed = p.Listed - p.Out - i%2
	}
	restored := Review{List: sampleList(s, 0, 5), bar: "records.bar.role"}
	restored.Voided = approved.Approvals
	s.AddDesk("records-list-proposed", proposed.page(l))
	s.AddDesk("records-list-approved", approved.page(l))
	s.AddDesk("records-list-called-off", off.page(l))
	s.AddDesk("records-list-destroyed", done.page(l))
	s.AddDesk("records-list-restored", restored.page(l))
	all := []destruction.List{proposed.List, approved.List, done.List, off.List}
	s.AddDesk("records-lists", listsPage(l, all, ui.Pager{First: 1, Last: 4, Total: 4}))
	s.AddDesk("records-lists-empty", listsPage(l, nil, ui.Pager{}))
	addAsk(s, "records-approve", proposed.approveForm(l))
	addAsk(s, "records-call-off", callOffForm(l, approved.List))
	addAsk(s, "records-take-out", takeOutForm(l, approved.List, "H32.22327-230412-0017"))

	fate := destruction.Fate{Term: retention.Read(nil).Year(retention.Stopped, 2023), List: approved.List}
	fate.Hold, fate.Order.Reference = destruction.Ordered, sampleReference
	page := desk.DeskDossier{Bar: sampler.Bar(s, "stopped", false), Open: "retention", Groups: sampler.Groups(s)}
	page.Tabs = []desk.Tab{termTab(l, fate, page.Bar.Code, reader{true, true})}
	s.AddDesk("records-dossier", page)
}

func addAsk(s *sampler.Sampler, name string, ask ui.Ask) {
	ask.Once = "sample"
	s.AddDesk(name, ask)
}

func partSamples(s *sampler.Sampler) {
	v := partView{List: sampleList(s, 1, 1), part: 1, all: 412, marked: 39}
	v.pager = ui.Pager{First: 1, Last: 50, Total: 412, After: "?lines=2"}
	v.procedure = func(destruction.Item) string { return s.Say("Chứng thực di chúc", "Certifying a will") }
	for i := range 50 {
		day := time.Date(2005, time.January, 4+i, 9, 0, 0, 0, time.UTC)
		code := fmt.Sprintf("H32.22327-%s-%04d", day.Format("060102"), 1+i%7)
		item := destruction.Item{Code: code, Ended: day.UnixMilli()}
		v.lines = append(v.lines, destruction.Line{Item: item, Unarchived: i%9 == 4})
	}
	v.lines[1].Kept, v.lines[1].By, v.lines[1].Why = destruction.TakenOut, "Lê Văn Hùng", "Di chúc chưa mở"
	v.lines[6].Hold = destruction.Disputed
	s.AddDesk("records-part", v.page(s.Lang))
}

const sampleReference = "Công văn 58/TTr-NV1 ngày 12/10/2026 của Thanh tra tỉnh"

func orderSamples(s *sampler.Sampler) {
	all := []destruction.Order{
		{ID: "a", Reference: sampleReference, Year: 2023, Entered: sampleStamp(s, "Trần Thị Bích Ngọc", 40)},
		{
			ID: "b", Reference: "Quyết định 15/2025/QĐ-CCTLCC của Tòa án nhân dân khu vực 1",
			Codes:   []string{"H32.22327-230412-0017", "H32.22327-230413-0002"},
			Entered: sampleStamp(s, "Trần Thị Bích Ngọc", 400), Lifted: sampleStamp(s, "Lê Văn Hùng", 20),
			Ground: "Bản án đã có hiệu lực",
		},
	}
	page := ordersPage(s.Lang, all, ui.Pager{}, true)
	kept := erasure.Deferred{Item: erasure.Item{Code: "H32.22327-230412-0017"}, Number: "HTL-260105-01"}
	kept.At = s.Now.UnixMilli()
	name := func(string) string { return s.Say("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward") }
	page.Sections = append(page.Sections, copiesSection(s.Lang, []erasure.Deferred{kept}, 1, name))
	s.AddDesk("records-orders", page)
	s.AddDesk("records-orders-empty", ordersPage(s.Lang, nil, ui.Pager{}, false))
	addAsk(s, "records-hold", holdForm(s.Lang, ""))
	addAsk(s, "records-lift", liftForm(s.Lang, all[0]))
}

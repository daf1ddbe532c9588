package web

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

func TestThePreviewNamesDeclaredRecordsWithoutAnOffice(t *testing.T) {
	t.Parallel()
	tables, err := LifeCycles()
	if err != nil {
		t.Fatal(err)
	}
	ofFeature := new(periodic.Reports).Module().Tables[0].Place
	if !slices.ContainsFunc(tables, func(x lifecycle.Table) bool { return x.Place == ofFeature }) {
		t.Errorf("%s is missing, which a feature declares", ofFeature)
	}
	records := console.InheritanceOf(append(tables,
		lifecycle.Table{Title: directory.Text{EN: "Trial book"}, Merger: lifecycle.ReadOnly},
		lifecycle.Table{Title: directory.Text{EN: "Trial diary"}, Merger: lifecycle.Stays(directory.Text{})},
	))
	for _, closes := range []bool{false, true} {
		effect := reform.OfficeEffect{Before: reform.Facts{Open: true}, After: reform.Facts{Open: !closes}}
		chapters := records.Chapters(i18n.EN, reform.Preview{Act: reform.Publish, Offices: []reform.OfficeEffect{effect}})
		for i, title := range []string{"Trial book", "Trial diary"} {
			if strings.Contains(fmt.Sprint(chapters[i]), title) != closes {
				t.Errorf("an office closes: %v; chapter %d is %v", closes, i, chapters[i])
			}
		}
	}
}

func TestTheHandOverPageNamesWhatIsLeft(t *testing.T) {
	t.Parallel()
	const book, cash store.Book[int] = "trial/book", "trial/cash"
	p := newProvince(t)
	p.staff("xa", commune)
	old := p.nodes[commune]
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	advice := directory.Text{VI: "In sổ quỹ.", EN: "Print the cash book."}
	tables := []lifecycle.Table{lifecycle.Cache(lifecycle.Book(book)), lifecycle.Cache(lifecycle.Book(cash))}
	tables[0].Merger = lifecycle.ReadOnly
	tables[1].Merger = lifecycle.Stays(advice).WithUnsettled(func(tx *store.Tx) ([]directory.Text, error) {
		open, _, err := cash.Get(tx, "open")
		return slices.Repeat([]directory.Text{{VI: "Chưa chốt quỹ."}}, open), err
	})
	for _, n := range p.nodes {
		n.Declare(module.Module{Name: "trial", Tables: tables})
	}
	put := func(b store.Book[int], v int) {
		check(old.Store.Update(t.Context(), func(tx *store.Tx) error { return b.Put(tx, "open", v) }))
	}
	put(book, 1)
	put(cash, 1)
	p.Closed = successors{commune: {island}}
	const page = "/vi/desk/hand-over"
	old.officer(t, "xa").get(page).sees("! Chưa chốt quỹ.", advice.VI, "lưu giữ sổ sách")
	p.later(6 * 24 * time.Hour)
	check(old.Giver.OrderHere(t.Context(), island))
	check(old.Giver.GiveAll(t.Context()))
	clerk := old.officer(t, "xa").get(page).sees("sổ sách chưa chuyển xong")
	p.carry()
	clerk.get(page).sees("các việc có dấu !")
	put(cash, 0)
	clerk.get(page).sees("Đã bàn giao xong", advice.VI)
}

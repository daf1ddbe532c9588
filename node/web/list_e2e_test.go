//go:build e2e

package web

import (
	"fmt"
	"testing"

	"motcua/node/testkit/chromium"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

// rowsInSight counts the rows that are wholly visible. The page itself must not scroll.
func (k *keyboard) rowsInSight() int {
	k.t.Helper()
	if k.eval(`document.documentElement.scrollHeight > innerHeight`) == "true" {
		k.t.Errorf("%s is higher than the window", k.path())
	}
	return k.EvalInt(`[...document.querySelectorAll(".work tbody tr")].filter(row => {
		const box = row.getBoundingClientRect();
		return row.contains(document.elementFromPoint(box.right - 20, box.bottom - 2));
	}).length`)
}

// clicks clicks on something that is in view.
func (k *keyboard) clicks(selector string) *keyboard {
	k.t.Helper()
	k.Await(fmt.Sprintf(inViewJS, selector))
	k.Click(chromium.CSS(selector))
	return k
}

func (k *keyboard) clicksThrough(selector string) *keyboard {
	k.t.Helper()
	return k.getsAnswer(func() { k.clicks(selector) })
}

// linkOver is the link that the mouse meets in the middle of a cell: a row's link covers the row.
func linkOver(cell string) chromium.Element {
	const link = `(r => document.elementFromPoint(r.x + r.width/2, r.y + r.height/2))(
		%s.getBoundingClientRect()).closest("a")`
	return chromium.Element{Name: "the link over " + cell, Find: fmt.Sprintf(link, chromium.CSS(cell).Find)}
}

func TestTwelveRowsAreInSightAndTenAreSignedInThreeClicks(t *testing.T) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 16)
	for i, at := range paths[:10] {
		b.get(at+"/draft").proposes("", nil, "number", fmt.Sprint(1+i, "/QĐ-UBND"))
	}
	k := p.nodes[district].keyboard(t, "huyen")
	k.Resize(1366, 680)
	for _, page := range []string{"view=todo", "view=progress&scope=all", "view=open&scope=all&ticked=all", "view=all"} {
		if n := k.open("/vi/desk/list?" + page).shot("list-rows").rowsInSight(); n < 12 {
			t.Errorf("%s shows %d rows", page, n)
		}
	}
	k.Click(linkOver(".work tbody .ref"))
	k.sees("Nguyễn Văn Hải").await(`location.pathname.includes("/dossiers/")`)

	k.open("/vi/desk/signing").clicks(".work tbody .pick").Click(linkOver(".work tbody tr:nth-child(2) .left-info"))
	k.await(`document.querySelector("#draft:not([aria-busy])")?.textContent.includes("Số: 2/QĐ-UBND")`)
	if n := k.shot("queue-chosen").eval(`document.querySelectorAll(".work :checked").length`); n != "1" {
		t.Errorf("%s ticks are left after another draft was shown", n)
	}

	if n := k.open("/vi/desk").shot("today-rows").rowsInSight(); n < 8 {
		t.Errorf("the first page shows %d rows", n)
	}
	if n := k.clicksThrough(".attention [href$=signing]").rowsInSight(); n < 10 {
		t.Errorf("the queue shows %d rows", n)
	}
	k.clicksThrough("[href$='&all']").clicks("[name=pin]").types(trustmock.PIN + "\n").sees("Đã ký 10 quyết định")
}

func TestTheResultsOfManyAreOnePDF(t *testing.T) {
	_, b, paths := newProvince(t).atDistrict(t, 3)
	const list = "/vi/desk/list?view=all&sort=code"
	b.get(list).omits("In kết quả")
	for i, at := range paths[:2] {
		b.get(at+"/draft").proposes("", nil, "number", fmt.Sprint(7+i, "/QĐ-UBND"))
	}
	b.get("/vi/desk/signing?all").fill("/signing", "pin", trustmock.PIN).sees("Đã ký 2")
	b.get(list).tickAll("print").sees("2 trong 3", "-0003", "không có kết quả").omits("-0001")
	file := b.link("?rest").printed("7/QĐ-UBND", "8/QĐ-UBND")
	printtest.Save(t, "results.pdf", file)

	b.get(paths[0]+"/undo_decision").fill("/undo_decision", "reason", "Ký nhầm").sees("đã bị thu hồi")
	b.get(list).tickAll("print").sees("1 trong 3", "-0001", "-0003")
}

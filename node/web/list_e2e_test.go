//go:build e2e

package web

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"

	"motcua/node/printout/printtest"
	"motcua/node/signer/trial"
)

// rowsInSight counts the rows that are wholly visible. The page itself must not scroll.
func (k *keyboard) rowsInSight() int {
	k.t.Helper()
	if k.eval(`document.documentElement.scrollHeight > innerHeight`) == "true" {
		k.t.Errorf("%s is higher than the window", k.path())
	}
	n, err := strconv.Atoi(k.eval(`[...document.querySelectorAll(".work tbody tr")].filter(row => {
		const box = row.getBoundingClientRect();
		return row.contains(document.elementFromPoint(box.right - 20, box.bottom - 2));
	}).length`))
	must(k.t, err)
	return n
}

// clicks presses the mouse in the middle of an element.
func (k *keyboard) clicks(selector string) *keyboard {
	k.t.Helper()
	var x, y float64
	_, err := fmt.Sscan(k.eval(fmt.Sprintf(`(b => [b.x + b.width / 2, b.y + b.height / 2].join(" "))(
		document.querySelector(%q).getBoundingClientRect())`, selector)), &x, &y)
	must(k.t, err)
	k.do(chromedp.MouseClickXY(x, y))
	return k
}

func (k *keyboard) clicksThrough(selector string) *keyboard {
	k.t.Helper()
	k.eval(`document.querySelector("main").old = true`)
	k.clicks(selector).await(answered)
	return k
}

func TestTwelveRowsAreInSightAndTenAreSignedInThreeClicks(t *testing.T) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 16)
	for i, at := range paths[:10] {
		b.get(at+"/draft").proposes("", nil, "number", fmt.Sprint(1+i, "/QĐ-UBND"))
	}
	k := p.nodes[district].keyboard(t, "huyen")
	k.do(chromedp.EmulateViewport(1366, 680))
	for _, page := range []string{"view=todo", "view=progress&scope=all", "view=open&scope=all&ticked=all", "view=all"} {
		if n := k.open("/vi/desk/list?" + page).shot("list-rows").rowsInSight(); n < 12 {
			t.Errorf("%s shows %d rows", page, n)
		}
	}
	k.clicksThrough(".work tbody .ref").sees("Nguyễn Văn Hải").await(`location.pathname.includes("/dossiers/")`)

	k.open("/vi/desk/signing").clicks(".work tbody .pick").clicks(".work tbody tr:nth-child(2) .left-info")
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
	k.clicksThrough("[href$='&all']").clicks("[name=pin]").types(trial.PIN + "\n").sees("Đã ký 10 quyết định")
}

func TestTheResultsOfManyAreOnePDF(t *testing.T) {
	_, b, paths := newProvince(t).atDistrict(t, 3)
	const list = "/vi/desk/list?view=all&sort=code"
	b.get(list).omits("In kết quả")
	for i, at := range paths[:2] {
		b.get(at+"/draft").proposes("", nil, "number", fmt.Sprint(7+i, "/QĐ-UBND"))
	}
	b.get("/vi/desk/signing?all").fill("/signing", "pin", trial.PIN).sees("Đã ký 2")
	b.get(list).tickAll("print").sees("2 trong 3", "-0003", "không có kết quả").omits("-0001")
	file := b.link("?rest").printed("7/QĐ-UBND", "8/QĐ-UBND")
	printtest.Save(t, "results.pdf", file)

	b.get(paths[0]+"/undo_decision").fill("/undo_decision", "reason", "Ký nhầm").sees("đã bị thu hồi")
	b.get(list).tickAll("print").sees("1 trong 3", "-0001", "-0003")
}

//go:build e2e

package web

import (
	"testing"

	"motcua/node/testkit/chromium"
)

func TestTheShellInABrowser(t *testing.T) {
	t.Parallel()
	p, _, _, _ := threeAccepted(t)
	k := p.nodes[commune].inChromium(t).open("/vi/desk/settings").signIn("an")

	// A scanner types wherever the focus is.
	k.press(haiCard[:1]).asks(haiCard[1:] + "\n").sees("3 hồ sơ")
	k.await(`!location.href.includes("` + haiNumber + `")`)

	k.open("/vi/desk/settings").press("/").press("van hai")
	k.await(`document.querySelectorAll("#find-found [data-url]").length == 3`)
	k.press(chromium.ArrowDown).asks("\n")
	k.await(`location.pathname.startsWith("/vi/desk/dossiers/")`)

	k.open("/vi/desk/settings").reach(".me summary").press("\n").sees("Đăng xuất").press(chromium.Escape)
	k.await(`!document.querySelector(".pop[open]") && document.activeElement.matches(".me summary")`)

	// A long choice is searched by any of its words, and Escape leaves it as it was.
	k.eval(`document.querySelector("main").insertAdjacentHTML("afterbegin", "<label>Xã <select id=long>" +
		Array.from({length: 40}, (_, i) => "<option value=" + i + ">Xã " + (i == 31 ? "Diên Điền" : "số " + i)).join("") +
		"</select></label>"), long.onchange = () => long.dataset.changed = long.value, long.focus()`)
	k.press("dien").sees("Xã Diên Điền").press("\n")
	k.await(`long.dataset.changed == 31 && document.activeElement == long`)
	k.press("so 7").press(chromium.Escape)
	k.await(`long.value == 31 && !document.querySelector(".choosing")`)

	// The largest text keeps the rail beside the page.
	k.open("/vi/desk/settings").reach("[value=largest]").asks("\n")
	k.await(`getComputedStyle(document.body).fontSize == "18px" && document.documentElement.scrollWidth <= innerWidth &&
		rail.getBoundingClientRect().right <= main.getBoundingClientRect().left`)
}

//go:build e2e

package web

import (
	"fmt"
	"strings"
	"testing"

	"motcua/node/testkit/chromium"
	"motcua/node/web/pages/counter"
	"motcua/node/web/site"
)

func TestTheLargestFormsKeepThePortalsBudget(t *testing.T) {
	p, n := officialProvince(t)
	hai := n.registered(t, "hai")
	h := n.handset(t)
	h.open("/vi/sign-in").signIn("hai")
	for _, code := range []string{allowanceCode, firstLand} {
		at := hai.opensForm(code).path
		h.open(at)
		h.meetsBar().focus("[data-list]").asks("\n").sees("Có nội dung cần sửa")
		h.meetsBar()
		hai.get(at).fill("/form", p.sampleOf(code, "")...).sees("Đã lưu").get(at)
		if size := len(site.Zipped([]byte(hai.body))); size > 14<<10 {
			t.Errorf("the form of %s has %d bytes gzipped, at most 14 KB", code, size)
		}
		h.open(at).shot("filled-" + code).open(strings.TrimSuffix(at, "form") + "check").shot("check-" + code)
	}
}

func (k *keyboard) showsControl(name string, want bool) *keyboard {
	k.t.Helper()
	k.Await(fmt.Sprintf(`Boolean(document.getElementsByName(%q)[0]?.checkVisibility()) == %t`, name, want))
	return k
}

func (k *keyboard) holds(name, want string) *keyboard {
	k.t.Helper()
	k.await(`document.getElementsByName("` + name + `")[0]?.value == "` + want + `"`)
	return k
}

func TestHidingRowsAndSearchInABrowser(t *testing.T) {
	const commune, ward = "seat.site.commune", "Phường Nha Trang, tỉnh Khánh Hòa"
	_, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen")
	k := n.inChromium(t).open("/vi/sign-in").signIn("hai.nguyen")
	for _, script := range []bool{true, false} {
		k.SetScripts(script)
		k.open(hai.opensForm(businessCode).path).showsControl("members.1.name", false)
		k.focus("[name=founder][value=family]").press(" ").showsControl("members.1.name", true)
		k.focus("[name='owner.link_down']").press(" ").showsControl("owner.residence.commune", true)
		k.focus("[name='owner.residence.abroad']").press(" ").showsControl("owner.residence.commune", false)
		if strings.Contains(k.eval("document.body.innerText"), "Chỉ khai khi") {
			t.Error("the page says what it does itself")
		}
		k.eval("window.onePage = true")
		k.focus("[name='lines.1.name']").press("Bán phở bò").focus("[name=_add][value=lines]")
		if script {
			k.press("\n")
		} else {
			k.asks("\n")
		}
		k.press("Giữ xe máy").holds("lines.2.name", "Giữ xe máy").holds("lines.1.name", "Bán phở bò")
		k.focus("[name='lines.1._drop']").press(" ").showsControl("lines.1.name", false).focus("[name='" + commune + "']")
		if script {
			k.press("loc tho nha tr").await(`document.querySelector("[role=option]")`)
			k.sees("Tên cũ", "Lộc Thọ").shot("form-search").press("\n").holds(commune, ward)
		} else {
			k.asks("loc tho nha tr\n").shot("form-pick").focus("[name='" + commune + "._picked']").press(" ")
		}
		if stayed := k.eval("window.onePage") == "true"; stayed != script {
			t.Errorf("with script %v the browser has stayed on the page: %v", script, stayed)
		}
		k.focus("[name=capital]").asks("\n").sees("Có nội dung cần sửa").holds(commune, ward)
		k.holds("lines.1.name", "Giữ xe máy").showsControl("lines.2.name", false).showsControl("members.1.name", true)
	}
	k.SetScripts(true)
	for _, code := range []string{birthCode, marriageCode, firstLand, businessCode, allowanceCode} {
		k.open(hai.opensForm(code).path).sees("Căn cứ:").shot("form-" + code)
	}
}

// The control stands at the lower edge of the window, where its suggestions would find no room.
func TestLateSuggestionsMoveNoButton(t *testing.T) {
	_, n := officialProvince(t)
	hai := n.registered(t, "hai").opensForm(businessCode)
	k, control := hai.inChromium("127.0.0.1"), "[name='seat.site.commune']"
	k.Resize(360, 640)
	release := k.open(hai.path).holdsAnswers()
	k.focus(control).Eval(`scrollBy(0, document.activeElement.getBoundingClientRect().bottom - innerHeight)`)

	staysPut := k.press("nha trang").StaysPut(chromium.CSS("main .do button"))
	release()
	k.Await(fmt.Sprintf(inViewJS, "[role=option]"))
	staysPut("when suggestions come")

	k.clicks("[role=option]").Await(`document.activeElement.value.includes("Nha Trang")`)
	staysPut("when one is taken")
}

func TestTheCounterTypesAFormByKeyboard(t *testing.T) {
	_, n := officialProvince(t)
	k := n.keyboard(t, "xa")
	for _, code := range []string{birthCode, marriageCode, firstLand, allowanceCode, businessCode} {
		k.open(counterPath).types(hoaCard + "\n0905123456\n").focus("[name=q]").types(code + "\n")
		k.reach("details:has(.q) > summary").press(" ").showsControl(counter.KeepControl, true).shot("counter-" + code)
	}
	k.reach("[name='form-seat.site.commune']").press("loc tho nha tr").await(`document.querySelector("[role=option]")`)
	k.press("\n").reach("[name='form-lines.1.name']").press("Bán phở bò\t \t5610\t\t\nGiữ xe máy")
	k.press(accept) // the first press brings the documents into sight
	k.types(accept).await(`document.querySelector("#given, .errors")`)
	for _, want := range []string{"Lê Thị Hoa", "Phường Nha Trang", `"main":true`, `{"name":"Giữ xe máy"}`} {
		if k.sees("Đã tiếp nhận"); !strings.Contains(n.answersOf(0), want) {
			t.Errorf("%s is not among %s", want, n.answersOf(0))
		}
	}
	dossier := "/vi/desk/dossiers/" + n.roots()[0].Chain.String()
	k.open(dossier).sees("2. Tên ngành: Giữ xe máy").shot("counter-dossier")
	k.open(dossier + "/ask").focus(".q-fold:has(#f-want-answers) > summary").press("\n").
		sees("Địa chỉ (Trụ sở)").shot("counter-ask")
}

//go:build e2e

package web

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"motcua/node/testkit/chromium"
	"motcua/node/web/pages/reuse"
)

// barFaults tells whether the page is wider than the window, or heavier than 50 KB with its style.
const barFaults = `(document.documentElement.scrollWidth > innerWidth ? " too wide" : "") +
	(performance.getEntries().reduce((n, e) => n + ~~e.encodedBodySize, 0) > 50e3 ? " too heavy" : "")`

// meetsBar checks the page at 320 pixels, with axe too. It leaves scripts off.
func (h *handset) meetsBar() *handset {
	h.t.Helper()
	h.Resize(320, 640)
	if faults := h.Violations() + h.Eval(barFaults); faults != "" {
		h.t.Errorf("%s: %s", h.path(), faults)
	}

	h.Resize(360, 640)
	h.SetScripts(false)
	return h
}

// becomes has another person sign in at a node, on the way to a page.
func (h *handset) becomes(login string, n *node, path string) *handset {
	h.t.Helper()
	if h.eval(`!document.querySelector("[action$=sign-out]")`) == "false" {
		h.touch("[action$=sign-out] button", "").await(`document.querySelector("[href*=sign-in]")`)
	}
	h.base = n.url
	h.open(path)
	h.writes("login", login, "password", password).asks("\n")
	return h
}

func (h *handset) ticks(values ...string) *handset {
	h.t.Helper()
	for _, v := range values {
		h.touch("main input[value='"+v+"']", " ")
	}
	return h
}

func (h *handset) attaches(requirements ...string) *handset {
	for _, id := range requirements {
		path := filepath.Join(h.t.TempDir(), id+".pdf")
		must(h.t, os.WriteFile(path, append([]byte(string(pdf)), id...), 0o600))
		h.Upload(chromium.CSS("#f-"+id), path)
	}
	return h
}

// TestForAnotherPersonInABrowser: a grandson files a pension, and at another office says nothing of it again.
func TestForAnotherPersonInABrowser(t *testing.T) {
	p := family(t)
	h := p.nodes[commune].handset(t)
	h.SetScripts(false)
	h.becomes("hai", p.nodes[commune], "/vi/procedures/"+oldAgePension+"/start").meetsBar().ticks(reuse.ForAnother)
	h.goes(sendButton).ticks("grandparent").goes(sendButton).goes(sendButton, "Nhập tên").meetsBar()
	h.writes("name", sauName, "identity", sauNumber).goes(sendButton, "Làm thay cho: "+sauName)
	h.writes("born", "02031950").ticks("female", "none", "cash").goes(sendButton, "chứng minh quan hệ")
	h.attaches("identity", "by_kinship", "by_identity").goes("[name=continue]", sauNumber, "Cháu").goes(sendButton)
	p.nodes[commune].officer(t, "xa").link("/desk/submissions/").sees("Cháu", "by_kinship.pdf").fill("/accept")
	if s := p.nodes[commune].roots()[0].Submission; s.Applicant.Identity != sauNumber ||
		s.Filer.Person.Identity != haiNumber {
		t.Errorf("filed for %+v by %+v", s.Applicant, s.Filer)
	}
	p.carry()

	h.becomes("hai", p.nodes[island], "/vi/procedures/"+disabilityCard+"/start").ticks(reuse.ForAnother)
	h.goes(sendButton, sauName).meetsBar().ticks(firstCode).goes(sendButton).goes(sendButton)
	h.sees("Điền sẵn theo hồ sơ trước").open(h.eval("location.pathname")) // the list of tasks
	h.goes("[href$=reuse]", "by_kinship.pdf", "by_identity.pdf", "Ngày sinh").meetsBar().goes(sendButton, "Đã đưa vào")
	h.goes("[href$=form]").writes("difficulties", "Đi lại khó khăn")
	h.ticks("mobility")
	h.goes(sendButton).goes("[name=continue]", "02/03/1950", "Nữ", "by_kinship.pdf")
	h.goes(sendButton).goes("[href*='/dossiers/']").unfolds("papers").sees("Từ hồ sơ " + firstCode)
	h.goes("[href$=dossiers]")
	h.goes("[href$=papers]", sauName).meetsBar().goes("[href$='" + firstCode + "']").unfolds("looks").sees("có sự đồng ý")
}

// TestACompanyWithTwoClerksInABrowser: one prepares, the other sends from another office, and the first one leaves.
func TestACompanyWithTwoClerksInABrowser(t *testing.T) {
	p := family(t)
	here, there := p.nodes[commune], p.nodes[district]
	h := here.handset(t)
	h.SetScripts(false)
	h.becomes("cty", here, "/en/dossiers").goes("[href$=mandates]")
	for _, clerk := range [][3]string{{lanName, lanNumber, "send"}, {"Nguyễn Văn Hải", haiNumber, "prepare"}} {
		h.goes("[href$=give]").writes("name", clerk[0], "identity", clerk[1]).tabTo("matter").press("Constr")
		if clerk[0] == lanName {
			h.goes(sendButton, "Choose what this person may do").meetsBar()
		}
		h.ticks(clerk[2]).goes(sendButton, "People of the organisation", clerk[0])
	}
	code := h.meetsBar().eval("document.querySelector('main .code').textContent")

	h.becomes("hai", here, "/en/mandates").goes("[href$=take]").writes("code", code).goes(sendButton, "In force")
	h.open("/en/procedures/" + housePermit + "/start")
	h.ticks(code).goes(sendButton, "For: "+firmName).ticks("class4")
	h.writes("address", "12 Trần Phú", "lot", "90", "built", "60").goes(sendButton)
	h.writes("floors", "2", "height", "8").goes(sendButton)
	h.attaches("land_papers", "drawings").goes("[name=continue]", "You may prepare it, but not send it")
	must(t, here.Filing.Pointers.Announce(t.Context()))

	h.becomes("lan", there, "/en/dossiers").goes("[href*='/for/']").meetsBar().goes(".cards a").goes(sendButton)
	h.goes("[href$=check]", firmNumber, lanName, "12 Trần Phú", "drawings.pdf").goes(sendButton, "submitted")
	filed := "/en/dossiers/" + h.eval("document.querySelector('.panel .code').textContent")
	p.carry()
	hai := here.portalOf(t, "hai").get(filed).sees(firmName, lanName, "Registered mandate")

	h.becomes("cty", p.nodes[island], filed).unfolds("papers", "looks").sees(lanName, "Nguyễn Văn Hải")
	h.open("/en/mandates")
	h.goes("[href$='"+code+"/end']").meetsBar().goes(sendButton, "The mandate is ended")
	hai.get(filed).isRefused(http.StatusNotFound)
	here.portalOf(t, "lan").get(filed).sees(firmName)
}

const disabilityCard, housePermit = "1.001699", "1.009994"

// unfolds opens folded parts of a dossier's page.
func (h *handset) unfolds(ids ...string) *handset {
	h.t.Helper()
	for _, id := range ids {
		h.touch("#"+id+" > summary", "\n")
	}
	return h
}

package simulator_test

import (
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/pdf"
)

// someElder is a living resident who is old enough for a pension, and has no account.
func (t *turn) someElder() *person {
	if t.lives.elders == nil {
		for i, name := range strings.Fields("Mai Nga Oanh Phúc Quế Sen Thu Uyên Vân Xuân") {
			a := directory.Account{
				Name: "Võ Thị " + name, Identity: fmt.Sprint("05615000020", i), Phone: fmt.Sprint("090500200", i),
			}
			t.lives.elders = append(t.lives.elders, &person{Account: a, number: uint32(i), closed: true})
		}
	}
	return pick(t, t.lives.elders, func(p *person) bool { return !p.dead })
}

// bringResidents uploads the list of the living elders. One of them may have died today.
func (t *turn) bringResidents(code directory.OfficeCode, deceased *person) {
	const address = "Thôn An Ninh, xã Diên Khánh, tỉnh Khánh Hòa"
	list := []byte("Họ và tên;Ngày sinh;CCCD;Dân tộc;Địa chỉ;Ngày mất\n")
	for _, p := range t.lives.elders {
		died := ""
		if p == deceased {
			died = i18n.VI.Day(today())
		}
		if !p.dead {
			list = fmt.Appendf(list, "%s;02/02/1950;%s;Kinh;%q;%s\n", p.Name, p.Identity, address, died)
		}
	}
	b := t.desk(code, head).get("/desk/offers/residents")
	b.send(b.form("/preview"), upload("file", "dan-cu.csv", list)).ok().fill("/preview/").ok()
}

// offersTo lists what an office has for a person.
func (t *turn) offersTo(code directory.OfficeCode, who *person) *browser {
	return t.desk(code, clerk).get("/desk/offers?q=" + url.QueryEscape(who.Name)).ok()
}

var offerAddress = regexp.MustCompile(`/desk/offers/[0-9a-f]{32}`)

// openOffer is the clerk at the offer of an elder's pension.
func (t *turn) openOffer(code directory.OfficeCode, who *person) *browser {
	t.bringResidents(code, nil)
	b := t.offersTo(code, who)
	return b.get(oneOf(t, offerAddress.FindAllString(b.body, 1)...)).ok()
}

func (b *browser) noteOnOffer(word string) {
	if !slices.Contains(b.page.Root().Addresses("button", "value", word), word) {
		b.t.pass("the offer takes no %q", word)
	}
	b.fill(b.url.Path, "_do", word).ok()
}

// answerOffer says yes with the code of a letter. The clerk who has printed it could do that too, so the desk must be
// told her name.
func (t *turn) answerOffer() {
	who, office := t.someElder(), t.someCommune()
	letter := t.openOffer(office, who).fill("/offers", "way", "letter").link("/letters/").ok().printedText()
	code := regexp.MustCompile(`[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}`).FindString(letter)
	b := t.guest(office).get("/offer").fill("/offer", "code", code, "_last", who.Identity[8:]).shows(who.Name)
	b.fill("/offer", "_do", "yes", "_phone", who.Phone, "collected_by", "self", "declaration", "true",
		"payout.way", "account", "payout.holder", "NGUOI KHAC", "payout.number", "123456789", "payout.bank", "Agribank")
	if strings.Contains(b.url.Path, "/submissions/") {
		t.fail("the code of a letter alone sends a pension to another person's account: %v", b)
	}
	b.fill("/offer", "_do", "yes", "payout.way", "cash").ok()
	d := &toldDossier{
		told: t.toldAt(office), applicant: who, keeper: office, procedure: socialPension, alias: path.Base(b.url.Path),
	}
	t.dossiers = append(t.dossiers, d)
	t.say("%s at %s", d.alias, office)
	t.desk(office, second).get("/desk/submissions/" + d.alias).shows("do " + clerk.at(office).Name)
}

// printedText is the text of the PDF that is shown.
func (b *browser) printedText() string {
	file, err := pdf.Open([]byte(b.body))
	b.t.fatal(err)
	pages, err := file.Pages()
	b.t.fatal(err)
	var all strings.Builder
	for _, page := range pages {
		letters, err := file.Letters(page)
		b.t.fatal(err)
		for _, l := range letters {
			all.WriteString(l.Text)
		}
	}
	return all.String()
}

type toldRefusal struct {
	told
	by *person
}

func (t *turn) refuseOffers() {
	who, office := t.someElder(), t.someCommune()
	t.openOffer(office, who).noteOnOffer("never")
	t.lives.refusals = append(t.lives.refusals, toldRefusal{t.toldAt(office), who})
	t.say("%s at %s", who.Name, office)
}

func (t *turn) checkRefusals() {
	for _, r := range t.lives.refusals {
		t.whereReadable(func() {
			keeper := t.readableKeeper(r.office)
			if t.mended && !r.by.dead {
				t.bringResidents(keeper, nil) // without a list nobody is due
			}
			if b := t.offersTo(keeper, r.by); len(b.page.Root().Addresses("input", "name", "tick")) > 0 {
				t.fail("%s can be sent an offer: %v", r.by.Name, b)
			}
		})
	}
}

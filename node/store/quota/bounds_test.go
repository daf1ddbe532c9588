package quota

import (
	"errors"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/base/i18n"
)

func TestEachBoundRefusesAtItsPlace(t *testing.T) {
	const mb, plenty = 1 << 20, 1 << 20
	guest := PayerOf(directory.Account{ID: directory.GuestPrefix + "a", Identity: "1", Phone: "2"}, "here")
	account := PayerOf(directory.Account{ID: "a"}, "here")
	paper := func(p Payer) need { return need{Payer: p, bytes: 10 * mb} }
	form, sent := need{Payer: guest, bytes: draftCost, text: true}, need{Payer: guest, bytes: 300 * mb, parcel: true}
	arrives := need{Person: "a", Guest: true, bytes: 10 * mb, arrives: true}
	for name, c := range map[string]struct {
		need
		usage        // in MB
		free  uint64 // in MB
		want  string
	}{
		"the person's last":        {paper(guest), usage{390, 390, 390, 390}, plenty, ""},
		"a person":                 {paper(account), usage{391, 391, 0, 391}, plenty, "all of your 400 MB"},
		"a form beyond the papers": {form, usage{400, 800, 800, 800}, plenty, ""},
		"forms without end":        {form, usage{427, 427, 427, 427}, plenty, "all of your 400 MB"},
		"an address":               {paper(guest), usage{0, 791, 791, 791}, plenty, "its 800 MB"},
		"little in a crowd":        {paper(guest), usage{30, 70, 4000, 4000}, plenty, ""},
		"a person in a crowd":      {paper(guest), usage{31, 31, 2100, 2100}, plenty, "all of your 40 MB"},
		"an address in a crowd":    {paper(guest), usage{0, 71, 2100, 2100}, plenty, "its 80 MB"},
		"all guests":               {paper(guest), usage{0, 0, 4090, 4090}, plenty, "without an account"},
		"an account beside them":   {paper(account), usage{300, 300, 4096, 4400}, plenty, ""},
		"a quarter of the disk":    {paper(account), usage{0, 0, 0, 990}, 3512, ""},
		"more than a quarter":      {paper(account), usage{0, 0, 0, 991}, 3512, "filed online"},
		"the counter's room":       {paper(account), usage{}, 1023, "disk"},
		"a form on a low disk":     {form, usage{}, 300, ""},
		"a form on a full disk":    {form, usage{}, 255, "disk"},
		"a parcel of a draft":      {sent, usage{300, 300, 3000, 3000}, plenty, ""},
		"a second parcel":          {sent, usage{600, 600, 600, 600}, plenty, "all of your 400 MB"},
		"a parcel on a low disk":   {sent, usage{}, 1300, "disk"},
		"from another portal":      {arrives, usage{0, 0, 3000, 3000}, plenty, ""},
		"the visitors' quarter":    {arrives, usage{0, 0, 3300, 3300}, plenty, "without an account"},
	} {
		u := usage{c.person * mb, c.address * mb, c.guests * mb, c.all * mb}
		err := judge(c.need, u, func(bytes uint64) bool { return c.free*mb >= bytes })
		refusal, refused := errors.AsType[*Refusal](err)
		if refused != (c.want != "") ||
			refused && (!strings.Contains(err.Error(), c.want) || strings.ContainsAny(refusal.In(i18n.VI), "⟦%")) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

func TestWhoIsOnePayer(t *testing.T) {
	guest := func(id directory.AccountID, phone string) Payer {
		return PayerOf(directory.Account{ID: directory.GuestPrefix + id, Identity: "056190000001", Phone: phone}, "a")
	}
	if guest("one", "0905000001") != guest("two", "0905000001") {
		t.Error("a new visit is a new person")
	}
	if guest("one", "0905000001").Person == guest("two", "0905000002").Person {
		t.Error("who types another's number uses up their room")
	}
	proved := directory.Account{ID: "a", Identity: "056190000001"}
	proved.Proofs.Identity = directory.ByPhone
	if PayerOf(proved, "a").Address != "" {
		t.Error("a proved account shares the bound of its address")
	}
}

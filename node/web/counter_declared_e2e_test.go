//go:build e2e

package web

import (
	"strings"
	"testing"

	"motcua/node/store"
	"motcua/node/testkit/printtest"
)

func TestAHighlandNameAndAPartialBirthFromCardToPrint(t *testing.T) {
	const name, place = "H'Ƀŏ Čơ̆ Ñê̆", "Ƀuôn Kư̆, Ea H’leo"
	p, xa := atCounter(t)
	xa.enter("identity", haiNumber+"||"+name+"|031985|Nữ|"+place+"|15042021").holds("name", name, "address", place)
	xa.enter("q", "1.001776", "look", "1").confirms().enter("form-person_born", "tháng 3 năm 1985").sees(firstCode)
	for _, link := range xa.links {
		if tab := *xa; strings.HasSuffix(link, "paper=80") {
			printtest.Says(t, []byte(tab.get(strings.TrimSuffix(link, "paper=80")).body), name, place)
		}
	}
	xa.link("/desk/dossiers/").sees(name, place, "03/1985")
	if answers := p.nodes[commune].roots()[0].Submission.Answers; !strings.Contains(string(answers), `"1985-03"`) {
		t.Errorf("stored %s", answers)
	}
	for _, typed := range []string{"h'bo co ne", "bo", name} {
		var found []store.Row
		must(t, p.nodes[commune].Store.View(func(tx *store.Tx) (err error) {
			found, _, err = tx.Rows().Found(store.Search{Name: typed}, "", 9)
			return err
		}))
		if len(found) != 1 {
			t.Errorf("%q finds %d dossiers", typed, len(found))
		}
	}
}

package server

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/catalogue/finder"
	"motcua/node/store"
	"motcua/node/web"
	"motcua/node/web/site"
)

// openWithPages opens the machine's node, and returns what reads the first page of its portal.
func (m *machine) openWithPages(readOnly bool) (home func() string) {
	n, err := Open(Config{Dir: m.dir, Conn: m.w.network.Listen(m.addr()), readOnly: readOnly})
	m.w.must(err)
	m.node = n
	t := n.replica
	pages, err := web.New(n.office, site.Node{
		Edition: t, Offices: t, Procedures: t, Finder: finder.New(t, n.log), Signer: n, Line: n, Sticks: n,
	})
	m.w.must(err)
	return func() string {
		rec := httptest.NewRecorder()
		pages.ServeHTTP(rec, httptest.NewRequest(http.MethodGet, "/en/", nil))
		return rec.Body.String()
	}
}

func TestAPausedOfficeSaysSo(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		w.standbyOf(office).kill()
		office.kill()
		office.cut(true)
		home := office.openWithPages(false)
		office.process = w.run(office.node.Run)
		office.stores("alone", false)
		if page := home(); !strings.Contains(page, "has paused") || strings.Contains(page, "still works") {
			t.Errorf("during the pause: %s", page)
		}
		office.cut(false)
		office.stores("online", true)
		if strings.Contains(home(), "has paused") {
			t.Error("the banner outlasts the pause")
		}
	})
}

func TestAFolderThatWasLeftIsReadAndNotWritten(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		office.stores("the last action", true)
		second := w.standbyOf(office)
		w.must(second.takeOver(false))
		second.arrive()
		office.awaitFarewell()
		home := office.openWithPages(true)
		office.mustHave("the last action")
		if !strings.Contains(home(), "This is a copy") {
			t.Error("the page does not say that it is a copy")
		}
		if _, err := act(office.node, "too late"); !errors.Is(err, store.ErrFenced) {
			t.Errorf("an action: %v", err)
		}
		w.must(office.node.opened.close())
		office.awaitFarewell()
	})
}

package web

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
)

func noteDamage(t *testing.T, n *node, k damage.Kind, code string) {
	t.Helper()
	must(t, n.Office.Store.Update(t.Context(), func(tx *store.Tx) error {
		return tx.NoteDamage(damage.Damage{Kind: k, Key: code, Code: code, Since: n.p.clock()})
	}))
}

func TestTheDeskTellsOfEveryDamage(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	xa := n.officer(t, "xa").link("/settings").link("/desk/data").sees(i18n.VI.T("data.whole"))
	for _, k := range damage.Kinds() {
		code := fmt.Sprintf("H32.22327-261120-%04d", uint8(k))
		noteDamage(t, n, k, code)
		what, remedy := k.Words(i18n.VI)
		xa.get("/vi/desk/list").sees(what, code).link("/desk/data").sees(what, remedy, code, "25/11/2026")
	}
	xa.get("/vi/desk/data/paper").stuck(http.StatusForbidden)
	if strings.Contains(n.browser(t).get("/vi/desk/data").text(), "261120") {
		t.Error("codes are shown to somebody who has not signed in")
	}
}

func TestAnAdminSettlesWhatWasSeen(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	n := p.nodes[commune]
	noteDamage(t, n, damage.Paper, "SEEN-1")
	noteDamage(t, n, damage.Paper, "SEEN-2")
	xa := n.officer(t, "xa").get("/vi/desk/data").link("/data/paper")
	p.later(time.Second)
	noteDamage(t, n, damage.Paper, "LATER")
	xa.fill("/data/paper", "reason", " ").stuck(http.StatusUnprocessableEntity, "tối đa 300")
	xa.fill("/data/paper", "reason", "Đã nộp lại", "code", "OTHER").stuck(http.StatusUnprocessableEntity)
	xa.fill("/data/paper", "code", "").sees("Đã nộp lại", "SEEN-1", "SEEN-2")
	noteDamage(t, n, damage.Paper, "SEEN-1") // it is found again
	if strings.Contains(xa.get("/vi/desk").sees("LATER").text(), "SEEN") {
		t.Error("settled damage still raises the alarm")
	}
}

func TestADamagedDossierIsExplained(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	xa, _ := accepted(t, p)
	n, at, code := p.nodes[commune], xa.path, string(commune)+"-261125-0001"
	f, err := os.OpenFile(filepath.Join(n.Office.Store.Dir(), "db", "000001.vlog"), os.O_WRONLY, 0)
	must(t, err)
	_, err = f.WriteAt(make([]byte, 1<<20), 20)
	must(t, err, f.Close())
	must(t, n.Office.Store.Care().Tend(t.Context())) // until then, the dossier is read from memory

	words := i18n.VI.T("problem.damaged.what")
	for _, path := range []string{at, at + "/step", "/vi/desk/slips/" + code} {
		xa.get(path).stuck(http.StatusServiceUnavailable, words)
	}
	xa.get("/vi/desk").sees(code).get("/vi/desk/list?view=all").sees(code).get("/vi/desk/outbox").sees()
	for _, portal := range []*node{n, p.nodes[island]} {
		p.carry()
		hai := portal.browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai", "password", password)
		hai.get("/vi/dossiers").sees(code).link("/dossiers/H32")
		if portal == n {
			hai.stuck(http.StatusServiceUnavailable, words)
		} else {
			hai.sees(code) // as the directory knows it
		}
	}
	if len(n.Office.Store.Care().TakeSuspects()) == 0 {
		t.Error("the damage is reported to nobody")
	}
}

func TestThePageOfALossTellsWhatComesBack(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	xa := n.officer(t, "xa")
	if strings.Contains(xa.get("/en/desk/data").text(), "Legal holds") {
		t.Error("the page tells of a loss before there is one")
	}
	must(t, n.Office.Store.Update(t.Context(), func(tx *store.Tx) error { return ledger.SetRestored(tx, p.clock()) }))
	must(t, n.Office.Auditor.Deposits.Sync(t.Context()))
	xa.get("/en/desk/data").sees("Legal holds", "Recalled results", "Recovered", "Check these settings.")
	rest := xa.get("/en/desk/data").text()
	for _, next := range []string{
		"What does not come back", "Dossiers.", "Fees taken.", "Other records and settings", "Check these settings.",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, next); !found {
			t.Fatalf("%q is missing, or comes too early", next)
		}
	}
}

func TestTheDeskTellsHowFarARestoreReaches(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	xa := n.officer(t, "xa")

	until := p.clock().AddDate(0, 0, -10)
	restore := func(at time.Time) {
		must(t, n.Office.Store.Update(t.Context(), func(tx *store.Tx) error {
			if err := ledger.SetRestored(tx, at); err != nil {
				return err
			}
			return ledger.SetRestorePoint(tx, ledger.RestorePoint{Until: until, At: at})
		}))
	}
	reach := "tính đến " + i18n.VI.Time(until)

	restore(p.clock().AddDate(0, 0, -8))
	if strings.Contains(xa.get("/vi/desk/list").text(), reach) {
		t.Error("the alarm stays for more than a week")
	}
	xa.get("/vi/desk/data").sees(reach)

	restore(p.clock())
	xa.get("/vi/desk/list").sees(reach, "nhập lại").link("/desk/data").sees(reach)
}

//go:build e2e

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/commands"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
)

// terminal runs commands with one folder: a server's, or that on a steward's machine.
type terminal struct {
	t        *testing.T
	dir, key string
}

func (m terminal) says(code int, want, line string) string {
	m.t.Helper()
	got, out, errs := typed(m.t, append(strings.Fields(line), "--data", m.dir)...)
	if got != code || !strings.Contains(out+errs, want) {
		m.t.Fatalf("motcua %s: exit %d, want %d and %q:\n%s%s", line, got, code, want, out, errs)
	}
	return out
}

func lastWord(s string) string { words := strings.Fields(s); return words[len(words)-1] }

func (m terminal) proposes(line string) (id string) {
	m.t.Helper()
	want := "not in force yet"
	if c, _ := commands.Table().Find(strings.Fields(line)); c.Lang() == "vi" {
		want = "chưa có hiệu lực"
	}
	return lastWord(m.says(0, want, line))
}

func newTerminal(t *testing.T) terminal {
	m := terminal{t: t, dir: t.TempDir()}
	m.key = strings.Fields(m.says(0, "", "engineer init"))[0]
	return m
}

func (m terminal) appoints(login, roles string) terminal {
	m.says(0, "", "account add --office H32.01 --role "+roles+" --name "+strings.ToUpper(login)+" "+login)
	own := newTerminal(m.t)
	own.says(0, "knows this machine", "engineer join "+lastWord(m.says(0, "", "engineer admit "+login+" "+own.key)))
	return own
}

// comingDay is a weekday of June, which has no holidays, in the next year.
func comingDay() directory.Date {
	d := time.Date(time.Now().Year()+1, 6, 10, 12, 0, 0, 0, directory.Zone)
	return directory.DateOf(d).AddDays(int(time.Wednesday - d.Weekday()))
}

func TestStewardsWorkFromTheirOwnMachines(t *testing.T) {
	t.Parallel()
	p := newProvinceIT(t)
	p.installThree()
	root := terminal{t: t, dir: p.data("dir-2")}
	const three = "editor,registrar,calendar"
	hoa, nam, bao := root.appoints("hoa", three), root.appoints("nam", three), root.appoints("bao", "operator")
	twoPublishACatalogue(root, hoa, nam, bao)
	twoReform(root, hoa, nam, bao)
	twoChangeOfficesAndCalendar(hoa, nam)
	anOperatorIsBounded(hoa, bao)
	twoTakeCorrections(root, hoa, nam)
	twoAppointASignatory(root, bao)

	id := hoa.proposes("catalogue withdraw --yes --decision QĐ-9 1.001193")
	root.says(0, "", "account ungrant --office H32.01 --role editor hoa")
	nam.says(1, "does not have the role any more", "proposal approve --yes "+id)
	nam.says(1, "role operator", "engineer revoke "+hoa.key)
	bao.says(0, "Revoked", "engineer revoke "+hoa.key)
	hoa.says(1, "revoked", "proposal list")
	root.says(1, "revoked", "engineer admit hoa "+hoa.key)
	root.says(0, "", "account disable --reason left nam")
	nam.says(1, "admitted again", "proposal list")
	servers, err := os.ReadFile(filepath.Join(bao.dir, "servers"))
	noError(t, err)
	newTerminal(t).says(1, "not admitted", "engineer join "+string(servers))

	p.kill("dir-1")
	p.kill("dir-3")
	bao.says(0, "As dir-2 sees it", "province status") // without a majority too
}

func twoPublishACatalogue(root, hoa, nam, bao terminal) {
	t := root.t
	file := filepath.Join(t.TempDir(), "c.json")
	hoa.says(0, "", "catalogue export --out "+file)
	edit(t, file, func(c *catalogue.Catalogue) {
		first := c.Entries[0]
		c.Entries = c.Entries[1:] // withdrawn
		for i := range 100 {      // several parts
			first.Code = fmt.Sprintf("9.%06d", i+1)
			c.Entries = append(c.Entries, first)
		}
	})
	publish, before := "catalogue publish --yes --whole --author Nobody --decision QĐ-7 "+file, publishedCatalogue(t,
		root.dir)
	bao.says(1, "role editor", publish)
	id, twin := hoa.proposes(publish), hoa.proposes(publish)
	hoa.says(1, "a second person must", "proposal approve --yes "+id)
	bao.says(1, "role editor", "proposal approve --yes "+id)
	root.says(1, "role of the province", "proposal approve --yes "+id)
	hoa.says(1, "on a server itself", "catalogue publish")
	if len(publishedCatalogue(t, root.dir).Procedures) != len(before.Procedures) {
		t.Fatal("published by one person")
	}
	var shown struct{ Proposal admin.Case }
	noError(t, json.Unmarshal([]byte(nam.says(0, "", "proposal show --json "+id)), &shown))
	for range 2 {
		nam.says(0, "by NAM (laptop)", "proposal approve --yes "+id)
	}
	after := publishedCatalogue(t, root.dir)
	if shown.Proposal.Parts < 3 || len(after.Procedures) != len(before.Procedures)+100 || len(after.Withdrawn) != 1 {
		t.Errorf("%d parts, %d procedures, %v", shown.Proposal.Parts, len(after.Procedures), after.Withdrawn)
	}
	if out := root.says(0, "", "catalogue history"); strings.Count(out, "HOA + NAM: QĐ-7") != 2 {
		t.Errorf("want one publication and one withdrawal by both:\n%s", out)
	}
	nam.says(1, "another version since", "proposal approve --yes "+twin)
	nam.says(0, "returned", "proposal return --reason twice "+twin)
	nam.says(1, "returned already", "proposal approve --yes "+twin)
	nam.says(1, "published already", "proposal return --reason late "+id)
}

func twoChangeOfficesAndCalendar(hoa, nam terminal) {
	on := " --decision QĐ-8 --on " + string(comingDay())
	hoa.says(1, "--anyway", "office rename --name Khác --decision QĐ-8 --on 01/01/2024 H32.22693")
	nam.says(0, `is named "Khác"`, "proposal approve --yes "+hoa.proposes("office rename --name Khác H32.22693"+on))
	nam.says(0, "Khác", "office show H32.22693")
	file := " --file " + filepath.Join(hoa.t.TempDir(), "calendar.json")
	hoa.says(0, "", "calendar add-year --decision QĐ-8 --year "+string(comingDay()[:4])+file)
	hoa.says(0, "", "calendar holiday --name Festival"+on+file)
	hoa.says(0, "becomes off", "calendar preview"+file)
	nam.says(0, "Festival", "proposal approve --yes "+hoa.proposes("calendar publish --decision QĐ-8"+file))
	nam.says(0, "Festival", "calendar show")
}

func anOperatorIsBounded(hoa, bao terminal) {
	hoa.says(1, "role operator", "province status")
	hoa.says(1, "role operator", "office token H32.22693")
	bao.says(0, "motcua1.", "office token H32.22693")
	bao.says(0, "", "account add --office H32.22693 --role desk --name Lan lan")
	bao.says(0, "H32.01 bao", "account history lan")
	hoa.says(0, "by BAO (laptop): issue token H32.22693", "province history")
	for _, line := range []string{
		"account add --office H32.01 --role editor --name Mai mai", "account grant --office H32.01 --role editor bao",
		"account reset hoa", "office token H32.01", "directory leave dir-3", "engineer admit hoa " + bao.key,
	} {
		bao.says(1, "on a server itself", line)
	}
}

func twoAppointASignatory(root, bao terminal) {
	const add = "account add --office H32.02 --role signatory --name Vinh "
	bao.says(0, "second operator", add+"vinh.ky")
	root.says(1, "", "account show vinh.ky")

	approve := "proposal approve --yes " + strings.Fields(bao.says(0, "vinh.ky", "proposal list"))[0]
	bao.says(1, "a second person", approve)
	root.appoints("tam", "operator").says(0, "signatory at H32.02", approve)
	root.says(0, "signatory", "account show vinh.ky")
	root.says(0, "BAO + TAM", "province history")

	root.says(0, "", add+"lan.ky")
	root.says(0, "signatory", "account show lan.ky")
}

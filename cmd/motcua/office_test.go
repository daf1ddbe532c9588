package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/directorycmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/doctor/findings"
	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	editions "motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/directory/server"
)

// startDirectory founds a province of one server, with the published tables of Khánh Hòa, and returns its data folder.
func startDirectory(t *testing.T) (dir string, g directory.Genesis) {
	t.Helper()
	return startDirectoryWith(t, builtin.Tables())
}

// startDirectoryWith is startDirectory for a province with other tables.
func startDirectoryWith(t *testing.T, tables server.Publication) (dir string, g directory.Genesis) {
	t.Helper()
	dir = shortTemp(t)
	genesis := filepath.Join(t.TempDir(), "genesis")
	must := func(line ...string) {
		t.Helper()
		if code, _, errs := typed(t, line...); code != 0 {
			t.Fatalf("motcua %s: %s", strings.Join(line, " "), errs)
		}
	}
	must("directory", "init", "--data", dir, "--name", "dir-1", "--addr", "127.0.0.1:9")
	must("directory", "found", "--out", genesis, "--province", "Khánh Hòa", "--prefix", "H32",
		filepath.Join(dir, "dir-1.card"))
	s, err := directorycmd.Open(cli.Stdio{
		In: strings.NewReader(""), Out: io.Discard, Err: io.Discard,
	}, server.Config{Dir: dir},
		"127.0.0.1:0", genesis, false)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	d := serving.WithDoctor(s, findings.At(findings.Directory, dir), slog.New(slog.DiscardHandler))
	d.Watcher.ProvinceMail = s.Mail
	go func() {
		done <- serving.Serve(ctx, cli.Stdio{
			In: strings.NewReader(""), Out: io.Discard, Err: io.Discard,
		}, dir, d, false, "", system.ReleaseIdleMemory)
	}()
	t.Cleanup(func() {
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	<-s.Ready()
	for i := range tables.Offices { // a province that has entered its contacts
		tables.Offices[i].Phone, tables.Offices[i].Address.VI = "0258 000 0000", "Trụ sở"
	}
	if err := ask(t, dir).Post(t.Context(), "/publish", tables, nil); err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(genesis)
	if err == nil {
		g, err = directory.ReadGenesis(b)
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir, g
}

func ask(t *testing.T, dir string) *adminsocket.Client {
	t.Helper()
	tool, err := adminsocket.NewClient(dir)
	if err != nil {
		t.Fatal(err)
	}
	return tool
}

type unit struct {
	Code, Level string
	FullName    string `json:"full_name"`
}

// twoTiers is what a province turns into: its new units, and where each old one goes.
type twoTiers struct {
	Units []unit
	Map   []struct {
		Old string   `json:"old_code"`
		New []string `json:"new_codes"`
	} `json:"map_2019_to_2025"`
}

// readReform reads the reform of 1 July 2025 (Resolutions 202/2025/QH15 and 1667/NQ-UBTVQH15), or a part of it.
func readReform(t *testing.T, path string) (r twoTiers) {
	t.Helper()
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, &r)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const reformDay, dayBefore = directory.Date("2027-07-01"), directory.Date("2027-06-30")

// reforming is a province being turned from three levels into two, by the commands alone.
type reforming struct {
	t   *testing.T
	dir string
}

func (r *reforming) change(words ...string) (string, error) {
	r.t.Helper()
	line := append(strings.Fields(words[0]), "--data", r.dir, "--on", "01/07/2027", "--decision", "NQ 1667/NQ-UBTVQH15")
	code, out, errs := typed(r.t, append(line, words[1:]...)...)
	if code != 0 {
		return out, cli.Usagef("%s", errs)
	}
	return out, nil
}

func (r *reforming) fine(words ...string) string {
	r.t.Helper()
	out, err := r.change(words...)
	if err != nil {
		r.t.Fatalf("%s: %v\n%s", strings.Join(words, " "), err, out)
	}
	return out
}

func (r *reforming) chart() map[directory.OfficeCode]directory.Office {
	r.t.Helper()
	var c server.Chart
	if err := ask(r.t, r.dir).Get(r.t.Context(), "/offices", &c); err != nil {
		r.t.Fatal(err)
	}
	out := map[directory.OfficeCode]directory.Office{}
	for _, o := range c.Offices {
		out[o.Code] = o
	}
	return out
}

// goesOn tells whether an old unit's code is that of a new one: its office goes on.
func (p twoTiers) goesOn(code string) bool {
	return slices.ContainsFunc(p.Units, func(u unit) bool { return u.Code == code })
}

// heirs are the offices that take over an old unit.
func (p twoTiers) heirs(i int) (out []directory.OfficeCode) {
	for _, code := range p.Map[i].New {
		out = append(out, directory.OfficeCode("H32."+code))
	}
	slices.Sort(out)
	return out
}

// communes gives every new unit its office: one of its predecessors goes on under another name, or a new one opens.
func (r *reforming) communes(plan twoTiers) {
	old := r.chart()
	for _, u := range plan.Units {
		if u.Level != "xa" {
			continue
		}
		code := directory.OfficeCode("H32." + u.Code)
		named := []string{"--anyway", "--name", "Ủy ban nhân dân " + u.FullName, "--place", u.FullName, "--parent", "H32"}
		if _, there := old[code]; !there {
			r.fine(append([]string{"office open", string(code), "--level", "commune", "--unit", u.Code}, named...)...)
			continue
		}
		var from []string
		for _, m := range plan.Map {
			if slices.Contains(m.New, u.Code) && !plan.goesOn(m.Old) {
				from = append(from, "H32."+m.Old)
			}
		}
		if len(from) > 0 {
			r.fine(append(append([]string{"office merge", "--into", string(code)}, named...), from...)...)
			continue
		}
		r.fine(append([]string{"office rename", string(code)}, named[:5]...)...)
		r.fine("office move", string(code), "--parent", "H32", "--anyway")
	}
}

// refuses is what the commands do not do, or not without being told to.
func (r *reforming) refuses() {
	out, err := r.change("office close", "--successor", "H32", "H32.568")
	if err == nil || !strings.Contains(err.Error(), "is under H32.568, which is not open on 2027-07-01") {
		r.t.Errorf("a district closes above its communes: %v\n%s", err, out)
	}
	out, err = r.change("office move", "--parent", "H32", "H32.22333")
	if err == nil || !strings.Contains(err.Error(), "--anyway") ||
		!strings.Contains(out, "dossiers could not be accepted") {
		r.t.Errorf("a commune leaves the district that procedures need, unasked: %v\n%s", err, out)
	}
	if out, err = r.change("office level close", "district"); err == nil ||
		!strings.Contains(err.Error(), "which is not there on 2027-07-01") {
		r.t.Errorf("a level closes while it has offices: %v\n%s", err, out)
	}
	out, err = r.change("office open", "--name", "x", "--level", "commune", "--parent", "H32", "--unit",
		"22333", "H32.99999")
	if err == nil || !strings.Contains(err.Error(), "would both have the unit 22333") {
		r.t.Errorf("two offices have one unit: %v\n%s", err, out)
	}
	if out, err = r.change("office move", "--parent", "H32.22333", "H32.568"); err == nil ||
		!strings.Contains(err.Error(), "is above itself") {
		r.t.Errorf("a district is put under its own commune: %v\n%s", err, out)
	}
}

// districts closes the level that is no more: its offices first.
func (r *reforming) districts() {
	closing := []string{"office close", "--successor", "H32", "--anyway"}
	for _, o := range r.chart() {
		if o.Level == "district" {
			closing = append(closing, string(o.Code))
		}
	}
	before := r.chart()
	if out := r.fine(append(closing, "--dry-run")...); !strings.Contains(out, "Nothing was changed") ||
		!reflect.DeepEqual(before, r.chart()) {
		r.t.Errorf("a preview changes something or does not say so:\n%s", out)
	}
	r.fine(closing...)
	out, err := r.change("office level close", "district")
	if err == nil || !strings.Contains(out, "in charge: names the level district, which is no more") {
		r.t.Errorf("a level closes that procedures name, unasked: %v\n%s", err, out)
	}
	r.fine("office level close", "district", "--anyway")
}

// copied is a node's copy of the tables, by the newest edition once it has the district's end.
func (r *reforming) copied(g directory.Genesis) *replica.Replica {
	r.t.Helper()
	c, err := replica.Open(r.t.TempDir(), g)
	if err != nil {
		r.t.Fatal(err)
	}
	for tries := 0; len(c.Levels(reformDay)) == len(c.Levels(dayBefore)) && tries < 600; tries++ {
		<-time.After(50 * time.Millisecond) // for an edition to be cut and signed
		b, _, err := ask(r.t, r.dir).Stream(r.t.Context(), "GET", "/edition", "", nil)
		if err != nil {
			continue
		}
		edition, err := io.ReadAll(b)
		b.Close()
		if err != nil {
			r.t.Fatal(err)
		}
		if err := c.Install(edition); err != nil && !errors.Is(err, editions.ErrOld) {
			r.t.Fatal(err)
		}
	}
	return c
}

func TestThreeLevelsBecomeTwo(t *testing.T) {
	becomeTwo(t, readReform(t, "testdata/reform.json"), false)
}

func becomeTwo(t *testing.T, plan twoTiers, whole bool) {
	dir, g := startDirectory(t)
	r := &reforming{t, dir}
	r.refuses()
	r.communes(plan)
	if whole { // a part of it leaves communes below districts
		r.districts()
	} else {
		r.fine("office level add", "special", "--name", "Đặc khu", "--rank", "1")
	}
	checkReform(t, plan, g, r, whole)
	for line, wants := range map[string][]string{
		"office show --data " + dir + " H32.22333": {
			"Ủy ban nhân dân phường Vĩnh Phước", "Phường Bắc Nha Trang", "NQ 1667/NQ-UBTVQH15", "took over", "until 30/06/2027",
		},
		"office show --data " + dir + " H32.22327":             {"taken over by  H32.22333"},
		"office list --data " + dir + " --on 30/06/2027":       {"H32.22327  Ủy ban nhân dân phường Vĩnh Hòa"},
		"office list --data " + dir + " --on 2027-07-01 --all": {"H32.22327  Ủy ban nhân dân phường Vĩnh Hòa"},
		"office level list --data " + dir:                      {"district"},
	} {
		code, out, errs := typed(t, strings.Fields(line)...)
		for _, want := range wants {
			if code != 0 || !strings.Contains(out, want) {
				t.Errorf("motcua %s does not say %q: %s%s", line, want, out, errs)
			}
		}
	}
	if _, out, _ := typed(t, "office", "list", "--data", dir, "--on", "2027-07-01"); strings.Contains(out, "H32.22327 ") {
		t.Error("a closed office is listed on the day")
	}
}

func checkReform(t *testing.T, plan twoTiers, g directory.Genesis, r *reforming, whole bool) {
	all := r.chart()
	find := func(c directory.OfficeCode) (directory.Office, bool) { o, ok := all[c]; return o, ok }
	if whole {
		c := r.copied(g)
		find = c.Office
		if n := len(c.Offices(dayBefore)); n != 172 {
			t.Errorf("%d offices the day before, want 172", n)
		}
		if n := len(c.Offices(reformDay)); n != 172-9-140+65 {
			t.Errorf("%d offices on the day, want 88", n)
		}
		if old := c.Formerly("H32.22333"); len(old) != 5 {
			t.Errorf("Bắc Nha Trang was %d offices besides, want 5", len(old))
		}
	}
	for i, m := range plan.Map {
		code := directory.OfficeCode("H32." + m.Old)
		up, ok := directory.Ancestor(code, "district", dayBefore, find)
		if !ok || up != all[code].ParentOn(dayBefore) {
			t.Errorf("%s: the day before, its district is %q, %v", code, up, ok)
		}
		now := directory.Standing(code, reformDay, find)
		slices.Sort(now)
		if want := plan.heirs(i); !plan.goesOn(m.Old) && !slices.Equal(now, want) {
			t.Errorf("%s is taken over by %v, want %v", code, now, want)
		}
		for _, heir := range now {
			if _, ok := directory.Ancestor(heir, "district", reformDay, find); ok {
				t.Errorf("%s still has a district", heir)
			}
			if up, ok := directory.Ancestor(heir, "province", reformDay, find); !ok || up != "H32" {
				t.Errorf("%s is under %q, want H32", heir, up)
			}
		}
	}
	o := all["H32.22333"]
	if was, is := o.NameOn(dayBefore).VI, o.NameOn(reformDay).VI; was != "Ủy ban nhân dân phường Vĩnh Phước" ||
		is != "Ủy ban nhân dân Phường Bắc Nha Trang" || o.PlaceOn(reformDay).VI != "Phường Bắc Nha Trang" {
		t.Errorf("H32.22333 was %q and is %q", was, is)
	}
}

// TestALevelIsNamedAsPeopleSayIt, and one that is not there is no empty list.
func TestALevelIsNamedAsPeopleSayIt(t *testing.T) {
	all := khanhhoa.Levels()
	for _, said := range []string{"commune", "Cấp xã", "xã", "XA"} {
		if id, err := provincecmd.LevelNamed(all, said); id != "commune" || err != nil {
			t.Errorf("%s is %q, %v", said, id, err)
		}
	}
	if _, err := provincecmd.LevelNamed(all, "thôn"); err == nil || !strings.Contains(err.Error(), "commune") {
		t.Errorf("got %v", err)
	}
}

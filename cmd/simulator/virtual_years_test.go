//go:build e2e && long

package simulator_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/escrow"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/badgerfiles/badgertest"
)

const (
	firstYear, lastYear = 2027, 2036
	keptYears           = 2 // so the dossiers of the first year end in the fourth
	perYear             = 3 // and one submission that is withdrawn
	scanSize            = 1 << 20
)

// neighbours are the commune, the portal of its applicants, and the office that it asks and that guards both.
var neighbours = []directory.OfficeCode{dienAn, suoiHiep, dienKhanh}

// marked is a dossier with a word of its own in its form, its paper and the paper's name.
type marked struct {
	mark  string
	year  int
	chain digest.Digest
	code  string // "" for a withdrawn submission
	paper digest.Digest
	held  bool // by a court's order
}

// decade is ten years of a commune. Its machines run on three days a year: in March it works and approves a list,
// in April the list is carried out, and in May the last copies go. They do that by their own jobs.
type decade struct {
	*world
	year    int
	shares  []escrow.Share
	admin   directory.Account
	all     []*marked
	list    string
	figures map[int]string // of each year, as they were when it had ended
	disk    map[int]int64
}

// TestTenYearsOfACommune: with cut lines, kills, an old disk and a restore in between, no word and no paper of a
// destroyed dossier is left in any store or backup; all others are whole; figures stay; and the disks level off.
func TestTenYearsOfACommune(t *testing.T) {
	inWorld(t, "2026-11-24", func(w *world) {
		w.found()
		d := beginDecade(w)
		aprils := map[int]func(){
			2030: d.portalIsCutOff, 2031: d.powerFails, 2033: d.theOfficeBurns,
		}
		for d.year = firstYear; d.year <= lastYear; d.year++ {
			d.day("03-02", d.march)
			if d.year == 2030 {
				d.day("04-04", d.askedOfficeIsCutOff)
			}
			settled := "04-06"
			if d.year == 2032 {
				d.day(settled, d.anOldDiskComesBack)
				settled = "04-07"
			}
			d.day(settled, func() {
				if happens := aprils[d.year]; happens != nil {
					happens()
				}
				d.settle()
			})
			d.day("05-08", func() { time.Sleep(2 * time.Minute) }) // the targets delete what was dropped
			d.disk[d.year] = d.searchDisks()
			t.Logf("%d: %d dossiers were handed in, the disks hold %d KB", d.year, len(d.all), d.disk[d.year]>>10)
		}
		d.year = lastYear
		d.day("12-01", func() { d.othersAreWhole(); d.searchBackups() })
		early, late := (d.disk[2029]-d.disk[2027])/2, (d.disk[2036]-d.disk[2034])/2
		if t.Logf("the disks grow by %d KB a year at first, by %d KB at last", early>>10, late>>10); late > early/10 {
			t.Error("they do not level off")
		}
	})
}

func beginDecade(w *world) *decade {
	d := &decade{world: w, shares: w.ceremony(), figures: map[int]string{}, disk: map[int]int64{}}
	body, err := json.Marshal(map[string]any{"classes": []map[string]any{{
		"id": "all", "name": directory.Text{VI: "Hồ sơ"}, "years": keptYears, "basis": "12/QĐ-UBND",
		"procedures": []string{funeral}, "books": []string{"refused", "notices", "looks", "journals"},
	}}})
	w.fatal(err)
	annex := directory.Annex{Name: "retention", From: "2027-01-01", Body: body}
	askAdmin[server.Published](w, "dir-1", "/publish", server.Publication{Annexes: []directory.Annex{annex}})
	a := directory.Account{
		ID: "admin-dien-an", Login: "qt.dien-an", Kind: directory.Staff, Name: "Quản trị",
		Grants: []directory.Grant{{Office: dienAn, Role: directory.Admin}},
	}
	d.admin = askAdmin[directory.Account](w, "dir-1", "/account", server.AccountRequest{Account: a, Verifier: "none"})
	w.fatal(w.rest(time.Hour))
	w.end()
	return d
}

// day switches the directory and the neighbours on in the morning of a day, and off when the work is done.
func (d *decade) day(date string, work func()) {
	time.Sleep(time.Until(directory.Date(fmt.Sprint(d.year, "-", date)).Time().Add(firstHour * time.Hour)))
	for _, name := range servers {
		d.heal(name)
		d.start(d.machines[name])
	}
	for _, name := range servers {
		d.ready(name)
	}
	for _, code := range neighbours {
		d.heal(string(code))
		d.start(d.machines[string(code)])
	}
	d.until("the clocks are trusted", func(o *office.Office) error { return o.Clock.Ready() }, neighbours...)
	work()
	d.end()
}

func (d *decade) until(what string, holds func(*office.Office) error, at ...directory.OfficeCode) {
	d.t.Helper()
	for _, code := range at {
		var err error
		for begin := time.Now(); time.Since(begin) < 3*time.Hour; time.Sleep(10 * time.Second) {
			if err = holds(d.node(code)); err == nil {
				break
			}
		}
		if err != nil {
			d.t.Fatalf("%d, at %s: %s: %v", d.year, code, what, err)
		}
	}
}

func (d *decade) march() {
	ctx, o := d.t.Context(), d.node(dienAn)
	for i := range perYear + 1 {
		d.handIn(i)
	}
	d.fatal(d.rest(time.Hour))
	d.figures[d.year-1] = d.figuresOf(d.year - 1)
	switch first := d.all[0]; d.year {
	case firstYear:
		fate, _, err := o.Disposal.FateOf(first.chain)
		fate.Order.Reference, fate.Order.Codes, first.held = "5/QĐ-TA", []string{first.code}, true
		d.fatal(errors.Join(err, o.Disposal.Hold(ctx, d.admin, fate.Order, "the court")))
	case 2034:
		orders, err := o.Disposal.Orders(d.admin)
		d.fatal(err)
		d.fatal(o.Disposal.Lift(ctx, d.staff[dienAn], orders[0].ID, "9/QĐ-TA"))
		first.held = false
	}
	d.list = ""
	status, err := o.Disposal.Status(ctx)
	d.fatal(err)
	var due []string
	for _, g := range status.Due {
		if g.Free > 0 {
			due = append(due, g.Name())
		}
	}
	if len(due) > 0 {
		d.list, err = o.Disposal.Propose(ctx, d.admin, due, "")
		d.fatal(err)
		d.fatal(o.Disposal.Approve(ctx, d.admin, d.list, ""))
		d.fatal(o.Disposal.Approve(ctx, d.staff[dienAn], d.list, fmt.Sprint(d.year, "/QĐ")))
	}
	d.touch(dienAn)
	d.streamed(dienAn)
}

// handIn plays one dossier from the portal through the office that is asked. The year's last is withdrawn at once.
func (d *decade) handIn(i int) {
	ctx, portal := d.t.Context(), d.node(suoiHiep)
	m := &marked{mark: fmt.Sprintf("Dauvet%c%cx", 'a'+d.year-firstYear, 'a'+i), year: d.year}
	c, _ := d.citizen(0, suoiHiep)
	id, err := portal.Drafts.Start(ctx, c, funeral, dienAn)
	d.fatal(err)
	answers := maps.Clone(answersTo[funeral])
	answers.Set("deceased_name", "Trần "+m.mark)
	_, err = portal.Drafts.SaveAnswers(ctx, c, id, answers)
	d.fatal(err)
	scan := make([]byte, scanSize)
	rand.NewChaCha8(digest.Of([]byte(m.mark))).Read(scan)
	u := blob.Upload{Name: m.mark + ".pdf", Body: bytes.NewReader(append(paper(m.mark), scan...))}
	d.fatal(portal.Drafts.Attach(ctx, c, id, paperFor[funeral], u))
	a := &application{}
	a.alias, err = portal.Drafts.Submit(ctx, c, id, "vi")
	d.fatal(err)
	d.until("it arrives", func(o *office.Office) error {
		line, err := d.lineOf(a, dienAn)
		m.chain = line.Chain
		return err
	}, dienAn)
	v, err := portal.Portal.MyDossier(ctx, c, a.alias)
	d.fatal(err)
	m.paper = v.Papers[0].Blob
	if i == perYear {
		d.fatal(portal.Drafts.Withdraw(ctx, c, a.alias, "Vì "+m.mark, a.alias))
	} else {
		d.process(a, dienAn, action.Accepted, action.StepDone, action.Requested)
		d.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		d.process(a, dienAn, action.Returned)
	}
	m.code, d.all = a.code, append(d.all, m)
}

// gone tells whether a dossier must be destroyed by this year's April.
func (d *decade) gone(m *marked) bool { return m.year+keptYears < d.year && !m.held }

func (d *decade) figuresOf(year int) string {
	q := statistics.Query{From: directory.Date(fmt.Sprint(year, "-01-01")),
		To: directory.Date(fmt.Sprint(year, "-12-31"))}
	table, err := d.node(dienAn).Figures.Count(d.staff[dienAn], q)
	d.fatal(err)
	return fmt.Sprintf("%+v, median %v", table.Total, table.Median)
}

// buried tells whether an office has buried all that must be gone.
func (d *decade) buried(o *office.Office) error {
	return o.Store.View(func(t *store.Tx) error {
		for _, m := range d.all {
			if row, _ := t.Rows().Get(m.chain); d.gone(m) && !row.Chain.IsZero() && row.Grave == nil {
				return fmt.Errorf("%s is there", m.mark)
			}
		}
		return nil
	})
}

// askedOfficeIsCutOff: the list waits for it, since it may have a hold. This takes a day of its own, because the rest
// of the list is destroyed, and a database is rewritten only once a day.
func (d *decade) askedOfficeIsCutOff() {
	d.cut(string(dienKhanh))
	time.Sleep(30 * time.Minute) // the portal must also hear of that rest today
	if d.buried(d.node(dienAn)) == nil {
		d.t.Fatal("the list is carried out before the asked office has told its holds")
	}
}

func (d *decade) portalIsCutOff() {
	d.cut(string(suoiHiep))
	d.until("the list is carried out", d.buried, dienAn)
	if time.Sleep(15 * time.Minute); d.buried(d.node(suoiHiep)) == nil {
		d.t.Fatal("the portal has heard with its line cut")
	}
	d.heal(string(suoiHiep))
}

// powerFails at each machine once it has buried the dossiers, and before it has rewritten its database.
func (d *decade) powerFails() {
	for _, code := range neighbours {
		d.until("the list is carried out", d.buried, code)
		d.powerCut(string(code))
		d.start(d.machines[string(code)])
	}
	d.powerCut("dir-2")
	d.start(d.machines["dir-2"])
}

// anOldDiskComesBack takes a day of its own. The disk may be rewritten for the certificate before its later backup
// brings further deletions, and a database is rewritten only once a day.
func (d *decade) anOldDiskComesBack() {
	m, old := d.machines[string(dienAn)], filepath.Join(d.t.TempDir(), "node")
	d.off(m)
	d.fatal(replicationtest.Freeze(m.dir, old))
	d.start(m)
	d.settle()
	d.off(m)
	d.fatal(os.RemoveAll(m.dir))
	m.dir = old
	if d.startOffline(m); d.buried(d.node(dienAn)) == nil {
		d.t.Fatal("the old disk knows what came later")
	}
	d.until("the certificate is obeyed", d.buried, dienAn)
	time.Sleep(time.Hour)
}

// theOfficeBurns when its certificate is filed, and comes back as it was in March.
func (d *decade) theOfficeBurns() {
	before := time.Now()
	d.until("the list is carried out", func(o *office.Office) error {
		if s, err := o.Eraser.Standing(); err != nil || s.Unpublished > 0 {
			return fmt.Errorf("%+v: %w", s, err)
		}
		return d.buried(o)
	}, dienAn)
	d.burn(dienAn)
	if d.restoreTo(before, dienAn, d.shares); d.buried(d.node(dienAn)) == nil {
		d.t.Fatal("the backup knows what came later")
	}
}

// settle waits for the jobs of destruction. An older backup that may hold lost work is given up, as doctor asks.
func (d *decade) settle() {
	if d.list == "" {
		return
	}
	d.until("the certificate is obeyed", d.buried, neighbours...)
	d.until("database and backup are made anew", func(o *office.Office) error {
		status, err := d.machines[string(o.Code)].node.Status()
		if strings.Contains(status.Backup.Stale, "forget-backup") {
			d.t.Logf("%d: %s", d.year, status.Backup.Stale)
			askAdmin[any](d.world, string(o.Code), "/forget-backup", map[string]string{"reason": "nothing was lost"})
		}
		if s, _ := o.Eraser.Standing(); !s.BackedUp {
			return fmt.Errorf("%+v; %s: %w", s, status.Backup.Stale, err)
		}
		return nil
	}, neighbours...)
}

// searchDisks looks through all machines while they are off, and returns the bytes that they hold.
func (d *decade) searchDisks() (size int64) {
	for _, code := range neighbours {
		d.searchStore(code)
	}
	for _, machine := range d.machines {
		d.fatal(filepath.WalkDir(machine.dir, func(path string, e fs.DirEntry, err error) error {
			if err != nil || !e.Type().IsRegular() {
				return err
			}
			b, err := os.ReadFile(path)
			if _, isServer := d.ids[machine.name]; !isServer || strings.Contains(path, "/guardian/") {
				size += int64(len(bytes.TrimRight(b, "\x00")))
			}
			for _, m := range d.all {
				if bytes.Contains(b, []byte(m.mark)) || d.gone(m) && digest.Of(b) == m.paper {
					d.t.Errorf("%d: %s has %s, or its paper", d.year, path, m.mark)
				}
			}
			return err
		}))
	}
	return size
}

// searchStore reads every version of every row with the machine's key. It finds the marks of the others.
func (d *decade) searchStore(code directory.OfficeCode) {
	dir := filepath.Join(d.machines[string(code)].dir, "store")
	key, err := os.ReadFile(filepath.Join(dir, "store.key"))
	d.fatal(err)
	remains := bytes.ToLower(badgertest.Remains(d.t, dir, key))
	for _, m := range d.all {
		want := !d.gone(m) && (m.code != "" || code != dienKhanh)
		if found := bytes.Contains(remains, []byte(strings.ToLower(m.mark))); found != want {
			d.t.Errorf("%d, at %s: %s of %d is found: %v", d.year, code, m.mark, m.year, found)
		}
	}
}

func (d *decade) othersAreWhole() {
	ctx, o := d.t.Context(), d.node(dienAn)
	for _, m := range d.all {
		if m.code == "" {
			continue
		}
		_, errTrack := d.ask("dir-1", "GET", "/lookup?code="+m.code, nil)
		_, file, err := o.Prover.Evidence(ctx, d.staff[dienAn], m.chain)
		if d.gone(m) {
			if err == nil || errTrack == nil {
				d.t.Errorf("%s has evidence (%v), or a track (%v)", m.mark, err, errTrack)
			}
			continue
		}
		d.fatal(errors.Join(err, errTrack))
		b, err := io.ReadAll(file)
		d.fatal(errors.Join(err, file.Close()))
		_, err = o.Prover.CheckEvidence(ctx, b)
		d.fatal(err)
	}
	for _, year := range slices.Sorted(maps.Keys(d.figures)) {
		if got := d.figuresOf(year); got != d.figures[year] {
			d.t.Errorf("the figures of %d are %s, and were %s", year, got, d.figures[year])
		}
	}
	d.nothingIsDamaged()
}

// searchBackups opens each office's backup with the officials' shares. All guardians together have no other.
func (d *decade) searchBackups() {
	for _, code := range neighbours {
		d.touch(code)
		d.streamed(code)
		var streams []string
		for _, m := range d.machines {
			folder := filepath.Join(m.dir, "guardian", digest.Of([]byte(code)).String()[:32])
			found, _ := filepath.Glob(filepath.Join(folder, "streams", "*"))
			streams = append(streams, found...)
		}
		if len(streams) != 1 {
			d.t.Errorf("the backups of %s are %v", code, streams)
		}
		d.burn(code)
		if out := d.openBackup(time.Time{}, code, d.shares); out.Missing > 0 {
			d.t.Errorf("the backup of %s lacks %d papers", code, out.Missing)
		}
		d.searchStore(code)
		d.start(d.machines[string(code)])
	}
}

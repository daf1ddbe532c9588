//go:build e2e && long

package simulator_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"motcua/cmd/internal/builtin"
	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/replica"
	"motcua/directory/server"
)

const (
	correctedYears   = 20
	weeksAYear       = 52
	weeksCorrections = 15
)

// editor corrects procedures that chance picks.
type editor struct {
	*world
	random     *rand.Rand
	procedures []directory.Procedure // the newest version of each
	week       directory.Date
}

// newEditor publishes the whole catalogue of 2025, for the offices that the virtual province has.
func newEditor(w *world) *editor {
	all := builtin.TablesOf(khanhhoa.TwoTiers)
	all.Levels, all.Offices, all.Calendar = nil, nil, nil
	all.Procedures = slices.DeleteFunc(all.Procedures, func(p directory.Procedure) bool {
		return p.Code == funeral || p.Code == worship
	})
	for i := range all.Procedures {
		p := &all.Procedures[i]
		p.Office = ""
		for k := range p.Route {
			if p.Route[k].Office != "" {
				p.Route[k].Office = labour
			}
		}
	}
	all.Annexes = slices.DeleteFunc(all.Annexes, func(a directory.Annex) bool {
		return a.Name == course.Annex || a.Name == directory.BranchesAnnex
	})
	askAdmin[server.Published](w, "dir-1", "/publish", all)

	return &editor{
		world: w, random: rand.New(rand.NewPCG(98, 20)), week: directory.DateOf(time.Now()),
		procedures: append(all.Procedures, w.current(dienKhanh, funeral)),
	}
}

// year switches the province on a year later, and publishes the corrections of each week since.
func (e *editor) year() {
	e.night(weeksAYear * 7 * 24 * time.Hour)
	for _, name := range servers {
		e.ready(name)
	}

	for range weeksAYear {
		e.week = e.week.AddDays(7)
		var week server.Publication
		for _, i := range e.random.Perm(len(e.procedures))[:weeksCorrections] {
			p := &e.procedures[i]
			p.Version, p.Valid = p.Version+1, directory.Period{From: e.week}
			p.Decision = fmt.Sprintf("%d/QĐ-UBND", e.random.IntN(4000))
			decree := fmt.Sprintf("Nghị định 100/%s/NĐ-CP về thủ tục", e.week[:4])
			p.LegalBasis = slices.Concat(p.LegalBasis[1:], []string{decree})
			week.Procedures = append(week.Procedures, *p)
		}
		askAdmin[server.Published](e.world, "dir-1", "/publish", week)
	}
	courses := directory.Annex{Name: course.Annex, From: e.week, Body: course.Builtin()}
	askAdmin[server.Published](e.world, "dir-1", "/publish", server.Publication{Annexes: []directory.Annex{courses}})
	time.Sleep(2 * time.Minute)
}

// weights are what the catalogue costs a node, in bytes: its edition, the memory that stays, and what its start
// allocates.
func (e *editor) weights(at directory.OfficeCode) map[string]float64 {
	m := e.machines[string(at)]
	genesis := m.node.Replica().Genesis()
	e.end() // nothing else allocates

	var before, after runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&before)
	r, err := replica.Open(filepath.Join(m.dir, "replica"), genesis)
	e.fatal(err)
	r.Files()
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&after)

	weights := map[string]float64{
		"edition": float64(len(r.Bytes())), "memory": float64(after.HeapAlloc) - float64(before.HeapAlloc),
		"start": float64(after.TotalAlloc - before.TotalAlloc),
	}
	for _, m := range e.machines {
		e.heal(m.name)
		e.start(m)
	}
	return weights
}

// TestTwentyYearsOfCorrections: 15 corrections a week leave a node about as light as it was after the first year, and
// an office that is enrolled in the last year serves a dossier of the first week.
func TestTwentyYearsOfCorrections(t *testing.T) {
	inTwoOffices(t, func(w *world) {
		e := newEditor(w)
		d := w.finishAt(suoiHiep)
		w.fatal(w.rest(time.Hour))

		e.year()
		first := e.weights(suoiHiep)
		for range correctedYears - 1 {
			e.year()
		}
		for what, last := range e.weights(suoiHiep) {
			t.Logf("%s: %.0f KB, then %.0f KB: %.2f", what, first[what]/1000, last/1000, last/first[what])
			if last > 1.2*first[what] {
				t.Errorf("%s has grown by more than a fifth", what)
			}
		}

		for _, name := range servers {
			w.ready(name)
		}
		if w.current(suoiHiep, funeral).Version < 5 {
			t.Fatal("the dossier's procedure was hardly corrected")
		}
		w.enrolLate(dienAn)
		w.takesOverFromSuoiHiep()
		w.handedOver(suoiHiep, 0, 1)
		w.cut(string(dienAn))
		w.opensPrintsAndVerifies(d, dienAn)
	})
}

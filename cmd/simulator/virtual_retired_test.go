//go:build e2e

package simulator_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/directory/server"
	"motcua/node/document/layout"
	"motcua/node/dossier/action"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/letter"
	"motcua/replication/bundle"
)

// correct publishes the next version of the funeral's procedure under another name, with a table of courses, from
// today. It waits until the district has the edition from which the last version has retired.
func (w *world) correct() {
	w.t.Helper()
	p := w.current(dienKhanh, funeral)
	p.Version, p.Valid.From = p.Version+1, directory.DateOf(time.Now())
	p.Name.VI = fmt.Sprint("Hỗ trợ mai táng, bản ", p.Version)
	courses := directory.Annex{Name: course.Annex, From: p.Valid.From, Body: course.Builtin()}
	askAdmin[server.Published](w, "dir-1", "/publish",
		server.Publication{Procedures: []directory.Procedure{p}, Annexes: []directory.Annex{courses}})

	w.fatal(eventually(10*time.Minute, "the last version retires", func() error {
		if slices.ContainsFunc(w.editionAt(dienKhanh).Procedures, func(q directory.Procedure) bool {
			return q.Code == funeral && q.Version < p.Version
		}) {
			return errors.New("it is in the edition")
		}
		return nil
	}))
}

// finished is a dossier that went from a commune to the district, and was returned.
type finished struct {
	*application
	chain digest.Digest
	name  string // of its version
}

func (w *world) finishAt(at directory.OfficeCode) finished {
	d := finished{application: w.apply(funeral, at, at), name: w.current(at, funeral).Name.VI}
	w.process(d.application, at, action.Accepted, action.StepDone, action.Requested)
	w.process(d.application, dienKhanh, action.Received, action.Decided, action.Reported)
	w.fatal(eventually(patientFor, "the report", func() error {
		line, err := w.lineOf(d.application, at)
		d.chain = line.Chain
		return err
	}))
	w.process(d.application, at, action.Returned)
	return d
}

func (w *world) evidenceOf(d finished, at directory.OfficeCode) *evidence.Evidence {
	w.t.Helper()
	_, file, err := w.node(at).Prover.Evidence(w.t.Context(), w.staff[at], d.chain)
	w.fatal(err)
	b, err := io.ReadAll(file)
	w.fatal(errors.Join(err, file.Close()))
	e, err := evidence.Read(b)
	w.fatal(err)
	return e
}

// verifies checks evidence as a stranger would, and as the audit of a month does.
func (w *world) verifies(d finished, e *evidence.Evidence, known evidence.Known) {
	w.t.Helper()
	opened, err := e.Open(known)
	w.fatal(err)
	if r := opened.Report; !r.Good || len(r.Doubts) > 0 {
		w.t.Fatalf("faults = %+v, doubts = %+v, want none", r.Faults, r.Doubts)
	}
	if got := opened.Report.Procedure.VI; got != d.name {
		w.t.Errorf("procedure = %q, want %q", got, d.name)
	}
	_, err = published.FromEvidence(opened)
	w.fatal(err)
}

// opensPrintsAndVerifies checks that an office serves a dossier under the version that it was accepted under.
func (w *world) opensPrintsAndVerifies(d finished, at directory.OfficeCode) {
	w.t.Helper()
	v, err := w.myDossier(at, d.code)
	w.fatal(err)
	if v.Procedure.Name.VI != d.name || len(v.Procedure.Route) == 0 {
		w.t.Errorf("it opens as %q with %d steps, want %q", v.Procedure.Name.VI, len(v.Procedure.Route), d.name)
	}

	slip := letter.Which{Kind: letter.Receipt}
	sheet, err := w.node(at).Press.Sheet(w.t.Context(), w.staff[at], d.chain, slip)
	w.fatal(err)
	if words := fmt.Sprintf("%+v", sheet); !strings.Contains(words, d.name) {
		w.t.Errorf("the slip does not name %q: %s", d.name, words)
	}
	_, err = w.node(at).Press.Print(w.t.Context(), w.staff[at], d.chain, slip, layout.A4)
	w.fatal(err)

	w.verifies(d, w.evidenceOf(d, at), evidence.Known{})
}

// enrolLate gives an office its first node.
func (w *world) enrolLate(code directory.OfficeCode) {
	w.hire(code)
	m := w.addMachine(code, len(w.offices))
	w.offices = append(slices.Clip(w.offices), code)
	w.enrol(code)
	w.start(m)
	w.everybodyKnowsEverybody()
}

// takesOverFromSuoiHiep merges that commune into its neighbour, which gets its dossiers.
func (w *world) takesOverFromSuoiHiep() {
	w.reform()
	w.night(24 * time.Hour)
	w.handsOver(suoiHiep, dienAn)
	w.fatal(w.rest(time.Hour))
}

func inTwoOffices(t *testing.T, f func(*world)) {
	inWorld(t, "2026-11-24", func(w *world) {
		w.offices = []directory.OfficeCode{dienKhanh, suoiHiep}
		w.found()
		f(w)
	})
}

func TestADossierOutlivesItsVersion(t *testing.T) {
	inTwoOffices(t, func(w *world) {
		w.correct()
		d := w.finishAt(suoiHiep)
		before := w.evidenceOf(d, suoiHiep)
		w.night(24 * time.Hour)
		w.correct()

		w.fatal(w.rest(time.Hour))
		w.cut(string(suoiHiep))
		w.opensPrintsAndVerifies(d, suoiHiep)
		w.heal(string(suoiHiep))

		// A reader's own edition may be later than the file's.
		later := evidence.Known{Edition: w.machines[string(dienKhanh)].node.Replica().Bytes()}
		w.verifies(d, before, later)
		old, after := w.evidenceOf(d, suoiHiep), w.evidenceOf(d, suoiHiep)
		if len(before.Retired) != 0 || len(after.Retired) != 2 {
			t.Fatalf("retired rows = %d, then %d, want 0, then version and courses", len(before.Retired), len(after.Retired))
		}
		after.Retired[0] = bytes.Replace(after.Retired[0], []byte("bản 2"), []byte("bản 7"), 1)
		if r, _ := after.Check(evidence.Known{}); r.Good {
			t.Error("evidence with an altered version is good")
		}

		// After a year, editions name the version only through the earlier part of its list.
		w.night(400 * 24 * time.Hour)
		w.correct()
		later = evidence.Known{Edition: w.machines[string(dienKhanh)].node.Replica().Bytes()}
		w.verifies(d, old, later)
		w.fatal(w.rest(time.Hour))
		if got := len(w.evidenceOf(d, suoiHiep).Retired); got != 4 {
			t.Errorf("retired rows = %d, want version and courses, each with the earlier part of its list", got)
		}

		w.enrolLate(dienAn)
		w.takesOverFromSuoiHiep()
		w.handedOver(suoiHiep, 0, 1)
		w.cut(string(dienAn))
		w.opensPrintsAndVerifies(d, dienAn)
	})
}

// TestAnOfficeGetsAVersionThatItNeverHad: a version comes and goes while the district is offline.
func TestAnOfficeGetsAVersionThatItNeverHad(t *testing.T) {
	missed := func(w *world) *application {
		w.correct()
		w.cut(string(dienKhanh))
		p := w.current(suoiHiep, funeral)
		publish := func() {
			p.Version++
			askAdmin[server.Published](w, "dir-1", "/publish", server.Publication{Procedures: []directory.Procedure{p}})
			time.Sleep(time.Minute)
		}

		publish()
		a := w.apply(funeral, suoiHiep, suoiHiep)
		w.process(a, suoiHiep, action.Accepted, action.StepDone, action.Requested)
		publish()
		return a
	}

	t.Run("with the transfer, on a USB drive", func(t *testing.T) {
		inTwoOffices(t, func(w *world) {
			a := missed(w)
			w.readBundle(w.writeBundle(suoiHiep, dienKhanh), dienKhanh, 1)
			w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		})
	})
	t.Run("from the sender, while the directory is down", func(t *testing.T) {
		inTwoOffices(t, func(w *world) {
			a := missed(w)
			for _, name := range servers {
				w.off(w.machines[name])
			}
			w.heal(string(dienKhanh))
			w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		})
	})
}

// TestAnEndedDossierWaitsForItsVersion: it is handed over to an office that has no connection. Without its version it
// would be counted wrongly.
func TestAnEndedDossierWaitsForItsVersion(t *testing.T) {
	inTwoOffices(t, func(w *world) {
		d := w.finishAt(suoiHiep)
		w.correct()
		w.night(400 * 24 * time.Hour)
		w.correct()
		w.enrolLate(dienAn)
		w.reform()
		w.cut(string(dienAn))
		w.night(24 * time.Hour)
		w.handsOver(suoiHiep, dienAn)
		time.Sleep(time.Minute)

		first := askAdmin[bundle.Summary](w, string(dienAn), "/bundle", w.writeBundle(suoiHiep, dienAn))
		if len(first.Faults) != 1 || !strings.Contains(first.Faults[0], "USB drive") {
			t.Fatalf("faults = %q, want one that says to exchange a USB drive", first.Faults)
		}

		askAdmin[bundle.Summary](w, string(suoiHiep), "/bundle", w.writeBundle(dienAn, suoiHiep))
		w.readBundle(w.writeBundle(suoiHiep, dienAn), dienAn, 1)
		w.opensPrintsAndVerifies(d, dienAn)
	})
}

// TestAVersionIsAskedForByUSBDrive: neither office has the version, and one of them has no connection.
func TestAVersionIsAskedForByUSBDrive(t *testing.T) {
	inTwoOffices(t, func(w *world) {
		want := w.current(dienKhanh, funeral)
		w.correct()
		w.enrolLate(dienAn)
		w.enrolLate(locTho)
		w.cut(string(locTho))
		time.Sleep(time.Minute)

		offline := w.node(locTho).Catalogue
		if _, ok := offline.Procedure(funeral, 1); ok {
			t.Fatal("the late office has the first version")
		}
		w.readBundle(w.writeBundle(locTho, dienAn), dienAn, 0)
		time.Sleep(time.Minute)
		w.readBundle(w.writeBundle(dienAn, locTho), locTho, 0)

		if got, _ := offline.Procedure(funeral, 1); !reflect.DeepEqual(got, want) {
			t.Errorf("version 1 = %+v, want %+v", got, want)
		}
	})
}

func TestARestoredNodeNeedsNoConnectionForItsVersions(t *testing.T) {
	inTwoOffices(t, func(w *world) {
		shares := w.ceremony()
		d := w.finishAt(suoiHiep)
		w.correct()
		w.touch(suoiHiep)
		w.streamed(suoiHiep)

		w.burn(suoiHiep)
		w.openBackup(time.Time{}, suoiHiep, shares)
		w.startOffline(w.machines[string(suoiHiep)])
		if _, err := w.node(suoiHiep).Ledger.Load("open", d.chain); err != nil {
			t.Error(err)
		}
	})
}

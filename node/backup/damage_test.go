package backup_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/node/store/blob"
	"motcua/replication/backupserver"
	"motcua/replication/job"
)

// streamed is an office with two segments and a paper at its guardian, and its rows after the first segment.
func (w *world) streamed() (g *machine, o *office, first string) {
	g, o = w.keeper("G", 0), w.office("O")
	o.attach(noise(1000))
	o.set("a", "1")
	w.fatal(o.round(time.Minute))
	first = w.rows(o.store)
	o.set("a", "2")
	w.fatal(o.round(time.Minute))
	return g, o, first
}

func flipMiddle(b []byte) { b[len(b)/2] ^= 1 }
func zero(b []byte)       { clear(b) }

// harm changes the first file that a pattern names.
func (m *machine) harm(pattern string, change func([]byte)) {
	paths, err := filepath.Glob(filepath.Join(m.dir, pattern))
	w := m.w
	w.fatal(err)
	b := read(w, paths[0])
	change(b)
	w.fatal(os.WriteFile(paths[0], b, 0o600))
}

// startChecking starts a guardian again, with its readings.
func (m *machine) startChecking() {
	m.off()
	m.on()
	go job.Run(m.w.t.Context(), nil, m.keep(0).Jobs()...)
	time.Sleep(time.Second)
}

// comesBackWhole streams once more, and restores the office.
func (o *office) comesBackWhole(what string) {
	w := o.w
	o.set("b", "3")
	w.fatal(o.round(time.Minute))
	want := w.rows(o.store)
	if back, f := o.burn().restore(); w.rows(back.store) != want || f.Files != 1 || len(o.copies) > 0 {
		w.t.Errorf("%s: restored with other rows, with %d papers, or taken for an old copy", what, f.Files)
	}
}

func TestADamagedBackupIsGivenAgain(t *testing.T) {
	for pattern, change := range map[string]func([]byte){
		"segments/*/*": flipMiddle, "files/*/*": flipMiddle,
		"streams/*/*0": zero, "streams/*/*1": flipMiddle, "streams/*/*2": zero,
	} {
		in(t, func(t *testing.T, w *world) {
			g, o, _ := w.streamed()
			time.Sleep(61 * time.Minute) // until the paper counts as given
			w.fatal(o.round(time.Minute))
			g.harm("kept/*/"+pattern, change)
			g.off() // a week of idle links and stores is slow
			o.off()
			o.close()
			time.Sleep(backupserver.CheckEvery)
			g.startChecking()
			time.Sleep(time.Hour)
			o.on()
			o.open()
			o.comesBackWhole(pattern)
		})
	}
}

func TestALostMachineIsRestoredFromWhatIsWhole(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, first := w.streamed()
		m := o.burn()
		g.harm("kept/*/files/*/*", flipMiddle)
		g.harm("kept/*/streams/*/*2", flipMiddle)
		g.startChecking()
		blobs, err := blob.Open(filepath.Join(m.dir, "blobs"))
		w.fatal(err)
		if _, err := m.source(blobs).Fetch(t.Context()); err == nil {
			t.Error("a damaged record was taken")
		}
		w.fatal(blobs.Close())
		time.Sleep(time.Minute)
		if back, f := m.restore(); w.rows(back.store) != first || f.Files != 0 {
			t.Errorf("restored %d segments and %d papers, want the first segment alone", f.Segments, f.Files)
		}
	})
}

func TestDamagedFilesOfTheStreamerCostNothing(t *testing.T) {
	dataKey := func(b []byte) { b[bytes.LastIndex(b, []byte{4, 0x58, 32})+3] ^= 1 } // field 4, of 32 bytes
	for _, c := range []struct {
		file   string
		change func([]byte)
	}{{"key", flipMiddle}, {"backup/state", zero}, {"backup/state", dataKey}} {
		in(t, func(t *testing.T, w *world) {
			_, o, _ := w.streamed()
			o.harm(c.file, c.change)
			time.Sleep(time.Minute)
			o.restart()
			o.comesBackWhole(c.file)
		})
	}
}

func TestADamagedSegmentThatWaitsIsCutAgain(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o := w.keeper("G", 1), w.office("O")
		o.attach(noise(1000))
		o.set("a", "1")
		if o.round(time.Minute) == nil {
			t.Fatal("the guardian has room")
		}
		o.harm("backup/segment", flipMiddle)
		g.startChecking()
		o.comesBackWhole("segment")
	})
}

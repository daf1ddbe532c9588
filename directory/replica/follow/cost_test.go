package follow

import (
	"log/slog"
	"runtime"
	"runtime/debug"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/replica"
)

// catalogueChange is editions with the whole catalogue. The second has another version of one procedure, and a
// third has another telephone number.
type catalogueChange struct {
	genesis             directory.Genesis
	first, delta, phone []byte
}

func newCatalogueChange(t testing.TB) catalogueChange {
	c, state := catalogueChange{genesis: directorytest.Genesis(3)}, khanhhoa.TwoTiers
	e := edition.Edition{Number: 1, Offices: state.Offices(), Procedures: state.Procedures()}
	c.first = directorytest.Edition(t, c.genesis, e)
	one, err := edition.Read(c.first)
	check(t, err)

	revised := e.Procedures[0]
	revised.Version++
	e.Number, e.Prev, e.Procedures = 2, one.Digest(), append(e.Procedures, revised)
	two, err := edition.Read(directorytest.Edition(t, c.genesis, e))
	check(t, err)
	c.delta, err = two.Delta(edition.NewStep(1, one.Body, 2, two.Body)).Encode()
	check(t, err)

	e.Number, e.Prev, e.Offices[9].Phone = 3, two.Digest(), "0258 3822 000"
	three, err := edition.Read(directorytest.Edition(t, c.genesis, e))
	check(t, err)
	c.phone, err = three.Delta(edition.NewStep(2, two.Body, 3, three.Body)).Encode()
	check(t, err)
	return c
}

func (c catalogueChange) start(t testing.TB, dir string) *Follower {
	r, err := replica.Open(dir, c.genesis)
	check(t, err)
	return &Follower{cfg: Config{Replica: r, Dir: dir, Log: slog.New(slog.DiscardHandler)}}
}

func install(t testing.TB, f *Follower, b []byte) {
	if newer, err := f.take(b); err != nil || !newer {
		t.Fatalf("newer = %t: %v", newer, err)
	}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// TestAnEditionIsReadOnce bounds what a node allocates, in sizes of the edition. Each further reading or encoding
// takes at least one more.
func TestAnEditionIsReadOnce(t *testing.T) {
	c, dir := newCatalogueChange(t), t.TempDir()
	f := c.start(t, dir)

	// The encoder pools its buffers by processor, and a collection may empty the pool.
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	for _, step := range []struct {
		name string
		do   func()
		most float64
	}{
		{"first start", func() { install(t, f, c.first) }, 6.5},
		{"change", func() { install(t, f, c.delta) }, 4.2},
		{"telephone number", func() { install(t, f, c.phone) }, 0.5},
		{"restart", func() { c.start(t, dir) }, 3.2},
	} {
		var before, after runtime.MemStats
		runtime.GC()
		runtime.GC() // the pool is empty
		runtime.ReadMemStats(&before)
		step.do()
		runtime.ReadMemStats(&after)

		sizes := float64(after.TotalAlloc-before.TotalAlloc) / float64(len(c.first))
		t.Logf("%s: %.1f times %d bytes", step.name, sizes, len(c.first))
		if sizes > step.most {
			t.Errorf("%s allocates %.1f times the edition, want at most %.1f", step.name, sizes, step.most)
		}
	}
}

func BenchmarkCatalogueChange(b *testing.B) {
	c := newCatalogueChange(b)
	for b.Loop() {
		b.StopTimer()
		f := c.start(b, b.TempDir())
		install(b, f, c.first)
		b.StartTimer()
		install(b, f, c.delta)
	}
}

func BenchmarkRestart(b *testing.B) {
	c, dir := newCatalogueChange(b), b.TempDir()
	install(b, c.start(b, dir), c.first)
	for b.Loop() {
		c.start(b, dir)
	}
}

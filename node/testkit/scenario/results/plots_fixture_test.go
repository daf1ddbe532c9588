package results_test

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/store"
	"motcua/node/store/peer/pointerset"
	"motcua/node/testkit/officetest"
)

var (
	sale = directory.Text{VI: "Chuyển nhượng", EN: "Transfer"}
	// field is named in full, and bySerial and byParcel each name it in one other way.
	field    = land.Plot{Serial: "CS 123456", Parcel: "712", Sheet: "35", Commune: "xã Vĩnh Lương", Address: "Văn Đăng"}
	bySerial = land.Plot{Serial: "cs123456"}
	byParcel = land.Plot{Parcel: "thửa 0712", Sheet: "35", Commune: "Bắc Nha Trang"}
)

// province has a register at each office.
type province struct {
	*officetest.Province
	at map[directory.OfficeCode]*plots.Register
}

func newProvince(t *testing.T) province {
	p := province{officetest.NewProvince(t), map[directory.OfficeCode]*plots.Register{}}
	for code := range p.Offices {
		p.mount(code)
	}
	return p
}

func (p province) mount(code directory.OfficeCode) {
	n := p.Offices[code]
	open := func() []directory.OfficeCode {
		return slices.DeleteFunc(slices.Collect(maps.Keys(p.Offices)), n.IsClosed)
	}
	p.at[code] = plots.NewRegister(n.Env, &n.Asker, &n.Rights, open)
}

// restart stops an office's node, does something to its folder, and starts it.
func (p province) restart(code directory.OfficeCode, meanwhile func(dir string)) {
	n := p.Offices[code]
	n.Close()
	meanwhile(n.Dir)
	n.Open(code)
	p.mount(code)
}

// backUp copies an office's folder, and returns what puts that copy back.
func (p province) backUp(code directory.OfficeCode) (restore func()) {
	backup := p.T.TempDir()
	p.restart(code, func(dir string) { must(p.T, os.CopyFS(backup, os.DirFS(dir))) })
	return func() {
		p.restart(code, func(dir string) {
			must(p.T, os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(backup)))
			must(p.T, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error { return os.Chmod(path, 0o700) }))
		})
	}
}

func (p province) pass(d time.Duration) { p.Now = p.Now.Add(d) }

func (p province) update(code directory.OfficeCode, change func(*plots.Register, *store.Tx) error) {
	p.T.Helper()
	r := p.at[code]
	must(p.T, r.Store.Update(p.T.Context(), func(t *store.Tx) error { return change(r, t) }))
}

// certify notes a sale under a number, which is its ID too.
func (p province) certify(code directory.OfficeCode, number string, on ...land.Plot) {
	p.T.Helper()
	p.update(code, func(r *plots.Register, t *store.Tx) error {
		return r.Note(t, plots.Mention{ID: number, Number: number, Day: r.Today(), Kind: sale, Plots: on})
	})
}

func notice(number string, on ...land.Plot) plots.Stop {
	return plots.Stop{
		Issuer: "Tòa án nhân dân khu vực 1", Number: number, Day: "2026-11-20",
		Reason: "Tranh chấp với bà Nguyễn Thị Ánh", Plots: on,
	}
}

func (p province) enter(code directory.OfficeCode, s plots.Stop) string {
	p.T.Helper()
	id, err := p.at[code].Enter(p.T.Context(), p.Officer(code), s.Number, s)
	must(p.T, err)
	return id
}

// compare has some offices compare with all others. Those that are cut off fail, as they do in the background.
func (p province) compare(codes ...directory.OfficeCode) {
	for _, code := range codes {
		for range len(p.Offices) / 2 {
			p.at[code].Compare(p.T.Context())
		}
	}
}

func (p province) check(code directory.OfficeCode, on ...land.Plot) plots.Findings {
	p.T.Helper()
	f, err := p.at[code].Check(p.T.Context(), p.Officer(code), on)
	must(p.T, err)
	return f
}

// finds compares the numbers that a lookup finds. A stop notice that holds has a "!".
func (p province) finds(code directory.OfficeCode, on land.Plot, want string) plots.Findings {
	p.T.Helper()
	f := p.check(code, on)
	var got []string
	for _, found := range f.Found {
		got = append(got, found.Number+map[bool]string{true: "!"}[found.Holds])
	}
	if strings.Join(got, " ") != want {
		p.T.Errorf("%s finds %q, want %q", code, got, want)
	}
	return f
}

func (p province) isBehind(f plots.Findings, want ...pointerset.Behind) {
	p.T.Helper()
	same := func(a, b pointerset.Behind) bool {
		return a.Office == b.Office && a.AsOf.Equal(b.AsOf)
	}
	if !slices.EqualFunc(f.Behind, want, same) {
		p.T.Errorf("behind are %v, want %v", f.Behind, want)
	}
}

func numberedPlot(i int) land.Plot { return land.Plot{Serial: fmt.Sprintf("DA %06d", i)} }

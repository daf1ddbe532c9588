package replica_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/replica"
)

const retiringCode = "1.000001"

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func versionOf(n uint32) directory.Procedure {
	form := `{"file":"` + digest.Of([]byte{byte(n)}).String() + `"}`
	return directory.Procedure{Code: retiringCode, Version: n, Name: text("Cấp giấy"), Field: "civil", Form: []byte(form)}
}

func idOf(n uint32) digest.Digest { return digest.Of(must(cbor.Marshal(versionOf(n)))) }

// editionAt has one version of a procedure, and names all earlier ones as retired.
func editionAt(t *testing.T, newest uint32) []byte {
	var rows []edition.RetiredRow
	for n := uint32(1); n < newest; n++ {
		rows = append(rows, edition.RetiredRow{Version: n, Digest: idOf(n)})
	}
	retired := edition.Retired{Lists: []edition.RetiredList{{Code: retiringCode, Last: must(cbor.Marshal(rows))}}}
	return signedEdition(t, uint64(newest), func(e *edition.Edition) {
		e.Procedures = []directory.Procedure{versionOf(newest), must(retired.Row())}
	})
}

func installAll(t *testing.T, r *replica.Replica, newest ...uint32) {
	t.Helper()
	for _, n := range newest {
		if err := r.Install(editionAt(t, n)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestOnlyWhatTheEditionNamesIsTaken(t *testing.T) {
	r := open(t, t.TempDir())
	installAll(t, r, 3)

	p, ok := r.Procedure(retiringCode, 1)
	if ok || p.Field != "civil" {
		t.Errorf("a missing version: found = %t, field = %q, want false and today's field", ok, p.Field)
	}
	if lacking := r.Lacking(nil); !slices.Equal(lacking, []digest.Digest{idOf(1)}) {
		t.Errorf("lacking = %v, want the version that was asked for", lacking)
	}

	altered := versionOf(1)
	altered.Limit.Amount++
	for _, b := range [][]byte{must(cbor.Marshal(altered)), must(cbor.Marshal(versionOf(3))), {0xa0}, nil} {
		if _, err := r.AddRetired(b); !errors.Is(err, replica.ErrNotNamed) {
			t.Errorf("%d other bytes: %v, want ErrNotNamed", len(b), err)
		}
	}

	must(r.AddRetired(must(cbor.Marshal(versionOf(1)))))
	if _, ok := r.Procedure(retiringCode, 1); !ok || len(r.Lacking(nil)) > 0 {
		t.Errorf("found = %t, lacking = %v, want it found", ok, r.Lacking(nil))
	}
	if !slices.Contains(r.Files(), digest.Of([]byte{1})) {
		t.Error("the file that the retired version names is not among the catalogue's")
	}
}

func TestANodeKeepsTheVersionsOfItsDossiers(t *testing.T) {
	dir := t.TempDir()
	installAll(t, open(t, dir), 1, 2, 3, 4)
	r, used := open(t, dir), []replica.Use{{Code: retiringCode, Version: 2}}
	written := must(os.Stat(filepath.Join(dir, "retired", idOf(3).String()))).ModTime()

	for _, c := range []struct {
		days int
		want []uint32
	}{{170, []uint32{1, 2, 3}}, {190, []uint32{1, 2}}} {
		if err := r.Prune(used, written.AddDate(0, 0, c.days)); err != nil {
			t.Fatal(err)
		}
		got := slices.DeleteFunc([]uint32{1, 2, 3}, func(n uint32) bool { return r.RetiredBytes(idOf(n)) == nil })
		if !slices.Equal(got, c.want) {
			t.Errorf("after %d days: versions = %v, want %v", c.days, got, c.want)
		}
	}
}

func TestADamagedVersionIsFetchedAgain(t *testing.T) {
	dir := t.TempDir()
	r := open(t, dir)
	installAll(t, r, 1, 2)
	altered := versionOf(1)
	altered.Limit.Amount++
	path := filepath.Join(dir, "retired", idOf(1).String())
	if err := os.WriteFile(path, must(cbor.Marshal(altered)), 0o600); err != nil {
		t.Fatal(err)
	}

	r.FetchWith(func(digest.Digest) { must(r.AddRetired(must(cbor.Marshal(versionOf(1))))) })
	if p, ok := r.Procedure(retiringCode, 1); !ok || p.Limit.Amount != 0 {
		t.Errorf("found = %t, limit = %d, want the published version", ok, p.Limit.Amount)
	}
}

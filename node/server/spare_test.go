package server

import (
	"bytes"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/directory/directorytest"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/keyfile"
)

func TestDamagedKeysEnrolmentAndMarksAreMended(t *testing.T) {
	check := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	dir := keyFolder(t)
	start := func(addr string) *folder {
		var opened closers
		f, err := openFolder(Config{Dir: dir, Addr: addr, Now: time.Now, Log: slog.New(slog.DiscardHandler)}, &opened)
		check(err)
		keys, err := openRotation(f)
		check(err)
		check(keys.adopt(), opened.close())
		return f
	}
	genesis, err := directorytest.Genesis(3).Bytes()
	check(err, enrolment{1, own, genesis, "a:1", ""}.keep(dir))
	// Other keys and another address are no damage.
	next := directorytest.Identity(130)
	check(start("").replica.Install(retired(t, 2, next.Public(), 1_795_000_000, 100)))
	check(keyfile.Save(next, filepath.Join(dir, nextFile)))
	start("b:1")
	for _, name := range []string{
		identityFile + ".spare", identityFile, enrolmentFile, "store/VERSION", "replica/VERSION",
	} {
		path := filepath.Join(dir, name)
		want, err := os.ReadFile(path)
		check(err)
		flipped := bytes.Clone(want)
		flipped[len(want)/4] ^= 1
		for _, b := range [][]byte{flipped, make([]byte, len(want))} {
			check(os.WriteFile(path, b, 0o600))
			n := start("")
			got, _ := os.ReadFile(path)
			current := n.ring.Now().Public().ID() == next.Public().ID() && n.enrolment.Addr == "b:1"
			if !bytes.Equal(got, want) || !current {
				t.Errorf("%s is not as it was", name)
			}
		}
	}
	if found := badgerfiles.Findings(filepath.Join(dir, storeFolder)); len(found) != 2 {
		t.Errorf("the doctor is told of %v", found)
	}
}

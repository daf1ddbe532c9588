package backupserver

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
)

// TestAnotherKeyOfTheSameNumber: who holds a second ceremony and forgets the number is told that backups are not
// sealed to that key, before the shares of the one in force are destroyed.
func TestAnotherKeyOfTheSameNumber(t *testing.T) {
	province, err := signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	f, err := OpenKeyFile(filepath.Join(t.TempDir(), "key"), province.Public().Bytes())
	if err != nil {
		t.Fatal(err)
	}
	made := func(number uint32) []byte {
		r, _, err := escrow.NewKey(number, 3, 2, time.Unix(1700000000, 0), province)
		if err != nil {
			t.Fatal(err)
		}
		b, err := cbor.Marshal(r)
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	first, again, second := made(1), made(1), made(2)
	for _, c := range []struct {
		what  string
		key   []byte
		newer bool
		says  string
	}{
		{"the first", first, true, ""}, {"the same again", first, false, ""},
		{"another of its number", again, false, "make one with --number 2"},
		{"the second", second, true, ""}, {"the first once more", first, false, "number 2 of 2023-11-14"},
		{"a letter", []byte("PK"), false, "backup.key"},
	} {
		newer, err := f.TakeBytes(c.key)
		if newer != c.newer || (err != nil) != (c.says != "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: newer %v, %v", c.what, newer, err)
		}
	}
}

func TestAPeersKeyThatCannotBeSaved(t *testing.T) {
	province, err := signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	f, errOpen := OpenKeyFile(filepath.Join(t.TempDir(), "no such folder", "key"), province.Public().Bytes())
	newer, _, errKey := escrow.NewKey(1, 3, 2, time.Unix(1700000000, 0), province)
	if err := errors.Join(errOpen, errKey); err != nil {
		t.Fatal(err)
	}
	if err := f.TakeFromPeer(&newer); !errors.Is(err, fs.ErrNotExist) || f.Record() != nil {
		t.Errorf("a key that is not saved: %v", err)
	}
	if err := f.TakeFromPeer(new(signed.Record)); err != nil {
		t.Errorf("a peer's invalid key is no fault of this machine: %v", err)
	}
}

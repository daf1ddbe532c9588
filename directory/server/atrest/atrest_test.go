package atrest_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/encrypt"
	"motcua/crypto/golden"
	"motcua/directory/directorytest"
	"motcua/directory/server/atrest"
)

var recoveryKey = directorytest.RecoveryKey(200)

func sealed(t testing.TB, content []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	var told int64
	l := atrest.Label{Size: int64(len(content))}
	err := atrest.SealBackup(&b, recoveryKey.Public().Bytes(), l, bytes.NewReader(content), func(n int64) { told = n })
	if err != nil || told != int64(b.Len()) {
		t.Fatalf("%d bytes were announced and %d written: %v", told, b.Len(), err)
	}
	return b.Bytes()
}

func opened(b []byte) ([]byte, error) {
	r, err := atrest.OpenBackup(bytes.NewReader(b), recoveryKey)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

func TestABackupOpensWithItsRecoveryKeyAlone(t *testing.T) {
	for _, size := range []int{0, 1, 64<<10 - 1, 64 << 10, 64<<10 + 1, 128 << 10} {
		content := bytes.Repeat([]byte("x"), size)
		b := sealed(t, content)
		_, unchecked := atrest.CheckBackup(bytes.NewReader(b))
		if got, err := opened(b); errors.Join(err, unchecked) != nil || !bytes.Equal(got, content) {
			t.Errorf("%d bytes come back as %d: %v, %v", size, len(got), err, unchecked)
		}
		_, err := atrest.OpenBackup(bytes.NewReader(b), directorytest.RecoveryKey(201))
		if !errors.Is(err, atrest.ErrOtherProvince) {
			t.Errorf("with another key: %v", err)
		}
	}
	if atrest.SealBackup(io.Discard, nil, atrest.Label{}, strings.NewReader(""), func(int64) {}) == nil {
		t.Error("a backup is written that nobody can open")
	}
}

func TestDamageToABackupIsFoundWithAndWithoutTheKey(t *testing.T) {
	b := sealed(t, []byte("accounts"))
	for i := range b {
		altered := slices.Clone(b)
		altered[i] ^= 1
		for what, bad := range map[string][]byte{"altered": altered, "cut": b[:i], "longer": slices.Concat(b, b[i:])} {
			_, unchecked := atrest.CheckBackup(bytes.NewReader(bad))
			if _, err := opened(bad); err == nil || unchecked == nil {
				t.Fatalf("%s at byte %d: opened with %v, checked with %v", what, i, err, unchecked)
			}
		}
	}
}

func TestAnEntryOpensOnlyAtItsPlace(t *testing.T) {
	e, head := atrest.Key{1}.Entries(), []byte("7")
	b := e.Seal(head, []byte("account"))
	if got, err := e.Open(head, b); err != nil || string(got) != "account" {
		t.Errorf("%q, %v", got, err)
	}
	if bytes.Equal(b, e.Seal(head, []byte("account"))) {
		t.Error("a nonce is used twice")
	}
	_, moved := e.Open([]byte("8"), b)
	_, cut := e.Open(head, b[:5])
	_, other := atrest.Key{2}.Entries().Open(head, b)
	for _, err := range []error{moved, cut, other} {
		if !errors.Is(err, encrypt.ErrOpen) {
			t.Errorf("moved: %v, cut: %v, another key: %v", moved, cut, other)
		}
	}
}

func TestKeyFilesAsPeopleWriteThem(t *testing.T) {
	key, path := atrest.Key{0xab, 0xcd}, filepath.Join(t.TempDir(), "key")
	digits := fmt.Sprintf("%x", key[:])
	for text, good := range map[string]bool{
		digits: true, "\ufeff" + strings.ToUpper(digits) + "\r\n": true, digits[:32] + " \n" + digits[32:]: true,
		"": false, digits[2:]: false, digits + "00": false, "O" + digits[1:]: false, string(key[:]): false,
	} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := atrest.ReadKey(path); (err == nil) != good || good && got != key {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestDerivedKeysStay(t *testing.T) {
	s, err := atrest.Key{1}.Spare(nil)
	b, errBytes := s.Bytes()
	if err := errors.Join(err, errBytes); err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "spare", b)
	golden.Check(t, "tables", atrest.Key{1}.Tables())
}

func FuzzBackup(f *testing.F) {
	f.Add(sealed(f, []byte("accounts")))
	f.Fuzz(func(t *testing.T, b []byte) {
		l, unchecked := atrest.CheckBackup(bytes.NewReader(b))
		if got, err := opened(b); err == nil && (unchecked != nil || l.Size != int64(len(got))) {
			t.Errorf("it opens to %d bytes, and checks as %d: %v", len(got), l.Size, unchecked)
		}
	})
}

// Package directorytest provides test fixtures for the directory. Its identities and genesis are the same in every
// run, so tests can compare exact bytes.
package directorytest

import (
	"bytes"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
)

// identities are derived once: each takes about a millisecond, and every genesis needs several.
var identities [256]struct {
	once sync.Once
	id   *machinekey.Private
}

// Identity returns the identity of a number. It is no secret.
func Identity(n byte) *machinekey.Private {
	known := &identities[n]
	known.once.Do(func() { known.id = deriveIdentity(n) })
	return known.id
}

func deriveIdentity(n byte) *machinekey.Private {
	b, err := cbor.Marshal(struct {
		Sign []byte `cbor:"1,keyasint"`
		Seal []byte `cbor:"2,keyasint"`
		TLS  []byte `cbor:"3,keyasint"`
	}{bytes.Repeat([]byte{n}, signed.SeedSize), bytes.Repeat([]byte{n + 1}, 32), bytes.Repeat([]byte{n + 2}, 32)})
	if err != nil {
		panic(err)
	}
	id, err := machinekey.Parse(pem.EncodeToMemory(&pem.Block{Type: "MOTCUA IDENTITY V1", Bytes: b}))
	if err != nil {
		panic(err)
	}
	return id
}

// Member returns the member of a number from 1, whose identity is Identity(10 × n).
func Member(n byte) directory.Member {
	return directory.Member{
		Name: fmt.Sprintf("dir-%d", n), Identity: Identity(10 * n).Public(), Addr: fmt.Sprintf("10.0.0.%d:7400", n),
	}
}

// Genesis returns a genesis of n members.
func Genesis(n byte) directory.Genesis {
	g := directory.Genesis{
		Version: 1, Province: directory.Text{VI: "tỉnh Khánh Hòa", EN: "Khánh Hòa Province"}, Prefix: "H32",
		GossipKey: bytes.Repeat([]byte{7}, directory.GossipKeySize), Created: 1_795_000_000,
	}
	for i := byte(1); i <= n; i++ {
		g.Members = append(g.Members, Member(i))
	}
	return g
}

// CopyFolder copies a folder, holes in files as holes: a database keeps files that are large and nearly empty. Nobody
// may write meanwhile.
func CopyFolder(t testing.TB, to, from string) {
	t.Helper()
	err := filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(from, path)
		if err != nil {
			return err
		}
		if d.IsDir() {
			return os.MkdirAll(filepath.Join(to, rel), 0o755)
		}
		if d.Name() == "LOCK" { // on Windows nobody can read that of an open database
			return nil
		}
		return copyFile(filepath.Join(to, rel), path)
	})
	if err != nil {
		t.Fatal(err)
	}
}

func copyFile(to, from string) error {
	r, err := os.Open(from)
	if err != nil {
		return err
	}
	defer r.Close()
	w, err := os.OpenFile(to, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	b, empty, size := make([]byte, 1<<16), make([]byte, 1<<16), int64(0)
	for err == nil {
		var n int
		if n, err = io.ReadFull(r, b); n > 0 && !bytes.Equal(b[:n], empty[:n]) {
			if _, err := w.WriteAt(b[:n], size); err != nil {
				return errors.Join(err, w.Close())
			}
		}
		size += int64(n)
	}
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		err = w.Truncate(size)
	}
	return errors.Join(err, w.Close())
}

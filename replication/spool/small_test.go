package spool

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/golden"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/packfile"
)

const firstPack = "small-00000001"

// sealedBody is a body and the parcel it was packed into.
type sealedBody struct {
	p    replication.Parcel
	body []byte
}

// packMany packs small bodies from many sides at once.
func packMany(t *testing.T, s *Spool, to *encrypt.PrivateKey, n, size int) []sealedBody {
	t.Helper()
	out := make([]sealedBody, n)
	var work sync.WaitGroup
	for i := range out {
		work.Go(func() {
			body := noise(size)
			out[i] = sealedBody{pack(t, s, to, body), body}
		})
	}
	work.Wait()
	return out
}

func readable(t *testing.T, s *Spool, key *encrypt.PrivateKey, all ...sealedBody) {
	t.Helper()
	for _, b := range all {
		if c, err := unpack(s, b.p, key); err != nil || !bytes.Equal(c.Body, b.body) {
			t.Errorf("parcel %s: %v", b.p.ID().Short(), err)
		}
	}
}

// TestSmallParcelsShareFiles: packed at once they are in one file, each is found again after a restart, and the file
// goes with the last of them.
func TestSmallParcelsShareFiles(t *testing.T) {
	key, dir := sealing(t), t.TempDir()
	s := open(t, dir)
	all := packMany(t, s, key, 50, 20<<10)
	all = append(all, packMany(t, s, key, 1, replication.ChunkSize+1000)...) // of two chunks
	left(t, s.outDir(), 1)
	readable(t, s, key, all...)
	s = open(t, dir)
	readable(t, s, key, all...)
	all = append(all, packMany(t, s, key, 1, 10)...)
	left(t, s.outDir(), 2)
	for _, b := range all[:50] {
		if err := s.Drop(b.p.ID()); err != nil {
			t.Fatal(err)
		}
	}
	left(t, s.outDir(), 2)
	readable(t, s, key, all[50:]...)
	s.Drop(all[50].p.ID())
	left(t, s.outDir(), 1)
	readable(t, s, key, all[51])
	if _, err := s.Chunk(all[0].p.ID(), 0); err == nil {
		t.Error("a dropped parcel can still be read")
	}
}

// TestSmallFilesAreFollowedByTheNext: what is full and dropped leaves the disk; what is still needed stays.
func TestSmallFilesAreFollowedByTheNext(t *testing.T) {
	key := sealing(t)
	s := open(t, t.TempDir())
	var kept []sealedBody
	for range 5 {
		all := packMany(t, s, key, 12, 300<<10)
		kept = append(kept, all[0])
		for _, b := range all[1:] {
			s.Drop(b.p.ID())
		}
	}
	readable(t, s, key, kept...)
	for _, b := range kept {
		s.Drop(b.p.ID())
	}
	left(t, s.outDir(), 1)
}

// TestASmallFileCutOffKeepsWhatWasAcknowledged: wherever a crash cuts the file, the parcels before are found, and none
// is invented.
func TestASmallFileCutOffKeepsWhatWasAcknowledged(t *testing.T) {
	key, dir := sealing(t), t.TempDir()
	s := open(t, dir)
	var all []sealedBody
	var ends []int64
	for i := range 4 {
		all = append(all, packMany(t, s, key, 1, 1000*(i+1))...)
		b, _ := os.ReadFile(filepath.Join(s.outDir(), firstPack))
		ends = append(ends, int64(len(b)))
	}
	name := firstPack
	whole, err := os.ReadFile(filepath.Join(s.outDir(), name))
	if err != nil {
		t.Fatal(err)
	}
	for cut := 0; cut <= len(whole); cut += 1 + cut%97 {
		for _, tail := range [][]byte{nil, make([]byte, 500), noise(500)} {
			dir := t.TempDir()
			os.MkdirAll(filepath.Join(dir, "out"), 0o700)
			os.WriteFile(filepath.Join(dir, "out", name), append(bytes.Clone(whole[:cut]), tail...), 0o600)
			s := open(t, dir)
			for i, b := range all {
				if int64(cut) >= ends[i] {
					readable(t, s, key, b)
				}
			}
			sent := map[digest.Digest]bool{all[0].p.ID(): true}
			if _, err := s.Sweep(func(id digest.Digest) bool { return sent[id] }); err != nil {
				t.Fatal(err)
			}
			if int64(cut) >= ends[0] {
				readable(t, s, key, all[0])
			} else if tail == nil {
				left(t, s.outDir(), 0)
			}
		}
	}
}

// smallText is what a spool holds of a small parcel, "" if nothing.
func smallText(s *Spool, id digest.Digest) string {
	b, _, err := s.smalls.chunk(id, 0)
	if err != nil {
		return err.Error()
	}
	return string(b)
}

// withSmallFile opens a spool that has a file of small parcels.
func withSmallFile(t *testing.T, b []byte) (*Spool, error) {
	t.Helper()
	dir := t.TempDir()
	if err := errors.Join(os.Mkdir(filepath.Join(dir, "out"), 0o700),
		os.WriteFile(filepath.Join(dir, "out", "small-00000000"), b, 0o600)); err != nil {
		t.Fatal(err)
	}
	return Open(dir)
}

// TestFormatsOfSmallFiles holds the present format still, reads the first, which has no title, and refuses a later
// one.
func TestFormatsOfSmallFiles(t *testing.T) {
	s, texts := open(t, t.TempDir()), []string{"một gói", "hai"}
	for _, text := range texts {
		if err := s.smalls.put(digest.Of([]byte(text)), [][]byte{[]byte(text), []byte("!")}); err != nil {
			t.Fatal(err)
		}
	}
	now, err := os.ReadFile(filepath.Join(s.outDir(), firstPack))
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "small-2", now)
	for name, b := range map[string][]byte{"the first": golden.Read(t, "small"), "the present": now} {
		s, err := withSmallFile(t, b)
		if err != nil {
			t.Fatalf("%s format: %v", name, err)
		}
		for _, text := range texts {
			if have := smallText(s, digest.Of([]byte(text))); have != text+"!" {
				t.Errorf("%s format: %q, want %q", name, have, text+"!")
			}
		}
	}
	later := append(disk.Title(smallKind, smallVersion+1), now...)
	if _, err := withSmallFile(t, later); !errors.Is(err, disk.ErrNewer) || !strings.Contains(err.Error(), "format 3") {
		t.Errorf("a later format: %v", err)
	}
}

// TestAChangedByteCostsOneParcel: wherever a byte of a file changes, the parcels behind it are found.
func TestAChangedByteCostsOneParcel(t *testing.T) {
	whole := golden.Read(t, "small-2")
	for i := range whole {
		b := bytes.Clone(whole)
		b[i] ^= 0x11
		s, err := withSmallFile(t, b)
		if err != nil {
			t.Fatalf("byte %d: %v", i, err)
		}
		if n, _ := s.Sweep(func(digest.Digest) bool { return false }); n < 1 {
			t.Errorf("byte %d: no parcel is found", i)
		}
	}
}

// TestAFailingDiskIsNotWrittenOn: after a fault the file is left as it is, and the next parcel goes into another.
func TestAFailingDiskIsNotWrittenOn(t *testing.T) {
	key := sealing(t)
	s := open(t, t.TempDir())
	first := packMany(t, s, key, 1, 100)
	stop := disk.Watch(s.outDir(), func(string, error) error { return io.ErrShortWrite })
	if _, err := s.Pack(draft(), replicationtest.Key(t, "sender"), key.Public(), []byte("lost"), nil); err == nil {
		t.Fatal("packed on a disk that fails")
	}
	stop()
	after := packMany(t, s, key, 3, 100)
	readable(t, s, key, append(after, first...)...)
	left(t, s.outDir(), 2)
}

func BenchmarkPackSmall(b *testing.B) {
	key, err := encrypt.GeneratePrivateKey()
	if err != nil {
		b.Fatal(err)
	}
	s := open(b, b.TempDir())
	body := noise(20 << 10)
	b.SetParallelism(16)
	b.RunParallel(func(pb *testing.PB) {
		for pb.Next() {
			p, err := s.Pack(draft(), replicationtest.Key(b, "sender"), key.Public(), body, nil)
			if err != nil {
				b.Error(fmt.Errorf("pack: %w", err))
			}
			s.Drop(p.ID())
		}
	})
}

// TestWhatIsWrittenTogetherIsSignedOnce: one signature for the manifests of a batch, and each verifies.
func TestWhatIsWrittenTogetherIsSignedOnce(t *testing.T) {
	signer := replicationtest.Key(t, "sender")
	batch := []*packfile.File{{}} // the first is kept for another, and signed already
	for i := range packfile.BatchFiles - 1 {
		batch = append(batch, &packfile.File{Note: &signing{key: signer, body: fmt.Appendf(nil, "manifest %d", i)}})
	}
	if err := signTogether(batch); err != nil {
		t.Fatal(err)
	}
	shared := batch[1].Note.(*signing).record.Signature
	for i, f := range batch[1:] {
		m := f.Note.(*signing)
		err := m.record.Verify(signer.Public(), replication.ManifestLabel)
		if err != nil || !bytes.Equal(m.record.Body, m.body) || !bytes.Equal(m.record.Signature, shared) {
			t.Errorf("%d: %v", i, err)
		}
	}
}

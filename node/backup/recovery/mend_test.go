package recovery_test

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/testkit/officetest"
)

// spoil changes a byte of a sealed file wherever an office's disk has it.
func spoil(n *officetest.Node, name digest.Digest) {
	n.Province.T.Helper()
	r, err := n.Blobs.Raw(n.Province.T.Context(), name)
	must(n.Province.T, err)
	sealed, err := io.ReadAll(r)
	must(n.Province.T, err, r.Close())
	found := false
	must(n.Province.T, filepath.WalkDir(n.Dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || d.Name() == "LOCK" { // which Windows lets nobody read
			return err
		}
		b, err := os.ReadFile(path)
		if i := bytes.Index(b, sealed); i >= 0 {
			found = true
			b[i+len(sealed)/2] ^= 1
			return os.WriteFile(path, b, 0o600)
		}
		return err
	}))
	if !found {
		n.Province.T.Fatal("the file is not on the disk")
	}
}

// damages are those of a kind that an office knows.
func damages(n *officetest.Node, k damage.Kind) (out []damage.Damage) {
	n.Province.T.Helper()
	must(n.Province.T, n.Store.View(func(t *store.Tx) error {
		all, err := t.Damages()
		for _, d := range all {
			if d.Kind == k {
				out = append(out, d)
			}
		}
		return err
	}))
	return out
}

// TestWhatNobodyHasIsLookedForAgain: a paper that only this office had is noted as damaged until somebody has it.
func TestWhatNobodyHasIsLookedForAgain(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	alias := p.Submit(xa, p.Citizen("anh"))
	chain := n.ChainOf(alias)
	files, _, err := n.Ledger.FilesOf(chain)
	must(t, err)
	name := files[0].Blob
	r, err := n.Blobs.Raw(t.Context(), name)
	must(t, err)
	kept, err := io.ReadAll(r)
	must(t, err, r.Close())
	spoil(n, name)
	for range 2 {
		_, err = n.Mender.OpenWhole(t.Context(), dossier.Attachment{Blob: name, Key: files[0].Key})
		n.Mender.MendAsked(t.Context())
	}
	if ds := damages(n, damage.Paper); err == nil || len(ds) != 1 || !ds[0].Open() || ds[0].Code != alias {
		t.Errorf("%v: %+v", err, ds)
	}
	n.Mender.Backup = func(_ context.Context, blob digest.Digest, size int64, w io.Writer) error {
		if blob != name || size != files[0].Sealed {
			t.Errorf("the guardian is asked for %s of %d bytes", blob.Short(), size)
		}
		_, err := w.Write(kept)
		return err
	}
	n.Mender.LackNoted()
	n.Mender.MendAsked(t.Context())
	if ds := damages(n, damage.Paper); len(ds) != 1 || ds[0].Open() {
		t.Errorf("with a guardian: %+v", ds)
	}
}

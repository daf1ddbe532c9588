package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/cmd/internal/ceremony"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
)

// TestSharesAreReadBack: what is written down opens the key, the remark left aside, and no folder is written twice.
func TestSharesAreReadBack(t *testing.T) {
	signer, err := signed.NewKey(bytes.Repeat([]byte{9}, signed.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	r, shares, err := escrow.NewKey(1, 3, 2, time.Unix(1, 0), signer)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "shares")
	if err := ceremony.Write(dir, ceremony.Words{Remark: "a remark"}, r, shares); err != nil {
		t.Fatal(err)
	}
	var read []escrow.Share
	for _, name := range []string{"share-1.txt", "share-3.txt"} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil || !bytes.HasPrefix(text, []byte("# a remark\n")) {
			t.Fatalf("%s, %v", text, err)
		}
		s, err := escrow.ParseShare(string(text))
		if err != nil {
			t.Fatal(err)
		}
		read = append(read, s)
	}
	if _, err := escrow.Combine(read); err != nil {
		t.Error(err)
	}
	if ceremony.Write(dir, ceremony.Words{}, r, shares) == nil {
		t.Error("the folder was written twice")
	}
}

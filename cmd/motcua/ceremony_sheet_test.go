//go:build e2e

package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/cmd/ceremony"
	"motcua/crypto/record"
	"motcua/crypto/recovery"
	"motcua/crypto/testdata/testenv"
)

// TestSheetIsOnePage prints the fullest sheet there can be, with a browser: a second page would be left in the
// printer.
func TestSheetIsOnePage(t *testing.T) {
	chromium := testenv.Program(t, "chromium")
	signer, err := record.NewKey(bytes.Repeat([]byte{9}, record.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	r, shares, err := recovery.NewKey(1000, recovery.MaxShares, recovery.MaxShares, time.Unix(1700000000, 0), signer)
	if err != nil {
		t.Fatal(err)
	}
	home := t.TempDir()
	dir, pdf := filepath.Join(home, "shares"), filepath.Join(home, "sheet.pdf")
	who := "Công Tằng Tôn Nữ Thị Hoàng Oanh, Phó Giám đốc phụ trách Sở Nông nghiệp và Môi trường tỉnh Khánh Hòa"
	w := ceremony.Words{Remark: strings.Repeat("CHỈ ĐỂ DÙNG THỬ. ", 6), Holders: []string{who}}
	if err := ceremony.Write(dir, w, r, shares); err != nil {
		t.Fatal(err)
	}
	flags := []string{
		"--headless", "--disable-gpu", "--disable-background-networking",
		"--user-data-dir=" + filepath.Join(home, "browser"), "--print-to-pdf=" + pdf,
	}
	if os.Geteuid() == 0 {
		flags = append(flags, "--no-sandbox") // without which it does not start as root
	}
	if out, err := exec.CommandContext(t.Context(), chromium,
		append(flags, filepath.Join(dir, "share-1.html"))...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	b, err := os.ReadFile(pdf)
	if pages := regexp.MustCompile(`/Count (\d+)`).FindSubmatch(b); err != nil || pages == nil ||
		string(pages[1]) != "1" {
		t.Errorf("the sheet is printed on %s pages: %v", pages, err)
	}
}

//go:build e2e

package main

import (
	"bytes"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/ceremony"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
	"motcua/node/testkit/chromium"
)

// TestSheetIsOnePage prints the fullest sheet there can be, with a browser: a second page would be left in the
// printer.
func TestSheetIsOnePage(t *testing.T) {
	signer, err := signed.NewKey(bytes.Repeat([]byte{9}, signed.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	r, shares, err := escrow.NewKey(1000, escrow.MaxShares, escrow.MaxShares, time.Unix(1700000000, 0), signer)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "shares")
	who := "Công Tằng Tôn Nữ Thị Hoàng Oanh, Phó Giám đốc phụ trách Sở Nông nghiệp và Môi trường tỉnh Khánh Hòa"
	w := ceremony.Words{Remark: strings.Repeat("CHỈ ĐỂ DÙNG THỬ. ", 6), Holders: []string{who}}
	if err := ceremony.Write(dir, w, r, shares); err != nil {
		t.Fatal(err)
	}

	b := chromium.Start(t)
	b.Open("file://" + filepath.Join(dir, "share-1.html"))
	if pages := regexp.MustCompile(`/Count (\d+)`).FindSubmatch(b.PDF()); pages == nil || string(pages[1]) != "1" {
		t.Errorf("the sheet is printed on %s pages", pages)
	}
}

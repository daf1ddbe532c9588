package server

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
)

func TestEnrolmentIsKeptInOneForm(t *testing.T) {
	dir := t.TempDir()
	e := enrolment{1, "H32.22693", []byte("genesis"), "dien-an.example.vn:8600", "https://dien-an.example.vn"}
	if err := e.keep(dir); err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(filepath.Join(dir, enrolmentFile))
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "enrolment", b)
	if err := e.move(dir, "", "https://moi.example.vn"); err != nil {
		t.Fatal(err)
	}
	var moved enrolment
	if b, err = os.ReadFile(filepath.Join(dir, enrolmentFile)); err != nil || cbor.Unmarshal(b, &moved) != nil {
		t.Fatalf("after a move: %v", err)
	}
	if moved.Addr != "dien-an.example.vn:8600" || moved.Portal != "https://moi.example.vn" ||
		string(moved.Genesis) != "genesis" {
		t.Errorf("after a move: %+v", moved)
	}
}

func TestFoldersThatAreNoNode(t *testing.T) {
	dir := t.TempDir()
	if _, _, err := loadEnrolment(dir); err == nil || !strings.Contains(err.Error(), "motcua node enrol") {
		t.Errorf("an empty folder: %v", err)
	}
	if err := (enrolment{Version: 2}).keep(dir); err != nil {
		t.Fatal(err)
	}
	if _, _, err := loadEnrolment(dir); err == nil || !strings.Contains(err.Error(), "format 2") {
		t.Errorf("a folder of a newer program: %v", err)
	}
	if err := os.WriteFile(filepath.Join(dir, enrolmentFile), []byte{0xa1, 0x01}, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, _, err := loadEnrolment(dir); err == nil {
		t.Error("a damaged enrolment is read")
	}
}

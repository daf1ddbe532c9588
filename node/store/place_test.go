package store

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"motcua/crypto/digest"
)

func TestEveryTableOfTheStoreIsInAPlace(t *testing.T) {
	source, err := os.ReadFile("keys.go")
	if err != nil {
		t.Fatal(err)
	}
	tables := regexp.MustCompile(`(\w+) +table = (0x\w+)`).FindAllStringSubmatch(string(source), -1)
	if len(tables) < 50 {
		t.Fatalf("found only %d tables", len(tables))
	}
	for _, m := range tables {
		number, _ := strconv.ParseUint(m[2], 0, 8)
		if p := placeOfKey(key{byte(number)}); p.IsCore() && !slices.Contains(CorePlaces(), p) {
			t.Errorf("%s has no life cycle: add it to coreParts", m[1])
		}
	}
}

func TestInheritedBooksAreKeptApartAndErasedAlike(t *testing.T) {
	s, err := Open(t.TempDir(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	const notes, other = Book[string]("notes"), Book[string]("notes/other")
	err = s.Update(t.Context(), func(tx *Tx) (err error) {
		for _, office := range []string{"", "H1", "H1.2"} {
			of := tx.Inherited(office)
			err = errors.Join(err, notes.Put(of, "a", office+"a"), notes.Put(of, "b", office+"b"), other.Put(of, "a", "x"))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	first := Owned{BookPlace("notes"), func(row Stored) bool { return row.Name == "a" }}
	if erased, err := s.Erase(t.Context(), Erasure{Owned: []Owned{first}}); err != nil || erased.Rows != 3 {
		t.Fatalf("erased %d rows, want 3: %v", erased.Rows, err)
	}
	var left []string
	err = s.View(func(tx *Tx) error {
		keepers, err := tx.WithInherited()
		for _, of := range keepers {
			all, errList := notes.List(of, "", 9)
			left = append(left, all...)
			err = errors.Join(err, errList)
		}
		return err
	})
	if want := []string{"b", "H1.2b", "H1b"}; err != nil || !slices.Equal(left, want) {
		t.Errorf("left = %q, want %q: %v", left, want, err)
	}
}

func TestAnErasedRowLeavesAFileThatAnotherServiceKeeps(t *testing.T) {
	s, err := Open(t.TempDir(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	file := digest.Of([]byte("a certified copy that a dossier has reused"))
	var owners []string
	err = s.Update(t.Context(), func(tx *Tx) (err error) {
		written := errors.Join(
			Book[digest.Digest]("proposal/drafts").Put(tx, "a", file),
			tx.HoldBlob(file, "room/9/proposal"),
			tx.HoldBlob(file, "room/9/certify"),
			BookRow(tx, "proposal/drafts", "a").Erase(),
		)
		owners, err = tx.BlobOwners(file)
		return errors.Join(written, err)
	})
	if want := []string{"room/9/certify"}; err != nil || !slices.Equal(owners, want) {
		t.Errorf("owners = %q, want %q: %v", owners, want, err)
	}
}

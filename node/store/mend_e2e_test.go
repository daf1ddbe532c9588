//go:build e2e

package store

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestOneChangedByte changes one byte of each file in turn, at its beginning, at its end and in between. Nothing is
// lost.
func TestOneChangedByte(t *testing.T) {
	dir, acts := filledFolder(t)
	kinds := map[string]int{}
	files, err := filepath.Glob(filepath.Join(dir, "db", "*"))
	if err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(1, 2))
	for _, path := range append(files, filepath.Join(dir, secretFile)) {
		name := filepath.Base(path)
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		end := len(strings.TrimRight(string(b), "\x00"))
		if name == "LOCK" || end <= 20 {
			continue
		}
		kinds[filepath.Ext(name)]++
		places := []int{0, 9, 20, 22, 40, end - 1, end - 6, end - 20}
		for range 4 {
			places = append(places, r.IntN(end))
		}
		for _, at := range places {
			if at < 0 || at >= len(b) {
				continue
			}
			change := byte(1 + r.IntN(255))
			copied := copyInto(t, dir, quickDir(t))
			changeAt(t, filepath.Join(copied, strings.TrimPrefix(path, dir)), at, change)
			if err := allThere(copied, acts); err != nil {
				t.Errorf("%s: byte %d of %d changed by %#x: %v", name, at, end, change, err)
			}
			os.RemoveAll(copied)
		}
	}
	t.Log(kinds)
}

// allThere opens a folder and looks for all acts, with their notes.
func allThere(dir string, acts int) error {
	s, err := Open(dir, quiet())
	if err != nil {
		return err
	}
	if bad, err := unreadable(s); err != nil || len(bad) > 0 {
		return errors.Join(err, fmt.Errorf("unread: %v", bad), s.Close())
	}
	err = s.View(func(tx *Tx) error {
		for n := range acts {
			if err := checkAct(tx, 1, n); err != nil {
				return err
			}
		}
		_, err := checkWhole(tx)
		return err
	})
	err = errors.Join(err, s.View(func(tx *Tx) error {
		return tx.scan(tSubmission.key(), nil, func(k key) (bool, error) {
			_, _, err := tx.get(k)
			return true, err
		})
	}))
	if s.Care().MayLackRows() {
		err = errors.Join(err, errors.New("rows are lost"))
	}
	if err == nil {
		err = s.Update(context.Background(), func(tx *Tx) error { return tx.Set("after", []byte("1")) })
	}
	return errors.Join(err, s.Close())
}

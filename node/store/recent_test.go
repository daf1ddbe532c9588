package store

import (
	"bufio"
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"

	"motcua/crypto/testenv"
)

func TestRecentRowsAreThoseOfAScan(t *testing.T) {
	for seed := range testenv.Seeds(2) {
		random := rand.New(rand.NewPCG(seed, 2))
		s, err := Open(t.TempDir(), Options{NoMerging: true})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()

		const commits = 30
		for range commits {
			err := s.Update(t.Context(), func(tx *Tx) error {
				for range 1 + random.IntN(3)*random.IntN(200) {
					var v []byte // nil deletes
					if random.IntN(3) > 0 {
						v = fmt.Append(nil, random.Int())
					}
					tx.set(tSetting.named(fmt.Sprint(random.IntN(1000))), v)
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
		}

		remembered := 0
		for since := range uint64(commits + 1) {
			var got, want bytes.Buffer
			recent := bufio.NewWriter(&got)
			until, rows, known, err := s.dumpRecent(recent, since)
			if err != nil || !known {
				continue
			}

			remembered++
			scan := bufio.NewWriter(&want)
			wantUntil, wantRows, _ := s.dumpByScan(t.Context(), scan, since, false)
			recent.Flush()
			scan.Flush()
			if until != wantUntil || rows != wantRows || !bytes.Equal(got.Bytes(), want.Bytes()) {
				t.Fatalf("seed %d, since %d: %d rows until %d, want %d until %d", seed, since, rows, until, wantRows, wantUntil)
			}
		}
		if remembered < 5 || remembered > commits {
			t.Errorf("seed %d: %d of %d commits are remembered", seed, remembered, commits)
		}
	}
}

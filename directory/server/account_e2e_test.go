//go:build e2e

package server_test

import (
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
)

func TestGuessingPasswordsIsSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, a, b := twoOffices(t)
		guess := func(n *node, times int) (err error) {
			for range times {
				if _, err = n.signIn("nguyenvana", "YmFk"); directory.CodeOf(err) == directory.Exhausted {
					return err
				}
			}
			return err
		}
		denied(t, "forty guesses", directory.Exhausted, guess(a, 40)) // ten at each server
		if _, err := b.signIn("nguyenvana", goodSum); err != nil {
			t.Errorf("the person at another office: %v", err)
		}
		time.Sleep(7 * time.Minute)
		if _, err := a.signIn("nguyenvana", goodSum); err != nil {
			t.Errorf("the person at this office, later: %v", err)
		}
		for range 50 {
			if _, err := b.signIn("nguyenvana", goodSum); err != nil {
				t.Fatalf("the right password, again and again: %v", err)
			}
		}
	})
}

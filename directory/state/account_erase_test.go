package state_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

func erasing(t *testing.T) *tables {
	s := enrolled(t).upgradeToProofs()
	s.fine(&command.SetLevel{Level: command.Level})
	s.fine(&command.AccountRules{Index: 10})
	return s
}

func (s *tables) erasure(id, by directory.AccountID) *command.EraseAccount {
	return &command.EraseAccount{ID: id, By: s.as(by, commune)}
}

func TestAnErasedAccountLeavesNoParticulars(t *testing.T) {
	s := erasing(t)
	s.join("a", anIdentity)
	s.join("b", "")
	edit := func(id directory.AccountID, p command.Profile) {
		s.fine(&command.EditAccount{ID: id, By: s.as(id, commune), Profile: p})
	}
	edit("a", command.Profile{Login: new("marked.first"), Phone: new("0911222333"), Address: new("marked street")})
	edit("b", command.Profile{Login: new("marked.merged"), Name: new("marked name"), Email: new("marked@example.vn")})
	s.fine(&command.MergeAccounts{Survivor: "a", Merged: "b", Reason: "the same person"})
	s.pass(31 * 24 * time.Hour)
	edit("a", command.Profile{Login: new("marked.second")})
	proof := s.proof("a", "desk", directory.ByDesk)
	proof.Name = "marked on the card"
	s.fine(proof)
	before, stale := s.account("a"), s.erasure("a", "a")

	s.fine(s.erasure("a", "a"))
	for key, row := range s.content() {
		for _, word := range []string{"marked", anIdentity, "0911222333"} {
			if strings.Contains(key+row, word) {
				t.Errorf("row %s has %q", key, word)
			}
		}
	}
	if a := s.account("a"); !a.Erased() || a.Validate() != nil || a.Version <= before.Version || a.Since <= before.Since {
		t.Errorf("the tombstone does not replace a node's copy: %#v", a)
	}
	s.fails(directory.NotFound, stale)
	s.fails(directory.NotFound, &command.CloseAccount{ID: "a", Open: true, Reason: "by mistake"})

	again := person("again")
	again.Login, again.Identity = "marked.first", anIdentity
	s.fine(&command.MakeAccount{Account: again, By: directory.Actor{Office: commune}})

	all, err := state.ErasedAfter(s, 0, "")
	if err != nil || len(all) != 2 || !all[0].Erased() || !all[1].Erased() {
		t.Fatalf("listed: %v, %v", all, err)
	}
	if rest, err := state.ErasedAfter(s, all[0].Closed.At, all[0].ID); err != nil || len(rest) != 1 {
		t.Errorf("after the first: %v, %v", rest, err)
	}
}

func TestWhoMayEraseAnAccount(t *testing.T) {
	s := erasing(t)
	s.join("a", anIdentity)
	s.join("b", "")
	s.hire("admin", role(commune, directory.Admin), role(commune, directory.Specialist))
	s.fails(directory.Denied, s.erasure("a", "b"))
	s.fails(directory.Denied, s.erasure("a", "admin"))
	s.fails(directory.Denied, s.erasure("admin", "admin"))
	s.fails(directory.Denied, s.erasure("admin", "desk"))
	for i := range directory.MaxErasures {
		s.fine(s.erasure(s.join(fmt.Sprint("many", i), ""), "desk"))
	}
	s.fails(directory.Exhausted, s.erasure("a", "desk"))
	s.pass(24 * time.Hour)
	s.fine(s.erasure("a", "desk"))
}

func TestErasingEndsOnlyTheOwnersMandates(t *testing.T) {
	for _, proved := range []bool{false, true} {
		s := erasing(t)
		if s.join("a", anIdentity); proved {
			s.fine(s.proof("a", "desk", directory.ByDesk))
		}
		for i, giver := range []directory.AccountID{"a", "mandate:desk"} {
			s.fine(&command.GiveMandate{Mandate: directory.Mandate{
				Code:  fmt.Sprint("UQ-AAAA-BBBB-CCC", i+2),
				Giver: directory.Party{Account: giver, Name: "Kín", Identity: anIdentity},
				Agent: directory.Party{Name: "Lan", Identity: "056190000991"}, Power: directory.MaySend,
				Valid: directory.Period{From: "2020-01-01", To: "2040-01-01"},
				Given: directory.Deed{Office: commune, Account: "a"},
			}})
		}
		s.fine(s.erasure("a", "a"))
		// Anybody can claim a number, and must not end its owner's mandates so.
		if all, err := state.Mandates(s, anIdentity); err != nil || all[0].Ended.At == 0 || all[1].Ended.At != 0 != proved {
			t.Errorf("proved %v: %+v, %v", proved, all, err)
		}
	}
}

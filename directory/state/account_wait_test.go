package state_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

// withOwner is a province that demands vouchers, with a desk at two offices and the citizen "a".
func withOwner(t *testing.T) *tables {
	s := enrolled(t).upgradeToProofs()
	s.fine(&command.SetLevel{Level: command.Level})
	s.hire("admin", role(commune, directory.Admin))
	s.hire("second", role(other, directory.DeskOfficer))
	s.fine(&command.EditAccount{ID: s.join("a", anIdentity), Profile: command.Profile{Phone: new(aPhone)}})
	s.fine(&command.ChangeAccess{ID: "a", By: s.as("a", commune), Confirm: aPhone})
	s.fine(&command.DemandVouchers{})
	return s
}

func (s *tables) clock() time.Time { return time.Unix(s.at, 0) }

func (s *tables) noticesFor(office directory.OfficeCode) []directory.OwnerNotice {
	s.t.Helper()
	all, err := state.NoticesFor(s, office, s.clock())
	if err != nil {
		s.t.Fatal(err)
	}
	return all
}

func (s *tables) undoByNotice() *command.Undo {
	s.t.Helper()
	all := s.noticesFor(other)
	if len(all) == 0 || all[0].To[0] != aPhone {
		s.t.Fatalf("notices = %v, want one to the owner", all)
	}
	return &command.Undo{Office: other, ID: "a", Code: directory.ResetHash(all[0].Code)}
}

func (s *tables) secondCheck(id directory.AccountID) *command.ProveIdentity {
	c := s.proof(id, "desk", directory.ByDesk)
	c.By = s.as("second", other)
	return c
}

func (s *tables) wantVouched(want bool) {
	s.t.Helper()
	if got := state.MayVouch(s.account("a"), s.clock()); got != want {
		s.t.Fatalf("MayVouch = %t, want %t", got, want)
	}
}

func (s *tables) wantUnusual(want ...string) {
	s.t.Helper()
	if got, err := state.Unusual(s, s.clock()); err != nil || !slices.Equal(got[commune], want) {
		s.t.Errorf("unusual = %v, want %v: %v", got, want, err)
	}
}

func TestAnotherOfficeTellsOfAMandateGivenAtAPortal(t *testing.T) {
	s := withOwner(t)
	today := directory.DateOf(s.clock())
	give := &command.GiveMandate{Mandate: directory.Mandate{
		Code: "UQ-AAAA-AAAA-AAAA", Power: directory.MayFollow, Valid: directory.Period{From: today, To: today},
		Giver: directory.Party{Account: "a", Name: "A", Identity: anIdentity},
		Agent: directory.Party{Name: "B", Identity: "056099000777"},
		Given: directory.Deed{Office: commune, Account: "a"},
	}}

	s.fine(give)
	s.fine(give)
	if got := s.noticesFor(other); len(got) != 1 || got[0].Ground != directory.ForMandate {
		t.Errorf("notices = %v, want one of the mandate", got)
	}
}

func TestADesksMandatesHaveAQuota(t *testing.T) {
	s := withOwner(t)
	today := directory.DateOf(s.clock())
	give := func(office directory.OfficeCode, i int) *command.GiveMandate {
		return &command.GiveMandate{Mandate: directory.Mandate{
			Code:  fmt.Sprintf("UQ-AAAA-AAAA-AA%c%c", 'A'+i/8, 'A'+i%8),
			Power: directory.MayFollow,
			Valid: directory.Period{From: today, To: today},
			Giver: directory.Party{
				Account: directory.StandInPrefix + "x", Name: "A", Identity: fmt.Sprintf("056090%06d", i),
			},
			Agent: directory.Party{Name: "B", Identity: fmt.Sprintf("056099%06d", i)},
			Given: directory.Deed{Office: office, Account: "desk"},
		}}
	}

	quota := directory.ForMandate.Quota()
	for i := range quota {
		s.fine(give(commune, i))
		s.fine(give(commune, i))
	}
	s.fails(directory.Exhausted, give(commune, quota))
	s.wantUnusual("mandate")
	if got := s.noticesFor(other); len(got) != 1 || got[0].Ground != directory.ForMandate {
		t.Errorf("notices = %v, want one to the giver who has an account", got)
	}
	s.fine(give(other, quota))
}

func recoveryByPhone() *command.Recover {
	return &command.Recover{ID: "a", Office: commune, Way: directory.ByPhone, Shown: aPhone, Verifier: verifier("x")}
}

func TestEveryRecoveryWaitsAndCanBeUndone(t *testing.T) {
	code := directory.ResetHash("code")
	useElsewhere := &command.SetPassword{
		ID: "a", By: command.By{Actor: directory.Actor{Office: other}}, Verifier: verifier("x"), Code: code,
	}
	for name, take := range map[string]func(*tables){
		"by SMS, twice": func(s *tables) {
			s.fine(recoveryByPhone())
			s.fine(recoveryByPhone())
		},
		"by an admin's code": func(s *tables) {
			s.fine(&command.IssueReset{ID: "a", By: s.as("admin", commune), Hash: code, Expires: s.at + 3600})
			s.fine(useElsewhere)
		},
		"by a desk's code": func(s *tables) {
			c := s.proof("a", "desk", directory.ByDesk)
			c.Reset, c.Expires = code, s.at+3600
			s.fine(c)
			s.fine(useElsewhere)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := withOwner(t)
			before := s.account("a")
			take(s)
			s.fine(s.proof("a", "desk", directory.ByDesk))
			s.fine(&command.SetPassword{ID: "a", By: s.as("a", commune), Verifier: verifier("y")})
			s.wantVouched(false)
			s.fails(directory.Denied, &command.EraseAccount{ID: "a", By: s.as("a", commune)})
			s.fails(directory.Denied, &command.EditAccount{
				ID: "a", By: s.as("a", commune), Profile: command.Profile{Phone: new("0905999999")},
			})

			if got := s.noticesFor(commune); len(got) != 0 {
				t.Errorf("the recovering office reads %v", got)
			}
			for _, n := range s.noticesFor(other) {
				s.fine(&command.NoticeSent{Office: commune, ID: n.ID})
				if n.Code == "" {
					s.fine(&command.NoticeSent{Office: other, ID: n.ID})
				}
			}
			s.fails(directory.Denied, &command.Undo{Office: other, ID: "a", Code: code})
			s.fine(s.undoByNotice())
			s.fails(directory.Denied, s.undoByNotice())
			if a := s.account("a"); a.Verifier != before.Verifier || a.Proofs != before.Proofs {
				t.Errorf("verifier %s and proofs %+v are not the earlier ones", a.Verifier, a.Proofs)
			}
			s.wantUnusual("undone")

			take(s)
			s.pass(directory.RecoveryWait)
			s.wantVouched(true)
			s.fails(directory.Denied, s.undoByNotice())

			take(s)
			undo := s.undoByNotice()
			s.fine(s.secondCheck("a"))
			s.wantVouched(true)
			s.fails(directory.Denied, undo)
		})
	}
}

func TestATakenNumberWaitsAndCanBeTakenBack(t *testing.T) {
	s := withOwner(t)
	s.fine(s.proof(s.join("b", ""), "desk", directory.ByDesk))
	if b := s.account("b"); b.SeenAt(other, s.clock()).Proved() || !b.SeenAt(commune, s.clock()).Proved() {
		t.Errorf("proofs = %+v, want them at one office only", b.Proofs)
	}
	s.fine(s.undoByNotice())
	s.means(anIdentity, "[a]")

	s.fine(s.proof(s.join("c", ""), "desk", directory.ByDesk))
	s.fine(s.secondCheck("c"))
	s.fails(directory.Denied, s.undoByNotice())
	if !s.account("c").SeenAt(other, s.clock()).Proved() {
		t.Error("the number waits after a second check")
	}
}

func TestAnotherNumberPassesNoSecondCheck(t *testing.T) {
	s := withOwner(t)
	first, second := s.proof("a", "desk", directory.ByDesk), s.secondCheck("a")
	first.Identity, second.Identity = "056090000777", "056090000777"
	s.fine(first)
	s.fails(directory.Denied, second)
	s.fine(s.undoByNotice())
	s.means(anIdentity, "[a]")
}

func TestADesksRequestsAreCountedAndTold(t *testing.T) {
	s := withOwner(t)
	about := func(i int) *command.Declare {
		return &command.Declare{Office: commune, Ground: directory.ForData, Person: fmt.Sprintf("056090%06d", i)}
	}
	wantDeclared := func(want bool, c *command.Declare, accounts ...directory.AccountID) {
		t.Helper()
		if got, err := state.Declared(s, *c, accounts); err != nil || got != want {
			t.Errorf("Declared = %t, want %t: %v", got, want, err)
		}
	}

	for i := 1; i <= directory.ForData.Quota(); i++ {
		s.fine(about(i))
		s.fine(about(i))
		if i == directory.ForData.Quota()/2 {
			s.wantUnusual()
		}
	}
	s.fails(directory.Exhausted, about(99))
	s.wantUnusual("data")
	wantDeclared(true, about(1), "a")
	wantDeclared(false, about(2), "a")
	wantDeclared(false, about(99))
	if got := s.noticesFor(other); len(got) != 1 {
		t.Errorf("notices = %v, want 1", got)
	}

	s.pass(48 * time.Hour)
	s.fine(about(99))
	s.wantUnusual()
	wantDeclared(false, about(1))

	for range directory.ForRecovery.Quota() {
		s.fine(recoveryByPhone())
	}
	s.fails(directory.Exhausted, recoveryByPhone())
}

func TestAnOwnersErasureDeletesUnsentNotices(t *testing.T) {
	s := withOwner(t)
	s.fine(&command.Declare{Office: commune, Ground: directory.ForData, Person: anIdentity})
	if got := s.noticesFor(other); len(got) != 1 {
		t.Fatalf("notices = %v, want 1", got)
	}

	s.fine(&command.EraseAccount{ID: "a", By: s.as("a", commune)})
	if got := s.noticesFor(other); len(got) != 0 {
		t.Errorf("notices = %v after the erasure", got)
	}
}

package state_test

import (
	"fmt"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

const aPhone = "0905000123"

func (s *tables) upgradeToProofs() *tables {
	s.fine(&command.SetLevel{Level: command.LevelProofs})
	s.hire("desk", role(commune, directory.DeskOfficer))
	return s
}

func (s *tables) proof(id, by directory.AccountID, way directory.Way) *command.ProveIdentity {
	return &command.ProveIdentity{ID: id, By: s.as(by, commune), Way: way, Identity: anIdentity, Name: "Trần Thị Kín"}
}

func (s *tables) joinWithPhone(name string) {
	s.fine(&command.EditAccount{ID: s.join(name, ""), Profile: command.Profile{Phone: new(aPhone)}})
}

func (s *tables) means(name, want string) {
	s.t.Helper()
	if all, err := state.AccountsByName(s, name); err != nil || fmt.Sprint(all) != want {
		s.t.Errorf("%s means %v, want %s: %v", name, all, want, err)
	}
}

func TestAProofTakesTheNumberFromAllClaimers(t *testing.T) {
	s := enrolled(t)
	for _, name := range []string{"a", "b", "c"} { // from before one number had one account
		a := person(name)
		a.Identity = anIdentity
		s.fine(&command.PutAccount{Account: a})
	}
	s.upgradeToProofs().fine(&command.AccountRules{Index: 10})
	s.means(anIdentity, "[a b c]")
	s.fails(directory.Denied, s.proof("b", "b", directory.ByDesk))
	s.fails(directory.Denied, s.proof("b", "a", directory.ByNational))
	s.fails(directory.Denied, s.proof("b", s.hire("cv", role(commune, directory.Specialist)), directory.ByDesk))
	s.fails(directory.Denied, s.proof("cv", "desk", directory.ByDesk))
	s.fine(s.proof("b", "b", directory.ByNational))
	s.means(anIdentity, "[b]")
	if twins, _ := state.Twins(s); len(twins) > 0 || !s.account("b").Proved() || s.account("c").Proofs.Lost == 0 {
		t.Errorf("twins %v, proofs %+v and %+v", twins, s.account("b").Proofs, s.account("c").Proofs)
	}

	s.fails(directory.Known, s.proof("a", "a", directory.ByNational))
	waited := s.proof("a", "desk", directory.ByDesk)
	waited.Seen = s.account("b").Proofs.At - 1
	s.fails(directory.Known, waited)
	s.fine(s.proof("a", "desk", directory.ByDesk))
	s.means(anIdentity, "[a]")
	s.fine(&command.EditAccount{ID: "a", By: s.as("a", commune), Profile: command.Profile{Name: new("Lê Văn Khác")}})
	if s.account("a").Proved() || s.account("b").Proved() {
		t.Error("a proof outlives its name or number")
	}
}

func TestAHandOverShutsOutWhoeverHadTheAccount(t *testing.T) {
	s := enrolled(t).upgradeToProofs()
	s.joinWithPhone("a")
	key := directory.Factor{ID: "k", Kind: directory.WebAuthn, Credential: []byte{1}, PublicKey: []byte{1}, RP: "x.vn"}
	s.fails(directory.Denied, &command.ChangeAccess{ID: "a", By: s.as("desk", commune), Add: &key})
	s.fine(&command.ChangeAccess{ID: "a", By: s.as("a", commune), Add: &key})
	s.fine(&command.ChangeAccess{ID: "a", By: s.as("a", commune), Confirm: aPhone})
	c := s.proof("a", "desk", directory.ByDesk)
	c.Reset, c.Expires = directory.ResetHash("code"), s.at+3600
	s.fine(c)
	if a := s.account("a"); a.Passkeys != nil || a.Proofs.Phone || a.Since == 0 {
		t.Errorf("passkeys %v, proofs %+v, sessions since %d", a.Passkeys, a.Proofs, a.Since)
	}
	s.fails(directory.Denied, &command.SetPassword{ID: "a", By: s.as("a", commune), Verifier: verifier("x")})
}

func TestAnOfficeRecoversOnlyWhatIsConfirmedAndOnlySoOften(t *testing.T) {
	s := enrolled(t).upgradeToProofs()
	s.joinWithPhone("a")
	c := &command.Recover{ID: "a", Office: commune, Way: directory.ByPhone, Shown: aPhone, Verifier: verifier("x")}
	s.fails(directory.Denied, c)
	s.fails(directory.Denied, &command.Recover{
		ID: s.join("b", anIdentity), Office: commune, Way: directory.ByNational, Shown: anIdentity,
		Verifier: c.Verifier,
	})
	s.fine(&command.ChangeAccess{ID: "a", By: s.as("a", commune), Confirm: aPhone})
	for range directory.MaxRecoveries {
		s.fine(c)
	}
	s.fails(directory.Exhausted, c)
	s.pass(24 * time.Hour)
	s.fine(c)
}

func TestATelephoneFindsAccountsOfBeforeAndItsOwnerFirst(t *testing.T) {
	s := enrolled(t)
	for _, name := range []string{"a", "b", "c", "d", "e", "f"} {
		s.joinWithPhone(name)
	}
	s.means(aPhone, "[]") // older servers must have the same tables
	s.upgradeToProofs().fine(&command.IndexContacts{})
	s.means("+84 905 000 123", "[a b c d e]")
	s.fine(&command.ChangeAccess{ID: "f", By: s.as("f", commune), Confirm: aPhone})
	s.fine(&command.EditAccount{ID: "a", Profile: command.Profile{Phone: new("")}})
	s.means(aPhone, "[f b c d]")
}

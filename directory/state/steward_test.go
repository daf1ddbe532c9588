package state_test

import (
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/state"
)

func TestTheTablesJudgeStewardsWhateverANodeSays(t *testing.T) {
	s := enrolled(t).upgradeToProofs()
	editor := role(commune, directory.Editor)
	hoa, nam := s.hire("hoa", editor), s.hire("nam", editor)
	admin := s.hire("admin", role(commune, directory.Admin))
	at := func(id directory.AccountID, o directory.OfficeCode) command.Credential {
		return command.Credential{By: s.as(id, o)}
	}
	next, terms := procedure(), directory.Terms{Author: "A", Decision: "D"}
	next.Version++
	part := &command.Part{ID: command.RequestID{1}, Part: 1, Parts: 1, Terms: terms}
	change, err := command.Wrap(&command.Publish{Procedures: []directory.Procedure{next}, Publication: part})
	if err != nil {
		t.Fatal(err)
	}
	propose := func(id string, until directory.Date) *command.Propose {
		p := directory.Proposal{ID: id, Role: directory.Editor, Terms: terms, Parts: 1, Until: until}
		return &command.Propose{Who: at(hoa, commune), Proposal: p, Change: change}
	}
	s.fails(directory.Denied, propose("p", "")) // no second factor
	for _, id := range []directory.AccountID{hoa, nam, admin} {
		phone := &directory.Factor{ID: "f", Kind: directory.TOTP, Label: "phone", Secret: make([]byte, 20)}
		s.fine(&command.ChangeFactor{ID: id, By: s.as(id, commune), Add: phone})
	}
	s.fine(propose("p", ""))
	s.fine(propose("late", "2020-01-01"))
	s.fails(directory.Conflict, &command.Approve{Who: at(nam, commune), ID: "late"})
	s.fails(directory.Denied, &command.Operate{Who: at(hoa, commune), Change: change})

	// The office's admin neither makes stewards nor takes their accounts.
	s.fails(directory.Denied, &command.ChangeGrants{ID: hoa, By: s.as(admin, commune), Add: []directory.Grant{editor}})
	s.fails(directory.Denied, &command.IssueReset{
		ID: hoa, By: s.as(admin, commune), Hash: digest.Digest{1}, Expires: 1,
	})

	own, old := digest.Digest{1}, digest.Digest{2}
	s.fine(&command.AdmitMachine{Key: old, Account: nam, Label: "old"})
	s.pass((directory.MachineDays + 1) * 24 * time.Hour)
	s.fine(&command.AdmitMachine{Who: at(hoa, commune), Key: own, Account: hoa, Label: "own"})
	for _, who := range []command.Credential{
		{}, at(hoa, commune), {Machine: own}, {Machine: old}, at(nam, other), at(admin, commune),
	} {
		s.fails(directory.Denied, &command.Approve{Who: who, ID: "p"})
	}
	s.fine(&command.Approve{Who: at(nam, commune), ID: "p"})
}

func TestAMachineEndsWithWhatItWasAdmittedBy(t *testing.T) {
	editor, code := []directory.Grant{role(commune, directory.Editor)}, digest.Digest{9}
	for name, c := range map[string]struct {
		happens         func(*tables, directory.AccountID)
		byPage, byShell bool // is the machine trusted afterwards?
	}{
		"another node is replaced": {func(s *tables, _ directory.AccountID) { s.enrol(other, 120) }, true, true},
		"the node is replaced":     {func(s *tables, _ directory.AccountID) { s.enrol(commune, 120) }, false, true},
		"the node is revoked": {func(s *tables, _ directory.AccountID) {
			s.fine(&command.Revoke{Office: commune, Key: directorytest.Identity(100).Public().ID(), Reason: "stolen"})
		}, false, true},
		"disabled and enabled": {happens: func(s *tables, id directory.AccountID) {
			s.fine(&command.CloseAccount{ID: id, Reason: "stolen"})
			s.fine(&command.CloseAccount{ID: id, Open: true, Reason: "back"})
		}},
		"dismissed and appointed": {happens: func(s *tables, id directory.AccountID) {
			s.fine(&command.ChangeGrants{ID: id, Remove: editor})
			s.fine(&command.ChangeGrants{ID: id, Add: editor})
		}},
		"reset": {happens: func(s *tables, id directory.AccountID) {
			s.fine(&command.IssueReset{ID: id, Hash: code, Expires: s.at + 3600})
			s.fine(resetWith(s, id, code))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := enrolled(t).upgradeToProofs()
			hoa, page, shell := s.hire("hoa", editor...), digest.Digest{1}, digest.Digest{2}
			phone := &directory.Factor{ID: "f", Kind: directory.TOTP, Label: "phone", Secret: make([]byte, 20)}
			who := command.Credential{By: s.as(hoa, commune)}
			s.fine(&command.ChangeFactor{ID: hoa, By: who.By, Add: phone})
			s.fine(&command.AdmitMachine{Who: who, Key: page, Account: hoa, Label: "page"})
			s.fine(&command.AdmitMachine{Key: shell, Account: hoa, Label: "shell"})
			trusted := func(key digest.Digest) bool {
				_, err := state.StewardOf(s, s.at*1000, command.Credential{Machine: key})
				return err == nil
			}
			if c.happens(s, hoa); trusted(page) != c.byPage || trusted(shell) != c.byShell {
				t.Errorf("trusted: admitted on the page %t, on a server %t", trusted(page), trusted(shell))
			}
			if s.fine(&command.AdmitMachine{Key: page, Account: hoa, Label: "page"}); !trusted(page) {
				t.Error("not trusted when admitted again")
			}
		})
	}
}

func resetWith(s *tables, id directory.AccountID, code digest.Digest) *command.SetPassword {
	by := command.By{Actor: directory.Actor{Office: commune}}
	return &command.SetPassword{ID: id, By: by, Verifier: s.account(id).Verifier, Code: code}
}

func TestNobodyKeepsAWayIntoAStewardsAccount(t *testing.T) {
	s := enrolled(t).upgradeToProofs()
	editor, code := []directory.Grant{role(commune, directory.Editor)}, digest.Digest{9}
	elsewhere := []directory.Grant{role(other, directory.Specialist)}
	s.fails(directory.Conflict, &command.ChangeGrants{ID: s.hire("nam", elsewhere...), Add: editor})

	hoa, admin := s.hire("hoa", role(commune, directory.Specialist)), s.hire("admin", role(commune, directory.Admin))
	s.fine(&command.IssueReset{ID: hoa, By: s.as(admin, commune), Hash: code, Expires: s.at + 3600})
	s.fine(&command.ChangeGrants{ID: hoa, Add: editor})
	s.fails(directory.Denied, resetWith(s, hoa, code))
	s.fails(directory.Conflict, &command.ChangeGrants{ID: hoa, Add: elsewhere})
}

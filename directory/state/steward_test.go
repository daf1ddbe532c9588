package state_test

import (
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
)

func TestTheTablesJudgeStewardsWhateverANodeSays(t *testing.T) {
	s := enrolled(t).upgradeToProofs()
	editor := role(commune, directory.Editor)
	hoa, nam := s.hire("hoa", editor), s.hire("nam", editor, role(other, directory.Specialist))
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

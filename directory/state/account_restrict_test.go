package state_test

import (
	"fmt"
	"maps"
	"reflect"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/state"
)

func recoverable(t *testing.T) *tables {
	g := directorytest.Genesis(3)
	g.Recovery = directorytest.RecoveryKey(200).Public().Bytes()
	g.Level = command.Level
	s := &tables{t: t, memory: memory{}, at: start}
	s.fine(&command.Found{Genesis: g})
	s.fine(publication())
	s.fine(&command.Publish{Offices: []directory.Office{office(district)}})
	s.enrol(commune, 110)
	s.enrol(district, 120)
	return s
}

// lose makes changes, and restores the tables from before them. It returns an office's copies of some accounts.
func (s *tables) lose(change func(), ids ...directory.AccountID) (copies []command.Restriction) {
	backup := maps.Clone(s.memory)
	s.pass(time.Hour)
	change()
	for _, id := range ids {
		copies = append(copies, command.RestrictionOf(s.account(id)))
	}
	s.pass(time.Hour)
	s.memory = backup
	v, err := state.DrawUpRecovery(s, directorytest.Members(2), s.at)
	if err != nil {
		s.t.Fatal(err)
	}
	signed := directorytest.Sign(s.t, *v, 2)
	key, err := edition.SignRecovery(directorytest.RecoveryKey(200), v.Epoch, signed.Digest())
	if err != nil {
		s.t.Fatal(err)
	}
	signed.Cosignatures = append(signed.Cosignatures, key)
	if err := state.Recover(s.memory, s.index, signed); err != nil {
		s.t.Fatal(err)
	}
	return copies
}

func (s *tables) restrict(from directory.OfficeCode, copies ...command.Restriction) []directory.AccountID {
	return value[[]directory.AccountID](s.t, s.fine(&command.RestrictAgain{From: from, Accounts: copies}))
}

func TestLostRestrictionsComeBack(t *testing.T) {
	s := recoverable(t)
	desk := role(commune, directory.DeskOfficer)
	shorter := role(commune, directory.DeskOfficer)
	shorter.Valid.To = "2030-01-01"
	elsewhere := role(district, directory.Specialist)
	ids := []directory.AccountID{
		s.join("closed", anIdentity), s.join("out", ""),
		s.hire("left", desk), s.hire("cut", desk, elsewhere), s.hire("giver", desk),
	}
	lent := delegation("d", "giver", "cut", desk, "2026-11-18", "2026-12-18")
	s.fine(&command.Delegate{Delegation: lent})
	copies := s.lose(func() {
		s.fine(s.erasure("closed", "closed"))
		s.fine(&command.EndSessions{ID: "out", By: s.as("out", commune)})
		s.fine(&command.CloseAccount{ID: "left", Reason: "dismissed"})
		s.fine(&command.Delegate{Delegation: lent, End: "back at work"})
		s.fine(&command.ChangeGrants{
			ID: "cut", Remove: []directory.Grant{desk, elsewhere}, Reason: "other work",
			Add: []directory.Grant{shorter, role(commune, directory.Signatory)},
		})
	}, ids...)
	check := func(want bool) {
		t.Helper()
		for what, got := range map[string]bool{
			"erased":                      s.account("closed").Erased(),
			"signed out":                  s.account("out").Since == copies[1].Since,
			"disabled by the province":    s.account("left").Disabled && s.account("left").Closed.By.Province(),
			"delegation ended":            len(s.account("cut").Acting) == 0,
			"only this office's role cut": reflect.DeepEqual(s.account("cut").Grants, []directory.Grant{elsewhere, shorter}),
		} {
			if got != want {
				t.Errorf("%s = %v, want %v", what, got, want)
			}
		}
	}
	check(false)
	s.restrict(commune, copies...)
	check(true)
	version := s.account("cut").Version
	s.restrict(commune, copies...)
	if s.account("cut").Version != version {
		t.Error("a repeat changes the account")
	}
	s.fine(&command.CloseAccount{ID: "left", Open: true, Reason: "hired again"})
	s.fine(&command.ChangeGrants{ID: "cut", Add: []directory.Grant{desk}, Reason: "as before"})
	s.restrict(commune, copies...)
	if s.account("left").Disabled {
		t.Error("an enabling since the recovery is undone")
	}
	if n := len(s.account("cut").Grants); n != 3 {
		t.Errorf("grants = %d, want 3 with the one given since the recovery", n)
	}
}

func TestRestrictionsKeepToTheLostPeriodAndTheOwnStaff(t *testing.T) {
	s := recoverable(t)
	s.hire("clerk", role(commune, directory.DeskOfficer))
	s.join("citizen", "")
	ignored := func(why string, from directory.OfficeCode, r command.Restriction) {
		t.Helper()
		before := s.account(r.ID).Version
		r.Disabled = &directory.Closed{}
		s.restrict(from, r)
		if s.account(r.ID).Version != before {
			t.Errorf("%s: the account has changed", why)
		}
	}
	ignored("no recovery", commune, command.Restriction{ID: "citizen", Version: 9, Erased: true})
	s.lose(func() {})
	ignored("made since", commune, command.Restriction{ID: s.join("later", ""), Version: 9, Erased: true})
	ignored("another's staff", district, command.Restriction{ID: "clerk", Version: 9})
	ignored("copy that the backup has", commune, command.Restriction{ID: "clerk", Version: 1})
	ignored("copy from afterwards", commune, command.Restriction{ID: "clerk", Version: s.account("clerk").Version})
	ignored("erased staff", commune, command.Restriction{ID: "clerk", Version: 9, Erased: true})
	ignored("disabled citizen", commune, command.Restriction{ID: "citizen", Version: 9})
	s.restrict(commune, command.Restriction{ID: "citizen", Version: 9, Since: s.at + 9999})
	if since := s.account("citizen").Since; since > s.at {
		t.Errorf("sessions end until %d, after the recovery", since)
	}
	s.pass(31 * 24 * time.Hour)
	ignored("too late", commune, command.Restriction{ID: "clerk", Version: 9})
}

func TestRestrictionsCountAsErasuresOfTheDay(t *testing.T) {
	s := recoverable(t)
	var copies []command.Restriction
	for i := range directory.MaxErasures + 1 {
		copies = append(copies, command.Restriction{ID: s.join(fmt.Sprint("many", i), ""), Version: 2, Erased: true})
	}
	s.lose(func() {})
	waiting := s.restrict(commune, copies...)
	if len(waiting) != 1 {
		t.Fatalf("waiting = %v, want one", waiting)
	}
	s.restrict(district, copies...)
	if !s.account(waiting[0]).Erased() {
		t.Error("the next office does not erase the rest")
	}
}

func TestSharedStaffAreDisabledOnlyByAllTheirOffices(t *testing.T) {
	s := recoverable(t)
	id := s.hire("shared", role(commune, directory.Signatory), role(district, directory.Specialist))
	copies := s.lose(func() { s.fine(&command.CloseAccount{ID: id, Reason: "dismissed"}) }, id)
	if !s.account(id).Serves(commune) {
		t.Fatal("the restored account has no role")
	}
	for range 2 {
		s.restrict(commune, copies...)
	}
	if a := s.account(id); a.Disabled || !a.Serves(district) {
		t.Error("one office ends the access at another")
	}
	if s.account(id).Serves(commune) {
		t.Error("the role at the office that filed stays")
	}
	s.restrict(district, copies...)
	if !s.account(id).Disabled {
		t.Error("the last office does not disable the account")
	}
}

func TestALostLastRoleIsTakenAgain(t *testing.T) {
	s := recoverable(t)
	id := s.hire("moved", role(commune, directory.Signatory))
	s.lose(func() {})
	elsewhere := []directory.Grant{role(district, directory.Signatory)}
	s.restrict(commune, command.Restriction{ID: id, Version: 9, Grants: elsewhere})
	if left := s.account(id).Grants; len(left) != 0 {
		t.Errorf("grants = %v, want none", left)
	}
}

func TestLostEditionsCountForAMonthAndForEarlierMachines(t *testing.T) {
	s := recoverable(t)
	taken := func(when string, want bool) {
		if _, got, err := state.LostTrust(s, s.at); err != nil || got != want {
			t.Errorf("%s: taken = %v, want %v: %v", when, got, want, err)
		}
	}
	taken("before a recovery", false)
	s.lose(func() {})
	taken("after it", true)
	s.pass(time.Hour)
	s.enrol(district, 130)
	for office, want := range map[directory.OfficeCode]int64{commune: start + 1, district: 0} {
		n, _, _ := state.NodeOf(s, office)
		revoke := command.Revoke{Office: office, Key: n.Identity.ID(), Reason: "stolen"}
		s.fine(&command.RevokeAgain{Revoke: revoke, At: start + 1})
		if n, _, _ = state.NodeOf(s, office); n.Revoked != want {
			t.Errorf("%s is revoked at %d, want %d", office, n.Revoked, want)
		}
	}
	s.pass(31 * 24 * time.Hour)
	taken("too late", false)
}

func TestARecoveryRevivesNoChangedPassword(t *testing.T) {
	s := recoverable(t)
	ids := []directory.AccountID{
		s.hire("clerk", role(commune, directory.DeskOfficer)), s.hire("other", role(district, directory.DeskOfficer)),
		s.join("citizen", ""), s.join("again", ""), s.join("same", ""),
	}
	set := func(id directory.AccountID, salt string) {
		s.fine(&command.SetPassword{ID: id, Verifier: "$argon2id$v=19$m=19456,t=2,p=1$" + salt + "$sum"})
	}
	code := directory.ResetHash("used")
	s.fine(&command.IssueReset{ID: "clerk", Hash: code, Expires: s.at + 5*60*60})
	copies := s.lose(func() {
		for _, id := range ids[:4] {
			set(id, "lost")
		}
		s.fine(&command.EndSessions{ID: "same", By: s.as("same", commune)})
	}, ids...)
	set("again", "since")

	s.restrict(commune, copies...)

	for _, id := range ids {
		_, has := directory.VerifierParams(s.account(id).Verifier)
		if want := id != "clerk" && id != "citizen"; has != want {
			t.Errorf("%s has a password = %v, want %v", id, has, want)
		}
	}
	if open, err := state.ResetIssued(s, "clerk", code); open || err != nil {
		t.Errorf("the code from before the change holds = %v, %v", open, err)
	}
}

func TestARecoveryVoidsTokensCodesAndMachines(t *testing.T) {
	s := recoverable(t)
	token, code, machine := digest.Digest{1}, digest.Digest{2}, digest.Digest{3}
	clerk := s.hire("lan", role(commune, directory.DeskOfficer))
	s.fine(&command.IssueToken{Hash: token, Office: commune, Expires: s.at + 86400, Replace: true})
	s.fine(&command.IssueReset{ID: clerk, Hash: code, Expires: s.at + 86400})
	s.fine(&command.AdmitMachine{Key: machine, Account: s.hire("bao", role(district, directory.Operator)), Label: "pc"})

	revoke, err := command.Wrap(&command.CloseAccount{ID: clerk, Reason: "left"})
	if err != nil {
		t.Fatal(err)
	}
	uses := map[string]command.Command{
		"token": enrolment(token, 130),
		"reset code": &command.SetPassword{
			ID: clerk, By: command.By{Actor: directory.Actor{Office: commune}}, Verifier: verifier("reset"), Code: code,
		},
		"machine": &command.Operate{Who: command.Credential{Machine: machine}, Change: revoke},
	}
	for what, use := range uses {
		if err := state.Would(s, s.at*1000, use); err != nil {
			t.Fatalf("before the recovery, the %s: %v", what, err)
		}
	}

	s.lose(func() {})
	for what, use := range uses {
		if state.Would(s, s.at*1000, use) == nil {
			t.Errorf("the %s works after the recovery", what)
		}
	}
}

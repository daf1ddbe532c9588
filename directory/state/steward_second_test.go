package state_test

import (
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/state"
)

// operators are two of them, who sign in at the other office.
type operators struct {
	*tables
	first, second command.Credential
}

func twoOperators(t *testing.T) operators {
	s := operators{tables: enrolled(t).upgradeToProofs()}
	s.fine(&command.SetLevel{Level: command.LevelTwoOperators})
	admit := func(login string) command.Credential {
		key := digest.Of([]byte(login))
		s.fine(&command.AdmitMachine{Key: key, Account: s.hire(login, role(other, directory.Operator)), Label: "pc"})
		return command.Credential{Machine: key}
	}
	s.first = admit("bao")
	s.second = admit("hoa")
	return s
}

func (s operators) demandTwo() {
	s.fine(&command.AccountRules{Policy: &directory.FactorPolicy{Rules: &directory.SecurityRules{TwoPersons: true}}})
}

func (s operators) alone(c command.Command) *command.Operate {
	change, err := command.Wrap(c)
	if err != nil {
		s.t.Fatal(err)
	}
	return &command.Operate{Who: s.first, Change: change}
}

func (s operators) propose(id string, c command.Command) {
	p := directory.Proposal{ID: id, Role: directory.Operator, Parts: 1}
	p.Terms = directory.Terms{Author: "A", Decision: "D"}
	s.fine(&command.Propose{Who: s.first, Proposal: p, Change: s.alone(c).Change})
}

func (s operators) refuses(c command.Command, words string) {
	s.t.Helper()
	if err := state.Would(s, s.at*1000, c); err == nil || !strings.Contains(err.Error(), words) {
		s.t.Errorf("got %v, want a refusal with %q", err, words)
	}
}

func TestOneOperatorGetsHoldOfNoSignatory(t *testing.T) {
	signs := role(commune, directory.Signatory)
	limited := signs
	limited.Valid = directory.Period{From: "2020-01-01", To: "2099-01-31"}
	brief := signs
	brief.Valid = directory.Period{From: "2099-01-01", To: "2099-01-02"}

	for name := range strings.FieldsSeq("grant admin prolong make password reset identity enable delegate") {
		t.Run(name, func(t *testing.T) {
			s := twoOperators(t)
			clerk := s.hire("lan", role(commune, directory.DeskOfficer))
			head, gone := s.hire("vinh", limited), s.hire("nam", signs)
			s.fine(&command.CloseAccount{ID: gone, Reason: "retired"})
			made := directory.Account{
				ID: "moi", Login: "moi", Name: "Mới", Kind: directory.Staff, Grants: []directory.Grant{limited},
				Verifier: s.account(head).Verifier + "A",
			}
			taken := made
			taken.ID = head
			c := map[string]command.Command{
				"grant":    &command.ChangeGrants{ID: clerk, Add: []directory.Grant{brief}},
				"admin":    &command.ChangeGrants{ID: clerk, Add: []directory.Grant{role(commune, directory.Admin)}},
				"prolong":  &command.ChangeGrants{ID: head, Add: []directory.Grant{signs}, Remove: made.Grants},
				"make":     &command.MakeAccount{Account: made},
				"password": &command.MakeAccount{Account: taken, Replace: true},
				"reset":    &command.IssueReset{ID: head, Hash: digest.Digest{1}, Expires: s.at + 3600},
				"identity": &command.EditAccount{ID: head, Profile: command.Profile{Identity: new("056190000001")}},
				"enable":   &command.CloseAccount{ID: gone, Open: true, Reason: "back"},
				"delegate": &command.Delegate{
					Delegation: directory.Delegation{ID: "d", From: head, To: clerk, Grant: brief, Decision: "1"},
				},
			}[name]
			if err := state.Would(s, s.at*1000, s.alone(c)); err != nil {
				t.Fatalf("without the rule: %v", err)
			}

			s.demandTwo()
			if err := state.Would(s, s.at*1000, c); err != nil {
				t.Errorf("on a server: %v", err)
			}
			s.refuses(s.alone(c), "second operator")
			s.propose("p", c)
			s.refuses(&command.Approve{Who: s.first, ID: "p"}, "you have proposed this")
			s.fine(&command.Approve{Who: s.second, ID: "p"})

			// Taking away needs nobody else.
			s.fine(s.alone(&command.ChangeGrants{ID: head, Add: []directory.Grant{brief}, Remove: s.account(head).Grants}))
			s.fine(s.alone(&command.CloseAccount{ID: head, Reason: "left"}))
		})
	}
}

func TestOneOperatorReplacesNoNode(t *testing.T) {
	s := twoOperators(t)
	token := func(n byte) *command.IssueToken {
		return &command.IssueToken{Hash: digest.Digest{0xee, n}, Office: commune, Expires: s.at + 3600}
	}
	enrol := func(n byte) *command.Enrol {
		return &command.Enrol{
			Hash: token(n).Hash, Identity: directorytest.Identity(120 + 10*n).Public(), Addr: "10.0.0.9:7400",
			Portal: "https://a.example",
		}
	}
	s.fine(s.alone(token(1))) // kept in reserve

	s.demandTwo()
	s.refuses(enrol(1), "one operator alone")
	s.refuses(s.alone(token(2)), "second operator")
	s.fine(s.alone(&command.Revoke{Office: commune, Key: directorytest.Identity(100).Public().ID(), Reason: "stolen"}))
	s.refuses(s.alone(token(2)), "second operator")

	id := token(2).Hash.String()[:12]
	s.propose(id, token(2))
	s.refuses(enrol(2), "proposal approve "+id)
	s.fine(&command.Approve{Who: s.second, ID: id})
	s.fine(enrol(2))

	s.fine(token(3)) // on a server
	s.fine(enrol(3))

	// Two operators make no third.
	third := s.hire("lan", role(other, directory.DeskOfficer))
	s.propose("p", &command.ChangeGrants{ID: third, Add: []directory.Grant{role(other, directory.Operator)}})
	s.refuses(&command.Approve{Who: s.second, ID: "p"}, "on a server itself")
}

func TestAClerksResetCodeOpensNoSignatory(t *testing.T) {
	s := twoOperators(t)
	clerk := s.hire("lan", role(commune, directory.DeskOfficer))
	issue := &command.IssueReset{ID: clerk, Hash: digest.Digest{1}, Expires: s.at + 3600}
	use := &command.SetPassword{
		ID: clerk, By: command.By{Actor: directory.Actor{Office: commune}}, Verifier: verifier("reset"), Code: issue.Hash,
	}

	s.demandTwo()
	s.fine(s.alone(issue))
	s.propose("p", &command.ChangeGrants{ID: clerk, Add: []directory.Grant{role(commune, directory.Signatory)}})
	s.fine(&command.Approve{Who: s.second, ID: "p"})
	s.fails(directory.Denied, use)

	s.fine(issue) // on a server
	s.fine(use)
}

func TestAnUpgradedProvinceNeedsTwoOperatorsWhateverItsPolicy(t *testing.T) {
	s := twoOperators(t)
	appoint := &command.ChangeGrants{
		ID: s.hire("lan", role(commune, directory.DeskOfficer)), Add: []directory.Grant{role(commune, directory.Signatory)},
	}
	s.fine(&command.AccountRules{Policy: &directory.FactorPolicy{Rules: &directory.SecurityRules{}}})
	if err := state.Would(s, s.at*1000, s.alone(appoint)); err != nil {
		t.Fatalf("in the log of an earlier release: %v", err)
	}

	s.fine(&command.SetLevel{Level: command.LevelSafeguards})
	s.refuses(s.alone(appoint), "second operator")
}

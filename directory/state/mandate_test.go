package state_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

func TestAProofEndsTheMandatesThatAStrangerMayHaveGiven(t *testing.T) {
	for name, c := range map[string]struct {
		proves                 directory.AccountID
		proved, handOver, ends bool
	}{
		"the giver proves the number":        {proves: "a"},
		"another account proves it":          {proves: "b", ends: true},
		"an unproved account is handed over": {proves: "a", handOver: true, ends: true},
		"a proved account is handed over":    {proves: "a", proved: true, handOver: true},
	} {
		s := enrolled(t).upgradeToProofs()
		s.fine(&command.AccountRules{Index: 10})
		giver := directory.Party{Account: s.join("a", anIdentity), Name: "Kín", Identity: anIdentity}
		if s.join("b", ""); c.proved {
			s.fine(s.proof("a", "a", directory.ByNational))
		}
		s.fine(&command.GiveMandate{Mandate: directory.Mandate{
			Code: "UQ-AAAA-BBBB-CCCC", Giver: giver, Agent: directory.Party{Name: "Lan", Identity: "056190000991"},
			Power: directory.MaySend, Valid: directory.Period{From: "2020-01-01", To: "2040-01-01"},
			Given: directory.Deed{Office: commune, Account: "a"},
		}})
		proof := s.proof(c.proves, "desk", directory.ByDesk)
		if c.handOver {
			proof.Reset, proof.Expires = directory.ResetHash("code"), s.at+3600
		}
		s.fine(proof)
		if all, err := state.Mandates(s, anIdentity); err != nil || (all[0].Ended.At != 0) != c.ends {
			t.Errorf("%s: %+v, %v", name, all, err)
		}
	}
}

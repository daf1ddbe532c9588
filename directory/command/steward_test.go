package command_test

import (
	"fmt"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/command"
)

func TestStewardCommandsKeepTheirForm(t *testing.T) {
	key := digest.Digest{7}
	who := command.Credential{Machine: key}
	inner, err := command.Wrap(&command.Revoke{Office: "H32.01", Key: key, Reason: "lost"})
	if err != nil {
		t.Fatal(err)
	}
	p := directory.Proposal{
		ID: "p1", Role: directory.Editor, Parts: 1, Terms: directory.Terms{Author: "A", Decision: "D"},
	}
	for _, c := range []command.Command{
		&command.Propose{Who: who, Proposal: p, Change: inner},
		&command.Approve{Who: who, ID: p.ID, Part: 1},
		&command.Return{Who: who, ID: p.ID, Reason: "wrong"},
		&command.Operate{Who: who, Change: inner},
		&command.AdmitMachine{Key: key, Account: "a1", Label: "laptop"},
		&command.RevokeMachine{Who: who, Key: key},
		&command.ChangeGrants{ID: "a1", Add: []directory.Grant{{Office: "H32.01", Role: directory.Editor}}},
	} {
		b, err := command.Encode(command.RequestID{1}, 1_795_000_000_000, c)
		if err != nil {
			t.Fatalf("%s: %v", c.Kind(), err)
		}
		golden.Check(t, fmt.Sprintf("steward-%d", c.Kind()), b)
	}
}

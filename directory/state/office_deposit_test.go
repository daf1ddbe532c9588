package state_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

func TestDepositsAreTheirOfficesAloneAndBounded(t *testing.T) {
	s := enrolled(t)
	add := func(n int) directory.DepositChange {
		d := directory.Deposit{ID: directory.Tag{byte(n), byte(n >> 8)}, Encrypted: make([]byte, directory.MaxDeposit)}
		return directory.DepositChange{Add: []directory.Deposit{d}}
	}
	remove := directory.DepositChange{Remove: []directory.Tag{{1}}}
	s.fine(&command.ChangeDeposits{Office: commune, Change: add(1)})
	s.fine(&command.ChangeDeposits{Office: other, Change: remove})
	for office, want := range map[directory.OfficeCode]int{commune: 1, other: 0} {
		page, err := state.DepositsOf(s.memory, office, directory.DepositQuery{Known: directory.DepositSum{9}})
		if err != nil || len(page.Deposits) != want {
			t.Errorf("deposits of %s = %d, want %d: %v", office, len(page.Deposits), want, err)
		}
	}
	const most = directory.MaxDeposited / directory.MaxDeposit
	for n := 1; n <= most; n++ { // the first is a repeat
		if err := state.ChangeDeposits(s.memory, commune, add(n)); err != nil {
			t.Fatal(n, err)
		}
	}
	if state.ChangeDeposits(s.memory, commune, add(most+1)) == nil {
		t.Error("a deposit beyond the bound is taken")
	}
	s.fine(&command.ChangeDeposits{Office: commune, Change: remove})
	s.fine(&command.ChangeDeposits{Office: commune, Change: add(most + 1)})
}

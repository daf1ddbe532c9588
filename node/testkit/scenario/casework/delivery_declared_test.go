package casework_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/account"
	"motcua/node/testkit/officetest"
)

// districtRequests stands in for the directory's count of what the district asks on its word.
type districtRequests struct {
	account.Declarations
	counted       []command.Declare
	full, offline bool
}

func (d *districtRequests) Declare(_ context.Context, g directory.Ground, person string) ([]directory.Account, error) {
	if d.full {
		return nil, directory.Errorf("declare", directory.Exhausted, "the quota is used up")
	}
	d.counted = append(d.counted, command.Declare{Office: district, Ground: g, Person: person})
	return nil, nil
}

func (d *districtRequests) Declared(_ context.Context, q client.Declared) (bool, error) {
	if d.offline {
		return false, directory.Errorf("check request", directory.NoLeader, "no answer")
	}
	return slices.Contains(d.counted, q.Request), nil
}

func TestADeskFetchesByIdentityNumberWithinItsQuota(t *testing.T) {
	s, requests := begin(t), &districtRequests{}
	s.Offices[district].Accounts.Servers.Declarations = requests
	s.Offices[commune].Accounts.Servers.Declarations = requests
	fetch := func(number string) error {
		_, _, err := s.Offices[district].Shelf.Fetch(s.AtDesk(district), s.Officer(district), s.code, number,
			officetest.Confirmed)
		return err
	}

	must(t, fetch(s.who.Identity))
	s.wantWaiting(district, 1)

	s.choose(island)
	*requests = districtRequests{full: true}
	if err := fetch(s.who.Identity); directory.CodeOf(err) != directory.Exhausted {
		t.Errorf("beyond the quota: error = %v, want Exhausted", err)
	}
	s.wantWaiting(district, 0)

	must(t, fetch(s.who.Phone))
	s.wantWaiting(district, 1)
}

func TestWithoutTheDirectoryADeskIsAnsweredForTwentyPeople(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[commune]
	n.Accounts.Servers.Declarations = &districtRequests{offline: true}
	ask := func(from directory.OfficeCode, person int, accounts ...directory.AccountID) error {
		number := fmt.Sprintf("056090%06d", person)
		return n.Proofs.CheckDeclared(t.Context(), string(from), directory.ForPapers, number, accounts)
	}

	for person := range 20 {
		must(t, ask(district, person), ask(district, person))
	}
	for i, err := range []error{ask(district, 20), ask(district, 20), ask(district, 0, "another")} {
		if directory.CodeOf(err) != directory.Exhausted {
			t.Errorf("request %d beyond the allowance: error = %v, want Exhausted", i, err)
		}
	}
	must(t, ask(district, 0), ask(island, 20))

	p.Now = p.Now.Add(25 * time.Hour)
	must(t, ask(district, 20))
}

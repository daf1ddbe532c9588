package command

import (
	"errors"

	"motcua/directory"
)

// KindAddColleague is the kind of AddColleague.
const KindAddColleague Kind = 100

// AddColleague makes an account of staff, by the admin of their office and within [directory.Staffing].
type AddColleague struct {
	Account directory.Account `cbor:"1,keyasint"`
	By      By                `cbor:"2,keyasint"`
}

// Kind returns KindAddColleague.
func (*AddColleague) Kind() Kind { return KindAddColleague }

// Validate checks the account by itself.
func (c *AddColleague) Validate() error {
	if c.Account.Kind != directory.Staff || len(c.Account.Grants) == 0 {
		return errors.New("account: a colleague is a member of staff with a role")
	}
	return errors.Join(c.By.validate(), (&MakeAccount{Account: c.Account}).Validate())
}

// Asker returns who asks.
func (c *AddColleague) Asker() *By { return &c.By }

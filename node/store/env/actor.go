package env

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
)

// Citizen is an applicant who is signed in. SignedInAt is the office whose node signed the session: every look tells
// it, so that a session somebody else's node made up is seen by its victim.
type Citizen struct {
	directory.Account
	SignedInAt directory.OfficeCode
	// Agent is set where somebody else acts in this account, for one draft or dossier: see package mandate.
	Agent *Agent
	// Local says that the session has no voucher.
	Local bool
}

// Act is who does something now.
func (pr *Env) Act(a directory.Account) dossier.Act {
	return dossier.Act{
		At: pr.Now().UnixMilli(), Account: a.ID, Name: a.Name, Roles: pr.Roles(a),
		Office: string(pr.Code), Edition: pr.Directory.Number(),
	}
}

// System is the node acting by itself.
func (pr *Env) System() dossier.Act { return pr.Act(directory.Account{}) }

// Roles are those that an account has in this office today.
func (pr *Env) Roles(a directory.Account) (out []directory.Role) {
	today := pr.Today()
	for _, r := range []directory.Role{
		directory.DeskOfficer, directory.Specialist, directory.Signatory, directory.Admin,
	} {
		if a.Has(pr.Code, r, today) {
			out = append(out, r)
		}
	}
	return out
}

// RequireStaff refuses an account without a role in this office.
func (pr *Env) RequireStaff(op string, a directory.Account) error {
	if len(pr.Roles(a)) == 0 {
		return directory.Errorf(op, directory.Denied, "the account has no role in office %s", pr.Code)
	}
	return nil
}

// IsHead tells whether somebody leads the work of this office: its signatories do.
func (pr *Env) IsHead(a directory.Account) bool {
	return slices.Contains(pr.Roles(a), directory.Signatory)
}

package env

import (
	"motcua/directory"
	"motcua/node/dossier"
)

// Agent is somebody who acts in another's account under a mandate.
type Agent struct {
	Account     directory.Account // the agent's own
	Mandate     directory.Mandate
	GiverProved bool
	Waived      []string // the papers of authority that the procedure at hand lists
}

// Person is who sits at the browser: the agent, if there is one.
func (c Citizen) Person() directory.Account {
	if c.Agent != nil {
		return c.Agent.Account
	}
	return c.Account
}

// May refuses an agent whose mandate does not go so far.
func (c Citizen) May(p directory.Power) error {
	if c.Agent == nil || c.Agent.Mandate.Power >= p {
		return nil
	}
	return &dossier.Rule{Code: "mandate", Message: directory.Text{
		VI: "Ủy quyền của ông/bà không bao gồm việc này. Hãy đề nghị " + c.Name + " hoặc người có quyền thực hiện.",
		EN: "Your mandate does not include this. Ask " + c.Name + ", or somebody who has that right, to do it.",
	}}
}

// Signature is the agent as a reply records one, "" if a is nil.
func (a *Agent) Signature() string {
	if a == nil {
		return ""
	}
	return a.Account.Name + " (" + a.Mandate.Code + ")"
}

// Filer is the agent as a submission records one. A may be nil.
func (a *Agent) Filer() *dossier.Filer {
	if a == nil {
		return nil
	}
	return &dossier.Filer{
		Person: Details(a.Account), Authority: AuthorityOf(a.Mandate), Waived: a.Waived,
		Proved: a.Account.Proved(), GiverProved: a.GiverProved,
	}
}

// AuthorityOf is a mandate as a dossier records it.
func AuthorityOf(m directory.Mandate) dossier.Authority {
	return dossier.Authority{
		Kind: dossier.Authorised, Relation: m.Post, Number: m.Code, Date: m.Valid.From, Mandate: true,
	}
}

// Details are what a dossier records of an account.
func Details(a directory.Account) dossier.Applicant {
	return dossier.Applicant{
		Account: a.ID, Name: a.Name, Identity: a.Identity, Phone: a.Phone, Email: a.Email, Address: a.Address,
	}
}

// CheckedBy returns who has checked the owner of the account in which somebody files.
func (c Citizen) CheckedBy() dossier.Checker {
	switch {
	case c.Agent == nil:
		return dossier.CheckerOf(c.Account)
	case c.Agent.GiverProved:
		return max(dossier.Clerk, dossier.CheckerOf(c.Account)) // a mandate from a desk has no account's proofs
	}
	return dossier.Nobody
}

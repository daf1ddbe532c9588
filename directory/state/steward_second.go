package state

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// One operator neither replaces a node nor gets hold of a signatory's or admin's role.
// Admins count because two of them can reset a signatory's password. Accounts are judged by what a change makes of
// them, whichever command it is. A server's shell is not bound.

// maxOperatorProposals lets an operator propose a token for each office of a hosting server.
const maxOperatorProposals = 400

// NeedsSecondOperator tells whether a change must be proposed at a time, Unix milliseconds. It is false for a change
// that would be refused for another reason.
func NeedsSecondOperator(r Reader, now int64, c *command.Operate) (bool, error) {
	t, _, err := begin(unwritten{r}, 0, now)
	if err != nil {
		return false, err
	}

	_, err = t.change(c)
	if v, refused := errors.AsType[*verdict.Verdict](err); refused {
		return v.Rule == verdict.SecondOperator, nil
	}
	return false, err
}

// enactOperation makes an approved change in its author's name, with all other bounds of an operator.
func (t stewardTable) enactOperation(p directory.Proposal, change command.Command) error {
	a, _, err := AccountByID(t, p.Author.Account)
	if err := there(a.IsSteward(), err, verdict.AuthorGone); err != nil {
		return err
	}

	both := directory.Signoff{Account: a.ID, Name: p.Author.Name + " + " + p.Second.Name, At: t.at}
	seat := a.Grants[slices.IndexFunc(a.Grants, directory.Grant.OfProvince)].Office
	t.approved = true
	_, err = t.operateAs(Steward{Signoff: both, Roles: a.StewardRoles("", t.today()), seat: seat}, change)
	return err
}

// isAlone tells whether one operator makes this change.
func (t *transition) isAlone() bool {
	return t.level >= command.LevelTwoOperators && t.operator.Account != "" && !t.approved
}

// needsTwoPersons is false only in the log of a release in which that was a switch, and off.
func (t *transition) needsTwoPersons() (bool, error) {
	if t.level >= command.LevelSafeguards {
		return true, nil
	}
	p, err := FactorPolicy(t)
	return p.Rules != nil && p.Rules.TwoPersons, err
}

// refuseUnderTwoPersons returns the verdict of a rule if two persons are needed.
func (t *transition) refuseUnderTwoPersons(rule verdict.Rule) error {
	needed, err := t.needsTwoPersons()
	return there(!needed, err, rule)
}

// hasRecords tells whether an office ever had a node, or succeeds one that had.
func (t nodeTable) hasRecords(office directory.OfficeCode) (bool, error) {
	all, err := list[directory.Office](t, "office/")
	for _, o := range all {
		if o.Code != office && !slices.Contains(o.Successors, office) {
			continue
		}
		if _, enrolled, err := NodeOf(t, o.Code); enrolled || err != nil {
			return enrolled, err
		}
	}
	return false, err
}

// refuseLoneReplacement judges a token when it is issued, and again when it is used: it may have been kept in reserve.
func (t nodeTable) refuseLoneReplacement(k token, rule verdict.Rule) error {
	if !k.Alone {
		return nil
	}

	replaces, err := t.hasRecords(k.Office)
	if err != nil || !replaces {
		return err
	}
	return t.refuseUnderTwoPersons(rule)
}

// unknownToken returns the refusal of a token that was not issued. The id of a token's proposal begins its hash.
func (t nodeTable) unknownToken(hash digest.Digest) error {
	p, _, err := ProposalOf(t, hash.String()[:12])
	switch {
	case err != nil:
		return err
	case p.Role == directory.Operator && p.State == directory.ProposalWaits:
		return verdict.TokenUnapproved.Refuse(p.ID)
	}
	return verdict.TokenUnknown.Refuse()
}

// requireSecondOperator judges changed accounts. One operator may make the admins of an office without records.
func (s *sheet) requireSecondOperator(changed []directory.AccountID) (err error) {
	if !s.isAlone() {
		return nil
	}

	for _, id := range changed {
		for _, g := range s.of[id].gained() {
			guarded := g.Role == directory.Signatory
			if g.Role == directory.Admin {
				guarded, err = s.nodes().hasRecords(g.Office)
			}
			if err != nil {
				return err
			}

			lasts := g.Valid.To == "" || g.Valid.To >= s.today()
			if guarded && lasts {
				return s.refuseUnderTwoPersons(verdict.SecondOperator)
			}
		}
	}
	return nil
}

// gained returns the roles that somebody gets by a change: those that are added or widened, and all roles of an
// account that it opens. An identity number opens one, because the national identity signs in by it.
func (d *draft) gained() []directory.Grant {
	isReset := func(c directory.Change) bool { return c.Act == directory.ActResetIssued }
	enabled := d.old.Disabled && !d.now.Disabled
	otherCredential := d.old.Verifier != d.now.Verifier || d.old.Identity != d.now.Identity
	opened := d.made || enabled || otherCredential || slices.ContainsFunc(d.lines, isReset)

	had := heldGrants(d.old)
	return slices.DeleteFunc(heldGrants(d.now), func(g directory.Grant) bool {
		return !opened && slices.ContainsFunc(had, g.Within)
	})
}

// heldGrants returns an account's own and delegated roles.
func heldGrants(a directory.Account) []directory.Grant {
	all := slices.Clone(a.Grants)
	for _, n := range a.Acting {
		all = append(all, n.Grant)
	}
	return all
}

package state

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

func proposedKey(id string, part uint32) string { return fmt.Sprintf("proposed/%s/%06d", id, part) }

// Proposals returns all proposals, in the order of their ids.
func Proposals(r Reader) ([]directory.Proposal, error) {
	return list[directory.Proposal](r, "proposal/")
}

// ProposalOf returns one, false if there is none.
func ProposalOf(r Reader, id string) (directory.Proposal, bool, error) {
	return get[directory.Proposal](r, "proposal/"+id)
}

// Proposed returns the parts of a proposal that still wait.
func Proposed(r Reader, id string) ([]command.Inner, error) {
	return list[command.Inner](r, "proposed/"+id+"/")
}

func (t stewardTable) propose(c *command.Propose) error {
	s, err := t.stewardOf(c.Who)
	if err != nil {
		return err
	}
	change, err := c.Change.Open()
	if err != nil {
		return err
	}
	p, begun, err := ProposalOf(t, c.Proposal.ID)
	if err == nil && !begun {
		p, err = t.newProposal(s, c.Proposal)
	}
	switch role := command.RoleFor(change); {
	case err != nil:
		return err
	case !t.mayHold(p, role) || s.require(role) != nil:
		return verdict.StewardRole.Refuse(role)
	case p.Author.Account != s.Account || c.Part > p.Stored || c.Part >= p.Parts:
		return verdict.ProposalPartial.Refuse()
	case c.Part < p.Stored:
		return nil
	case p.State != directory.ProposalWaits:
		return verdict.ProposalEnded.Refuse(p.State)
	}
	if err := put(t, proposedKey(p.ID, c.Part), c.Change); err != nil {
		return err
	}
	p.Stored++
	return put(t, "proposal/"+p.ID, p)
}

// mayHold tells whether a proposal may have a part that is the work of a role. Both of its persons need that role.
func (t stewardTable) mayHold(p directory.Proposal, role directory.Role) bool {
	if p.Role == directory.Editor && role == directory.CalendarKeeper {
		return t.level >= command.LevelEdits
	}
	return role == p.Role && (role != directory.Operator || t.level >= command.LevelTwoOperators)
}

func (t stewardTable) newProposal(s Steward, p directory.Proposal) (directory.Proposal, error) {
	all, err := Proposals(t)
	waiting := slices.DeleteFunc(all, func(o directory.Proposal) bool {
		return o.State != directory.ProposalWaits || o.Author.Account != s.Account
	})
	most := directory.MaxProposals
	if p.Role == directory.Operator {
		most = maxOperatorProposals
	}
	if err == nil && len(waiting) >= most {
		err = verdict.TooManyProposals.Refuse(len(waiting))
	}
	return directory.Proposal{
		ID: p.ID, Role: p.Role, Title: p.Title, Terms: p.Terms, Until: p.Until, Parts: p.Parts,
		State: directory.ProposalWaits, Author: s.Signoff,
	}, err
}

func (t stewardTable) proposalFor(s Steward, id string) (directory.Proposal, error) {
	p, ok, err := ProposalOf(t, id)
	if err := there(ok, err, verdict.NoProposal); err != nil {
		return p, err
	}
	return p, s.require(p.Role)
}

// approve applies the very bytes that were proposed, and notes that in the same entry.
func (t stewardTable) approve(c *command.Approve) error {
	s, err := t.stewardOf(c.Who)
	if err != nil {
		return err
	}
	p, err := t.proposalFor(s, c.ID)
	if err == nil {
		err = t.mayApprove(s, p, c.Part)
	}
	if err != nil || c.Part < p.Done {
		return err
	}
	if p.Done == 0 {
		p.Second = s.Signoff
	}
	if err := t.enact(s, p); err != nil {
		return err
	}
	t.Delete(proposedKey(p.ID, p.Done))
	if p.Done++; p.Done == p.Parts {
		p.State = directory.ProposalPublished
	}
	return put(t, "proposal/"+p.ID, p)
}

func (t stewardTable) mayApprove(s Steward, p directory.Proposal, part uint32) error {
	author, _, err := AccountByID(t, p.Author.Account)
	switch {
	case err != nil:
		return err
	case s.Account == author.ID:
		return verdict.OwnProposal.Refuse()
	case p.State == directory.ProposalReturned:
		return verdict.ProposalEnded.Refuse(p.State)
	case p.Stored < p.Parts || part > p.Done || part >= p.Parts:
		return verdict.ProposalPartial.Refuse()
	case p.Lapsed(t.today()):
		return verdict.ProposalLapsed.Refuse(p.Until)
	case p.Done == 0 && !slices.Contains(author.StewardRoles("", t.today()), p.Role):
		return verdict.AuthorGone.Refuse()
	}
	return nil
}

// enact applies the next part. The record of a publication names both persons.
func (t stewardTable) enact(s Steward, p directory.Proposal) error {
	inner, _, err := get[command.Inner](t, proposedKey(p.ID, p.Done))
	if err != nil {
		return err
	}
	change, err := inner.Open()
	if err != nil {
		return err
	}
	if err := s.require(command.RoleFor(change)); err != nil {
		return err
	}

	if p.Role == directory.Operator {
		return t.enactOperation(p, change)
	}

	both := p.Author.Name + " + " + p.Second.Name
	switch c := change.(type) {
	case *command.Publish:
		c.Publication.Terms.Author = both
	case *command.Withdraw:
		c.Publication.Terms.Author = both
	}
	_, err = t.change(change)
	return err
}

func (t stewardTable) returnProposal(c *command.Return) error {
	s, err := t.stewardOrKeeper(c.Who)
	if err != nil {
		return err
	}
	p, err := t.proposalFor(s, c.ID)
	if err != nil || p.State == directory.ProposalReturned {
		return err
	}
	if p.State != directory.ProposalWaits {
		return verdict.ProposalEnded.Refuse(p.State)
	}
	for part := p.Done; part < p.Stored; part++ {
		t.Delete(proposedKey(p.ID, part))
	}
	p.State, p.Second, p.Reason = directory.ProposalReturned, s.Signoff, c.Reason
	return put(t, "proposal/"+p.ID, p)
}

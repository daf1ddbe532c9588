package server

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/directory/state"
)

// operationDays is how long an operator's proposal can be approved, unless its token or code ends sooner.
const operationDays = 7

// accountAnswer is a changed account, or else the id of the proposal that waits for a second operator.
type accountAnswer struct {
	directory.Account
	Proposal string `json:"proposal,omitempty"`
}

// proposeIfNeeded stores a change that needs a second operator, and returns the id of its proposal. It returns ""
// for any other change, which the caller then makes.
func (s *store) proposeIfNeeded(ctx context.Context, now time.Time, c command.Command) (string, error) {
	a := askerOf(ctx)
	if a.Account == "" {
		return "", nil
	}
	change, err := command.Wrap(c)
	if err != nil {
		return "", err
	}

	o, err := readFresh(ctx, s, func(r state.Reader) (none admin.Operation, _ error) {
		needed, err := state.NeedsSecondOperator(r, now.UnixMilli(), &command.Operate{Who: a.credential, Change: change})
		if err != nil || !needed {
			return none, err
		}
		return describeOperation(r, change)
	})
	if err != nil || o.Action == "" {
		return "", err
	}

	p := proposalOf(c, now)
	p.Title = fmt.Sprintf("%.200s", o.Subject)
	p.Terms.Author = string(a.Account)
	_, err = s.change(ctx, &command.Propose{Who: a.credential, Proposal: p, Change: change})
	return p.ID, err
}

// proposalOf returns the head of an operator's proposal, without title and author.
func proposalOf(c command.Command, now time.Time) directory.Proposal {
	id := digest.Of([]byte(newID()))
	ends := now.AddDate(0, 0, operationDays)
	var reason string
	switch c := c.(type) {
	case *command.IssueToken:
		id = c.Hash // by which an enrolment finds the proposal
		ends = time.Unix(c.Expires, 0)
	case *command.IssueReset:
		ends = time.Unix(c.Expires, 0)
	case *command.ChangeGrants:
		reason = c.Reason
	case *command.CloseAccount:
		reason = c.Reason
	case *command.Delegate:
		reason = c.Delegation.Decision
	}

	return directory.Proposal{
		ID: id.String()[:12], Role: directory.Operator, Parts: 1, Until: directory.DateOf(ends),
		Terms: directory.Terms{Decision: "–", Note: reason},
	}
}

// describeOperation says what a proposed change would do to the tables as they are.
func describeOperation(r state.Reader, change command.Inner) (o admin.Operation, _ error) {
	c, err := change.Open()
	var a directory.Account
	switch c := c.(type) {
	case *command.IssueToken:
		return admin.Operation{Action: "token", Subject: string(c.Office)}, nil
	case *command.MakeAccount:
		a = c.Account
		o = admin.Operation{Action: "account", Identity: a.Identity}
	case *command.ChangeGrants:
		a, _, err = state.AccountByID(r, c.ID)
		o = admin.Operation{Action: "grant", Grants: c.Add}
	case *command.Delegate:
		a, _, err = state.AccountByID(r, c.Delegation.To)
		o = admin.Operation{Action: "delegate", Grants: []directory.Grant{c.Delegation.Grant}}
	case *command.CloseAccount:
		a, _, err = state.AccountByID(r, c.ID)
		o.Action = "enable"
	case *command.IssueReset:
		a, _, err = state.AccountByID(r, c.ID)
		o.Action = "reset"
	case *command.EditAccount:
		a, _, err = state.AccountByID(r, c.ID)
		o = admin.Operation{Action: "edit", Identity: *cmp.Or(c.Profile.Identity, &a.Identity)}
	}

	o.Subject = a.Login + " (" + a.Name + ")"
	if o.Grants == nil {
		o.Grants = a.Grants
		for _, n := range a.Acting {
			o.Grants = append(o.Grants, n.Grant)
		}
	}
	return o, err
}

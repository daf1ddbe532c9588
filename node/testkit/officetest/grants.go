package officetest

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
)

// The methods of this file implement account.Grants and account.Access: the changes of other people's accounts.

func (c fullCalls) AddColleague(_ context.Context, _ client.By, a directory.Account) ([]directory.Account, error) {
	a.Version = 1
	err := c.whileOnline(func() error {
		if _, taken := c.Province.Accounts[a.Login]; taken {
			return directory.Errorf("add colleague", directory.Conflict, "taken")
		}
		c.Province.Accounts[a.Login] = a
		return nil
	})
	if err != nil {
		return nil, err
	}
	return []directory.Account{a}, nil
}

func (c fullCalls) ChangeGrants(
	_ context.Context, by client.By, id directory.AccountID, add, remove []directory.Grant, _ string,
) ([]directory.Account, error) {
	return c.changeAccount(by, id, func(a *directory.Account) {
		a.Grants = slices.Concat(a.Grants, add)
		for _, removed := range remove {
			a.Grants = slices.DeleteFunc(a.Grants, func(g directory.Grant) bool { return g.Role == removed.Role })
		}
	})
}

func (c fullCalls) Delegate(_ context.Context, by client.By, d directory.Delegation) ([]directory.Account, error) {
	if err := d.Validate(); err != nil {
		return nil, directory.Errorf("delegate", directory.Invalid, "%v", err)
	}

	giver, err := c.changeAccount(by, d.From, func(a *directory.Account) { a.Given = append(slices.Clip(a.Given), d) })
	if err != nil {
		return nil, err
	}

	deputy, err := c.changeAccount(by, d.To, func(a *directory.Account) { a.Acting = append(slices.Clip(a.Acting), d) })
	return append(giver, deputy...), err
}

func (c fullCalls) EndDelegation(
	_ context.Context, by client.By, from directory.AccountID, id, _ string,
) ([]directory.Account, error) {
	ends := func(d directory.Delegation) bool { return d.ID == id }

	var to directory.AccountID
	giver, err := c.changeAccount(by, from, func(a *directory.Account) {
		if i := slices.IndexFunc(a.Given, ends); i >= 0 {
			to = a.Given[i].To
		}
		a.Given = slices.DeleteFunc(slices.Clone(a.Given), ends)
	})
	if err != nil {
		return nil, err
	}

	deputy, err := c.changeAccount(by, to, func(a *directory.Account) {
		a.Acting = slices.DeleteFunc(slices.Clone(a.Acting), ends)
	})
	return append(giver, deputy...), err
}

func (c fullCalls) Disable(
	_ context.Context, by client.By, id directory.AccountID, reason string,
) ([]directory.Account, error) {
	return c.changeAccount(by, id, func(a *directory.Account) {
		a.Disabled = true
		a.Closed = &directory.Closed{Reason: reason, At: c.Province.Now.Unix()}
	})
}

func (c fullCalls) Enable(
	_ context.Context, by client.By, id directory.AccountID, _ string,
) ([]directory.Account, error) {
	return c.changeAccount(by, id, func(a *directory.Account) {
		a.Disabled = false
		a.Closed = nil
	})
}

func (c fullCalls) IssueReset(
	_ context.Context, by client.By, id directory.AccountID, login, code string, _ int64,
) ([]directory.Account, error) {
	named, ok := c.Province.accountByLogin(login)
	switch {
	case named.Disabled:
		return nil, directory.Errorf("issue reset", directory.Conflict, "the account is disabled")
	case ok:
		id = named.ID
	case id == "":
		return nil, directory.Errorf("issue reset", directory.NotFound, "there is no account of this login")
	}

	return c.changeAccount(by, id, func(a *directory.Account) {
		a.Reset = &directory.Reset{At: c.Province.Now.Unix(), By: directory.Actor{Office: c.From, Account: by.Account}}
		c.Province.full.ResetCodes[a.Login] = directory.NormalCode(code)
	})
}

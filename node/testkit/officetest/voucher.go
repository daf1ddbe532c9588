package officetest

import (
	"context"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
)

// serverName is the name of the directory server that signs vouchers.
const serverName = "dir-1"

// DemandVouchers has the directory vouch for sign-ins, and the offices demand that.
func (p *Province) DemandVouchers() {
	id, err := machinekey.Generate()
	Must(p.T, err)

	p.Book.Add(serverName, "", id.Public())
	p.Locked(func() { p.server = id })
}

// Vouch implements account.Vouchers. It believes every claim: the directory's own tests cover the checks.
func (c fullCalls) Vouch(ctx context.Context, claim client.Claim) (string, error) {
	if _, err := c.AccountByID(ctx, claim.Account); err != nil {
		return "", err
	}
	if c.Province.server == nil {
		return "", directory.Errorf("vouch", directory.Newer, "not before every server is upgraded")
	}
	s := session.Session{Account: claim.Account, Office: c.From, Nonce: claim.Nonce, Issued: claim.Issued}
	return c.Province.Voucher(s), nil
}

// Voucher returns the directory's voucher for a session. Call DemandVouchers first.
func (p *Province) Voucher(s session.Session) string {
	p.mu.Lock()
	defer p.mu.Unlock()

	a, _ := p.accountByID(s.Account)
	v := directory.Voucher{
		Account: s.Account, Office: s.Office, Nonce: s.Nonce, Issued: s.Issued, Since: a.Since,
		Expires: p.Now.Add(directory.VoucherLife).Unix(), Server: serverName, Local: a.Kind == directory.Staff,
		Person: directory.PersonOf(a),
	}
	if p.full != nil && p.full.Policy.Security().DeskVouchers && a.Kind == directory.Staff {
		v.Person = client.OfficerOf(s.Office)
	}
	text, err := v.Sign(p.server)
	Must(p.T, err)
	return text
}

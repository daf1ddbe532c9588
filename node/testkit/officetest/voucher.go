package officetest

import (
	"context"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/directorytest"
	"motcua/node/account/session"
	"motcua/node/store/env"
)

// serverName is the name of the directory server that signs vouchers.
const serverName = "dir-1"

// serverKey is that with which it vouches for sign-ins.
func serverKey() *machinekey.Private { return directorytest.Identity(10) }

// Vouch implements account.Vouchers. It believes every claim: the directory's own tests cover the checks.
func (c fullCalls) Vouch(ctx context.Context, claim client.Claim) (string, error) {
	if _, err := c.AccountByID(ctx, claim.Account); err != nil {
		return "", err
	}
	s := session.Session{Account: claim.Account, Office: c.From, Nonce: claim.Nonce, Issued: claim.Issued}
	return c.Province.Voucher(s), nil
}

// As returns the context of a citizen's requests, with the voucher of a sign-in.
func (p *Province) As(c env.Citizen) context.Context {
	s := session.Session{Account: c.ID, Office: c.SignedInAt, Issued: p.Now.Unix()}
	return client.WithVoucher(p.T.Context(), p.voucherFor(s, c.Account))
}

// AtDesk returns the context of an officer's requests, with the voucher of a sign-in.
func (p *Province) AtDesk(office directory.OfficeCode) context.Context {
	return p.As(env.Citizen{Account: p.Officer(office), SignedInAt: office})
}

// Voucher returns the directory's voucher for a session.
func (p *Province) Voucher(s session.Session) string { return p.voucherFor(s, directory.Account{}) }

// voucherFor takes a for the session's account, unless the directory has that.
func (p *Province) voucherFor(s session.Session, a directory.Account) string {
	p.mu.Lock()
	defer p.mu.Unlock()

	if known, ok := p.accountByID(s.Account); ok {
		a = known
	}
	v := directory.Voucher{
		Account: s.Account, Office: s.Office, Nonce: s.Nonce, Issued: s.Issued, Since: a.Since,
		Expires: p.Now.Add(directory.VoucherLife).Unix(), Server: serverName, Local: a.Kind == directory.Staff,
		Person: directory.PersonOf(a),
	}
	if a.Kind == directory.Staff {
		v.Person = client.OfficerOf(s.Office)
	}
	text, err := v.Sign(serverKey())
	Must(p.T, err)
	return text
}

package account

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/node/store/env"
)

// vouchTime bounds how long a page waits for a voucher. A busy server must hash a password first.
const vouchTime = 8 * time.Second

// Vouchers has the directory check a sign-in, and sign it.
type Vouchers interface {
	Vouch(context.Context, client.Claim) (string, error)
}

// Vouch passes on to the directory what the person of a session has shown, and returns its voucher. That is "" if
// the directory is out of reach or refuses: the session then holds at this office only.
func (ac *Accounts) Vouch(ctx context.Context, s session.Session, shown client.Claim) (voucher string) {
	held, err := ac.Rights.accountHere(s.Account)
	if err != nil || ac.Servers.Vouchers == nil {
		return ""
	}
	shown.Account, shown.Verifier = s.Account, held.Verifier
	shown.Nonce, shown.Issued = s.Nonce, s.Issued

	within := time.Minute
	if env.PageOf(ctx) != nil {
		within = vouchTime
		if ac.Reach.IsSilent(env.TheDirectory) || ac.Reach.Spares(ctx, env.TheDirectory) {
			return ""
		}
	}
	err = ac.Reach.Insist(ctx, within, func(ctx context.Context) (err error) {
		voucher, err = ac.Servers.Vouchers.Vouch(ctx, shown)
		return err
	})
	if err != nil {
		ac.Log.Info("sign-in holds at this office only", "account", s.Account, "code", directory.CodeOf(err))
	}

	if ac.IsOfficersVoucher(voucher) {
		soon, cancel := context.WithTimeout(client.WithVoucher(ctx, voucher), env.AskTime)
		defer cancel()
		(&Proofs{Accounts: ac}).Report(soon)
	}
	return voucher
}

// WithPassword returns a context for changes in the name of somebody who has just typed their password, whether or
// not their session has a voucher.
func (ac *Accounts) WithPassword(ctx context.Context, id directory.AccountID, password string) context.Context {
	voucher := ac.Vouch(ctx, session.Session{Account: id, Issued: ac.Now().Unix()}, client.Claim{Password: password})
	if voucher == "" {
		return ctx
	}
	return client.WithVoucher(ctx, voucher)
}

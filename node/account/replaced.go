package account

import (
	"context"
	"crypto/rand"
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/mail"
)

// TellReplaced sends a last notice to a confirmed e-mail address that an account no longer has: the codes for its
// password go elsewhere now. The change holds also where the notice cannot be sent.
func (cd *Codes) TellReplaced(ctx context.Context, l i18n.Lang, before directory.Account, email string) {
	old, confirmed := before.Contact(directory.ByEmail)
	if cd.carrier == nil || !confirmed || old == directory.NormalEmail(email) {
		return
	}

	ac := cd.proofs.Accounts
	office := ac.Ref(string(ac.Code), ac.Today()).Name.In(string(l))
	err := cd.sendMail(ctx, old, mail.Notice{
		Event: digest.Of([]byte(rand.Text())), At: ac.Now(), Lang: l, Office: office,
		Words: mail.Worded(l, "contact.replaced_subject", "contact.replaced", l.Time(ac.Now()), office),
	})
	if err != nil && !errors.Is(err, mail.ErrOff) {
		ac.Log.Warn("a replaced e-mail address was not told", "err", err)
	}
}

func (cd *Codes) sendMail(ctx context.Context, to string, n mail.Notice) error {
	ctx, cancel := context.WithTimeout(ctx, sendTime)
	defer cancel()

	line, err := cd.carrier.Open(ctx, mail.Email)
	if err != nil {
		return err
	}
	defer line.Close()
	return line.Send(ctx, to, n)
}

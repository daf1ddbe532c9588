package mandate

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/mail"
)

// tellTime bounds the sending of one message, for which a person waits.
const tellTime = 5 * time.Second

// tell writes to the giver at once, by SMS and e-mail. A failure is logged and changes nothing. The address may be
// mistyped, so the message has neither a name nor the mandate's code.
func (r *Register) tell(ctx context.Context, m directory.Mandate, key string) {
	if r.Notifier.Carrier == nil {
		return
	}
	ctx = context.WithoutCancel(ctx) // closing the browser must not keep it from the giver
	a, l := r.withContacts(ctx, r.addressee(ctx, m)), i18n.VI
	end := func(p directory.Party) string { return p.Identity[len(p.Identity)-3:] }
	n := mail.Notice{
		Event: digest.Of([]byte(key + m.Code)), At: r.Now(), Lang: l, Office: r.Ref(string(r.Code), r.Today()).Name.VI,
		Words: mail.Worded(l, "mandate.title", key, end(m.Giver), end(m.Agent)),
	}
	for c, to := range map[mail.Channel]string{mail.SMS: a.Phone, mail.Email: a.Email} {
		if !c.Reachable(to) || r.Limiter.Write(key+c.String()+string(a.ID)) > 0 || r.Limiter.Write(key+to) > 0 {
			continue
		}
		if err := r.send(ctx, c, to, n); err != nil && !errors.Is(err, mail.ErrOff) {
			r.Log.Warn("the giver of a mandate was not told", "err", err)
		}
	}
}

// addressee is the giver's account, zero for none. For a desk's mandate it is the one that has proved number and name.
func (r *Register) addressee(ctx context.Context, m directory.Mandate) directory.Account {
	if m.HasStandIn() {
		if a, err := r.Proofs.Holder(r.naming(ctx, m.Giver), m.Giver.Identity); err == nil && Is(a, m.Giver) {
			return a
		}
	} else if a, _, ok := r.giver(ctx, m); ok {
		return a
	}
	return directory.Account{}
}

func (r *Register) send(ctx context.Context, c mail.Channel, to string, n mail.Notice) error {
	if r.Limiter.Spend(c.String()) > 0 {
		return errors.New("the office has sent too many such messages")
	}
	ctx, cancel := context.WithTimeout(ctx, tellTime)
	defer cancel()
	line, err := r.Notifier.Carrier.Open(ctx, c)
	if err != nil {
		return err
	}
	defer line.Close()
	return line.Send(ctx, to, n)
}

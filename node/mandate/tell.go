package mandate

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/notice"
	"motcua/node/text"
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
	a, l := r.withContacts(ctx, r.addressee(ctx, m)), text.VI
	end := func(p directory.Party) string { return p.Identity[len(p.Identity)-3:] }
	n := notice.Notice{
		Event: digest.Of([]byte(key + m.Code)), At: r.Now(), Lang: l, Office: r.Ref(string(r.Code), r.Today()).Name.VI,
		Words: notice.Worded(l, "mandate.title", key, end(m.Giver), end(m.Agent)),
	}
	for c, to := range map[notice.Channel]string{notice.SMS: a.Phone, notice.Email: a.Email} {
		if !c.Reachable(to) || r.Limiter.Write(key+c.String()+string(a.ID)) > 0 || r.Limiter.Write(key+to) > 0 {
			continue
		}
		if err := r.send(ctx, c, to, n); err != nil && !errors.Is(err, notice.ErrOff) {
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

func (r *Register) send(ctx context.Context, c notice.Channel, to string, n notice.Notice) error {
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

package web

import (
	"context"
	"net/netip"

	"motcua/node/internal/heavy"
	"motcua/node/page"
)

// senderOf tells the pool of heavy work whose request this is.
func senderOf(c *call) heavy.Sender {
	if c.door == page.Desk && c.signed.Account != "" {
		return heavy.Sender{}
	}
	address := addressOf(c)
	if address.Is6() { // one person has a whole /64
		address = netip.PrefixFrom(address, 64).Masked().Addr()
	}
	return heavy.Sender{Visitor: true, Address: address.String(), Session: c.r.Header.Get("Cookie")}
}

// forStaff is the context of a request that works for an officer, though nobody is signed in.
func forStaff(ctx context.Context) context.Context {
	return heavy.WithSender(ctx, func() heavy.Sender { return heavy.Sender{} })
}

// inPool reads a file in the pool of heavy work, with a reader that cannot tell beforehand what it takes.
func inPool(c *call, read func() error) error {
	return c.pool.DoLarge(c.r.Context(), func(*heavy.Turn) error { return read() })
}

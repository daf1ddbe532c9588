package site

import (
	"context"
	"net/netip"

	"motcua/node/base/workpool"
	"motcua/node/web/ui"
)

// SenderOf tells the pool of heavy work whose request this is.
func SenderOf(c *Request) workpool.Sender {
	if c.Site == ui.Desk && c.Session.Account != "" {
		return workpool.Sender{}
	}
	address := AddressOf(c)
	if address.Is6() { // one person has a whole /64
		address = netip.PrefixFrom(address, 64).Masked().Addr()
	}
	return workpool.Sender{Visitor: true, Address: address.String(), Session: c.R.Header.Get("Cookie")}
}

// ForStaff marks a context so that the pool of heavy work treats it as an officer's, though nobody is signed in.
func ForStaff(ctx context.Context) context.Context {
	return workpool.WithSender(ctx, func() workpool.Sender { return workpool.Sender{} })
}

// InPool runs read in the pool of heavy work. Use it where the memory that a file needs is not known beforehand.
func InPool(c *Request, read func() error) error {
	return c.Pool.DoLarge(c.R.Context(), func(*workpool.Turn) error { return read() })
}

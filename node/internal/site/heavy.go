package site

import (
	"context"
	"net/netip"

	"motcua/node/internal/base/heavy"
	"motcua/node/internal/ui"
)

// SenderOf tells the pool of heavy work whose request this is.
func SenderOf(c *Request) heavy.Sender {
	if c.Site == ui.Desk && c.Session.Account != "" {
		return heavy.Sender{}
	}
	address := AddressOf(c)
	if address.Is6() { // one person has a whole /64
		address = netip.PrefixFrom(address, 64).Masked().Addr()
	}
	return heavy.Sender{Visitor: true, Address: address.String(), Session: c.R.Header.Get("Cookie")}
}

// ForStaff marks a context so that the pool of heavy work treats it as an officer's, though nobody is signed in.
func ForStaff(ctx context.Context) context.Context {
	return heavy.WithSender(ctx, func() heavy.Sender { return heavy.Sender{} })
}

// InPool runs read in the pool of heavy work. Use it where the memory that a file needs is not known beforehand.
func InPool(c *Request, read func() error) error {
	return c.Pool.DoLarge(c.R.Context(), func(*heavy.Turn) error { return read() })
}

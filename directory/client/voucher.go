package client

import "context"

type voucherKey struct{}

// WithVoucher returns a context whose requests about a person's own account show the voucher of their session.
func WithVoucher(ctx context.Context, voucher string) context.Context {
	return context.WithValue(ctx, voucherKey{}, voucher)
}

// VoucherIn returns what WithVoucher has put into a context, "" for nothing.
func VoucherIn(ctx context.Context) string {
	voucher, _ := ctx.Value(voucherKey{}).(string)
	return voucher
}

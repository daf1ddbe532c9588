package vouched

import (
	"cmp"
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
)

// DemandOfficer returns directory.ErrVoucher unless the office that asks has shown the voucher of one of its staff.
// It needs no directory.
func DemandOfficer(ctx context.Context) error {
	c, ok := ctx.Value(callerKey{}).(caller)
	if !ok || c.ShowsOfficer(c.proof, c.audience(), directory.OfficeCode(c.office)) {
		return nil
	}
	return directory.ErrVoucher
}

// Knowing returns a context that also shows the directory k. What ctx shows stays.
func Knowing(ctx context.Context, k client.Known) context.Context {
	if had := client.KnownIn(ctx); had != nil {
		k = client.Known{
			Name: cmp.Or(had.Name, k.Name), Identity: cmp.Or(had.Identity, k.Identity),
			Verifier: cmp.Or(had.Verifier, k.Verifier), Mandates: slices.Concat(had.Mandates, k.Mandates),
			Proof: cmp.Or(had.Proof, k.Proof), Audience: cmp.Or(had.Audience, k.Audience),
		}
	}
	return client.WithKnown(ctx, k)
}

// Naming is [Knowing] for a person's name and identity number. Either may be "".
func Naming(ctx context.Context, name, identity string) context.Context {
	return Knowing(ctx, client.Known{Name: name, Identity: identity})
}

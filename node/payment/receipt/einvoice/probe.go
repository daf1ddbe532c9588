package einvoice

import (
	"context"
	"errors"

	"motcua/node/base/probe"
	"motcua/node/payment/receipt"
)

// unusedKey is no order's key, for base 32 has no 0.
const unusedKey = "0000000000000000"

// Probe signs in, and searches for a receipt that does not exist. It issues nothing.
func (c *Client) Probe(ctx context.Context, taxCode string) []probe.Finding {
	found, err := c.Find(ctx, taxCode, unusedKey)
	search := probe.Finding{Check: "signing in and searching for a receipt", Verdict: probe.Differs}
	refusal, refused := errors.AsType[*Refusal](err)
	switch {
	case refused && refusal.Trouble == receipt.BadAccount:
		search.Says = "refused: " + refusal.Code
		search.Remedy = "Check --user, --user-secret and --tax-code, and that the provider admits this machine."
	case refused:
		search.Says, search.Remedy = "refused: "+refusal.Code, "Try again later. Then ask the provider about the code."
	case errors.Is(err, errFormat):
		search.Says, search.Remedy = err.Error(), "Check --provider and --url. If they are right, report this."
	case err != nil:
		search = probe.Unreachable(search.Check, err)
	case found.Ref.Number > 0:
		search.Says, search.Remedy = "it finds a receipt for a key that none has", "Take no fee through it. Report this."
	default:
		search.Verdict = probe.Agrees
	}
	issue := probe.Finding{
		Check: "issuing a receipt", Verdict: probe.Untried, Says: "only a receipt shows that form and series are right",
		Remedy: "Take one fee with the provider's account for trials.",
	}
	if c.Provider == receipt.VNPT {
		issue.Says = "only a receipt shows that the admin account, form and series are right"
	}
	return []probe.Finding{search, issue}
}

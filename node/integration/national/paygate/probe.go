package paygate

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"motcua/node/base/probe"
)

// Probe asks about an attempt that was never begun. The platform's codes for faults are not known. So it asks once
// more with a wrong checksum: only a platform that has accepted the key answers the two differently.
func (c *Client) Probe(ctx context.Context) []probe.Finding {
	question := c.header("QUERY", "PROBE"+rand.Text(), time.Now())
	_, err := c.call(ctx, c.QueryURL, question, querySigned)
	format := probe.Finding{Check: "asking about a payment (QUERY)", Verdict: probe.Differs}
	no, refused := errors.AsType[Refusal](err)
	switch {
	case err == nil || refused:
		format.Verdict, format.Says = probe.Agrees, "it answers in the expected format"
	case errors.Is(err, ErrSilent):
		format.Verdict, format.Says = probe.Silent, err.Error()
		format.Remedy = "check the address for QUERY, and that this machine may reach it"
		return []probe.Finding{format}
	default:
		format.Says, format.Remedy = err.Error(), "check the address for QUERY and the token against the contract"
		return []probe.Finding{format}
	}
	key := probe.Finding{Check: "partner code and secret key", Verdict: probe.Agrees}
	_, err = c.call(ctx, c.QueryURL, question, nil)
	switch wrong, refusedToo := errors.AsType[Refusal](err); {
	case !refusedToo:
		key.Verdict, key.Says = probe.Untried, "a wrong checksum was not refused with a code, so nothing can be told"
	case wrong == no:
		key.Verdict, key.Says = probe.Differs, "our checksum and a wrong one both get the code "+no.Code
		key.Remedy = "check partner code and secret key; ask the platform's operator what this code means"
	default:
		key.Says = "a wrong checksum gets the code " + wrong.Code + ", and ours does not"
	}
	return []probe.Finding{format, key, {
		Check: "beginning a payment (INIT), and its posted result", Verdict: probe.Untried,
		Remedy: "pay one small fee, then run motcua node payment",
	}}
}

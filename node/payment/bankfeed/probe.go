package bankfeed

import (
	"context"
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/node/base/probe"
	"motcua/node/payment/reconcile"
)

// Probe reads the newest page of the last 30 days, and keeps nothing of it. Accounts are the office's.
func (f *Feed) Probe(ctx context.Context, accounts []string) []probe.Finding {
	p, err := f.get(ctx, directory.DateOf(f.config.Now().AddDate(0, 0, -30)), 1)
	list := probe.Finding{Check: "listing transactions", Verdict: probe.Differs}
	switch {
	case err == nil && p.flaw != "":
		err, list.Remedy = errors.New(p.flaw), "send us this report; until then, upload the bank's statements"
	case err == nil:
		list.Verdict, list.Says = probe.Agrees, fmt.Sprintf("incoming transfers on the first page: %d", len(p.transfers))
		return []probe.Finding{list, probeAccount(p, accounts)}
	case errors.Is(err, errSilent):
		list.Verdict, list.Remedy = probe.Silent, "check the address, and that this machine may reach it"
	case errors.Is(err, errBusy):
		list.Verdict, list.Remedy = probe.Untried, "try again in a minute; do not use --alone behind a shared address"
	case errors.Is(err, errDenied):
		list.Remedy = "make a new token or key at the provider, and put it into the secret's file"
	default:
		list.Remedy = "check the provider and the address; if both are right, send us this report"
	}
	list.Says = err.Error()
	return []probe.Finding{list}
}

func probeAccount(p page, accounts []string) probe.Finding {
	out := probe.Finding{Check: "the office's account", Verdict: probe.Differs}
	switch {
	case len(accounts) == 0:
		out.Says, out.Remedy = "the office has none for fees", "have an admin enter it at the desk"
	case len(p.transfers) == 0:
		out.Verdict, out.Remedy = probe.Untried, "transfer a small amount to it, and try again"
	case len(p.paidTo(accounts)) > 0:
		out.Verdict = probe.Agrees
	default:
		out.Says = "all transfers went to other accounts"
		out.Remedy = "link the account for fees at the provider, and compare its number with that at the desk"
	}
	return out
}

// ProbeGateway asks a province's own gateway about the office's account, and keeps nothing of the answer.
func ProbeGateway(ctx context.Context, gateway reconcile.Bank, accounts []string) []probe.Finding {
	if len(accounts) == 0 {
		return []probe.Finding{probeAccount(page{}, nil)}
	}
	list := probe.Finding{Check: "listing transactions", Verdict: probe.Agrees}
	switch _, _, err := gateway.Notices(ctx, accounts[0], ""); {
	case probe.IsSilence(err):
		list = probe.Unreachable(list.Check, err)
	case err != nil: // its text may quote a transaction
		list.Verdict, list.Says = probe.Differs, "the gateway refuses, or its answer is no list of transactions"
		list.Remedy = "run motcua node bank for the cause; check the address and the token"
	}
	return []probe.Finding{list}
}

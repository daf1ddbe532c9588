package remotesign

import (
	"context"
	"errors"
	"fmt"

	"motcua/node/base/probe"
)

// Probe asks a service for the certificates of a subscriber, "" if the office has none. No phone rings.
func Probe(ctx context.Context, s Service, subscriber string) []probe.Finding {
	return []probe.Finding{probeCredentials(ctx, s, subscriber), {
		Check: "signing", Verdict: probe.Untried, Says: "A request would reach an official's phone.",
		Remedy: "Sign one document at the desk.",
	}}
}

func probeCredentials(ctx context.Context, s Service, subscriber string) probe.Finding {
	f := probe.Finding{Check: "reading an official's certificates", Verdict: probe.Differs}
	if subscriber == "" {
		f.Verdict, f.Says = probe.Untried, "No official signs with this service."
		f.Remedy = "Enter one at the desk, under Settings, Officials' signatures."
		return f
	}
	all, err := s.Credentials(ctx, subscriber)
	switch f.Says = fmt.Sprint(err); {
	case errors.Is(err, ErrUnreachable):
		f.Verdict, f.Remedy = probe.Silent, "Check the connection, and the address that motcua node signing shows."
	case errors.Is(err, ErrRefused):
		f.Remedy = "Check --client, --secret and --profile of motcua node signing, and the official's subscription."
	case err != nil:
		f.Remedy = "Check the address. If it is right, send us this report."
	case len(all) == 0:
		f.Says, f.Remedy = "The official has no key in use.", "Have the provider renew or enable it."
	default:
		f.Verdict, f.Says = probe.Agrees, fmt.Sprintf("Certificates that can be read: %d.", len(all))
	}
	return f
}

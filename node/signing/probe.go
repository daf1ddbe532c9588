package signing

import (
	"context"
	"crypto/x509"
	"slices"

	"motcua/node/base/probe"
	"motcua/node/document/pades"
	"motcua/node/signing/remotesign"
)

// Systems lists the outside systems that an office can sign with, for a check of its connections.
func (ks *Keys) Systems(ctx context.Context) (out []probe.System) {
	const command = "motcua node signing"
	held, _ := ks.Holders()
	names := map[Place]string{OnPC: "VGCA Sign Service", SmartCA: "VNPT SmartCA", MySign: "Viettel MySign"}
	for _, place := range ks.Places() {
		var first Holder
		if i := slices.IndexFunc(held, func(h Holder) bool { return h.Place == place }); i >= 0 {
			first = held[i]
		} else if place == OnPC {
			continue
		}
		try := func(ctx context.Context) []probe.Finding { return ks.probe(ctx, place, first.Subscriber) }
		out = append(out, probe.System{Name: "signing (" + names[place] + ")", Command: command, Try: try})
	}
	if !slices.ContainsFunc(ks.Places(), Place.ByPhone) {
		out = append(out, probe.System{Name: "signing on a phone", Command: command})
	}
	authorities := probe.System{Name: "revocations (OCSP)", Command: command}
	if questions := ks.ownQuestions(ctx); len(questions) > 0 && !ks.reached().NoOCSP {
		authorities.Try = func(ctx context.Context) (all []probe.Finding) {
			for _, q := range questions {
				all = append(all, ProbeOCSP(ctx, ks.reached().Transport, q.certificate, q.issuer, ks.Now()))
			}
			return all
		}
	}
	return append(out, authorities)
}

func (ks *Keys) probe(ctx context.Context, place Place, subscriber string) []probe.Finding {
	if place == OnPC {
		return []probe.Finding{{
			Check: "signing", Verdict: probe.Untried, Says: "The program runs on officials' PCs, which the node cannot call.",
			Remedy: "Sign one document at such a PC.",
		}}
	}
	service, err := ks.service(place)
	if err != nil {
		return []probe.Finding{{
			Check: "reading the secret", Verdict: probe.Differs, Says: "Its file cannot be read.",
			Remedy: "Name it again with motcua node signing --secret.",
		}}
	}
	return remotesign.Probe(ctx, service, subscriber)
}

// ownQuestions has one of the office's own certificates for each address at which an authority answers.
func (ks *Keys) ownQuestions(ctx context.Context) (out []question) {
	trust, seen := ks.Roots().Trust, map[string]bool{"": true}
	trust.Online = func(c, issuer *x509.Certificate) pades.Answer {
		if address := OCSPAddress(c); !seen[address] {
			seen[address], out = true, append(out, question{c, issuer})
		}
		return pades.Answer{}
	}
	keys, _ := ks.ownKeys(ctx) // the status reports a program that is down
	for _, k := range keys {
		if chain, err := k.Chain(); err == nil {
			trust.Judge(chain[0], chain[1:], ks.Now())
		}
	}
	return out
}

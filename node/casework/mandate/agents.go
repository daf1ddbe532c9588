package mandate

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
)

// Agents lists who looks after a dossier that was filed under a mandate: the filer, and the colleague who last replied
// or wrote. Each counts while a mandate of theirs covers it. Known is false where the mandates cannot be read.
func (r *Register) Agents(ctx context.Context, chain []dossier.Signed, s dossier.State) (
	agents []dossier.Applicant, known bool,
) {
	in := s.Submission.Handing()
	p, _ := r.Catalogue.Procedure(s.Submission.Procedure, s.Submission.ProcVersion)
	holds := func(m directory.Mandate) bool {
		sameGiver := m.Giver.Account == s.Submission.Applicant.Account || m.Code == in.Authority.Number
		if !sameGiver || !m.InForce(r.Today()) || !m.Covers(p) {
			return false
		}
		giver, _, ok := r.giver(ctx, m)
		return ok || giver.ID == "" // an account that cannot be read has not lapsed
	}

	used := usedCodes(chain)
	ctx = vouched.Knowing(ctx, client.Known{Mandates: append([]string{in.Authority.Number}, used...)})
	filers := r.under(vouched.Naming(ctx, "", s.Submission.Applicant.Identity), in.Filer.Identity)
	if slices.ContainsFunc(filers.All, holds) {
		agents = append(agents, in.Filer)
	}

	given := r.under(ctx, s.Submission.Applicant.Identity)
	for _, code := range used {
		if m, err := given.Find(code); err == nil && m.Agent.Identity != in.Filer.Identity && holds(m) {
			agents = append(agents, env.Details(r.agent(ctx, m)))
			break
		}
	}
	return agents, !filers.Stale || filers.AsOf != 0
}

// usedCodes lists the mandates under which somebody has replied or written, the last first.
func usedCodes(chain []dossier.Signed) (codes []string) {
	for _, e := range slices.Backward(chain) {
		by, signed := strings.CutSuffix(dossier.FactsOf(e.Event).By, ")") // see [env.Agent.Signature]
		if i := strings.LastIndex(by, "("); signed && i >= 0 {
			codes = append(codes, by[i+1:])
		}
	}
	return codes
}

// agent returns the account that holds a mandate, zero where it cannot be found.
func (r *Register) agent(ctx context.Context, m directory.Mandate) (a directory.Account) {
	ctx = r.naming(ctx, m.Agent)
	if m.Agent.Account != "" {
		a, _ = r.Accounts.Account(ctx, m.Agent.Account)
	} else {
		a, _ = r.Proofs.Holder(ctx, m.Agent.Identity)
	}
	if !Is(a, m.Agent) {
		return directory.Account{}
	}
	return r.withContacts(ctx, a)
}

package mandate

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/premises"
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

	filers := r.under(ctx, in.Filer.Identity)
	if slices.ContainsFunc(filers.All, holds) {
		agents = append(agents, in.Filer)
	}
	for _, m := range lastUsed(r.under(ctx, s.Submission.Applicant.Identity), chain) {
		if m.Agent.Identity != in.Filer.Identity && holds(m) {
			agents = append(agents, premises.Details(r.agent(ctx, m)))
			break
		}
	}
	return agents, !filers.Stale || filers.AsOf != 0
}

// lastUsed picks the mandates under which somebody has replied or written, the last first.
func lastUsed(l List, chain []dossier.Signed) (out []directory.Mandate) {
	for _, e := range slices.Backward(chain) {
		by := dossier.FactsOf(e.Event).By // see [premises.Agent.Signature]
		signed := func(m directory.Mandate) bool { return strings.HasSuffix(by, "("+m.Code+")") }
		out = append(out, l.keep(signed).All...)
	}
	return out
}

// agent returns the account that holds a mandate, zero where it cannot be found.
func (r *Register) agent(ctx context.Context, m directory.Mandate) (a directory.Account) {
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

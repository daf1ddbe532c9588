package office

import (
	"motcua/node/internal/registry"
	"motcua/node/proposal"
)

// wireProposals makes the rooms in which results are drafted and proposed, or recorded from a register.
func (o *Office) wireProposals() {
	o.Registry = registry.Registry{Premises: o.Premises, Rights: &o.Rights, Acts: Batches{&o.Acts}}
	o.Proposals = proposal.Queue{Issuer: &o.Issuer, Drafts: &proposal.Drafts{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Rights: &o.Rights, Acts: &o.Acts, Post: &o.Post,
		Templates: &proposal.Templates{Premises: o.Premises, Rights: &o.Rights, Files: &o.Mender},
	}}
}

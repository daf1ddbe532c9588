package office

import "motcua/node/proposal"

// wireProposals makes the room in which results are drafted and proposed.
func (o *Office) wireProposals() {
	o.Proposals = proposal.Queue{Issuer: &o.Issuer, Drafts: &proposal.Drafts{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Rights: &o.Rights, Acts: &o.Acts, Post: &o.Post,
		Templates: &proposal.Templates{Premises: o.Premises, Rights: &o.Rights, Files: &o.Mender},
	}}
}

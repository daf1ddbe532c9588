package office

import (
	"context"

	"motcua/node/internal/outgoing"
	"motcua/node/internal/registry"
	"motcua/node/proposal"
)

// wireProposals makes the rooms in which results are drafted and proposed, or recorded from a register.
func (o *Office) wireProposals() {
	o.Registry = registry.Registry{Premises: o.Premises, Rights: &o.Rights, Acts: Batches{&o.Acts}}
	o.Proposals = proposal.Queue{Issuer: &o.Issuer, Drafts: &proposal.Drafts{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Rights: &o.Rights, Acts: &o.Acts, Post: &o.Post,
		Outgoing:  outgoing.New(o.Premises, &o.Rights, &o.Staff, &o.Auditor),
		Templates: &proposal.Templates{Premises: o.Premises, Rights: &o.Rights, Files: &o.Mender},
	}}
	o.Results.Outgoing = o.Proposals.Drafts.Outgoing
}

// openRegister begins the register of outgoing documents. It runs behind NotePlace: data that never had a register
// have lost none of its numbers.
func (o *Office) openRegister() {
	if err := o.Results.Outgoing.Open(context.Background(), o.Proposals.Drafts.NumberedThisYear); err != nil {
		o.Log.Error("the register of outgoing documents is not begun", "err", err)
	}
}

package office

import (
	"context"

	"motcua/node/credit"
	"motcua/node/handover"
	"motcua/node/ledger"
	"motcua/node/outage"
	"motcua/node/peer"
	"motcua/node/proposal"
	"motcua/node/team"
)

// wireHandOver says what goes to a successor beside the chains. The names travel, so they never change.
func (o *Office) wireHandOver(c Config) {
	kinds := map[string]handover.Belonging{
		"journal":   handover.Keeping(team.PackJournal, team.Write),
		"draft":     handover.Keeping(proposal.PackDraft, proposal.TakeDraft),
		"templates": handover.Keeping(proposal.PackTemplates, proposal.TakeTemplate),
		"outages":   handover.Keeping(o.Clocks.PackOrders, outage.TakeOrder),
	}
	o.Giver.Asker, o.Giver.Belongings, o.Taker.Belongings = &o.Asker, kinds, kinds
	o.Taker.AskDirectory = func(ctx context.Context) error {
		_, err := c.People.Logins.Staff(ctx, o.Code)
		return err
	}
	o.Arrivals.Topics[handover.BelongingsTopic] = ledger.Reading(o.Taker.TakeBelongings)
	o.Credits.Post, o.Arrivals.Topics[credit.PassedTopic] = &o.Post, ledger.Reading(o.Credits.TakePassed)
	o.Answers.Topics[handover.ReadyTopic] = peer.Serving(o.Taker.Ready)
}

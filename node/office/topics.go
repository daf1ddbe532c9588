package office

import (
	"maps"

	"motcua/node/bridge"
	"motcua/node/complaint"
	"motcua/node/credit"
	"motcua/node/delivery"
	"motcua/node/ending"
	"motcua/node/filing"
	"motcua/node/handover"
	"motcua/node/internal/casework/messaging"
	"motcua/node/internal/casework/rectify"
	"motcua/node/internal/certification/plots"
	"motcua/node/internal/offers/outreach"
	"motcua/node/internal/provider/techid"
	"motcua/node/internal/records/disposal"
	"motcua/node/ledger"
	"motcua/node/liaison"
	"motcua/node/outage"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/proposal"
	"motcua/node/reuse"
	"motcua/node/team"
	"motcua/node/watch"
)

// The tables of this file are made before the office is: they bind methods of its fields and read none.

// questions says who answers the questions of other offices, by topic.
func (o *Office) questions(here *premises.Premises) peer.Topics {
	all := peer.Topics{
		complaint.DisputedTopic: peer.Serving(o.Complaints.ServeDisputed),
		complaint.MineTopic:     peer.Serving(o.Complaints.ServeMine),
		complaint.ShowTopic:     peer.Serving(o.Complaints.Show),
		delivery.ReturnedTopic:  peer.Serving(o.Returns.Hear),
		delivery.WishTopic:      peer.Serving(o.Returns.Grant),
		handover.ReadyTopic:     peer.Serving(o.Taker.Ready),
		liaison.SilentTopic:     peer.Serving(o.Liaison.Silent),
		messaging.ReadyTopic:    peer.Serving(o.Messages.Ready),
		outreach.TrialTopic:     o.Outreach.ServeTrial(),
		reuse.AnswersTopic:      peer.Serving(o.Whom.Holder.Answers),
		reuse.ListTopic:         peer.Serving(o.Whom.Holder.List),
		reuse.SecretTopic:       peer.Serving(o.Whom.Pointers.ServeSecret),
		techid.AskTopic:         peer.Serving(o.TechIDs.Serve),
		watch.Topic:             peer.Serving(o.Watch.Serve),
	}
	maps.Copy(all, filing.Topics(here, &o.Filing.Pointers, &o.Filing.Mover, &o.Filing.Guests))
	maps.Copy(all, bridge.Topics(&o.Bridge, &o.Branch))
	maps.Copy(all, o.Checkout.Topics())
	maps.Copy(all, plots.Topics(here))
	maps.Copy(all, o.Public.Topics())
	maps.Copy(all, o.Personal.Topics())
	return all
}

// messages says who reads the messages of other offices, by topic.
func (o *Office) messages() map[string]ledger.Reader {
	all := map[string]ledger.Reader{
		complaint.CaseTopic:      ledger.Reading(o.Complaints.TakeCase),
		complaint.WordTopic:      ledger.Reading(o.Complaints.TakeWord),
		credit.PassedTopic:       ledger.Reading(o.Credits.TakePassed),
		delivery.HandedTopic:     ledger.Reading(o.Returns.TakeHanded),
		delivery.PacketTopic:     ledger.Reading(o.Shelf.Take),
		ending.Topic:             ledger.Reading(o.Endings.Take),
		handover.BelongingsTopic: ledger.Reading(o.Taker.TakeBelongings),
		messaging.MessageTopic:   ledger.Reading(o.Messages.Take),
		messaging.ReceiptTopic:   ledger.Reading(o.Messages.TakeReceipt),
		messaging.ThreadTopic:    ledger.Reading(o.Messages.TakeThread),
		outage.Topic:             ledger.Reading(o.Clocks.Take),
		rectify.DeclinedTopic:    ledger.Reading(o.Corrections.TakeDeclined),
		rectify.RequestTopic:     ledger.Reading(o.Corrections.Take),
		techid.DossierTopic:      ledger.Reading(techid.Take),
		watch.Topic:              ledger.Reading(o.Watch.Take),
	}
	maps.Copy(all, bridge.Readers(&o.Bridge, &o.Branch, &o.Mirrors))
	maps.Copy(all, o.Checkout.Readers())
	return all
}

// belongings says what goes to a successor beside the chains. The names travel, so they never change.
func (o *Office) belongings() map[string]handover.Belonging {
	return map[string]handover.Belonging{
		"journal":   handover.Keeping(team.PackJournal, team.Write),
		"draft":     handover.Keeping(proposal.PackDraft, proposal.TakeDraft),
		"templates": handover.Keeping(proposal.PackTemplates, proposal.TakeTemplate),
		"outages":   handover.Keeping(o.Clocks.PackOrders, outage.TakeOrder),
		"stops":     handover.Keeping(plots.PackStops, plots.TakeStop),
		"techid":    handover.Keeping(techid.Pack, techid.Inherit),
		"holds":     handover.Keeping(disposal.PackOrders, disposal.TakeOrder),
	}
}

package office

import (
	"fmt"
	"maps"
	"slices"

	"motcua/node/account/apikey"
	"motcua/node/casework/attribution"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/casework/queue"
	"motcua/node/casework/team"
	"motcua/node/casework/warnings"
	"motcua/node/casework/warnings/stated"
	"motcua/node/integration/national/bridge"
	"motcua/node/office/console"
	"motcua/node/payment"
	"motcua/node/records/archive"
	"motcua/node/records/selfaudit/dossieraudit"
	"motcua/node/result/approval"
	"motcua/node/result/handsign"
	"motcua/node/result/registry"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/quota"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication/job"
)

// Declare adds a service that the office has not made, in the place of the one with its name. Call it before the jobs
// start. It panics if a table's life cycle is incomplete, or if another service has one of its tables or topics.
func (o *Office) Declare(m module.Module) {
	own := module.Module{Questions: o.Answers.Topics, Messages: o.Arrivals.Topics}
	if m.SharesTopic(own) {
		panic(fmt.Sprintf("office: module %q declares a topic that the office has", m.Name))
	}
	m.Name = "added/" + m.Name
	mustAdd(o.Arrivals.added, m)
}

// Jobs are the background work of the office that belongs to no feature. Acts wait until they run.
func (o *Office) Jobs() []job.Job { return module.Jobs(o.coreModules()) }

// FeatureJobs are the rest of the background work, also that of the services given to [Office.Declare].
func (o *Office) FeatureJobs() []job.Job {
	return module.Jobs(slices.Concat(o.featureModules(), o.Arrivals.added.All()))
}

// declareOwn enters the tables and topics of the services that the office has made.
func (o *Office) declareOwn() {
	own := module.NewSet(o.LifeCycles, o.Warnings)
	for _, m := range slices.Concat(o.coreModules(), o.featureModules()) {
		mustAdd(own, m)
		maps.Copy(o.Answers.Topics, m.Questions)
		maps.Copy(o.Arrivals.Topics, m.Messages)
	}
}

func mustAdd(to *module.Set, m module.Module) {
	if err := to.Add(m); err != nil {
		panic("office: " + err.Error())
	}
}

func (o *Office) coreModules() []module.Module {
	return []module.Module{
		{Name: "office", Jobs: o.ownJobs, Tables: []lifecycle.Table{
			lifecycle.Cache(store.SettingPlace(retoldName)), lifecycle.Cache(lifecycle.Book(lifecycle.LastPasses)),
		}},
		{Name: "office/kept", Messages: map[string]ledger.Reader{keptTopic: ledger.Reading(o.Arrivals.takeKept)}},
		{Name: "ledger", Tables: ledger.Tables()},
		{Name: "ledger/watches", Jobs: o.Post.Watches.Jobs},
		dossieraudit.Checks{Ledger: &o.Ledger, Team: &o.Team, Giver: &o.Giver}.Module(),
		o.Accounts.Module(),
		o.Auditor.Module(),
		o.Auditor.Deposits.Module(),
		o.Eraser.Module(),
		o.Giver.Module(),
		o.Links.Module(),
		o.Mender.Module(),
		o.Notifier.Module(),
		o.Proofs.Module(),
		o.Regainer.Module(),
		o.Taker.Module(),
	}
}

// featureModules are those of the services that [New] promises. Add others to package internal/services.
func (o *Office) featureModules() []module.Module {
	return []module.Module{
		apikey.Module(),
		archive.Module(),
		bridge.Module(&o.Bridge, &o.Branch, &o.Mirrors),
		console.Module(),
		filing.Module(&o.Filing.Pointers, &o.Filing.Mover, &o.Filing.Guests),
		queue.Module(),
		o.Checkout.Module(),
		o.Clocks.Module(),
		o.Complaints.Module(),
		o.Contact.Module(),
		o.Corrections.Module(),
		o.Credits.Module(),
		o.Disposal.Module(),
		o.Endings.Module(),
		o.Feed.Module(),
		o.Figures.Module(),
		o.charges(o.Env).Module(),
		o.CentreInbox.Module(),
		o.Liaison.Module(),
		o.Messages.Module(),
		o.Misses.Module(),
		o.Outreach.Module(),
		o.Personal.Module(),
		o.Plots.Module(),
		o.Portal.Copies.Module(),
		o.Proposals.Checks(),
		o.Proposals.Drafts.PersonsModule(),
		o.Public.Module(),
		o.Recalls.Module(),
		o.Certification.Module(),
		o.Reporter.Module(),
		o.Returns.Module(),
		o.SelfAudit().Module(),
		o.Shelf.Module(),
		o.Signing.Module(),
		o.TechIDs.Module(),
		stated.Module(),
		o.Watch.Module(),
		o.Webhooks.Module(),
		o.Whom.Holder.Module(),
		o.Whom.Mandates.Module(),
		o.Whom.Pointers.Module(),
		o.Results.Outgoing.Module(),
		o.Press.Module(),
		approval.Module(),
		o.Proposals.Drafts.Replacements().Module(),
		quota.Module(),
		handsign.Module(),
		registry.Module(o.Env),
		revocation.Module(),
		team.Module(),
		payment.Module(&o.Till),
		query.Module(),
		warnings.Module(o.Env),
	}
}

func (o *Office) charges(here *env.Env) *attribution.Service {
	return &attribution.Service{Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Post: &o.Post}
}

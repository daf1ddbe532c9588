package office

import (
	"motcua/node/ledger"
	"motcua/node/outage"
	"motcua/node/peer"
	"motcua/node/watch"
)

// wireOversight makes the rooms that look after time.
func (o *Office) wireOversight(c Config) {
	o.Outages = outage.Register{Premises: o.Premises, Rights: &o.Rights, Files: &o.Mender}
	o.Clocks = outage.Clocks{Premises: o.Premises, Ledger: &o.Ledger, Acts: &o.Acts, Post: &o.Post}
	o.Arrivals.Topics[outage.Topic] = ledger.Reading(o.Clocks.Take)
	o.Watch = watch.Watch{
		Premises: o.Premises, Ledger: &o.Ledger, Asker: &o.Asker, Post: &o.Post, Team: &o.Team, Rights: &o.Rights,
		Offices: c.Offices, Complaints: &o.Complaints,
	}
	o.Arrivals.Topics[watch.Topic] = ledger.Reading(o.Watch.Take)
	o.Answers.Topics[watch.Topic] = peer.Serving(o.Watch.Serve)
}

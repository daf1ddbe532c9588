package office

import (
	"motcua/node/ledger"
	"motcua/node/outage"
)

// wireOversight makes the rooms that look after time.
func (o *Office) wireOversight(c Config) {
	o.Outages = outage.Register{Premises: o.Premises, Rights: &o.Rights, Files: &o.Mender}
	o.Clocks = outage.Clocks{Premises: o.Premises, Ledger: &o.Ledger, Acts: &o.Acts, Post: &o.Post}
	o.Arrivals.Topics[outage.Topic] = ledger.Reading(o.Clocks.Take)
}

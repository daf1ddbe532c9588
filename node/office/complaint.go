package office

import (
	"motcua/node/complaint"
	"motcua/node/ledger"
	"motcua/node/peer"
)

// wireComplaints makes the room of feedback and complaints.
func (o *Office) wireComplaints() {
	o.Complaints = complaint.Register{
		Premises: o.Premises, Asker: &o.Asker, Press: &o.Press, Post: &o.Post, Ledger: &o.Ledger,
		Notifier: &o.Notifier, Rights: &o.Rights,
	}
	o.Notifier.Complaints = &o.Complaints
	o.Arrivals.Topics[complaint.CaseTopic] = ledger.Reading(o.Complaints.TakeCase)
	o.Arrivals.Topics[complaint.WordTopic] = ledger.Reading(o.Complaints.TakeWord)
	o.Answers.Topics[complaint.ShowTopic] = peer.Serving(o.Complaints.Show)
}

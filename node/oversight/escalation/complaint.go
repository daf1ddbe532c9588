package escalation

import (
	"slices"

	"motcua/node/oversight/complaint"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/store"
)

// lateComplaints are feedback and complaints that are past their date. Each gets a row that is stored nowhere, with
// its reference in the place of a code.
func (w *Service) lateComplaints() (out []*watched, err error) {
	late, err := w.Complaints.Overdue()
	if err != nil || len(late) == 0 {
		return nil, err
	}
	l, err := w.ladder()
	if err != nil {
		return nil, err
	}
	for _, c := range late {
		since := c.Last(complaint.File, complaint.PassOn, complaint.TakeUp, complaint.Extend, complaint.Resume).At
		out = append(out, &watched{
			row:    &store.Row{Chain: c.ID(), Code: c.Reference()},
			stalls: []stall.Stall{l.OfComplaint(c.ID(), string(w.Code), since, c.Due().UnixMilli())},
		})
	}
	return out, nil
}

// raisedComplaints are the cases of the last sweep whose complaints are still late.
func (w *Service) raisedComplaints() (out []Raised, err error) {
	late, err := w.lateComplaints()
	for _, x := range late {
		if before := w.survey().rows[x.row.Chain]; before != nil && slices.Equal(before.stalls, x.stalls) {
			for _, c := range before.cases {
				out = append(out, Raised{Case: c, Row: x.row})
			}
		}
	}
	return out, err
}

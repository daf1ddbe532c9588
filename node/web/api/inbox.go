package api

import (
	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// A department's programs also list, read and accept the filings that wait for it at the provincial centre.

// atCentre finds such a filing, unless the dossier is at this office. It fails only if the centre does not answer.
func (s *service) atCentre(c *call, id string) (row store.Row, found bool, _ error) {
	if s.office.CentreInbox.Centre() == "" {
		return row, false, nil
	}
	if _, err := s.find(c, id); directory.CodeOf(err) != directory.NotFound {
		return row, false, nil
	}

	row, err := s.office.CentreInbox.Find(c.ctx, s.actor(c), id)
	if err != nil && env.OutOfReach(err) {
		return row, false, err
	}
	return row, err == nil, nil
}

// addWaiting adds the filings at the centre to the first page of the list of submissions.
func (s *service) addWaiting(c *call, q dossierQuery, page *dossierPage) {
	dated := q.From != "" || q.To != "" || q.Overdue
	if ledger.Bucket(q.List) != ledger.BucketNew || q.Cursor != "" || dated {
		return
	}

	actor := s.actor(c)
	rows, _ := s.office.CentreInbox.Waiting(c.ctx, actor) // the office's own are listed without the centre too
	for _, r := range rows {
		barred := q.Actionable && s.office.CentreInbox.Forbidden(actor, r) != nil
		if !barred && (q.Procedure == "" || q.Procedure == r.Procedure) {
			page.Items = append(page.Items, dossierLine{state: s.stateOf(r), Applicant: c.name(r.Applicant)})
			page.Total++
		}
	}
}

func (s *service) waitingDetail(c *call, row store.Row) (dossierDetail, error) {
	filed, err := s.office.CentreInbox.Read(c.ctx, s.reader(c), row)
	if err != nil {
		return dossierDetail{}, err
	}

	out := c.detailOf(s.office.Desk.Sheets.View(filed))
	out.state = s.stateOf(row)
	if s.office.CentreInbox.Forbidden(s.actor(c), row) == nil {
		out.Allowed = append(out.Allowed, action.Of(action.Accepted).Name)
	}
	return out, nil
}

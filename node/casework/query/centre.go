package query

import (
	"context"

	"motcua/directory"
	"motcua/node/casework/centrecopy"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
)

// LacksForm tells that the form and the uploads are at an office that does not answer.
func (v Dossier) LacksForm() bool { return v.Source == FromCentre && len(v.Answers) == 0 }

// centreCopy shows the centre's copy. The row is zero unless this node also holds the dossier, as its portal or
// beside a request: then the form comes from there.
func (pt *Portal) centreCopy(
	ctx context.Context, c env.Citizen, copied centrecopy.Snapshot, row store.Row, tr directory.Track,
) (Dossier, error) {
	s := copied.Sheet
	hideToldUnpaid(&s)
	if err := pt.Copies.RecordAccess(ctx, c, s); err != nil {
		return Dossier{}, err
	}
	if own, err := pt.OwnSheet(row); err == nil && own.Ask.ID == s.Ask.ID {
		s.Answers, s.Papers, s.Chosen = own.Answers, own.Papers, own.Chosen
		s.Filer, s.Intake, s.Corrections = own.Filer, own.Intake, own.Corrections
	}

	v := pt.Sheets.View(s)
	if tr.AsOf > copied.Changed && tr.State != string(v.Summary().ForDirectory()) {
		pt.putTrack(&v, tr)
		v.keepLastState()
	}
	v.Freshness = Freshness{AsOf: s.Written.Time(), Source: FromCentre}
	v.Excerpt = copied.Excerpt
	return v, nil
}

// putCentreCopy adds to a line what the directory does not know.
func (pt *Portal) putCentreCopy(c env.Citizen, m *Track) {
	copied, ok := pt.Copies.Find(c, string(m.Office.Code), m.Code)
	if !ok {
		return
	}

	v := pt.Sheets.View(copied.Sheet)
	m.Procedure, m.Subject = pt.Routes.Cards().Name(v.Procedure), v.Concerns()
	if v.Bill != nil {
		m.Owed = v.Bill.Owed()
	}

	copiedIsLater := !v.AsOf.Before(m.AsOf)
	if copiedIsLater || v.Summary().Explains(m.Summary()) {
		m.putSummary(v.Summary())
		m.Certification = v.Certification()
		m.Source = FromCentre
	}
	if v.Summary().ForDirectory() == m.Summary().ForDirectory() {
		m.row, m.told = nil, v.HeadlineFacts()
	}
	if copiedIsLater {
		m.AsOf, m.Holder = v.AsOf, v.Holder
	}
}

// copiedFrom finds the office of a copy without the directory: the one that gave the code, or its successor.
func (pt *Portal) copiedFrom(c env.Citizen, code string) (office string, ok bool) {
	if copied, ok := pt.Copies.OfGuest(code); ok && c.Is(copied.Sheet.Applicant.Account) {
		return string(copied.Sheet.Office.Code), true
	}

	parsed, _ := dossier.ParseCode(code) // a submission's code names no office, and finds no copy
	office = string(pt.Routes.StandsFor(parsed.Office))
	_, ok = pt.Copies.Find(c, office, code)
	return office, ok
}

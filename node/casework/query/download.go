package query

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/ledger"
)

// ReturnsByDownload tells whether a result in the applicant's view counts as returned once it is downloaded. Then
// nothing is owed, and no paper is due.
func (v Dossier) ReturnsByDownload(file digest.Digest) bool {
	isGiven := slices.ContainsFunc(v.Results, func(f overview.File) bool { return f.Blob == file && f.Amended.IsZero() })
	owes := v.Bill != nil && v.Bill.Owed() > 0

	wish := v.Delivery.Wished(v.Applicant, v.Intake)
	online := dossier.Delivery{Method: dossier.Electronic}
	paperDue := wish.Original || wish.Method == dossier.ByPost || !v.Terms.Delivery.Allows(online)
	return isGiven && !v.Status.Ended() && !owes && !paperDue
}

// ReturnsByDownload is [Dossier.ReturnsByDownload] at the office that answers for a dossier. It records no access.
func (pt *Portal) ReturnsByDownload(ctx context.Context, d ledger.Tree, file digest.Digest) (bool, error) {
	held, err := pt.Ledger.Load("download", d.Root.Chain)
	if err != nil {
		return false, err
	}
	sheet, err := pt.OwnSheet(held.Row)
	if err != nil {
		return false, err
	}

	v := pt.Sheets.View(sheet)
	pt.Desk.deliverScans(ctx, &v, d)
	return v.ReturnsByDownload(file), nil
}

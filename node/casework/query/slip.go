package query

import (
	"context"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/contact"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Slip is the dossier as it was accepted. Package printing prints its receipt.
type Slip struct {
	Chain       digest.Digest
	Code        string
	Office      letter.Head // that accepted it
	Procedure   directory.Procedure
	Applicant   dossier.Applicant
	Papers      []overview.File
	Received    time.Time
	Due         time.Time
	Explanation deadline.Explanation // zero where this node has no calendar that gives Due
	Officer     string
	Event       digest.Digest // ID of the signed event of acceptance

	// Bill and Giro are no part of the slip, but of the payment stub below it. They are those of today, so that nobody
	// pays twice or to a former account. Bill is nil where the dossier costs nothing.
	Bill *dossier.Bill
	Giro *payment.Giro
}

// Slip is the receipt slip of a dossier that this office accepted or took over. The look is recorded first.
func (dk *Desk) Slip(ctx context.Context, actor directory.Account, code string) (Slip, error) {
	if err := dk.RequireStaff("slip", actor); err != nil {
		return Slip{}, err
	}
	row, err := dk.Ledger.RowByCode("slip", code, func(r store.Row) bool {
		ours := r.Root == string(dk.Code) || strings.HasPrefix(r.Code, string(dk.Code)+"-")
		return r.Kind == store.RowRoot && r.Code != "" && ours
	})
	if err != nil {
		return Slip{}, err
	}
	if err := dk.Rights.RequireSight("slip", actor, row.Procedure, row.ProcVersion); err != nil {
		return Slip{}, err
	}
	if err := dk.Looks.Record(ctx, row.Chain, actor, dk.Looks.AtDesk(ledger.LookWork)); err != nil {
		return Slip{}, err
	}
	d, err := dk.Ledger.ReadTree("slip", row.Chain)
	if err != nil {
		return Slip{}, err
	}
	return dk.SlipOf(d)
}

// SlipOf is the slip of a dossier that was accepted. The caller checks who may see it.
func (dk *Desk) SlipOf(d ledger.Tree) (Slip, error) {
	i := slices.IndexFunc(d.Chain, func(e dossier.Signed) bool { return e.Event.Kind == action.Accepted })
	then, err := dossier.Replay(d.Chain[:i+1])
	if err != nil {
		return Slip{}, err
	}
	for _, e := range d.Chain[i+1:] {
		if then.OnItsWay() { // the first date that it was given
			then.Due = dossier.FactsOf(e.Event).Due
		}
	}

	accepted, at, today := d.Chain[i], env.Millis(then.At), dk.Sheets.View(dk.Sheets.sheetOf(d))
	out := Slip{
		Code: then.Code, Office: letter.HeadAt(directory.OfficeCode(then.Office), at, contact.Finder(dk.Env)),
		Procedure: dk.Routes.Terms(d.Plan.Procedure, terms.Recorded(then)).Procedure,
		Applicant: then.Submission.Applicant,
		Papers:    SafeNames(overview.Files(then.Papers())), Received: env.Millis(then.AcceptedAt()),
		Due:     time.Unix(then.Due, 0),
		Officer: accepted.Event.Actor.Name, Event: accepted.ID(), Chain: then.Chain,
		Explanation: today.Explanation, Bill: today.Bill, Giro: today.Giro,
	}
	days, kept, err := keptCalendar(dk.Store, then.Calendar)
	if err != nil || !kept {
		return out, err
	}
	if due, x, err := days.Due(out.Received, out.Procedure.Limit); err == nil && due.Unix() == then.Due {
		out.Explanation = x
	}
	return out, nil
}

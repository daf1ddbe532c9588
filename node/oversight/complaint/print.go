package complaint

import (
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier/letter"
	"motcua/node/result/printing"
	"motcua/node/store"
)

// HasLetter tells whether an act is documented by a letter.
func (a Act) HasLetter() bool { return a == File || slices.Contains(OfficeActs(), a) }

// Print is the letter of entry n: the receipt, or a notice of the office.
func (r *Register) Print(ctx context.Context, c Case, n int) (printing.File, error) {
	if n < 0 || n >= len(c.Entries) || !c.Entries[n].Act.HasLetter() {
		return printing.File{}, directory.Errorf("print", directory.NotFound, "the case has no such letter")
	}
	c.Entries = c.Entries[:n+1]
	vi, e, kind := i18n.VI, c.Entries[n], letter.ComplaintAnswer
	v := printtemplate.Values{
		"code": c.Code, "name": c.Sender.Name, "kind": vi.T("complaint.kind." + string(c.Kind)), "dossier": c.Dossier,
		"subject": c.Entries[0].Text, "received": printtemplate.Moment(time.UnixMilli(c.Entries[0].At)), "officer": e.By,
		"in_charge": r.Ref(c.Holder(), dayOf(e)).Name.VI, "outcome": e.Title(vi), "reason": e.Text,
	}
	switch {
	case c.Suspended():
		v["next"] = vi.T("complaint.suspended")
	case c.Open():
		v["next"] = c.DueLabel(vi) + ": " + printtemplate.Moment(c.Due())
	default:
		v["next"] = vi.T("complaint.further." + string(c.Kind))
	}
	if n == 0 {
		kind = letter.ComplaintReceipt
	}
	return r.Press.PrintForm(ctx, fmt.Sprintf("%s/%d", idOf(c.Code), n), kind, e.Office, time.UnixMilli(e.At), v)
}

// Title says what an entry records.
func (e Entry) Title(l i18n.Lang) string {
	title := l.T("complaint.did." + string(e.Act))
	if e.Act == Answer {
		title += ": " + l.T("complaint.finding."+string(e.Finding))
	}
	return title
}

// DueLabel says what is due.
func (c Case) DueLabel(l i18n.Lang) string {
	if c.AwaitsTakeUp() {
		return l.T("complaint.take_up_by")
	}
	return l.T("complaint.answer_by")
}

// dropLetters deletes the printed letters of a case, unless a later version of it stays.
func dropLetters(t *store.Tx, c Case) error {
	if last, err := isLatest(t, c.Code); !last {
		return err
	}
	return printing.DropForms(t.Inherited(""), c.ID().String()+"/", letter.ComplaintReceipt, letter.ComplaintAnswer)
}

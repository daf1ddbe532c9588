package printing

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/party"
)

// The most dossiers on one sheet.
const (
	MaxBook     = 2000
	MaxHandOver = 200
)

// The reasons for which a register is not issued.
var (
	ErrEmpty   = errors.New("the sheet would list no dossier")
	ErrTooMany = errors.New("too many dossiers for one sheet; make several")
)

// IssueBook issues the follow-up book of the dossiers that were accepted in a period, both days included. It lists one
// field, or for "" all that the actor may see. It returns the ID of the register.
func (p *Printer) IssueBook(ctx context.Context, actor directory.Account, field string, in directory.Period,
	token string) (string, error) {
	if err := p.RequireStaff(op, actor); err != nil {
		return "", err
	}
	from, to := in.From.Time().UnixMilli(), in.To.AddDays(1).Time().UnixMilli()
	rows, err := p.changedSince(from, MaxBook+1, func(r store.Row) bool {
		procedure, _ := p.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		return p.Ledger.AnswersFor(r) && r.Code != "" && from <= r.Accepted && r.Accepted < to &&
			(field == "" || procedure.Field == field) && p.Rights.SeesRow(actor, r)
	})
	if err := cmp.Or(err, bounded(len(rows), MaxBook)); err != nil {
		return "", err
	}
	sorting.SortFunc(rows, func(a, b store.Row) int {
		return cmp.Or(cmp.Compare(a.Accepted, b.Accepted), cmp.Compare(a.Code, b.Code))
	})
	d, r, err := p.listing(letter.Book, actor, rows)
	if err != nil {
		return "", err
	}

	v := d.values
	v["field"], v["from"], v["to"] = p.fieldName(field), i18n.VI.Day(in.From), i18n.VI.Day(in.To)
	r.About = i18n.Address(v["field"], v["from"]+" – "+v["to"])
	return p.issue(ctx, d, r, nil, token)
}

func bounded(n, most int) error {
	switch {
	case n == 0:
		return ErrEmpty
	case n > most:
		return ErrTooMany
	}
	return nil
}

// changedSince returns at most n rows that fit and have changed since a time in Unix milliseconds, the latest first.
func (p *Printer) changedSince(since int64, n int, fits func(store.Row) bool) (out []store.Row, err error) {
	err = p.Store.View(func(t *store.Tx) error {
		for at := store.Cursor(""); ; {
			rows, next, err := t.Rows().Newest(at, 200)
			for _, r := range rows {
				if r.Updated < since || len(out) == n {
					return err
				}
				if fits(r) {
					out = append(out, r)
				}
			}
			if at = next; err != nil || at == "" {
				return err
			}
		}
	})
	return out, err
}

// entry is the row of a dossier in a register.
func (p *Printer) entry(s dossier.State) printtemplate.Values {
	d := p.about(s, letter.Book, s.Office, env.Millis(s.AcceptedAt()))
	v, ended := d.values, brief(env.Millis(s.EndedAt))
	v["received"], v["due"] = brief(d.at), brief(d.due)
	v["procedure"] = i18n.Address(v["procedure"], party.About(s.Submission).Beside())
	if !s.Ended() {
		return v
	}

	facts := status.Facts{Root: &s, Plan: &dossier.Plan{}} // results change nothing after the end
	if s.Served && p.Ledger.Books != nil {
		facts.Books = p.Ledger.Books.ProgressOf(s.Chain, s.Procedure).State.Phase()
	}
	summary := status.Of(facts)
	label := label.Summary(i18n.VI, summary).Label
	v["delivery"] = ""
	switch {
	case summary.Phase == status.Returned:
		v["ended"], v["delivery"] = ended, i18n.Address(i18n.VI.T("method."+s.Method), postRemark(s.Mail))
		if who := s.Collected.Collector; who.Authority != (dossier.Authority{}) {
			v["delivery"] += "\n" + who.Name
		}
	case summary.Phase.Replaced():
		v["ended"] = cmp.Or(summary.Next.Note, label+" "+summary.Next.Code)
	case s.Served: // the chain has only the time of the entry
		v["ended"] = label
	default:
		v["ended"] = label + " " + ended
	}
	return v
}

// postRemark says that the post has not delivered a result, and whether it was collected since.
func postRemark(m dossier.Mail) string {
	switch {
	case m.Last == action.Undelivered:
		return i18n.VI.T("book.came_back")
	case m.Last == action.Lost:
		return i18n.VI.T("book.lost")
	case m.Last == 0 && m.SentAt != 0:
		return i18n.VI.T("book.collected")
	}
	return ""
}

// HandOver is the passing of the papers of dossiers to a unit, another office or a carrier.
type HandOver struct {
	Codes       []string
	Taker, Note string
}

// IssueHandOver records a hand-over and returns the ID of its sheet. The control slips of its dossiers show it.
func (p *Printer) IssueHandOver(
	ctx context.Context, actor directory.Account, h HandOver, token string,
) (string, error) {
	if err := cmp.Or(p.RequireStaff(op, actor), bounded(len(h.Codes), MaxHandOver)); err != nil {
		return "", err
	}
	var rows []store.Row
	var lists []string
	for _, code := range h.Codes {
		row, err := p.rowOf(actor, code)
		if err != nil {
			return "", err
		}
		if list := carriedName(rootOf(row)); !slices.Contains(lists, list) {
			rows, lists = append(rows, row), append(lists, list)
		}
	}
	d, r, err := p.listing(letter.HandOver, actor, rows)
	if err != nil {
		return "", err
	}
	r.About = env.Visible(h.Taker)
	d.values["taker"], d.values["reason"] = r.About, env.Visible(h.Note)
	return p.issue(ctx, d, r, lists, token)
}

// rowOf finds an accepted dossier that this office answers for or works on.
func (p *Printer) rowOf(actor directory.Account, typed string) (store.Row, error) {
	code, ok := dossier.NormalCode(typed)
	if !ok {
		return store.Row{}, unknownCode(typed)
	}
	rows, err := lifecycle.View(p.Store, func(t *store.Tx) ([]store.Row, error) {
		return t.Rows().ByTerm(strings.ToLower(code), ledger.MaxShared)
	})
	for _, r := range rows {
		if (r.Kind == store.RowChild || r.Code != "" && p.Ledger.AnswersFor(r)) && p.Rights.SeesRow(actor, r) {
			return r, err
		}
	}
	return store.Row{}, cmp.Or(err, unknownCode(typed))
}

// unknownCode refuses a code that names no accepted dossier which the officer may see.
func unknownCode(typed string) error {
	const shown = 60 // bytes
	return form.Wrong("codes", "registers.unknown", strings.ToValidUTF8(typed[:min(len(typed), shown)], ""))
}

// Candidate is a dossier that may be handed over.
type Candidate struct {
	Code, Applicant string
	Procedure       directory.Text
	ProcedureCode   string
	LastTaker       string // "" if it is on no hand-over sheet
}

// Candidates are the dossiers at work here that changed in the last week, the latest first, at most n.
func (p *Printer) Candidates(actor directory.Account, n int) (out []Candidate, err error) {
	if err := p.RequireStaff(op, actor); err != nil {
		return nil, err
	}
	rows, err := p.changedSince(p.Today().AddDays(-7).Time().UnixMilli(), n, func(r store.Row) bool {
		return (r.Kind == store.RowChild || r.Code != "" && r.Bucket != "") && p.Rights.SeesRow(actor, r)
	})
	for _, r := range rows {
		procedure, _ := p.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		c := Candidate{
			Code: ledger.LineCode(r), Applicant: party.OfRow(r).String(),
			Procedure: procedure.Name, ProcedureCode: r.Procedure,
		}
		last, err := p.issued(carriedName(rootOf(r)), 1)
		if err != nil {
			return nil, err
		}
		if len(last) > 0 {
			c.LastTaker = last[0].About
		}
		out = append(out, c)
	}
	return out, err
}

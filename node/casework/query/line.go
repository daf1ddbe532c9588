package query

import (
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Line is one line of the desk's lists.
type Line struct {
	Row       store.Row // that it is made of; in lists it counts only the notes that somebody has written
	Chain     digest.Digest
	Kind      store.RowKind
	Code      string // dossier code, or the submission code before acceptance
	Procedure directory.Text
	Applicant string
	Status    dossier.Status // the Code of its Summary
	Summary   status.Summary
	Step      directory.Text
	StepKind  directory.StepKind
	Onward    bool // another office does the step
	Root      overview.Ref
	Holder    overview.Ref
	Due       time.Time
	Left      time.Duration // working time until due, negative when overdue
	Overdue   bool
	Updated   time.Time
	Owed      uint64 // đồng, of a fee that was charged here
	// Officer is who holds it in this office, and Viewers are colleagues who have it open. Only lists fill them in.
	Officer string
	Viewers []team.Visit

	Certification certentry.State // see [Lists.Certification]
	InReview      bool            // its proposal is with a head of division; only lists fill it in
}

// changed is when a row last changed, for people. After an act with a wrong clock, the row's own time lies ahead.
func changed(r store.Row, now time.Time) time.Time {
	return env.Millis(min(r.Updated, now.UnixMilli()))
}

// Line is a row of the store as a list shows it. It does not check who may see it.
func (ls *Lists) Line(r store.Row) Line {
	updated := changed(r, ls.Now())
	on := directory.DateOf(updated)
	l := Line{
		Row: r, Chain: r.Chain, Kind: r.Kind, Code: ledger.LineCode(r), Applicant: r.Applicant,
		Status: dossier.Status(r.Status), Root: ls.Ref(r.Root, on), Holder: ls.Ref(r.Holder, on),
		Updated: updated, Procedure: directory.Text{VI: r.Procedure}, Certification: ls.Certification(r),
	}
	l.Summary = ledger.RowSummary(&r).WithBooks(l.Certification, r.Root)
	if r.Grave != nil { // figures still count it
		l.Applicant = "—"
	}
	if p, ok := ls.Catalogue.Procedure(r.Procedure, r.ProcVersion); ok {
		l.Procedure, l.Step = ls.Routes.Cards().Name(p), overview.StepName(p, r.Step)
		if i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == r.Step }); i >= 0 {
			l.StepKind, l.Onward = p.Route[i].Kind, r.Elsewhere || r.Kind == store.RowRoot && p.Route[i].Elsewhere()
		}
	}
	// the rows of other offices hear of a payment later
	if r.Kind == store.RowRoot && r.Root == string(ls.Code) && !(l.Status.Ended() && ls.HasClosed()) {
		if b, err := ledger.RowBill(r); err == nil && b != nil {
			l.Owed = b.Owed()
		}
	}
	if r.Due > 0 {
		l.Due = time.Unix(r.Due, 0)
		if days, err := ls.Days(); err == nil && r.Bucket != "" && r.Bucket != string(ledger.BucketEnded) {
			l.Left = days.Left(ls.Now(), l.Due)
		}
		l.Overdue = ledger.Late(&r, ls.Now())
	}
	return l
}

func (ls *Lists) lines(rows []store.Row) (out []Line) {
	for _, r := range rows {
		out = append(out, ls.Line(r))
	}
	return out
}

func (rd *reading) line(r *store.Row) Line {
	l := rd.Line(*r)
	if holder := rd.roster.Holder(r); holder != nil {
		l.Officer = holder.Name
	}
	if r.Handling.Notes > 0 && !rd.Whole {
		l.Row.Handling.Notes = rd.Team.Written(r)
	}
	l.InReview = rd.roster.InReview(r)
	l.Viewers = rd.Team.Presence.Others(rd.actor.ID, r.Chain, rd.now)
	return l
}

func (rd *reading) linesOf(rows []*store.Row) (out []Line) {
	for _, r := range rows {
		out = append(out, rd.line(r))
	}
	return out
}

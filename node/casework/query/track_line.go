package query

import (
	"cmp"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// Track answers "where is my dossier". It is also a line of a citizen's list.
type Track struct {
	Freshness
	Code   string // dossier code, or the submission code before acceptance
	Alias  string
	Status dossier.Status // the Code of its Summary
	Office overview.Ref
	Holder overview.Ref
	Due    time.Time // zero before acceptance
	// Procedure is known where this node holds the dossier or its holder answered.
	Procedure   directory.Text
	ProcCode    string // with ProcVersion, only from Portal.Track
	ProcVersion uint32

	Subject string // what it is about; only in a citizen's own list, and where this node has the dossier

	Owed       uint64 // the đồng that this node knows to be owed
	FeeUnset   bool   // no officer has said what is owed; only from Portal.Track
	Unanswered bool   // its office failed to answer; only in a citizen's own list

	ChangedTo string // as in [dossier.State]; only from the office that answers for it
	GoesOn    string // see [dossier.State.GoesOn]; the directory does not know it

	Corrected time.Time // when the office last corrected it; zero for never, and where only the directory answers

	Certification certentry.State // see [Lists.Certification]

	summary status.Summary // zero for a track that was not made here

	// What [Portal.HeadlineFacts] reads in a citizen's own list: the row of this node, or else what another has told.
	row  *store.Row
	told headline.Facts
}

// Summary says where the dossier stands, as its applicant is told.
func (t Track) Summary() status.Summary {
	if t.summary.Phase != "" {
		return t.summary
	}

	record := status.Record{
		Code: t.Status, Office: string(t.Office.Code), Holder: string(t.Holder.Code), Due: int64(overview.SecondsOf(t.Due)),
		ChangedTo: t.ChangedTo, GoesOn: t.GoesOn,
	}
	return status.FromRecord(record).WithBooks(t.Certification, record.Office)
}

// putSummary also sets the released fields that tell a part of the summary.
func (t *Track) putSummary(s status.Summary) {
	t.summary = s
	t.Status = s.Code
	t.Due = s.DueTime()
	t.ChangedTo = s.ChangedTo()
	t.GoesOn = s.Next.Note
}

// AsTrack is the line of a dossier.
func (v Dossier) AsTrack() Track {
	t := Track{Code: cmp.Or(v.Code, v.Alias), Office: v.Office, Holder: v.Holder}
	t.putSummary(v.Summary())
	return t
}

// trackOf is what the directory says.
func (pt *Portal) trackOf(tr directory.Track) Track {
	asOf := env.Millis(tr.AsOf)
	on := directory.DateOf(asOf)
	t := Track{
		AsOf: asOf, Source: FromDirectory, Code: tr.Code, Alias: tr.Alias,
		Office: pt.Ref(string(cmp.Or(tr.Root, tr.Holder)), on), Holder: pt.Ref(string(tr.Holder), on),
	}
	t.putSummary(status.FromDirectory(ledger.TrackRecord(tr)))
	return t
}

// lineTrack is what a row of this node says.
func (pt *Portal) lineTrack(r store.Row) Track {
	line := pt.Lists.Line(r)
	t := Track{
		AsOf: line.Updated, Source: FromCopy, Code: line.Code, Alias: r.Alias,
		Office: line.Root, Holder: line.Holder, Procedure: line.Procedure, Certification: line.Certification,
	}
	t.putSummary(line.Summary.ForApplicant())

	if r.Root == string(pt.Code) {
		t.Fresh, t.Source = true, FromHolder
	}
	return t
}

// LineAnswer says where a dossier that this office answers for is.
func (pt *Portal) LineAnswer(row store.Row) peer.Answer {
	summary := ledger.RowSummary(&row).ForApplicant()
	a := peer.Answer{
		Track: &directory.Track{
			Code: ledger.LineCode(row), Alias: row.Alias, Root: pt.Code, Holder: directory.OfficeCode(row.Holder),
			State: string(summary.Code), Due: summary.Due, AsOf: pt.Now().UnixMilli(),
		},
		Procedure: row.Procedure, ProcVersion: row.ProcVersion,
		ChangedTo: summary.ChangedTo(), GoesOn: summary.Next.Note, Certification: string(pt.Lists.Certification(row)),
	}
	a.Exact = recordOf(a).Beyond(summary)
	return a
}

// answeredTrack reads the [Portal.LineAnswer] of another office.
func (pt *Portal) answeredTrack(a peer.Answer) Track {
	t := pt.trackOf(*a.Track)
	t.Fresh, t.Source = true, FromHolder
	t.Certification = certentry.State(a.Certification)
	t.putSummary(status.FromRecord(recordOf(a)).WithBooks(t.Certification, string(t.Office.Code)))
	return t
}

func recordOf(a peer.Answer) status.Record {
	r := ledger.TrackRecord(*a.Track)
	r.ChangedTo, r.GoesOn, r.Exact = a.ChangedTo, a.GoesOn, a.Exact
	return r
}

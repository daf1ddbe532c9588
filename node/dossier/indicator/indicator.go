// Package indicator defines the statistical indicators of an office: which dossier counts as received, settled, late
// or in progress, and where. It is pure: chains, the calendar and the period are arguments.
//
// # What is counted
//
// A dossier counts from its acceptance, with its code, at the office that answers for it. A submission that was
// refused, or still waits, does not count. A dossier is settled when its result is signed and only its return is left:
// the National Portal calls this "done processing". So an applicant who fetches a result late makes no office late. A
// certification is settled when its entries are signed or void. A dossier that its applicant withdraws or does not
// complete is settled when it ends.
//
// The statutory tables and the index of service quality are dated [Definitions]. They are made of these numbers:
//
//	received = in the period + carried over = settled + in progress
//	settled = before its day + on its day + late        in progress = in time + overdue
//
// # What is late
//
// Pauses move the due date: while the applicant is asked for something, the clock stands and the office cannot be
// late. A date that was put off with an apology (form 04) does not count, because the office apologises for being
// late. A dossier that was settled without a result never counts as "before its day".
//
// The chain shows where a late dossier lay when its time ran out: at this office, or at one that was asked. It does
// not show whose fault that was, and the report does not say. [Legs] tell who had the dossier for how long.
//
// The table of a past period stays the same, whatever happens to its dossiers later. There are two exceptions. A later
// date that an applicant was told, and papers brought as files, are counted where the dossier was counted, whenever
// they came. And a dossier that is reopened, or whose decision is taken back, counts as never settled before.
//
// When offices merge, dossiers in progress count at the successor, from their acceptance on. Those that had ended stay
// in the figures of the office where they ended.
//
// Work that other offices ask for has the same columns, but is counted apart, because its dossier counts at the root
// office. A dossier that a counter received for another office counts at that one, as the counter measures it. It is
// not late while on its way, and its time counts from its arrival.
package indicator

import (
	"cmp"
	"math"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/status"
)

// Mark is something known of an item that does not change with the period. Append only: marks are stored.
type Mark uint16

// The marks.
const (
	Early       Mark = 1 << iota // settled on a day before it was due, with a result
	Tardy                        // settled after it was due
	Elsewhere                    // another office or a body had it when it was due, or has it until then
	Excused                      // its due date was put off with an apology
	Scanned                      // there are papers as files
	Approved                     // settled with an approval, which carries its result as a file
	Stopped                      // ended without a result
	OnPaper                      // handed in at a counter or by post
	Served                       // finished at the counter, with its result on paper
	AskedTwice                   // its applicant was asked more than once
	Chargeable                   // something is to pay, or was
	OnlineMoney                  // something was paid online
	KnownPapers                  // a paper was taken from another dossier
	Interlinked                  // another office or a body was asked
	ByLetter                     // … on paper, or a memo or decision was signed by hand and went without a copy
	NoVisit                      // nobody comes to an office for it: to file, supplement, pay, sign or collect
)

// Item is a dossier, or work that another office asked for, as figures count it.
type Item struct {
	Asked     bool  // by another office
	Begun     int64 // accepted or asked for, Unix milliseconds
	Settled   int64 // Unix milliseconds; [Never] while in progress
	Due       int64 // the last moment in time, Unix milliseconds; [Never] while the clock stands
	Worked    time.Duration
	Marks     Mark
	Procedure string
	Version   uint32 // of the procedure
	// Limit is that of a dossier with a case, and zero for any other item.
	Limit directory.Limit
}

// Never is later than every time.
const Never = math.MaxInt64

// OfDossier measures a root chain that was accepted, by that chain alone. An office adds what its books of
// certification, the other chains and the catalogue say. Only so does an item get the mark [NoVisit].
func OfDossier(s dossier.State, pl dossier.Plan, c *deadline.Calendar) Item {
	i := Item{
		Begun: s.AcceptedAt(), Settled: status.SolvedAt(&s, &pl),
		Due:       status.Deadline{Days: c, Limit: pl.Procedure.Limit}.Counted(&s),
		Procedure: s.Procedure, Version: s.ProcVersion,
	}
	if s.Case != nil {
		i.Limit = pl.Procedure.Limit
	}
	if s.Extended {
		i.Marks |= Excused
	}
	if way := s.Submission.Channel(); way == dossier.InPerson || way == dossier.Postal {
		i.Marks |= OnPaper
	}
	i.Marks |= indexMarks(s, pl) | liaisonMarks(s)
	if scanned(s) {
		i.Marks |= Scanned
	}
	if status.Ending(&s).WithoutResult() {
		i.Marks |= Stopped
	} else if s.Served {
		i.Marks |= Served
	} else if s.Outcome == dossier.Approved && i.Settled != Never {
		i.Marks |= Approved
	}
	for _, x := range s.Children {
		if i.Due != Never && x.At <= i.Due && (!x.Noted || x.NotedAt > i.Due) {
			i.Marks |= Elsewhere
		}
	}
	for _, x := range s.Referrals {
		if i.Due != Never && x.At <= i.Due && (x.Open() || x.ClosedAt > i.Due) {
			i.Marks |= Elsewhere
		}
	}
	if i.Settled != Never {
		i.Worked = worked(c, s.ClockFrom(), i.Settled, dossier.Uncounted(s))
	}
	return i.Judged()
}

// indexMarks are those that only the index of service quality asks for.
func indexMarks(s dossier.State, pl dossier.Plan) (m Mark) {
	if s.Asks > 1 {
		m |= AskedTwice
	}
	if b := pl.Bill(s); b.Total() > 0 || !b.Said && len(tariff.OwnFees(pl.Procedure.Fees)) > 0 {
		m |= Chargeable
	}
	if slices.ContainsFunc(s.Bill.Payments, paidOnline) {
		m |= OnlineMoney
	}
	known := func(x dossier.Scan) bool { return x.Source == dossier.FromDossier }
	if len(s.Submission.Reused) > 0 || slices.ContainsFunc(s.ValidScans(), known) {
		m |= KnownPapers
	}
	return m
}

func liaisonMarks(s dossier.State) Mark {
	switch {
	case slices.ContainsFunc(s.Referrals, func(r dossier.Referral) bool { return !r.Duty }):
		return Interlinked | ByLetter
	case len(s.Children) > 0:
		return Interlinked
	}
	return 0
}

func paidOnline(p dossier.Payment) bool { return p.Means != dossier.Cash && p.Back == 0 }

// OfRequest measures work that a root chain asks of an office; child is the zero State until it is taken in hand
// there.
func OfRequest(root dossier.State, asked dossier.Child, child dossier.State, c *deadline.Calendar) Item {
	i := Item{
		Asked: true, Begun: asked.At, Settled: Never, Due: asked.Due * 1000, Procedure: root.Procedure,
		Version: root.ProcVersion,
	}
	if child.Length > 0 && root.Submission.ForAnother() != "" && asked.ID == root.Children[0].ID {
		i.Begun, i.Due = child.Begun, child.Due*1000 // the clock started on arrival
	}
	if len(dossier.Duties(child))+len(child.Down) > 0 || child.Extended {
		i.Due = status.Deadline{Days: c}.Counted(&child) // a request counts in working time
	}
	if child.Ended() {
		i.Settled = child.EndedAt
		if len(child.Wished) > 0 || child.MemoReturned || child.Cause != 0 { // sent back, or called off
			i.Marks |= Stopped
		}
		i.Worked = worked(c, i.Begun, i.Settled, dossier.Uncounted(child))
	}
	return i.Judged()
}

// Judged marks an item that was settled early or late.
func (i Item) Judged() Item {
	switch {
	case i.Settled == Never:
	case i.Settled > i.Due:
		i.Marks |= Tardy
	case i.Marks&Stopped == 0 && directory.DateOf(time.UnixMilli(i.Settled)) < directory.DateOf(time.UnixMilli(i.Due)):
		i.Marks |= Early
	}
	return i
}

func scanned(s dossier.State) bool {
	n := len(s.Submission.Attachments) + len(s.ValidScans())
	for _, x := range s.Supplements {
		n += len(x.Attachments)
	}
	return n > 0
}

// worked is the working time between two moments, without that in which the clock stood.
func worked(c *deadline.Calendar, from, to int64, stood []dossier.Stretch) time.Duration {
	var d time.Duration
	for _, x := range (dossier.Stretch{From: from, To: to}).Without(stood...) {
		d += left(c, x.From, x.To)
	}
	return d
}

func left(c *deadline.Calendar, from, to int64) time.Duration {
	return c.Left(time.UnixMilli(from), time.UnixMilli(to))
}

// Allowed is the working time that the law gave an item, in whole minutes. The limit is that of its procedure.
func (i Item) Allowed(limit directory.Limit, c *deadline.Calendar) (time.Duration, error) {
	begun := time.UnixMilli(i.Begun)
	due, _, err := c.Due(begun, cmp.Or(i.Limit, limit))
	if err != nil {
		return 0, err
	}
	return c.Left(begun, due).Round(time.Minute), nil
}

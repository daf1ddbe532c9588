package command

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
)

// The kinds of the catalogue.
const (
	KindWithdraw   Kind = 20
	KindReportOpen Kind = 21

	KindReportFigures Kind = 22
)

// Part makes a Publish one part of a publication that is recorded. Parts of one publication carry the same ID, terms
// and number of parts. No edition is cut between them, as long as each comes within seconds of the one before; should
// the rest stay away, what has come stands by itself: see [Publish.Split].
type Part struct {
	ID    RequestID       `cbor:"1,keyasint"`
	Part  uint32          `cbor:"2,keyasint"` // from 1
	Parts uint32          `cbor:"3,keyasint"`
	Terms directory.Terms `cbor:"4,keyasint"`
}

// MaxParts bounds the parts of one publication: each holds some 240 KiB, and all must fit an edition.
const MaxParts = 1000

// Validate checks numbers and terms.
func (p Part) Validate() error {
	if p.ID == (RequestID{}) || p.Part == 0 || p.Part > p.Parts || p.Parts > MaxParts {
		return fmt.Errorf("publication: part %d of %d, or no id", p.Part, p.Parts)
	}
	return p.Terms.Validate()
}

// Withdraw ends procedures from a date on, as a publication of one part.
type Withdraw struct {
	Withdrawals []directory.Withdrawal `cbor:"1,keyasint"`
	Publication Part                   `cbor:"2,keyasint"`
}

// MaxWithdrawals bounds one command.
const MaxWithdrawals = 200

// ReportOpen brings how many dossiers are in progress at an office, in place of what it said before.
type ReportOpen struct {
	Office directory.OfficeCode  `cbor:"1,keyasint"`
	Counts []directory.OpenCount `cbor:"2,keyasint"`
}

// ReportFigures brings what an office has received and settled in the last months, in place of what it said before.
type ReportFigures struct {
	Office directory.OfficeCode     `cbor:"1,keyasint"`
	Months []directory.MonthFigures `cbor:"2,keyasint"`
}

// Level is 5, and 6 where dossiers on paper are counted apart.
func (c *ReportFigures) Level() uint32 {
	if slices.ContainsFunc(c.Months, func(m directory.MonthFigures) bool { return m.OnPaper > 0 }) {
		return 6
	}
	return 5
}

// Level is that of what it brings: the record of a publication, and offices, levels and calendars with a past, came
// with 2, hours of acknowledgement with 4, annexes with LevelAnnex, minutes of steps with levelMinutes.
func (c *Publish) Level() uint32 {
	if len(c.Draft) > 0 {
		return LevelDrafts
	}
	if slices.ContainsFunc(c.Annexes, takesAllOnline) {
		return levelAllOnline
	}
	if len(c.Edits) > 0 {
		return LevelEdits
	}
	if c.hasStep(func(s directory.Step) bool { return s.Minutes > 0 }) {
		return levelMinutes
	}
	if len(c.Annexes) > 0 {
		return LevelAnnex
	}
	if c.hasStep(func(s directory.Step) bool { return s.Acknowledge > 0 }) {
		return 4
	}
	past := slices.ContainsFunc(c.Offices, func(o directory.Office) bool {
		return len(o.Parents)+len(o.Successors)+len(o.Acts) > 0
	}) ||
		slices.ContainsFunc(c.Levels, func(l directory.Level) bool { return len(l.Acts) > 0 }) ||
		c.Calendar != nil && c.Calendar.Decision != ""
	if past || c.Publication != nil {
		return 2
	}
	return 1
}

// hasStep tells whether the route of any procedure has such a step.
func (c *Publish) hasStep(such func(directory.Step) bool) bool {
	return slices.ContainsFunc(c.Procedures, func(p directory.Procedure) bool {
		return slices.ContainsFunc(p.Route, such)
	})
}

// Kind returns KindWithdraw.
func (*Withdraw) Kind() Kind { return KindWithdraw }

// Kind returns KindReportOpen.
func (*ReportOpen) Kind() Kind { return KindReportOpen }

// Kind returns KindReportFigures.
func (*ReportFigures) Kind() Kind { return KindReportFigures }

// Validate checks each withdrawal by itself, and the terms.
func (c *Withdraw) Validate() error {
	if len(c.Withdrawals) == 0 || len(c.Withdrawals) > MaxWithdrawals {
		return fmt.Errorf("%d withdrawals, want 1 to %d", len(c.Withdrawals), MaxWithdrawals)
	}
	if err := validateEach(c.Withdrawals); err != nil {
		return err
	}
	if c.Publication.Parts != 1 {
		return errors.New("a withdrawal is a publication of one part")
	}
	return c.Publication.Validate()
}

// Validate checks office and counts.
func (c *ReportOpen) Validate() error {
	if err := directory.ValidCounts(c.Counts); err != nil {
		return err
	}
	return c.Office.Validate()
}

// Validate checks office and months.
func (c *ReportFigures) Validate() error {
	if err := directory.ValidMonths(c.Months); err != nil {
		return err
	}
	return c.Office.Validate()
}

// levelAllOnline is from which level on listed procedures are filed online. Release 0.6 cannot open their dossiers.
const levelAllOnline = 11

// takesAllOnline tells whether an annex turns that on.
func takesAllOnline(a directory.Annex) bool {
	var inbox struct{ All bool }
	return a.Name == "inbox" && json.Unmarshal(a.Body, &inbox) == nil && inbox.All
}

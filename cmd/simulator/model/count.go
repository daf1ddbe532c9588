package model

import "time"

// A Dossier is what statistics need to know of one.
type Dossier struct {
	*Clock
	Online   bool
	Accepted time.Time
	Settled  time.Time // when it was stopped, or its result was signed and ready; zero while it is in progress
}

// Cells names all numbers that [Dossier.CountsIn] knows, as "What the reports count" in the manual does.
func Cells() []string {
	return []string{
		"received", "online", "counter", "carried", "settled", "before", "on-time", "late", "ended",
		"open", "in-time", "overdue", "apologised",
	}
}

// CountsIn names the numbers of a period that count the dossier.
func (d Dossier) CountsIn(period Span) []string {
	if !d.Accepted.Before(period.To) || d.isSettledBy(period.From) {
		return nil
	}

	timeliness := d.Timeliness(period.To)
	cells := []string{"received", d.origin(period), timeliness}
	if d.Extended && (timeliness == "late" || timeliness == "overdue") {
		cells = append(cells, "apologised")
	}

	switch {
	case !d.isSettledBy(period.To):
		return append(cells, "open")
	case d.isStopped():
		return append(cells, "settled", "ended")
	}
	return append(cells, "settled")
}

func (d Dossier) isSettledBy(at time.Time) bool { return !d.Settled.IsZero() && d.Settled.Before(at) }

func (d Dossier) isStopped() bool { return d.end.Event == "stopped" || d.end.Event == "discontinued" }

func (d Dossier) origin(period Span) string {
	switch {
	case d.Accepted.Before(period.From):
		return "carried"
	case d.Online:
		return "online"
	}
	return "counter"
}

// Timeliness judges the dossier as it stands at a moment. One without a result is never early.
func (d Dossier) Timeliness(at time.Time) string {
	switch {
	case !d.isSettledBy(at) && d.isLate(at):
		return "overdue"
	case !d.isSettledBy(at):
		return "in-time"
	case d.isLate(d.Settled):
		return "late"
	case d.Settled.Before(day(d.Original)) && !d.isStopped():
		return "before"
	}
	return "on-time"
}

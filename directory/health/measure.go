package health

import (
	"math"
	"slices"
	"strings"
	"time"
)

// Measure is a number of an office, or of the directory. Its name is that of a metric without "motcua_".
type Measure struct {
	Name, Help string
	read       reader
}

// reader returns NaN for what is not known. Readers of the directory get no office.
type reader func(Province, *Office) float64

// OfOffices tells whether each office has the measure.
func (m Measure) OfOffices() bool { return strings.HasPrefix(m.Name, "office_") }

func (m Measure) of(p Province, o *Office) (value float64, known bool) {
	if m.OfOffices() != (o != nil) {
		return 0, false
	}
	value = m.read(p, o)
	return value, !math.IsNaN(value)
}

func measure(name string) Measure {
	return Measures[slices.IndexFunc(Measures, func(m Measure) bool { return m.Name == name })]
}

// Measures are all there are. Their names are promised: append only.
var Measures = []Measure{
	{"directory_has_leader", "1 while this server knows a leader.",
		ofDirectory(func(d Directory) float64 { return one(d.Leader != "") })},
	{"directory_servers_away", "Voting servers that do not answer.",
		ofDirectory(func(d Directory) int { return d.Voters - d.VotersUp })},
	{"directory_servers_spare", "Servers that may still fail; negative without a majority.",
		ofDirectory(func(d Directory) int { return d.VotersUp - d.Voters/2 - 1 })},
	{"directory_changes_total", "Entries of the log that this server has applied.",
		ofDirectory(func(d Directory) uint64 { return d.Applied })},
	{"directory_edition", "Number of the newest complete edition.",
		ofDirectory(func(d Directory) uint64 { return d.Edition })},
	{"directory_edition_fill_ratio", "Size of the next edition, as a share of the largest possible.",
		ofDirectory(func(d Directory) float64 { return d.EditionFull })},
	{"directory_disk_free_bytes", "Free disk space of this server.",
		ofDirectory(func(d Directory) float64 { return ifKnown(d.DiskFree) })},
	{"directory_calendar_left_seconds", "How far the published calendar reaches.", calendarLeft},
	{"directory_backup_daily", "1 where this server writes a backup each day.",
		ofDirectory(func(d Directory) float64 { return one(d.Backup.Folder != "") })},
	{"directory_backup_failed", "1 where its last attempt at that has failed.",
		ofDirectory(func(d Directory) float64 { return one(d.Backup.Problem != "") })},
	{"directory_backup_age_seconds", "Age of its newest daily backup.",
		func(p Province, _ *Office) float64 { return p.since(p.Directory.Backup.Newest) }},

	{"office_up", "1 while its node is reachable.", func(_ Province, o *Office) float64 { return one(o.Up) }},
	{"office_away_seconds", "Time since this server last saw its node.",
		func(p Province, o *Office) float64 { return p.since(o.Seen) }},
	{"office_pulse_age_seconds", "Time since a reachable node last reported.",
		func(p Province, o *Office) float64 { return onlyIf(o.Up, p.since(o.Told)) }},
	{"office_revoked", "1 where its key is revoked and no other is enrolled.",
		func(_ Province, o *Office) float64 { return one(o.Revoked) }},
	{"office_key_age_seconds", "Age of its node's keys.",
		func(p Province, o *Office) float64 { return p.since(o.KeySince) }},
	{"office_other_version", "1 where it runs another version than this server.",
		func(p Province, o *Office) float64 {
			return onlyIf(o.Version != "", one(o.Version != p.Directory.Version))
		}},
	{"office_update_failed", "1 where a version was refused or rolled back.",
		told(func(x Pulse) float64 { return one(x.UpdateFails) })},
	{"office_edition", "Number of the edition that it holds.",
		func(_ Province, o *Office) float64 { return onlyIf(o.Edition > 0, float64(o.Edition)) }},
	{"office_edition_lag_seconds", "For how long a reachable node has lacked the newest edition.", editionLag},
	{"office_clock_error_seconds", "How far its clock is from this server's.",
		func(_ Province, o *Office) float64 { return onlyIf(o.Pulse != nil, math.Abs(o.Ahead)) }},
	{"office_running_seconds", "Uptime of its node.", told(func(x Pulse) int64 { return x.Running })},
	{"office_signed_total", "Records in its log.", told(func(x Pulse) uint64 { return x.Signed })},
	{"office_parcels_unsent", "Transfers without a receipt.", told(func(x Pulse) int { return x.Unsent })},
	{"office_oldest_unsent_seconds", "Age of the oldest of them.", told(func(x Pulse) int64 { return x.OldestUnsent })},
	{"office_parcels_refused", "Permanently refused transfers.", told(func(x Pulse) int { return x.Refused })},
	{"office_has_backup", "1 where its backup target has a backup.",
		told(func(x Pulse) float64 { return one(x.BackupAge != nil) })},
	{"office_backup_age_seconds", "Time since the backup was last up to date.",
		told(func(x Pulse) float64 { return ifKnown(x.BackupAge) })},
	{"office_disk_free_bytes", "Its free disk space.", told(func(x Pulse) float64 { return ifKnown(x.DiskFree) })},
	{"office_damages", "Unrepaired damaged or lost items.", told(func(x Pulse) int { return x.Damaged })},
	{"office_dossiers_open", "Submissions, dossiers and requests in progress.", told(func(x Pulse) int {
		return x.Open
	})},
	{"office_dossiers_overdue", "Those of them past their date.", told(func(x Pulse) int { return x.Overdue })},
	{"office_acted_alone", "Actions of the last 30 days that no second officer has confirmed or reviewed.",
		told(func(x Pulse) int { return x.Alone })},
	{"office_unhanded", "Dossiers of a closed office that no successor has acknowledged.",
		told(func(x Pulse) float64 { return ifKnown(x.Unhanded) })},
	{"office_cannot_sign", "1 where its signing program or one of its keys fails.",
		told(func(x Pulse) float64 { return one(x.CannotSign) })},
	{"office_certificate_left_seconds", "Time until its first signing certificate expires.", certificateLeft},
	{"office_drill_age_seconds", "Time since its last restore drill, or else since its first backup.",
		told(func(x Pulse) float64 { return ifKnown(x.DrillAge) })},
	{"office_drill_failed", "1 where its last restore drill has found the backup broken.",
		told(func(x Pulse) float64 { return one(x.DrillFailed) })},
	{"office_standby_lag_seconds", "Time since its standby was last up to date.",
		ofStandby(func(s Standby) float64 { return float64(s.Lag) })},
	{"office_standby_lacks", "Signed records that its standby lacks, and a forced failover would lose.",
		ofStandby(func(s Standby) float64 { return float64(s.Lacks) })},
	{"office_https_left_seconds", "Time until its HTTPS certificate expires; 0 where it has none.", httpsLeft},
	{"office_https_late", "1 where that certificate should have been renewed by now.",
		told(func(x Pulse) float64 { return one(x.HTTPS != nil && x.HTTPS.Late) })},
	{"office_backup_room_seconds", "Time until its backup fills its quota or its target's disk.", backupRoom},
	{"directory_hosts_down", "Hosts of which no office is reachable.",
		ofDirectory(func(d Directory) int { return len(d.HostsDown) })},
	{"directory_stores_down", "Stores for backups that this server cannot use.",
		ofDirectory(func(d Directory) int { return len(d.StoresDown) })},
	{"office_backup_fails", "1 where its last attempt at a backup has failed.",
		func(_ Province, o *Office) float64 { return onlyIf(o.Up, one(o.FailingTarget() != "")) }},
	{"office_unusual_requests", "Kinds of requests on its word that are over half their quota, or were undone.",
		func(_ Province, o *Office) float64 { return float64(len(o.Unusual)) }},
	{"office_too_old", "1 where it runs a release that the directory no longer serves.",
		func(_ Province, o *Office) float64 { return onlyIf(o.Version != "", one(IsTooOld(o.Version))) }},
}

type number interface {
	int | int64 | uint64 | float64
}

func ofDirectory[T number](f func(Directory) T) reader {
	return func(p Province, _ *Office) float64 { return float64(f(p.Directory)) }
}

func told[T number](f func(Pulse) T) reader {
	return func(_ Province, o *Office) float64 {
		if o.Pulse == nil {
			return math.NaN()
		}
		return float64(f(*o.Pulse))
	}
}

func one(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}

func onlyIf(known bool, v float64) float64 {
	if known {
		return v
	}
	return math.NaN()
}

func ifKnown[T number](v *T) float64 {
	if v == nil {
		return math.NaN()
	}
	return float64(*v)
}

func (p Province) since(t time.Time) float64 {
	return onlyIf(!t.IsZero(), math.Round(p.At.Sub(t).Seconds()))
}

func calendarLeft(p Province, _ *Office) float64 {
	if p.Directory.CalendarUntil == "" {
		return 0
	}
	return -p.since(p.Directory.CalendarUntil.AddDays(1).Time())
}

func editionLag(p Province, o *Office) float64 {
	return onlyIf(o.Up && o.Edition > 0, one(o.Edition < p.Directory.Edition)*p.since(p.Directory.EditionCut))
}

func certificateLeft(p Province, o *Office) float64 {
	if o.Pulse == nil || o.Pulse.CertificateEnds == 0 {
		return math.NaN()
	}
	return float64(o.Pulse.CertificateEnds - p.At.Unix())
}

func backupRoom(_ Province, o *Office) float64 {
	if o.Backup == nil {
		return math.NaN()
	}
	return ifKnown(o.Backup.FullIn) * day
}

func httpsLeft(p Province, o *Office) float64 {
	if o.Pulse == nil || o.Pulse.HTTPS == nil {
		return math.NaN()
	}
	return float64(max(0, o.Pulse.HTTPS.Ends-p.At.Unix()))
}

// ofStandby is a measure of the offices that have a standby.
func ofStandby(f func(Standby) float64) reader {
	return told(func(x Pulse) float64 {
		if x.Standby == nil {
			return math.NaN()
		}
		return f(*x.Standby)
	})
}

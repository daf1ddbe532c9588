package health

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
)

// Protocol is that by which a server of the directory asks a node: the node sends a Pulse, a Guarded, and whether
// its backup fails.
const Protocol = "health/1"

// FilesProtocol asks for a file of the catalogue, or a retired version, by its digest.
const FilesProtocol = "catalogue-file/1"

// MaxPulse bounds a Pulse, in bytes.
const MaxPulse = 2 << 10

// Pulse is what a node says of itself. Ages are seconds by its own clock, so a wrong clock does not change them.
type Pulse struct {
	Clock        int64   `cbor:"1,keyasint" json:"-"` // Unix milliseconds
	Version      string  `cbor:"2,keyasint" json:"-"`
	Edition      uint64  `cbor:"3,keyasint" json:"-"`
	Running      int64   `cbor:"4,keyasint" json:"running_seconds"`
	Signed       uint64  `cbor:"5,keyasint" json:"signed"` // records in its log
	Unsent       int     `cbor:"6,keyasint" json:"unsent"`
	OldestUnsent int64   `cbor:"7,keyasint" json:"oldest_unsent_seconds"`
	Refused      int     `cbor:"8,keyasint" json:"refused"`
	BackupAge    *int64  `cbor:"9,keyasint,omitempty" json:"backup_age_seconds"` // nil: there is no backup
	DiskFree     *uint64 `cbor:"10,keyasint,omitempty" json:"disk_free_bytes"`   // nil: the system does not tell
	Damaged      int     `cbor:"11,keyasint" json:"damaged"`
	Open         int     `cbor:"12,keyasint" json:"open"`
	Overdue      int     `cbor:"13,keyasint" json:"overdue"`
	// Alone counts the recent actions that had no second officer, and that no signatory has reviewed.
	Alone int `cbor:"16,keyasint,omitempty" json:"acted_alone,omitempty"`
	// Unhanded counts the chains that no successor has acknowledged; nil unless the office has closed.
	Unhanded *int `cbor:"213,keyasint,omitempty" json:"unhanded,omitempty"`
	// Release is the version that has proved itself there, and FailedOffer the ID of an offer that has not.
	Release     string `cbor:"223,keyasint,omitempty" json:"release,omitempty"`
	FailedOffer string `cbor:"224,keyasint,omitempty" json:"failed_offer,omitempty"`
	UpdateFails bool   `cbor:"225,keyasint,omitempty" json:"update_fails,omitempty"`
	// CertificateEnds is when the first of its certificates for signing does, Unix seconds; 0 where it has none.
	CertificateEnds int64 `cbor:"14,keyasint,omitempty" json:"certificate_ends,omitempty"`
	CannotSign      bool  `cbor:"15,keyasint,omitempty" json:"cannot_sign"`

	// DrillAge counts from its last restore drill, or from its first backup before any; nil without a backup.
	DrillAge    *int64 `cbor:"232,keyasint,omitempty" json:"drill_age_seconds,omitempty"`
	DrillFailed bool   `cbor:"233,keyasint,omitempty" json:"drill_failed,omitempty"`
	// HTTPS is nil where the node does not serve it itself.
	HTTPS *HTTPS `cbor:"234,keyasint,omitempty" json:"https,omitempty"`
	// Standby is nil where the office has none.
	Standby *Standby `cbor:"250,keyasint,omitempty" json:"standby,omitempty"`
}

// Standby is how far an office's standby is behind.
type Standby struct {
	Lag   int64  `cbor:"1,keyasint" json:"lag_seconds"`
	Lacks uint64 `cbor:"2,keyasint" json:"lacks"` // signed records, which a forced takeover would lose
}

// Guarded is where a node's backup is, and how long it has room there.
type Guarded struct {
	Guardian string `cbor:"1,keyasint,omitempty" json:"guardian"`
	MovingTo string `cbor:"2,keyasint,omitempty" json:"moving_to,omitempty"`
	Bytes    int64  `cbor:"3,keyasint,omitempty" json:"bytes"`
	FullIn   *int   `cbor:"4,keyasint,omitempty" json:"full_in_days"` // nil: that is not in sight
}

// HTTPS is how the certificate of a node's pages stands.
type HTTPS struct {
	Ends int64 `cbor:"1,keyasint" json:"ends"` // Unix seconds; 0 where it has none that browsers accept
	Late bool  `cbor:"2,keyasint" json:"late"` // it should have been renewed by now
}

// Sighting is what a server has last seen and heard of a node.
type Sighting struct {
	Up      bool      `json:"up"`
	Seen    time.Time `json:"last_seen,omitzero"` // zero: not by this server
	Version string    `json:"version"`
	Edition uint64    `json:"edition"`
	// Pulse is nil for a node that has never told one.
	Pulse *Pulse    `json:"pulse"`
	Told  time.Time `json:"told,omitzero"`
	// Ahead is how far its clock was at least ahead of this server's; negative where it was behind.
	Ahead float64 `json:"clock_ahead_seconds"`
	// Backup is nil for a node that has never told it.
	Backup *Guarded `json:"backup,omitempty"`
	// BackupFails tells that its last attempt at its backup target has failed.
	BackupFails bool `json:"backup_fails,omitempty"`
}

// Office is an office that has a node. It is open, or has closed and still holds dossiers.
type Office struct {
	Code  directory.OfficeCode `json:"office"`
	Name  directory.Text       `json:"name"`
	Phone string               `json:"phone,omitempty"`
	Verdict
	Sighting
	KeySince time.Time `json:"key_since"`
	Revoked  bool      `json:"revoked,omitempty"`
	Host     string    `json:"host,omitempty"` // the name of its machine
	// Unusual are the grounds on which it has asked unusually much, today or yesterday.
	Unusual []string `json:"unusual,omitempty"`
}

// Directory is how the directory is, as one server sees it.
type Directory struct {
	Verdict
	Server      string    `json:"server"`
	Version     string    `json:"version"`
	Leader      string    `json:"leader"`
	Voters      int       `json:"voters"`
	VotersUp    int       `json:"voters_up"`
	Applied     uint64    `json:"applied"`
	Edition     uint64    `json:"edition"`
	EditionCut  time.Time `json:"edition_cut,omitzero"`
	EditionFull float64   `json:"edition_full"` // of the size that an edition may have
	DiskFree    *uint64   `json:"disk_free_bytes"`
	// CalendarUntil is the last day of the published calendar; "" for none.
	CalendarUntil directory.Date `json:"calendar_until"`
	Backup        Backup         `json:"backup"`
	// ServersAway are the other servers that do not answer.
	ServersAway []string `json:"servers_away,omitempty"`
	// HostsDown are machines with several offices, of which none is reachable.
	HostsDown []string `json:"hosts_down,omitempty"`
	// StoresDown are the stores for backups that this server cannot use.
	StoresDown []string `json:"stores_down,omitempty"`
}

// Province is all of it at one moment.
type Province struct {
	At          time.Time              `json:"at"`
	Grade       Grade                  `json:"grade"`
	Directory   Directory              `json:"directory"`
	Offices     []Office               `json:"offices"`
	WithoutNode []directory.OfficeCode `json:"without_node"`
}

// Grade is how bad something is. What is wrong stops work, or will if nobody acts; a doubt ought to be looked at.
type Grade string

// The grades.
const (
	Fine  Grade = "ok"
	Doubt Grade = "doubt"
	Wrong Grade = "wrong"
)

// Verdict is what the rules have found, the worst first.
type Verdict struct {
	Grade    Grade  `json:"grade"`
	Troubles []Rule `json:"troubles"`

	rank int // the place of the first trouble in Rules
}

// Judged returns a province with its verdicts, and its offices in order: worst first, and the longest away before
// the others.
func (p Province) Judged() Province {
	p.Directory.Verdict, p.Offices = p.judge(nil), slices.Clone(p.Offices)
	worst := p.Directory.Verdict
	for i := range p.Offices {
		o := &p.Offices[i]
		if o.Verdict = p.judge(o); o.rank < worst.rank {
			worst = o.Verdict
		}
	}
	p.Grade = worst.Grade
	slices.SortFunc(p.Offices, func(a, b Office) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), a.Seen.Compare(b.Seen),
			cmp.Compare(len(b.Troubles), len(a.Troubles)), cmp.Compare(a.Code, b.Code))
	})
	return p
}

// judge judges an office, or the directory for nil. Of several rules about one measure, the worst speaks.
func (p Province) judge(o *Office) Verdict {
	v := Verdict{Grade: Fine, Troubles: []Rule{}, rank: len(Rules)}
	for i, r := range Rules {
		value, known := measure(r.Measure).of(p, o)
		if !known || !r.brokenBy(value) || slices.ContainsFunc(v.Troubles, r.sameMeasure) {
			continue
		}
		if v.Troubles = append(v.Troubles, r); i < v.rank {
			v.Grade, v.rank = r.Grade, i
		}
	}
	return v
}

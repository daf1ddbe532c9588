package query

import (
	"cmp"
	"errors"
	"math"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// Sendings shows the parcels that wait or were refused.
type Sendings struct {
	*env.Env
	Progress func(replication.Name, replication.Queued) replication.Progress
}

// ForDesk lists all parcels that have not been acknowledged, oldest first, and all that were refused, newest first.
// It leaves out sizes and progress, which AddProgress reads for those that are shown.
func (sd *Sendings) ForDesk(actor directory.Account) ([]Sending, []Trouble, error) {
	if err := sd.RequireStaff("outbox", actor); err != nil {
		return nil, nil, err
	}
	return sd.unsettled()
}

// Unsettled is ForDesk with progress, for the tools of this machine.
func (sd *Sendings) Unsettled() ([]Sending, []Trouble, error) {
	out, bad, err := sd.unsettled()
	return out, bad, errors.Join(err, sd.AddProgress(out))
}

// AddProgress fills in the size of each parcel and how far it has come.
func (sd *Sendings) AddProgress(list []Sending) error {
	return sd.Store.View(func(t *store.Tx) error {
		for i, s := range list {
			if p, err := t.Parcels().Get(s.Parcel); err == nil {
				q := replication.Queued{ID: s.Parcel, Small: p.Manifest.Small()}
				list[i].Bytes, list[i].Progress = p.Manifest.Bytes(), sd.Progress(p.Manifest.To, q)
			}
		}
		return nil
	})
}

// outboxSum counts the parcels that wait or were refused, and tells whether a person ought to look at one.
func (sd *Sendings) outboxSum() (n int, alarming bool, err error) {
	if n, err = sd.Store.Waiting(); err != nil {
		return 0, false, err
	}
	err = sd.Store.View(func(t *store.Tx) error {
		refused, err := ledger.Troubles(t)
		if n, alarming = n+len(refused), len(refused) > 0; err != nil || alarming {
			return err
		}
		return t.Parcels().EachWaiting("", func(w store.Waiting) bool {
			s := sd.sending(t, w)
			alarming = s.Raised || s.Overdue
			return !alarming && sd.Now().Sub(s.Since) >= time.Hour // the catalogue can set no less
		})
	})
	return n, alarming, err
}

func (sd *Sendings) unsettled() (out []Sending, bad []Trouble, err error) {
	err = sd.Store.View(func(t *store.Tx) error {
		err := t.Parcels().EachWaiting("", func(w store.Waiting) bool {
			out = append(out, sd.sending(t, w))
			return true
		})
		if err != nil {
			return err
		}
		list, err := ledger.Troubles(t)
		for _, n := range list {
			bad = append(bad, Trouble{
				Parcel: n.Parcel, To: sd.Ref(n.To, sd.Today()), Kind: n.Kind, Code: ledger.CodeOf(t, n.About),
				Refusal: n.Refusal, Note: n.Note, At: time.Unix(n.At, 0),
			})
		}
		return err
	})
	return out, bad, err
}

func (sd *Sendings) sending(t *store.Tx, w store.Waiting) Sending {
	now := sd.Now()
	s := Sending{
		Parcel: w.ID, To: sd.Ref(string(w.To), sd.Today()), Kind: w.Kind, About: w.About,
		Code: ledger.CodeOf(t, w.About), Since: time.Unix(w.Created, 0), Overdue: now.Unix() > w.Expires,
	}
	s.Within = sd.acknowledgeWithin(t, w)
	s.Raised = now.Sub(s.Since) > s.Within
	if a, ok := sd.Store.Attempt(w.ID); ok {
		s.Attempts, s.Tried, s.Reason = a.Count, a.At, a.Reason
	}
	return s
}

// The time in which a transfer ought to be acknowledged where the catalogue says nothing, and the least that it can
// say.
const (
	acknowledgeTime  = 24 * time.Hour
	acknowledgeLeast = 2 * time.Hour
	endedTime        = 7 * 24 * time.Hour // of what has ended, which goes behind all else
)

// acknowledgeWithin is after which a transfer that is not acknowledged raises itself: the hours that the catalogue
// sets for a step of the recipient's, else a quarter of the time of that step; the least, where it has several.
func (sd *Sendings) acknowledgeWithin(t *store.Tx, w store.Waiting) time.Duration {
	if w.Kind == message.KindEnded.String() {
		return endedTime
	}
	row, err := t.Rows().Get(w.About)
	if err != nil {
		return acknowledgeTime
	}
	p, ok := sd.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	to, known := sd.Directory.Office(directory.OfficeCode(w.To))
	if !ok || !known {
		return acknowledgeTime
	}
	set, within := time.Duration(0), acknowledgeTime
	for _, s := range p.Route {
		theirs := s.Office == to.Code || s.Office == "" && s.Level != "" && s.Level == to.Level
		switch {
		case theirs && s.Acknowledge > 0:
			set = min(cmp.Or(set, math.MaxInt64), time.Duration(s.Acknowledge)*time.Hour)
		case theirs && s.Time() > 0:
			within = min(within, max(acknowledgeLeast, s.Time()/4))
		}
	}
	return cmp.Or(set, within)
}

// Strip is the line of freshness for every page.
func (sd *Sendings) Strip() (Strip, error) {
	s := Strip{Office: sd.Ref(string(sd.Code), sd.Today()), Edition: sd.Directory.Number()}
	s.Contact = sd.Reach.LastContact()
	var err error
	s.Waiting, err = sd.Store.Waiting()
	return s, err
}

// Sending is a parcel on its way: sent or waiting, not yet acknowledged.
type Sending struct {
	Parcel   digest.Digest
	To       overview.Ref
	Kind     string // "submission", "request", "report", "status", "hand_over", "ended"
	About    digest.Digest
	Code     string
	Since    time.Time
	Attempts int                // that failed
	Tried    time.Time          // the last that failed
	Reason   replication.Reason // of the last failure
	Overdue  bool               // past its lifetime: a person decides
	Within   time.Duration      // in which it ought to be acknowledged
	Raised   bool               // not acknowledged within the hours that the catalogue gives it
	Bytes    int64              // in all
	replication.Progress
}

// Trouble is a parcel that its recipient will never take.
type Trouble struct {
	Parcel  digest.Digest
	To      overview.Ref
	Kind    string
	Code    string
	Refusal string
	Note    string
	At      time.Time
}

// Strip is the line of freshness on every page.
type Strip struct {
	Office  overview.Ref
	Edition uint64
	// Contact is when this node last heard from the directory or a peer; zero if not since it started.
	Contact time.Time
	Waiting int // parcels not yet acknowledged
}

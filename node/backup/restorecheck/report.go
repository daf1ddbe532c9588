package restorecheck

import (
	"encoding/json"
	"time"

	"motcua/directory"
	"motcua/node/store"
)

// Report is what a restore was found to hold.
type Report struct {
	At       time.Time `json:"at"`
	Seconds  int64     `json:"seconds"`
	Passed   bool      `json:"passed"`
	Problem  string    `json:"problem,omitempty"`
	Guardian string    `json:"guardian,omitempty"`
	Until    time.Time `json:"until,omitzero"` // the backup has everything up to then
	Rows     int       `json:"rows"`
	Signed   int       `json:"signatures"` // that were verified
	Dossiers int       `json:"dossiers"`   // chains that were replayed
	Damaged  int       `json:"damaged"`    // dossiers and other values
	Papers   int       `json:"papers"`
	Fetched  int       `json:"papers_read"`
	Missing  int       `json:"papers_missing"` // or damaged
	// Pending papers have come since the last round of streaming, or the office itself does not hold them.
	Pending int `json:"papers_pending"`
	// Lacking lists the files that the settings name and the backup does not have. The records pass without them.
	Lacking string `json:"lacking,omitempty"`
	// Compared tells that the backup was held against the running office. Absent are the dossiers that only the office
	// has, and Behind those of which the backup lacks the latest actions.
	Compared bool `json:"compared,omitempty"`
	Absent   int  `json:"dossiers_absent,omitempty"`
	Behind   int  `json:"dossiers_behind,omitempty"`
}

// Record is what a node remembers of its drills.
type Record struct {
	Since   time.Time `json:"since,omitzero"`    // when it first had a backup to drill
	Reports []Report  `json:"reports,omitempty"` // newest first
	PutOff  string    `json:"put_off,omitempty"` // why the last attempt could not be carried out
}

const (
	day = 24 * time.Hour
	// Every is the time between two drills. With nightWait it is at most a month.
	Every = 28 * day
	// nightWait is for how long a drill waits for a night. Many machines are switched off in the evening.
	nightWait = 2 * day
	// Overdue is after how long without a drill somebody should look.
	Overdue = 40 * day

	reportsKept = 12
	recordName  = "drills"
)

// Failed tells whether the last drill has found the backup broken.
func (r Record) Failed() bool { return len(r.Reports) > 0 && !r.Reports[0].Passed }

// Last is the time of the last drill, or Since before the first.
func (r Record) Last() time.Time {
	if len(r.Reports) == 0 {
		return r.Since
	}
	return r.Reports[0].At
}

func (r Record) due(now time.Time) bool {
	wait := Every
	if len(r.Reports) == 0 || r.Failed() {
		wait = day
	}
	if hour := now.In(directory.Zone).Hour(); hour >= 5 && hour < 19 && !r.Failed() {
		wait += nightWait
	}
	return now.Sub(r.Last()).Abs() >= wait // the clock may have been far ahead
}

// RecordOf reads the record of a node.
func RecordOf(s *store.Store) (r Record, err error) {
	err = s.View(func(t *store.Tx) error {
		b, stored, err := t.Get(recordName)
		if stored {
			err = json.Unmarshal(b, &r)
		}
		return err
	})
	return r, err
}

package backup

import (
	"cmp"
	"time"

	"motcua/replication"
	"motcua/replication/backupserver"
)

// Status is how a node's backup stands.
type Status struct {
	Guardian replication.Name `json:"guardian,omitempty"`
	Segments uint64           `json:"segments"`
	Until    time.Time        `json:"until,omitzero"`    // the guardian has everything up to then
	Files    time.Time        `json:"files,omitzero"`    // and every attachment up to then
	Key      uint32           `json:"key"`               // number of the province's key for backups; 0: it has none
	Problem  string           `json:"problem,omitempty"` // of the last attempt
	// Stale says why backups may still hold what was destroyed; it is empty when none does.
	Stale string `json:"stale,omitempty"`
	// Bytes is what the guardian keeps of this office, and Quota what it may keep; both 0 if it has not told.
	Bytes int64 `json:"bytes,omitempty"`
	Quota int64 `json:"quota_bytes,omitempty"`
	// Disk is how many more bytes the guardian's disk takes, for all offices; nil for a bucket.
	Disk *int64 `json:"disk_bytes,omitempty"`
	// FullIn is the days until the quota or the guardian's disk is used up; nil if that is not in sight.
	FullIn *int `json:"full_in_days,omitempty"`
	// MovingTo is the guardian that is to take over, or the present one while a whole backup is on its way there.
	// MoveProblem is why that has not arrived, or why a former guardian is not freed.
	MovingTo    replication.Name `json:"moving_to,omitempty"`
	MoveProblem string           `json:"move_problem,omitempty"`
	// Alone tells that there is no guardian on another server than this node's.
	Alone bool `json:"alone,omitempty"`
	// KeepsVersions tells that the guardian is a bucket that keeps what is deleted.
	KeepsVersions bool `json:"keeps_versions,omitempty"`
}

// Status tells how the backup stands.
func (s *Streamer) Status() Status {
	clean, _ := s.Clean()
	s.mu.Lock()
	defer s.mu.Unlock()
	key, _, _ := s.cfg.Key.Now()
	s.status.Key = key.Number
	out := s.status
	out.MoveProblem, out.Alone = s.stuck, len(s.cfg.Guardians()) == 0
	if s.cfg.Wanted != nil && out.Guardian != "" {
		out.MovingTo = s.cfg.Wanted(out.Guardian)
	}
	out.MovingTo = cmp.Or(out.MovingTo, s.target)
	if s.room.Guardian == out.Guardian && out.Guardian != "" {
		out.Bytes, out.Quota, out.FullIn = s.room.Last.Bytes, s.room.Last.Quota, s.room.fullIn()
		out.Disk = s.room.Last.Disk
		out.KeepsVersions = s.room.KeepsVersions
	}
	if s.full {
		out.FullIn = new(0)
	}
	if !clean {
		out.Stale = cmp.Or(s.stale, errNotYet.Error())
	}
	return out
}

func (s *Streamer) note(st state, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status = Status{Guardian: st.Guardian, Segments: st.Head.Number}
	if st.Head.Number > 0 {
		s.status.Until = time.Unix(st.Head.Made, 0)
	}
	if st.Files > 0 {
		s.status.Files = time.Unix(st.Files, 0)
	}
	if err != nil {
		s.status.Problem = err.Error()
	}
	s.full = isDenial(err, backupserver.Full)
}

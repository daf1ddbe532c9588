package backup

import (
	"context"
	"slices"
	"time"

	"motcua/directory/datadir"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/backupserver"
)

// The measures of the forecast.
const (
	roomEvery   = time.Hour // between two questions to the guardian
	sampleEvery = 24 * time.Hour
	samplesKept = 30
	fewestRates = 3    // days that a forecast needs
	farthest    = 3650 // days, beyond which there is no forecast
	// A disk with less than lowDisk bytes left is forecast without a trend too, by what a ward adds in a day.
	lowDisk  = 1 << 30
	wardADay = 100 << 20
)

// room is what the guardian had left on each of the last days.
type room struct {
	Guardian replication.Name `json:"guardian"`
	Samples  []sample         `json:"samples"` // oldest first
	Last     sample           `json:"last"`
	// KeepsVersions is what the guardian said with the last sample.
	KeepsVersions bool `json:"keeps_versions,omitempty"`
}

type sample struct {
	At    time.Time `json:"at"`
	Bytes int64     `json:"bytes"`
	Quota int64     `json:"quota"`
	Disk  *int64    `json:"disk,omitempty"`
}

func (s *Streamer) roomFile() datadir.JSONFile {
	return datadir.JSONFile{Path: s.path("room.json")}
}

// measure asks the guardian how much room it has, if that is due. The backup is complete at this moment.
func (s *Streamer) measure(ctx context.Context, name replication.Name) {
	s.mu.Lock()
	r := s.room
	s.mu.Unlock()
	now := s.cfg.Now()
	fresh := r.Guardian == name && now.Sub(r.Last.At).Abs() < roomEvery
	if fresh && !s.measured.IsZero() && !r.diskIsLow() || time.Since(s.measured) < every {
		return
	}
	s.measured = time.Now()
	h, err := s.route().Send(ctx, name, backupserver.Order{Office: s.cfg.Self})
	if err != nil { // an older guardian does not tell
		return
	}
	r = r.with(name, sample{At: now, Bytes: h.Bytes, Quota: h.Quota, Disk: h.Disk})
	r.KeepsVersions = h.No == backupserver.KeepsVersions
	if err := s.roomFile().Save(r); err != nil {
		s.log.Warn("the growth of the backup is not noted", "err", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.room = r
}

func (r room) with(name replication.Name, v sample) room {
	if r.Guardian != name || v.At.Before(r.Last.At) {
		r = room{Guardian: name}
	}
	if n := len(r.Samples); n == 0 || v.At.Sub(r.Samples[n-1].At) >= sampleEvery {
		r.Samples = append(slices.Clone(r.Samples[max(0, n-samplesKept+1):]), v)
	}
	r.Last = v
	return r
}

func (r room) diskIsLow() bool { return r.Last.Disk != nil && *r.Last.Disk < lowDisk }

// fullIn returns the days until the office's quota or the guardian's disk is used up; nil if that is not in sight.
func (r room) fullIn() *int {
	days := r.lasts(r.Last.Quota-r.Last.Bytes, func(v sample) int64 { return v.Bytes })
	if r.Last.Disk != nil {
		days = min(days, r.lasts(*r.Last.Disk, func(v sample) int64 {
			if v.Disk == nil {
				return 0
			}
			return -*v.Disk
		}))
	}
	if r.diskIsLow() {
		days = min(days, float64(*r.Last.Disk/wardADay))
	}
	if days >= farthest {
		return nil
	}
	return new(int(days))
}

// lasts returns for how many days some bytes last, at the mean growth of a quantity. The days with the most and the
// least growth are left out: a first backup, a destruction or a larger disk is no trend.
func (r room) lasts(left int64, used func(sample) int64) float64 {
	if left <= 0 {
		return 0
	}
	var rates []float64
	for i := 1; i < len(r.Samples); i++ {
		a, b := r.Samples[i-1], r.Samples[i]
		rates = append(rates, float64(used(b)-used(a))/(b.At.Sub(a.At).Hours()/24))
	}
	if len(rates) < fewestRates {
		return farthest
	}
	sorting.Sort(rates)
	sum := 0.0
	for _, rate := range rates[1 : len(rates)-1] {
		sum += rate
	}
	if sum <= 0 {
		return farthest
	}
	return float64(left) / (sum / float64(len(rates)-2))
}

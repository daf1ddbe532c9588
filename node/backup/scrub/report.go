package scrub

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/damage"
)

// Room is what a node's disk still takes.
type Room string

// The steps in which a disk fills.
const (
	Enough   Room = "enough"
	NoPapers Room = "no-papers" // less than blob.Reserve is left
	Full     Room = "full"      // less than store.Reserve is left: people sign in and read, and no more
)

// Report is how the stored data stand.
type Report struct {
	Damage  []damage.Group `json:"damage"`
	Room    Room           `json:"room"`
	Read    time.Time      `json:"read,omitzero"`    // when everything was last read through
	Reading time.Time      `json:"reading,omitzero"` // since when it is being read
}

// ReportOf tells how the stored data stand. It is cheap enough for every page.
func ReportOf(s *store.Store, now time.Time) (Report, error) {
	all, err := s.Damages()
	r := Report{Damage: damage.Groups(all, now), Room: Enough}
	switch {
	case !s.HasRoom(store.Reserve):
		r.Room = Full
	case !s.HasRoom(blob.Reserve):
		r.Room = NoPapers
	}
	p, fault := progressOf(s)
	if p.Read != 0 {
		r.Read = time.Unix(p.Read, 0)
	}
	if p.Begun != 0 {
		r.Reading = time.Unix(p.Begun, 0)
	}
	return r, errors.Join(err, fault)
}

// MaxReason bounds the reason of a settlement, in characters.
const MaxReason = 300

// The errors of Settle.
var (
	ErrReason  = errors.New("say in 1 to 300 characters what the office has done about it")
	ErrNotOpen = errors.New("no such damage is open: motcua node status lists what is")
)

// Decision says which open damage an admin settles.
type Decision struct {
	Kind damage.Kind
	Code string    // only that of one dossier; empty for all of the kind
	Seen time.Time // when the admin saw the list: what was found later stays open
	damage.Settlement
}

func (d Decision) covers(found damage.Damage) bool {
	return found.Kind == d.Kind && found.State() == damage.Open && !found.Since.After(d.Seen) &&
		(d.Code == "" || strings.EqualFold(found.Code, strings.TrimSpace(d.Code)))
}

// settledAtOnce bounds one update.
const settledAtOnce = 200

// Settle ends the alarm about damage that cannot be mended, and returns how many it has settled. They stay on record.
func Settle(ctx context.Context, s *store.Store, d Decision) (int, error) {
	gap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
	d.Reason = strings.Join(strings.FieldsFunc(d.Reason, gap), " ")
	if d.Reason == "" || utf8.RuneCountInString(d.Reason) > MaxReason {
		return 0, ErrReason
	}
	all, err := s.Damages()
	if err != nil {
		return 0, err
	}
	all = slices.DeleteFunc(all, func(found damage.Damage) bool { return !d.covers(found) })
	if len(all) == 0 {
		return 0, ErrNotOpen
	}
	for part := range slices.Chunk(all, settledAtOnce) {
		err := s.Update(ctx, func(t *store.Tx) (err error) {
			for _, found := range part {
				err = errors.Join(err, t.SettleDamage(found.Kind, found.Key, d.Settlement))
			}
			return err
		})
		if err != nil {
			return 0, err
		}
	}
	return len(all), nil
}

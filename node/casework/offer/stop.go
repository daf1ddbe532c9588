package offer

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/store"
)

// stop says that a person is not written to at all. It is stored. Keys are append only.
type stop struct {
	Day    directory.Date `cbor:"1,keyasint"`
	Dead   bool           `cbor:"2,keyasint,omitempty"` // by an officer's word; otherwise it is the person's wish
	By     string         `cbor:"3,keyasint,omitempty"` // the officer's name; "" online
	At     int64          `cbor:"4,keyasint,omitempty"` // Unix milliseconds
	Lifted bool           `cbor:"5,keyasint,omitempty"`
}

// lifted has the stops that were taken back. They stay for a while, so that an older copy does not return.
const lifted = store.Book[stop]("offers/lifted")

func (x stop) until() directory.Date {
	if x.Lifted {
		return x.Day.AddDays(offerDays)
	}
	return x.Day.AddDays(stopDays)
}

// stopOf finds what any office has noted of a number, and whether it is in force. A death comes before a wish.
func (v *Survey) stopOf(identity string) (found stop, inForce bool) {
	for _, name := range v.fingerprints(identity) {
		x, known := v.stops[name]
		if known && (!inForce || x.Dead) {
			found = x
			inForce = !x.Lifted
		}
	}
	return found, inForce
}

func (s *Service) putStop(t *store.Tx, name string, x stop) error {
	old, _, err := versions.Get(t, name)
	if err != nil {
		return err
	}
	x.Day = s.Today()
	x.At = max(s.Now().UnixMilli(), old.At+1)
	return s.record(t, entry{Name: name, Stop: &x})
}

// liftStops takes back a person's death, or else their wish, whichever office has noted it.
func (s *Service) liftStops(t *store.Tx, v *Survey, identity, by string) error {
	shown, _ := v.stopOf(identity)
	for _, name := range v.fingerprints(identity) {
		x, known := v.stops[name]
		if !known || x.Lifted || x.Dead != shown.Dead {
			continue
		}
		if err := s.putStop(t, name, stop{Lifted: true, By: by}); err != nil {
			return err
		}
	}
	return nil
}

// MaySilence tells whether somebody has work in a field in which offers are made.
func (s *Service) MaySilence(v *Survey, a directory.Account) bool {
	if !s.MayWork(a) {
		return false
	}
	for _, r := range v.Rules.Rules {
		p, _ := s.Catalogue.Current(r.Procedure, s.Today())
		if s.sees(a, p.Field) {
			return true
		}
	}
	return slices.ContainsFunc(v.cases, func(it Item) bool { return s.sees(a, it.field) })
}

// Silence notes at the counter that somebody wants no offer at all, or with false that offers are welcome again.
func (s *Service) Silence(ctx context.Context, actor directory.Account, identity string, silent bool) error {
	s.acting.Lock()
	defer s.acting.Unlock()
	v, err := s.survey(ctx)
	if err != nil {
		return err
	}
	if err := require(s.MaySilence(v, actor)); err != nil {
		return err
	}
	if identity = directory.NormalIdentity(identity); !directory.ValidIdentity(identity) {
		return form.Wrong("identity", "offers.no_identity")
	}
	if old, _ := v.stopOf(identity); old.Dead {
		return nil
	}
	return s.write(ctx, func(t *store.Tx) error {
		if silent {
			return s.putStop(t, s.fingerprint(identity), stop{By: actor.Name})
		}
		return s.liftStops(t, v, identity, actor.Name)
	})
}

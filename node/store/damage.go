package store

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/store/damage"
)

// MaxDamages bounds the damages of one kind. Further ones take the places of mended ones, then of settled ones;
// without any, they are not kept.
const MaxDamages = damage.MaxNoted

// maxDamageText bounds the key, the code and the detail of a damage, in bytes.
const maxDamageText = 500

// damageRow is a damage as it is stored; times are Unix milliseconds.
type damageRow struct {
	Kind    damage.Kind `cbor:"1,keyasint"`
	Key     string      `cbor:"2,keyasint,omitempty"`
	Code    string      `cbor:"3,keyasint,omitempty"`
	Since   int64       `cbor:"4,keyasint"`
	Mended  int64       `cbor:"5,keyasint,omitempty"`
	Detail  string      `cbor:"6,keyasint,omitempty"`
	Settled int64       `cbor:"7,keyasint,omitempty"`
	By      string      `cbor:"8,keyasint,omitempty"`
	Reason  string      `cbor:"9,keyasint,omitempty"`
	After   int64       `cbor:"10,keyasint,omitempty"`
}

func damageKey(k damage.Kind, name string) key {
	return append(tDamage.key(), byte(k)).text(shortText(name))
}

func shortText(s string) string { return strings.ToValidUTF8(s[:min(len(s), maxDamageText)], "") }

// NoteDamage notes that something is lost or damaged. Noted again, it keeps its first Since, unless it was mended in
// between, and its code if the later note has none. What was settled stays so.
func (t *Tx) NoteDamage(d damage.Damage) error {
	k := damageKey(d.Kind, d.Key)
	r := damageRow{
		Kind: d.Kind, Key: shortText(d.Key), Code: shortText(d.Code), Since: d.Since.UnixMilli(),
		Detail: shortText(d.Detail),
	}
	if !d.After.IsZero() {
		r.After = d.After.UnixMilli()
	}
	old, noted, err := load[damageRow](t, k)
	switch {
	case err != nil:
		return t.fail(err)
	case !noted:
		if room, err := t.roomForDamage(d.Kind); err != nil || !room {
			return t.fail(err)
		}
	case old.Mended == 0:
		r.Settled, r.By, r.Reason = old.Settled, old.By, old.Reason
		r.Since, r.After = min(r.Since, old.Since), min(r.After, old.After)
		if r.Code == "" {
			r.Code = old.Code
		}
		if r == old {
			return nil
		}
	}
	return putDamage(t, r)
}

// roomForDamage tells whether one more of a kind fits, and removes the one that was mended first if that makes room.
func (t *Tx) roomForDamage(kind damage.Kind) (bool, error) {
	all, err := collect[damageRow](t, append(tDamage.key(), byte(kind)), nil, MaxDamages)
	if err != nil || len(all) < MaxDamages {
		return err == nil, err
	}
	var first *damageRow
	for i, r := range all {
		if r.Mended != 0 && (first == nil || r.Mended < first.Mended) {
			first = &all[i]
		}
	}
	if i := slices.IndexFunc(all, func(r damageRow) bool { return r.Settled != 0 }); first == nil && i >= 0 {
		first = &all[i]
	}
	if first == nil {
		return false, nil
	}
	return true, t.set(damageKey(kind, first.Key), nil)
}

// MendDamage notes that something is whole again. What was never noted, or is mended already, stays as it is.
func (t *Tx) MendDamage(k damage.Kind, key string, at time.Time) error {
	r, noted, err := load[damageRow](t, damageKey(k, key))
	if err != nil || !noted || r.Mended != 0 {
		return t.fail(err)
	}
	r.Mended = max(at.UnixMilli(), 1)
	return putDamage(t, r)
}

// Damages returns what is noted, mended or not, by kind and key.
func (t *Tx) Damages() ([]damage.Damage, error) {
	rows, err := collect[damageRow](t, tDamage.key(), nil, 256*MaxDamages)
	if err != nil {
		return nil, fmt.Errorf("damages: %w", err)
	}
	out := make([]damage.Damage, len(rows))
	for i, r := range rows {
		out[i] = damage.Damage{Kind: r.Kind, Key: r.Key, Code: r.Code, Since: time.UnixMilli(r.Since), Detail: r.Detail}
		if r.After != 0 {
			out[i].After = time.UnixMilli(r.After)
		}
		if r.Settled != 0 {
			out[i].Settled = damage.Settlement{At: time.UnixMilli(r.Settled), By: r.By, Reason: r.Reason}
		}
		if r.Mended != 0 {
			out[i].Mended = time.UnixMilli(r.Mended)
		}
	}
	return out, nil
}

// SettleDamage notes an admin's word about a damage. One that is mended or settled already stays as it is.
// The unreadable value of a damage.Record is given up, so that whatever reads it can go on without it.
func (t *Tx) SettleDamage(k damage.Kind, key string, s damage.Settlement) error {
	r, noted, err := load[damageRow](t, damageKey(k, key))
	if err != nil || !noted || r.Mended != 0 || r.Settled != 0 {
		return t.fail(err)
	}
	t.own.isWork = true
	r.Settled, r.By, r.Reason = max(s.At.UnixMilli(), 1), shortText(s.By), s.Reason
	if lost, ok := Subject(key).key(); ok && k == damage.Record {
		if _, _, err := t.get(lost); errors.Is(err, ErrDamaged) {
			return errors.Join(t.set(lost, nil), putDamage(t, r))
		}
	}
	return putDamage(t, r)
}

func putDamage(t *Tx, r damageRow) error {
	t.then(func(s *Store) { s.noted.forget() })
	return t.put(damageKey(r.Kind, r.Key), r)
}

// notedDamage is the table of damages in memory: every page of the desk reads it.
type notedDamage struct {
	mu  sync.Mutex
	all []damage.Damage // nil until it is read
}

func (n *notedDamage) forget() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.all = nil
}

// Damages is [Tx.Damages], answered from memory. Do not call it within a view or an update.
func (s *Store) Damages() (_ []damage.Damage, err error) {
	s.noted.mu.Lock()
	defer s.noted.mu.Unlock()
	if s.noted.all == nil {
		err = s.View(func(t *Tx) (err error) { s.noted.all, err = t.Damages(); return err })
	}
	return slices.Clone(s.noted.all), err
}

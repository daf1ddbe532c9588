package query

import (
	"strconv"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier/deadline"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

func calendarName(version uint32) string {
	return calendarPrefix + strconv.FormatUint(uint64(version), 10)
}

// KeepCalendar stores the calendar in force, once for each version. An edition has only the last one, and a slip
// explains its due date by the calendar of its acceptance.
func KeepCalendar(t *store.Tx, d env.Catalogue) error {
	c, _ := d.Calendar()
	if _, kept, err := t.Get(calendarName(c.Version)); ledger.UnlessDamaged(err) != nil || kept {
		return err
	}
	b, err := cbor.Marshal(c)
	if err != nil || len(b) > store.MaxSetting { // too large a calendar must not stop the counter
		return err
	}
	return t.Set(calendarName(c.Version), b)
}

// keptCalendar is a version of the calendar, false if this node has accepted nothing under it.
func keptCalendar(s *store.Store, version uint32) (days *deadline.Calendar, kept bool, err error) {
	var b []byte
	err = s.View(func(t *store.Tx) (err error) { b, kept, err = t.Get(calendarName(version)); return err })
	if err != nil || !kept {
		return nil, false, ledger.UnlessDamaged(err)
	}
	var c directory.Calendar
	if err := cbor.UnmarshalKept(b, &c); err != nil {
		return nil, false, err
	}
	days, err = deadline.New(c)
	return days, true, err
}

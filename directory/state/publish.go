package state

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/verdict"
)

// Published is the answer to a publication: how many rows it changed.
type Published struct {
	Changed uint32 `cbor:"1,keyasint"`
	// Publication is its number, 0 where it is not recorded.
	Publication uint64 `cbor:"2,keyasint,omitempty"`
}

// row is a public row to be written.
type row struct {
	key   string
	value any
}

func procedureKey(code string, version uint32) string {
	return fmt.Sprintf("procedure/%s/%010d", code, version)
}

func (t publicTable) publish(c *command.Publish) (any, error) {
	g, err := t.genesis()
	if err != nil {
		return nil, err
	}
	if err := t.checkPublication(c, g); err != nil {
		return nil, err
	}
	if c, err = t.withEditsMerged(c); err != nil {
		return nil, err
	}
	rows, err := withoutRetired(t, publishedRows(c))
	if err != nil {
		return nil, err
	}
	if err := fitsPublished(t, rows); err != nil {
		return nil, err
	}
	old, err := t.replaced(c.Calendar)
	if err != nil {
		return nil, err
	}
	v, err := t.writePublic(rows, c.Publication)
	if err == nil && old != nil {
		err = put(t, calendarKey(old.Version), *old)
	}
	return v, err
}

// publishedRows are the rows of a publication.
func publishedRows(c *command.Publish) []row {
	var rows []row
	for _, l := range c.Levels {
		rows = append(rows, row{"level/" + string(l.ID), l})
	}
	for _, f := range c.Fields {
		rows = append(rows, row{"field/" + f.ID, f})
	}
	if c.Calendar != nil {
		rows = append(rows, row{"calendar", *c.Calendar})
	}
	for _, o := range c.Offices {
		rows = append(rows, row{"office/" + string(o.Code), o})
	}
	for _, p := range c.Procedures {
		rows = append(rows, row{procedureKey(p.Code, p.Version), p})
	}
	for _, a := range c.Annexes {
		rows = append(rows, annexRow(a))
	}
	return rows
}

// writePublic writes public rows, and records it where it is part of a publication.
func (t publicTable) writePublic(rows []row, part *command.Part) (any, error) {
	p, came, err := t.publication(part)
	if err != nil || came {
		return Published{Publication: p.Number}, err
	}
	changed, err := t.write(rows)
	if err != nil {
		return nil, err
	}
	if len(changed) > 0 {
		err = t.touch()
	}
	return Published{uint32(len(changed)), p.Number}, errors.Join(err, t.record(p, part, changed))
}

// write writes the rows that differ from what is there and returns their keys.
func (t publicTable) write(rows []row) (changed []string, err error) {
	for _, r := range rows {
		b, err := cbor.Marshal(r.value)
		if err != nil {
			return changed, fmt.Errorf("row %s: %w", r.key, err)
		}
		old, err := t.Get(r.key)
		if err != nil {
			return changed, err
		}
		if old == nil || !bytes.Equal(old, b) {
			t.Set(r.key, b)
			changed = append(changed, r.key)
		}
	}
	return changed, nil
}

// checkPublication checks what refers to other rows, in the tables or in the publication itself.
func (t publicTable) checkPublication(c *command.Publish, g directory.Genesis) error {
	isOwn := func(a directory.Annex) bool {
		return a.Name == reform.Annex || isSwitch(a.Name) && t.level >= command.LevelVouchers
	}
	if slices.ContainsFunc(c.Annexes, isOwn) {
		return verdict.ReformAnnex.Refuse()
	}
	k := newKnown(t.transition, c)
	for _, l := range c.Levels {
		if err := t.checkLevel(l); err != nil {
			return err
		}
	}
	for _, o := range c.Offices {
		if err := t.checkOffice(o, g, k); err != nil {
			return err
		}
	}
	if err := t.checkCalendar(c.Calendar); err != nil {
		return err
	}
	for _, p := range c.Procedures {
		if err := t.checkProcedure(p, k); err != nil {
			return err
		}
	}
	return k.err
}

func (t publicTable) checkLevel(l directory.Level) error {
	old, _, err := get[directory.Level](t, "level/"+string(l.ID))
	if err == nil && len(l.Acts) < len(old.Acts) {
		err = verdict.LevelHasActs.Refuse(l.ID)
	}
	return err
}

func (t publicTable) checkOffice(o directory.Office, g directory.Genesis, k *known) error {
	switch {
	case !g.Below(o.Code):
		return verdict.ForeignOffice.Refuse(o.Code, g.Prefix)
	case !k.has("level/" + string(o.Level)):
		return verdict.OfficeWithoutLevel.Refuse(o.Code, o.Level)
	case o.Parent != "" && !k.has("office/"+string(o.Parent)):
		return verdict.OfficeWithoutParent.Refuse(o.Code, o.Parent)
	}
	old, ok, err := OfficeOf(t, o.Code)
	if err != nil || !ok {
		return err
	}
	if len(o.Acts) < len(old.Acts) {
		return verdict.OfficeHasActs.Refuse(o.Code)
	}
	for _, n := range old.Names {
		if !bears(o, n) {
			return verdict.NameKept.Refuse(o.Code, n.Text.VI)
		}
	}
	return nil
}

// bears tells whether the office has the name; its period may have been ended meanwhile.
func bears(o directory.Office, n directory.Named) bool {
	for _, m := range o.Names {
		if m.Text.VI == n.Text.VI && m.Valid.From == n.Valid.From {
			return true
		}
	}
	return false
}

func (t publicTable) checkCalendar(c *directory.Calendar) error {
	if c == nil {
		return nil
	}
	old, ok, err := get[directory.Calendar](t, "calendar")
	if err != nil || !ok || old.Version < c.Version {
		return err
	}
	if same, err := equal(old, *c); same {
		return err
	}
	return verdict.CalendarInForce.Refuse(old.Version, old.Version+1)
}

func (t publicTable) checkProcedure(p directory.Procedure, k *known) error {
	if !k.has("field/" + p.Field) {
		return verdict.ProcedureWithoutField.Refuse(p.Code, p.Field)
	}
	if p.Level != "" && !k.has("level/"+string(p.Level)) {
		return verdict.NoLevelInCharge.Refuse(p.Code, p.Level)
	}
	if p.Office != "" && !k.has("office/"+string(p.Office)) {
		return verdict.NoOfficeInCharge.Refuse(p.Code, p.Office)
	}
	for _, s := range p.Route {
		if s.Level != "" && !k.has("level/"+string(s.Level)) {
			return verdict.StepWithoutLevel.Refuse(p.Code, s.ID, s.Level)
		}
		if s.Office != "" && !k.has("office/"+string(s.Office)) {
			return verdict.StepWithoutOffice.Refuse(p.Code, s.ID, s.Office)
		}
	}
	old, err := versionBytes(t, p.Code, p.Version)
	if err != nil || old == nil {
		return err
	}
	b, err := cbor.Marshal(p)
	if err != nil || bytes.Equal(old, b) {
		return err
	}
	return verdict.VersionPublished.Refuse(p.Code, p.Version)
}

// known answers whether a row is in the tables or in the publication.
type known struct {
	t    *transition
	rows map[string]bool
	err  error
}

func newKnown(t *transition, c *command.Publish) *known {
	k := &known{t: t, rows: map[string]bool{}}
	for _, l := range c.Levels {
		k.rows["level/"+string(l.ID)] = true
	}
	for _, f := range c.Fields {
		k.rows["field/"+f.ID] = true
	}
	for _, o := range c.Offices {
		k.rows["office/"+string(o.Code)] = true
	}
	return k
}

func (k *known) has(key string) bool {
	if _, seen := k.rows[key]; !seen {
		b, err := k.t.Get(key)
		k.rows[key] = b != nil
		k.err = errors.Join(k.err, err)
	}
	return k.rows[key]
}

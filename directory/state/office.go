package state

import (
	"cmp"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
)

// Chart is all offices and levels, those that are no more too. It is how the province is organised, on every day.
type Chart struct {
	Offices map[directory.OfficeCode]directory.Office
	Levels  map[directory.LevelID]directory.Level
}

// ChartOf reads the chart.
func ChartOf(r Reader) (Chart, error) {
	c := Chart{map[directory.OfficeCode]directory.Office{}, map[directory.LevelID]directory.Level{}}
	offices, errO := list[directory.Office](r, "office/")
	levels, errL := list[directory.Level](r, "level/")
	for _, o := range offices {
		c.Offices[o.Code] = o
	}
	for _, l := range levels {
		c.Levels[l.ID] = l
	}
	return c, errors.Join(errO, errL)
}

// WithoutContact is [directory.WithoutContact] for all offices.
func WithoutContact(r Reader, on directory.Date) ([]directory.OfficeCode, error) {
	offices, err := list[directory.Office](r, "office/")
	return directory.WithoutContact(on, offices...), err
}

// Find returns an office by its code.
func (c Chart) Find(code directory.OfficeCode) (directory.Office, bool) {
	o, ok := c.Offices[code]
	return o, ok
}

// Open returns the offices of a date, in the order of their codes.
func (c Chart) Open(on directory.Date) (out []directory.Office) {
	for _, o := range c.Offices {
		if o.Valid.Contains(on) {
			out = append(out, o)
		}
	}
	slices.SortFunc(out, func(a, b directory.Office) int { return cmp.Compare(a.Code, b.Code) })
	return out
}

// changeOffices answers with how many rows have changed.
func (t publicTable) changeOffices(c *command.ChangeOffices) (any, error) {
	g, err := t.genesis()
	if err != nil {
		return nil, err
	}
	before, err := ChartOf(t)
	if err != nil {
		return nil, err
	}
	after, err := before.after(c, g, t.at, t.level)
	if err = cmp.Or(checkUnplanned(t, c), err); err != nil {
		return nil, err
	}
	rows := after.rows()
	if err := fits(t, roomForTables, rows...); err != nil {
		return nil, err
	}
	return t.writePublic(rows, nil)
}

// setContact is for an office that has a node, and so a row.
func (t publicTable) setContact(c *command.SetContact) (any, error) {
	key := "office/" + string(c.Office)
	o, _, err := get[directory.Office](t, key)
	if err != nil {
		return nil, err
	}
	return t.writePublic([]row{{key, o.With(c.Contact)}}, nil)
}

// rows are the rows of the chart; those that are as they were are not written.
func (c Chart) rows() (out []row) {
	for _, l := range c.Levels {
		out = append(out, row{"level/" + string(l.ID), l})
	}
	for _, o := range c.Offices {
		out = append(out, row{"office/" + string(o.Code), o})
	}
	slices.SortFunc(out, func(a, b row) int { return cmp.Compare(a.key, b.key) })
	return out
}

// after is the chart with a decision carried out, entered at a time in Unix milliseconds. The error is a verdict
// that says why it may not be.
func (c Chart) after(cmd *command.ChangeOffices, g directory.Genesis, at int64, level uint32) (Chart, error) {
	e := &editor{on: cmd.On, decision: cmd.Decision, made: at / 1000, today: today(at), genesis: g, chart: c.clone()}
	e.revising = cmd.Revision() != "" && (level >= command.LevelRevise || cmd.NeedsRevising())
	if e.revising {
		if err := (revision{e, cmd.Revision(), cmd.To}).carryOut(cmd); err != nil {
			return c, err
		}
	}
	for _, o := range cmd.Offices {
		if err := e.office(o); err != nil {
			return c, err
		}
	}
	for _, l := range cmd.Levels {
		if err := e.level(l); err != nil {
			return c, err
		}
	}
	for _, o := range cmd.Offices {
		if err := e.successors(o); err != nil {
			return c, err
		}
	}
	if e.revising {
		if err := lostSuccessor(c, e.chart); err != nil {
			return c, err
		}
	}
	return e.chart, newFaults(c, e.chart, firstDay(cmd, e.today))
}

func (c Chart) clone() Chart {
	out := Chart{map[directory.OfficeCode]directory.Office{}, map[directory.LevelID]directory.Level{}}
	for k, o := range c.Offices {
		o.Names, o.Parents = slices.Clone(o.Names), slices.Clone(o.Parents)
		o.Successors, o.Acts = slices.Clone(o.Successors), slices.Clone(o.Acts)
		out.Offices[k] = o
	}
	for k, l := range c.Levels {
		l.Acts = slices.Clone(l.Acts)
		out.Levels[k] = l
	}
	return out
}

// OfficeOf returns an office, false if there is none of that code.
func OfficeOf(r Reader, code directory.OfficeCode) (directory.Office, bool, error) {
	return get[directory.Office](r, "office/"+string(code))
}

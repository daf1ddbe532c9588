package state

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// editor carries out the changes of one decision on a chart.
type editor struct {
	on       directory.Date
	decision string
	made     int64 // Unix seconds
	today    directory.Date
	genesis  directory.Genesis
	chart    Chart
	revising bool // a revision has carried out the changes that revise
}

// dated returns the editor of the same decision and chart for another day.
func (e *editor) dated(on directory.Date) *editor {
	other := *e
	other.on = on
	return &other
}

// noteWith adds an act that concerns another office to each of some offices.
func (e *editor) noteWith(codes []directory.OfficeCode, k directory.ActKind, other directory.OfficeCode) (err error) {
	for _, code := range codes {
		if o, ok := e.chart.Offices[code]; ok && err == nil {
			o.Acts, err = e.act(o.Acts, k, other)
			e.chart.Offices[code] = o
		}
	}
	return err
}

func today(at int64) directory.Date { return directory.DateOf(time.UnixMilli(at)) }

// act notes the decision, with the offices it concerns besides. A decision that does the same on the same day again
// adds to it.
func (e *editor) act(
	acts []directory.OfficeAct, k directory.ActKind, others ...directory.OfficeCode,
) ([]directory.OfficeAct, error) {
	if i := len(acts) - 1; i >= 0 && acts[i].Kind == k && acts[i].On == e.on && acts[i].Decision == e.decision {
		acts[i].Others = union(slices.Clone(acts[i].Others), others)
		return acts, nil
	}
	if len(acts) >= directory.MaxActs {
		return nil, verdict.TooManyActs.Refuse(directory.MaxActs)
	}
	return append(acts, directory.OfficeAct{Kind: k, On: e.on, Decision: e.decision, Made: e.made, Others: others}), nil
}

func union(a, b []directory.OfficeCode) []directory.OfficeCode {
	for _, c := range b {
		if !slices.Contains(a, c) {
			a = append(a, c)
		}
	}
	return a
}

func (e *editor) office(c command.OfficeChange) error {
	if e.revising && c.Kind.Revises() {
		return nil
	}
	o, known := e.chart.Offices[c.Office]
	if c.Kind == directory.ActOpen {
		return e.open(c, known && !o.Valid.Empty()) // the code of an office that was never open is free
	}
	if !known {
		return verdict.NoOffice.Refuse(c.Office)
	}
	var err error
	switch c.Kind {
	case directory.ActContact:
		o.Phone, o.Address = cmp.Or(c.Phone, o.Phone), cmp.Or(c.Address, o.Address)
		e.chart.Offices[o.Code] = o
		return nil
	case directory.ActRename:
		err = e.rename(&o, c)
	case directory.ActMove:
		err = e.move(&o, c.Parent)
	case directory.ActClose:
		err = e.close(&o, c.Others)
	case directory.ActCancel:
		err = e.cancel(&o)
	}
	if err != nil {
		return err
	}
	o.Acts, err = e.act(o.Acts, c.Kind, c.Others...)
	e.chart.Offices[o.Code] = o
	return err
}

func (e *editor) open(c command.OfficeChange, known bool) (err error) {
	switch {
	case known:
		return verdict.OfficeCodeTaken.Refuse(c.Office)
	case !e.genesis.Below(c.Office):
		return verdict.ForeignOffice.Refuse(c.Office, e.genesis.Prefix)
	}
	o := *c.Opened
	o.Names = []directory.Named{{Text: o.Names[0].Text, Valid: directory.Period{From: e.on}, Place: o.Names[0].Place}}
	o.Valid = directory.Period{From: e.on}
	o.Acts, err = e.act(e.chart.Offices[o.Code].Acts, directory.ActOpen)
	e.chart.Offices[o.Code] = o
	return err
}

// standing refuses an office that is not there on the day.
func (e *editor) standing(o *directory.Office) error {
	if !o.Valid.Contains(e.on) {
		return verdict.OfficeNotOpen.Refuse(o.Code, e.on)
	}
	return nil
}

// begins tells what to do with the last of an office's names or parents, which holds from a day on: begin another (0),
// write over one that begins the same day and has not come yet (1), or refuse.
func (e *editor) begins(o *directory.Office, what string, last directory.Period) (over bool, err error) {
	switch {
	case last.From > e.on:
		return false, verdict.LaterChange.Refuse(o.Code, what, last.From)
	case last.From == e.on && e.on <= e.today:
		return false, verdict.ChangeInForce.Refuse(o.Code, what, last.From)
	}
	return last.From == e.on, nil
}

func (e *editor) rename(o *directory.Office, c command.OfficeChange) error {
	if err := e.standing(o); err != nil {
		return err
	}
	last := &o.Names[len(o.Names)-1]
	over, err := e.begins(o, "name", last.Valid)
	if err != nil {
		return err
	}
	next := directory.Named{Text: c.Name, Place: c.Place, Valid: directory.Period{From: e.on}}
	if next.Place.VI == "" {
		next.Place = last.Place
	}
	if over {
		*last = next
		return nil
	}
	last.Valid.To = e.on.AddDays(-1)
	o.Names = append(o.Names, next)
	return nil
}

func (e *editor) move(o *directory.Office, parent directory.OfficeCode) error {
	if err := e.standing(o); err != nil {
		return err
	}
	if o.ParentOn(e.on) == parent {
		return verdict.SameParent.Refuse(o.Code, parent)
	}
	if len(o.Parents) == 0 {
		o.Parents = []directory.Under{{Parent: o.Parent}}
	}
	last := &o.Parents[len(o.Parents)-1]
	over, err := e.begins(o, "parent", last.Valid)
	if err != nil {
		return err
	}
	next := directory.Under{Parent: parent, Valid: directory.Period{From: e.on}}
	if over {
		*last = next
	} else {
		last.Valid.To = e.on.AddDays(-1)
		o.Parents = append(o.Parents, next)
	}
	o.Parent = parent
	return nil
}

// close ends an office with the day before. One that closes that day already gets more successors: several decisions
// may divide it.
func (e *editor) close(o *directory.Office, successors []directory.OfficeCode) error {
	last := e.on.AddDays(-1)
	switch {
	case o.Valid.To != "" && o.Valid.To != last:
		return verdict.ClosesOtherDay.Refuse(o.Code, o.Valid.To)
	case o.Valid.From > last:
		return verdict.OpensLater.Refuse(o.Code, o.Valid.From)
	}
	o.Valid.To = last
	o.Successors = union(o.Successors, successors)
	return nil
}

// successors notes with the successors what they take over, once all that opens is there.
func (e *editor) successors(c command.OfficeChange) error {
	if c.Kind != directory.ActClose {
		return nil
	}
	for _, code := range c.Others {
		o, ok := e.chart.Offices[code]
		if !ok || !o.Valid.Contains(e.on) {
			return verdict.SuccessorNotOpen.Refuse(code, c.Office, e.on)
		}
		var err error
		if o.Acts, err = e.act(o.Acts, directory.ActAbsorb, c.Office); err != nil {
			return err
		}
		e.chart.Offices[code] = o
	}
	return nil
}

// cancel takes back what was to come on the day, below command.LevelRevise. The decisions stay on record.
func (e *editor) cancel(o *directory.Office) error {
	before := e.on.AddDays(-1)
	names, parents := len(o.Names), len(o.Parents)
	switch {
	case e.on <= e.today:
		return verdict.DayHasCome.Refuse(e.on)
	case o.Valid.From == e.on:
		return verdict.OpeningStays.Refuse(o.Code)
	case names > 1 && o.Names[names-1].Valid.From == e.on:
		o.Names = o.Names[:names-1]
		o.Names[names-2].Valid.To = ""
	case parents > 1 && o.Parents[parents-1].Valid.From == e.on:
	case o.Valid.To == before:
	default:
		return verdict.NothingDecided.Refuse(o.Code, e.on)
	}
	if parents > 1 && o.Parents[parents-1].Valid.From == e.on {
		o.Parents = o.Parents[:parents-1]
		o.Parents[parents-2].Valid.To = ""
		o.Parent = o.Parents[parents-2].Parent
	}
	if o.Valid.To == before {
		o.Valid.To, o.Successors = "", nil
	}
	return nil
}

func (e *editor) level(c command.LevelChange) (err error) {
	l, known := e.chart.Levels[c.Level.ID]
	last := e.on.AddDays(-1)
	switch {
	case c.Kind.Revises():
		return nil
	case c.Kind == directory.ActOpen && known && !l.Valid.Empty():
		return verdict.LevelExists.Refuse(l.ID)
	case c.Kind == directory.ActOpen:
		c.Level.Acts = l.Acts
		l = c.Level
		l.Valid = directory.Period{From: e.on}
	case !known:
		return verdict.NoLevel.Refuse(c.Level.ID)
	case l.Valid.To != "" && l.Valid.To != last || l.Valid.From > last:
		return verdict.LevelNotClosable.Refuse(l.ID, cmp.Or(l.Valid.From, "ever"), cmp.Or(l.Valid.To, "ever"), e.on)
	default:
		l.Valid.To = last
	}
	l.Acts, err = e.act(l.Acts, c.Kind)
	e.chart.Levels[l.ID] = l
	return err
}

package state

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/verdict"
)

// revisePlan cancels or postpones what a plan does to the chart.
func revisePlan(r revision, p reform.Plan) (err error) {
	for _, c := range p.Offices {
		if err == nil && len(r.decided(r.chart.Offices[c.Office])) > 0 {
			err = r.reviseOffice(c.Office)
		}
	}
	for _, l := range p.Levels {
		err = cmp.Or(err, r.reviseLevel(l.ID))
	}
	return err
}

// planEditor changes a chart by the difference between two plans, from the editor's day on. A publication begins with
// no plan. A mending begins with the one in force, and leaves past days their names and parents.
type planEditor struct {
	*editor
	old, next reform.Plan
	mends     bool
}

func (p planEditor) carryOut() error {
	var codes []directory.OfficeCode
	for _, c := range slices.Concat(p.next.Offices, p.old.Offices) {
		codes = union(codes, []directory.OfficeCode{c.Office})
	}
	// Each pass needs the one before for all offices: a successor opens before anybody closes in its favour.
	for _, pass := range []func(directory.OfficeCode) error{p.opening, p.staying, p.closing, p.naming, p.unopening} {
		for _, code := range codes {
			if err := pass(code); err != nil {
				return err
			}
		}
	}
	return p.levels()
}

// by returns the editor of one change. A mending is its own decision, and may write over what began today.
func (p planEditor) by(decision string) *editor {
	e := p.dated(p.on)
	if p.mends {
		e.today = p.today.AddDays(-1)
	} else {
		e.decision = decision
	}
	return e
}

func (p planEditor) opening(code directory.OfficeCode) error {
	old, c := p.old.Change(code), p.next.Change(code)
	switch o, known := p.chart.Offices[code]; {
	case c.Opens && !old.Opens:
		return p.by(c.Decision).office(command.Opening(c))
	case !known:
		return verdict.NoOffice.Refuse(code)
	case c.Opens && (c.Level != old.Level || c.Unit != old.Unit):
		return verdict.ReformOpened.Refuse(code)
	case c.Closes && !old.Closes && o.Valid.To != "":
		return verdict.ReformOverlaps.Refuse(code)
	}
	return nil
}

// staying opens an office again that was closed by mistake.
func (p planEditor) staying(code directory.OfficeCode) error {
	if p.old.Change(code).Closes && !p.next.Change(code).Closes {
		return p.correction(p.chart.Offices[code].Valid.To.AddDays(1)).reviseOffice(code)
	}
	return nil
}

func (p planEditor) correction(on directory.Date) revision {
	return revision{p.dated(on), directory.ActCorrect, ""}
}

// closing closes an office, or gives a closed one other successors. That one keeps its last day.
func (p planEditor) closing(code directory.OfficeCode) error {
	o, c := p.chart.Offices[code], p.next.Change(code)
	change := command.OfficeChange{Kind: directory.ActClose, Office: code, Others: p.next.Successors(o)}
	e, on := p.by(c.Decision), p.on
	switch closed := p.old.Change(code).Closes; {
	case !c.Closes || closed && slices.Equal(p.old.Successors(o), change.Others):
		return nil
	case closed:
		on = o.Valid.To.AddDays(1)
		if err := p.correction(on).reviseOffice(code); err != nil {
			return err
		}
	}
	for _, heir := range change.Others {
		if next := p.next.Change(heir); next.Closes || p.old.Change(heir).Opens && !next.Opens {
			return verdict.SuccessorNotOpen.Refuse(heir, code, p.on)
		}
	}
	return cmp.Or(e.dated(on).office(change), e.successors(change))
}

// naming gives an office the name and the parent of the next plan; where that has none, those of the eve.
func (p planEditor) naming(code directory.OfficeCode) (err error) {
	o, old, c := p.chart.Offices[code], p.old.Change(code), p.next.Change(code)
	if c.Closes || old.Opens != c.Opens {
		return nil
	}
	e, eve := p.by(c.Decision), p.next.On.AddDays(-1)
	name, place := cmp.Or(c.Name, o.NameOn(eve)), cmp.Or(c.Place, o.PlaceOn(eve))
	if (c.Name != old.Name || c.Place != old.Place) && (name != o.NameOn(p.on) || place != o.PlaceOn(p.on)) {
		err = e.office(command.OfficeChange{Kind: directory.ActRename, Office: code, Name: name, Place: place})
	}
	if parent := cmp.Or(c.Parent, o.ParentOn(eve)); err == nil && c.Parent != old.Parent && parent != o.ParentOn(p.on) {
		err = e.office(command.OfficeChange{Kind: directory.ActMove, Office: code, Parent: parent})
	}
	return err
}

// unopening closes an office that was opened by mistake.
func (p planEditor) unopening(code directory.OfficeCode) error {
	if !p.old.Change(code).Opens || p.next.Change(code).Opens {
		return nil
	}
	r := p.correction(p.chart.Offices[code].Valid.From)
	if err := r.reviseOffice(code); err != nil {
		return err
	}
	return r.closeMistaken(p.chart.Offices[code])
}

func (p planEditor) levels() (err error) {
	for _, old := range p.old.Levels {
		switch valid, next := p.chart.Levels[old.ID].Valid, p.next.Level(old.ID); {
		case next.ID != "" && next.Closes == old.Closes:
		case old.Closes:
			err = cmp.Or(err, p.correction(valid.To.AddDays(1)).reviseLevel(old.ID))
		default:
			err = cmp.Or(err, p.correction(valid.From).reviseLevel(old.ID))
		}
	}
	for _, l := range p.next.Levels {
		if old := p.old.Level(l.ID); old.ID == "" || old.Closes != l.Closes {
			err = cmp.Or(err, p.by(l.Decision).level(command.LevelChangeOf(l)))
		} else if opened := p.chart.Levels[l.ID]; !l.Closes {
			opened.Name, opened.Rank = l.Name, l.Rank
			p.chart.Levels[l.ID] = opened
		}
	}
	return err
}

package command

import (
	"cmp"
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/directory/reform"
)

// The kinds of reforms.
const (
	KindReform       Kind = 213
	KindFollowReform Kind = 214
)

// maxPlans bounds the days of one workbook.
const maxPlans = 12

// Reform publishes or revises plans: all of them, or none.
type Reform struct {
	Act      reform.Act `cbor:"1,keyasint" json:"act"`
	Decision string     `cbor:"2,keyasint" json:"decision"`
	// Plans are in the order of their days. To postpone, cancel or undo, give one with its day alone.
	Plans []reform.Plan `cbor:"3,keyasint" json:"plans"`
	// To is the day to which the plan is postponed.
	To directory.Date `cbor:"4,keyasint,omitempty" json:"to,omitempty"`
}

// FollowReform does the next piece of what follows from the plans: it gives some staff their roles, and on the day it
// changes addresses. The leader proposes it until nothing is left, because thousands of accounts fit no single entry.
type FollowReform struct{}

// Kind returns KindReform.
func (*Reform) Kind() Kind { return KindReform }

// Kind returns KindFollowReform.
func (*FollowReform) Kind() Kind { return KindFollowReform }

// Validate has nothing to check.
func (*FollowReform) Validate() error { return nil }

// Validate checks each plan by itself.
func (c *Reform) Validate() error {
	switch {
	case c.Decision == "" || len(c.Decision) > MaxDecision:
		return fmt.Errorf("reform: no decision, or one of over %d bytes", MaxDecision)
	case len(c.Plans) == 0 || len(c.Plans) > maxPlans:
		return fmt.Errorf("reform: %d days, want 1 to %d", len(c.Plans), maxPlans)
	case (c.Act == reform.Postpone) != (c.To != "") || c.To == c.Plans[0].On:
		return errors.New("reform: name a second, different day to postpone it, and only then")
	case c.Act == reform.Postpone || c.Act == reform.Cancel || c.Act == reform.Undo:
		if p := c.Plans[0]; len(c.Plans)+len(p.Offices)+len(p.Levels)+len(p.Shares)+len(p.Postings) > 1 {
			return fmt.Errorf("reform: to %s a plan, name its day and nothing else", c.Act)
		}
		return cmp.Or(c.Plans[0].On.Validate(), directory.Period{From: c.To}.Validate())
	case c.Act != reform.Publish && c.Act != reform.Mend:
		return fmt.Errorf("reform: unknown act %.40q", c.Act)
	}
	for i, p := range c.Plans {
		if i > 0 && p.On <= c.Plans[i-1].On {
			return errors.New("reform: want one plan a day, in the order of the days")
		}
		if err := validatePlan(p); err != nil {
			return fmt.Errorf("reform of %.10s: %w", p.On, err)
		}
	}
	return nil
}

// validatePlan holds each change to the rules of a single decision.
func validatePlan(p reform.Plan) error {
	err := p.Validate()
	for _, c := range p.Offices {
		one := ChangeOffices{On: p.On, Decision: c.Decision, Offices: []OfficeChange{
			{Kind: directory.ActClose, Office: c.Office, Others: c.To},
			{Kind: directory.ActMove, Office: c.Office, Parent: c.Parent},
		}}
		if c.Opens {
			one.Offices = append(one.Offices, Opening(c))
		}
		if cmp.Or(c.Name, c.Place) != (directory.Text{}) {
			one.Offices = append(one.Offices,
				OfficeChange{Kind: directory.ActRename, Office: c.Office, Name: c.Name, Place: c.Place})
		}
		if k := c.Contact; k != (reform.Contact{}) {
			one.Offices = append(one.Offices,
				OfficeChange{Kind: directory.ActContact, Office: c.Office, Phone: k.Phone, Address: k.Address})
		}
		err = cmp.Or(err, one.Validate())
	}
	for _, l := range p.Levels {
		one := ChangeOffices{On: p.On, Decision: l.Decision, Levels: []LevelChange{LevelChangeOf(l)}}
		err = cmp.Or(err, one.Validate())
	}
	return err
}

// Opening is the single change that opens an office of a plan.
func Opening(c reform.Change) OfficeChange {
	return OfficeChange{Kind: directory.ActOpen, Office: c.Office, Opened: &directory.Office{
		Code: c.Office, Unit: c.Unit, Level: c.Level, Parent: c.Parent, Names: []directory.Named{{Text: c.Name}},
		Place: c.Place, Address: c.Contact.Address, Phone: c.Contact.Phone,
	}}
}

// LevelChangeOf is the single change that opens or closes a level of a plan.
func LevelChangeOf(l reform.LevelChange) LevelChange {
	if l.Closes {
		return LevelChange{Kind: directory.ActClose, Level: directory.Level{ID: l.ID}}
	}
	return LevelChange{Kind: directory.ActOpen, Level: directory.Level{ID: l.ID, Name: l.Name, Rank: l.Rank}}
}

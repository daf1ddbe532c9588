package reform

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
)

// Plan is what happens on one day. It is stored: keys are append only.
type Plan struct {
	On       directory.Date `cbor:"1,keyasint" json:"on"`
	Offices  []Change       `cbor:"2,keyasint,omitempty" json:"offices,omitempty"`
	Levels   []LevelChange  `cbor:"3,keyasint,omitempty" json:"levels,omitempty"`
	Shares   []Share        `cbor:"4,keyasint,omitempty" json:"shares,omitempty"`
	Postings []Posting      `cbor:"5,keyasint,omitempty" json:"postings,omitempty"`
}

// Change is all that a plan does to one office. What is empty stays as it is.
type Change struct {
	Office   directory.OfficeCode `cbor:"1,keyasint" json:"office"`
	Decision string               `cbor:"2,keyasint" json:"decision"`
	Opens    bool                 `cbor:"3,keyasint,omitempty" json:"opens,omitempty"`
	Closes   bool                 `cbor:"4,keyasint,omitempty" json:"closes,omitempty"`
	// To are the successors. The first gets what no rule gives to another. If the office stays, they get parts of its
	// area and none of its dossiers.
	To      []directory.OfficeCode `cbor:"5,keyasint,omitempty" json:"to,omitempty"`
	Name    directory.Text         `cbor:"6,keyasint,omitzero" json:"name,omitzero"`
	Place   directory.Text         `cbor:"7,keyasint,omitzero" json:"place,omitzero"`
	Parent  directory.OfficeCode   `cbor:"8,keyasint,omitempty" json:"parent,omitempty"`
	Contact Contact                `cbor:"9,keyasint,omitzero" json:"contact,omitzero"`
	// Level and Unit are those of an office that opens.
	Level directory.LevelID `cbor:"10,keyasint,omitempty" json:"level,omitempty"`
	Unit  string            `cbor:"11,keyasint,omitempty" json:"unit,omitempty"`
}

// Contact is how an office is reached.
type Contact struct {
	Address directory.Text `cbor:"1,keyasint,omitzero" json:"address,omitzero"`
	Phone   string         `cbor:"2,keyasint,omitempty" json:"phone,omitempty"`
}

// LevelChange closes a level, or opens it with a name and a rank.
type LevelChange struct {
	ID       directory.LevelID `cbor:"1,keyasint" json:"id"`
	Decision string            `cbor:"2,keyasint" json:"decision"`
	Closes   bool              `cbor:"3,keyasint,omitempty" json:"closes,omitempty"`
	// To is the level that takes over its procedures; "" for none.
	To   directory.LevelID `cbor:"4,keyasint,omitempty" json:"to,omitempty"`
	Name directory.Text    `cbor:"5,keyasint,omitzero" json:"name,omitzero"`
	Rank uint8             `cbor:"6,keyasint,omitempty" json:"rank,omitempty"`
}

// Share gives a successor some of the work of one office that closes, or of all that close on a level. All conditions
// that it names must hold.
type Share struct {
	Office    directory.OfficeCode `cbor:"1,keyasint,omitempty" json:"office,omitempty"`
	Level     directory.LevelID    `cbor:"2,keyasint,omitempty" json:"level,omitempty"`
	To        directory.OfficeCode `cbor:"3,keyasint" json:"to"`
	Procedure string               `cbor:"4,keyasint,omitempty" json:"procedure,omitempty"`
	Field     string               `cbor:"5,keyasint,omitempty" json:"field,omitempty"`
	Area      string               `cbor:"6,keyasint,omitempty" json:"area,omitempty"` // in the applicant's address
}

// Posting sends a member of staff of an office that closes to another office than its first successor.
type Posting struct {
	Login string               `cbor:"1,keyasint" json:"login"`
	To    directory.OfficeCode `cbor:"2,keyasint,omitempty" json:"to,omitempty"` // "" for somebody who leaves
	// Roles are those that follow; none for all. A plan gives nobody a role that they did not have.
	Roles []directory.Role `cbor:"3,keyasint,omitempty" json:"roles,omitempty"`
	// Account is filled in by the directory, because a login may change.
	Account directory.AccountID `cbor:"4,keyasint,omitempty" json:"-"`
}

// Act is what is done with a plan. Append only.
type Act string

// The acts.
const (
	Publish  Act = "publish"  // before its day; in place of the plan that the day had
	Postpone Act = "postpone" // before its day
	Cancel   Act = "cancel"   // before its day
	Mend     Act = "mend"     // from its day on: the plan as it should have been holds from today
	Undo     Act = "undo"     // from its day on: a mending that leaves nothing of it
)

// Record is a plan as the directory keeps it.
type Record struct {
	Plan  Plan   `cbor:"1,keyasint" json:"plan"`
	Steps []Step `cbor:"2,keyasint" json:"steps"` // oldest first
	// Replaced are the contacts that the day has written over. Contacts have no dates, so the day itself changes them.
	Replaced map[directory.OfficeCode]Contact `cbor:"3,keyasint,omitempty" json:"-"`
}

// Step is a decision about a plan.
type Step struct {
	Act      Act            `cbor:"1,keyasint" json:"act"`
	Decision string         `cbor:"2,keyasint" json:"decision"`
	At       int64          `cbor:"3,keyasint" json:"at"` // Unix milliseconds
	On       directory.Date `cbor:"4,keyasint" json:"on"` // the day of the plan after this step
}

// Stands tells whether the plan is published and not taken back.
func (r Record) Stands() bool {
	last := len(r.Steps) - 1
	return last >= 0 && r.Steps[last].Act != Cancel && r.Steps[last].Act != Undo
}

// Change returns what the plan does to an office; zero for nothing.
func (p Plan) Change(code directory.OfficeCode) Change {
	for i := range p.Offices {
		if p.Offices[i].Office == code {
			return p.Offices[i]
		}
	}
	return Change{}
}

// Level returns what the plan does to a level; zero for nothing.
func (p Plan) Level(id directory.LevelID) LevelChange {
	if i := slices.IndexFunc(p.Levels, func(l LevelChange) bool { return l.ID == id }); i >= 0 {
		return p.Levels[i]
	}
	return LevelChange{}
}

// SharesOf returns the shares of an office in the order in which they are tried: its own, then those of its level.
func (p Plan) SharesOf(o directory.Office) []Share { return sharesOf(p.Shares, o) }

func sharesOf(all []Share, o directory.Office) []Share {
	var own, ofLevel []Share
	for _, s := range all {
		if s.Office != "" && s.Office == o.Code {
			own = append(own, s)
		} else if s.Level != "" && s.Level == o.Level {
			ofLevel = append(ofLevel, s)
		}
	}
	return append(own, ofLevel...)
}

// Successors returns all who take over from an office: those that its change names, then those that have a share.
func (p Plan) Successors(o directory.Office) []directory.OfficeCode {
	c := p.Change(o.Code)
	if !c.Closes {
		return nil
	}
	out := slices.Clone(c.To)
	for _, s := range p.SharesOf(o) {
		if !slices.Contains(out, s.To) {
			out = append(out, s.To)
		}
	}
	return out
}

// Decrees returns the decisions that some plans follow, each once.
func Decrees(plans ...Plan) (out []string) {
	for _, p := range plans {
		for _, c := range p.Offices {
			out = append(out, c.Decision)
		}
		for _, l := range p.Levels {
			out = append(out, l.Decision)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// Bounds of a plan.
const (
	MaxOffices = 1500
	MaxShares  = 1000
	maxArea    = 200 // bytes
)

// Validate checks that the parts of the plan fit each other. Package command checks their names and codes.
func (p Plan) Validate() error {
	if len(p.Offices)+len(p.Levels) == 0 || len(p.Offices) > MaxOffices || len(p.Shares) > MaxShares {
		return fmt.Errorf("want changes of 1 to %d offices, and at most %d shares", MaxOffices, MaxShares)
	}
	err, seen := p.On.Validate(), map[string]bool{}
	once := func(name string) {
		if seen[name] {
			err = cmp.Or(err, fmt.Errorf("%.80s is named twice", name))
		}
		seen[name] = true
	}
	for _, c := range p.Offices {
		once("office " + string(c.Office))
		if c.Closes && (c.Opens || c.Name.VI != "" || c.Parent != "" || c.Contact != Contact{}) {
			return fmt.Errorf("office %.40s closes, so nothing else can happen to it that day", c.Office)
		}
	}
	for _, l := range p.Levels {
		once("level " + string(l.ID))
	}
	for _, x := range p.Postings {
		once("account " + x.Login)
	}
	for _, s := range p.Shares {
		err = cmp.Or(err, s.To.Validate(), p.validateShare(s))
	}
	return err
}

func (p Plan) validateShare(s Share) error {
	switch {
	case (s.Office == "") == (s.Level == "") || !p.Change(s.Office).Closes && !p.Level(s.Level).Closes:
		return fmt.Errorf("the share of %s: name one office or one level that closes on that day", s.To)
	case s.Procedure+s.Field+s.Area == "" || len(s.Area) > maxArea:
		return errors.New("a share names a procedure, a field or a short area")
	}
	return nil
}

package reform

import (
	"slices"

	"motcua/directory"
	"motcua/directory/health"
)

// GraceDays is for how long the machine of a closed office keeps its key at least. Meanwhile it closes its cash
// books, passes on late parcels, and can be opened again by a mending.
const GraceDays = 30

// Stage is how far an office that closes has come. Append only.
type Stage string

// The stages.
const (
	Unenrolled Stage = "no_node"
	Behind     Stage = "behind"  // before the day: its node lacks the newest edition, or has not said
	Ready      Stage = "ready"   // before the day
	Unheard    Stage = "unheard" // its node has told nothing since the day
	Handing    Stage = "handing"
	Finished   Stage = "finished" // it holds nothing more, and its outbox is empty
	Retired    Stage = "retired"  // its key is revoked
)

// Progress is that of one office that closes.
type Progress struct {
	Office directory.OfficeCode `json:"office"`
	Name   directory.Text       `json:"name"`
	Stage  Stage                `json:"stage"`
	Left   int                  `json:"left"` // chains that no successor has acknowledged
	// Retires tells that its key can be revoked today.
	Retires bool `json:"retires,omitempty"`
}

// Status is a plan, and how far it has come.
type Status struct {
	Record
	Offices []Progress `json:"offices"`
	// Unposted counts the offices whose staff are still being given their roles.
	Unposted int `json:"unposted"`
	// Awaited are the offices that may still hold a parcel for a closed one. No key is revoked while there are any.
	Awaited []directory.OfficeCode `json:"awaited"`
}

// Survey is what one server of the directory knows of the nodes.
type Survey struct {
	Map
	Edition uint64 // the newest
	Nodes   map[directory.OfficeCode]directory.Node
	Seen    map[directory.OfficeCode]health.Sighting
}

// Status tells how far a plan has come.
func (s Survey) Status(r Record) Status {
	out := Status{Record: r}
	if !r.Stands() {
		return out
	}
	for code, n := range s.Nodes {
		if n.Revoked == 0 && r.Plan.On <= s.On && !sentAllBefore(s.Seen[code], r.Plan.On) {
			out.Awaited = append(out.Awaited, code)
		}
	}
	slices.Sort(out.Awaited)
	for _, c := range r.Plan.Offices {
		if o, _ := s.Find(c.Office); c.Closes {
			p := Progress{Office: o.Code, Name: o.NameOn(o.Valid.To)}
			p.Stage, p.Left = s.stage(o)
			p.Retires = p.Stage == Finished && len(out.Awaited) == 0 && s.On > o.Valid.To.AddDays(GraceDays)
			out.Offices = append(out.Offices, p)
		}
	}
	return out
}

// sentAllBefore tells whether a node was heard on a day or later, and had no parcel that had waited for a whole day.
func sentAllBefore(s health.Sighting, day directory.Date) bool {
	const wholeDay = 24 * 60 * 60
	return s.Pulse != nil && directory.DateOf(s.Told) >= day && s.Pulse.OldestUnsent < wholeDay
}

func (s Survey) stage(o directory.Office) (_ Stage, left int) {
	n, enrolled := s.Nodes[o.Code]
	switch seen := s.Seen[o.Code]; {
	case !enrolled:
		return Unenrolled, 0
	case n.Revoked != 0:
		return Retired, 0
	case s.On <= o.Valid.To && (seen.Edition < s.Edition || seen.Pulse == nil):
		return Behind, 0
	case s.On <= o.Valid.To:
		return Ready, 0
	case seen.Pulse == nil || seen.Pulse.Unhanded == nil || directory.DateOf(seen.Told) <= o.Valid.To:
		return Unheard, 0
	case *seen.Pulse.Unhanded+seen.Pulse.Unsent > 0:
		return Handing, *seen.Pulse.Unhanded
	}
	return Finished, 0
}

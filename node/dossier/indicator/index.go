package indicator

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"motcua/directory"
)

// Index is an index of service quality.
type Index struct {
	Name        directory.Text `json:"name"`
	Unconfirmed directory.Text `json:"unconfirmed,omitzero"`
	Groups      []Group        `json:"groups"`
}

// Group is a heading of an index.
type Group struct {
	Name  directory.Text `json:"name"`
	Parts []Part         `json:"parts"`
}

// Part gives points for a share: Count of Of. Both name a Cell or a further number, and both are empty where an office
// cannot know the share.
type Part struct {
	Name   directory.Text `json:"name"`
	Points float64        `json:"points"`
	Count  string         `json:"count,omitempty"`
	Of     string         `json:"of,omitempty"`
	FullAt float64        `json:"full_at,omitempty"` // the percentage that gives all points; 0 stands for 100
	// Offered names a service that gives all points by being there, in the place of a share. It is a member of its own
	// because nodes of a release pass over that, but put an annex with an unknown number aside.
	Offered string `json:"offered,omitempty"`
}

// The numbers of a period that are no cells.
const (
	FeeProcedures    = "fee-procedures"    // procedures in which something was to pay
	OnlineProcedures = "online-procedures" // … and something was paid online
	Feedback         = "feedback"          // complaints and feedback received, that are settled or overdue
	FeedbackInTime   = "feedback-in-time"  // … and settled in time
	FeedbackGood     = "feedback-good"     // … and neither disliked nor appealed
	Content          = "content"           // dossiers received, less those late, rated badly or complained of
	ToSync           = "to-sync"           // dossiers begun; missing where the bridge cannot be asked
	Synced           = "synced"            // … that the National Portal shows as the office has them
)

// ElectronicCopies is 1 where the office has signed a certified electronic copy in the period, and else 0. It is
// missing where the office keeps no book of copies.
const ElectronicCopies = "electronic-copies"

func isNumber(name string) bool {
	_, cell := ParseCell(name)
	others := []string{FeeProcedures, OnlineProcedures, Feedback, FeedbackInTime, FeedbackGood, Content, ToSync, Synced}
	return cell || slices.Contains(others, name)
}

func (x Index) validate() error {
	if x.Name.VI == "" || len(x.Groups) == 0 {
		return errors.New("index: give a name and groups")
	}
	for i, g := range x.Groups {
		for j, p := range g.Parts {
			at := fmt.Sprintf("index.groups[%d].parts[%d]", i, j)
			if p.Name.VI == "" || p.Points <= 0 || p.Points > 1000 || p.FullAt < 0 || p.FullAt > 100 {
				return fmt.Errorf("%s: give a name, points up to 1000, and full_at up to 100", at)
			}
			if p.Offered != "" && (p.Offered != ElectronicCopies || p.Count+p.Of != "") {
				return fmt.Errorf("%s: offered is %q, and stands without count and of", at, ElectronicCopies)
			}
			if p.Count+p.Of != "" && !(isNumber(p.Count) && isNumber(p.Of)) {
				return fmt.Errorf("%s: %q of %q is not counted; manual/office/oversight.md lists the numbers", at, p.Count, p.Of)
			}
		}
	}
	return nil
}

// Numbers are those of a period by their names.
type Numbers map[string]int

// Numbers names the cells of a count.
func (n Count) Numbers() Numbers {
	out := Numbers{}
	for c, name := range names {
		out[name] = n[c]
	}
	return out
}

// Score is in hundredths of a point: Got of the Known that could be counted, of All that there are.
type Score struct{ Got, Known, All int }

func (s Score) plus(o Score) Score { return Score{s.Got + o.Got, s.Known + o.Known, s.All + o.All} }

// Score is share × points ÷ threshold, and no more than the points. A share of nothing is not known.
func (p Part) Score(n Numbers) Score {
	all := int(math.Round(p.Points * 100))
	if offered, known := n[p.Offered]; known {
		return Score{Got: min(1, offered) * all, Known: all, All: all}
	}
	if n[p.Of] == 0 {
		return Score{All: all}
	}
	share := 100 * float64(n[p.Count]) / float64(n[p.Of]) / cmp.Or(p.FullAt, 100)
	return Score{Got: int(math.Round(min(1, share) * float64(all))), Known: all, All: all}
}

// Score is the sum of its parts.
func (g Group) Score(n Numbers) (s Score) {
	for _, p := range g.Parts {
		s = s.plus(p.Score(n))
	}
	return s
}

// Score is the sum of its groups.
func (x Index) Score(n Numbers) (s Score) {
	for _, g := range x.Groups {
		s = s.plus(g.Score(n))
	}
	return s
}

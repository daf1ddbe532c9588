package probe

import (
	"fmt"
	"strings"
	"time"
)

// Report is what an office has found of its outside systems.
type Report struct {
	Version string    `json:"version"` // of the program that has tried them
	Office  string    `json:"office"`
	At      time.Time `json:"at"`
	Systems []Result  `json:"systems"`
}

// Result is what was found of one system.
type Result struct {
	System     string    `json:"system"`
	Configured bool      `json:"configured"`
	Command    string    `json:"command,omitempty"` // that configures it
	Verdict    Verdict   `json:"verdict,omitempty"` // the worst of its findings
	Findings   []Finding `json:"findings,omitempty"`
}

// Differing returns the names of the systems that answer otherwise than expected.
func (r Report) Differing() []string { return r.named(Differs) }

// Silent returns the names of the other systems that could not be reached.
func (r Report) Silent() []string { return r.named(Silent) }

func (r Report) named(v Verdict) (names []string) {
	for _, s := range r.Systems {
		if s.Verdict == v {
			names = append(names, s.System)
		}
	}
	return names
}

// String writes the report for people.
func (r Report) String() string {
	var b, unset strings.Builder
	fmt.Fprintf(&b, "Outside systems of office %s, %s\n%s\n", r.Office, r.At.Format("02/01/2006 15:04 -07:00"), r.Version)
	for _, s := range r.Systems {
		if !s.Configured {
			fmt.Fprintf(&unset, "  %-34s %s\n", s.System, s.Command)
			continue
		}
		fmt.Fprintf(&b, "\n%s\n", s.System)
		for _, f := range s.Findings {
			fmt.Fprintf(&b, "  %-8s %s\n", f.Verdict, strings.TrimSuffix(f.Check+": "+f.Says, ": "))
			if f.Remedy != "" {
				fmt.Fprintf(&b, "  %8s → %s\n", "", f.Remedy)
			}
		}
	}
	if unset.Len() > 0 {
		fmt.Fprintf(&b, "\nNot configured\n%s", &unset)
	}
	fmt.Fprintf(&b, "\nSystems that agree: %d. That differ: %d. Silent: %d. Untried: %d.\n",
		len(r.named(Agrees)), len(r.Differing()), len(r.Silent()), len(r.named(Untried)))
	return b.String()
}

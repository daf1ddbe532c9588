package directorycmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/release"
)

// rollout is how far an offer has come.
type rollout struct {
	Version   string       `json:"version"`
	Withdrawn bool         `json:"withdrawn"`
	Obstacle  string       `json:"obstacle,omitempty"`
	Offices   []officeTurn `json:"offices"`
}

type officeTurn struct {
	Office directory.OfficeCode `json:"office"`
	Name   string               `json:"name"`
	Turn   time.Time            `json:"turn,omitzero"`
	State  string               `json:"state"` // held, failed, taken, away, by hand or not taken
}

func releaseStatusCommand() *cli.Command {
	c := cli.New("release status", "", "tell which offices have taken the offered version",
		"motcua release status --data /var/lib/motcua/directory")
	e := releaseEditor(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		o, t, err := readOffer(ctx, e)
		if err != nil {
			return err
		}
		var p health.Province
		if err := e.Tool.Get(ctx, "/health", &p); err != nil {
			return err
		}
		seen := map[directory.OfficeCode]health.Sighting{}
		for _, office := range p.Offices {
			seen[office.Code] = office.Sighting
		}
		if *e.Json {
			return cli.PrintJSON(std.Out, rolloutOf(e, o, t.Offices, seen))
		}
		return printRollout(std.Out, rolloutOf(e, o, t.Offices, seen))
	}
	return c
}

// rolloutOf gives the timetable alone where seen is nil.
func rolloutOf(
	e *provincecmd.Editor, o release.Offer, offices []directory.Office, seen map[directory.OfficeCode]health.Sighting,
) rollout {
	r := rollout{Version: o.Version, Withdrawn: o.Withdrawn, Offices: []officeTurn{}}
	if o.Version == "" {
		return r
	}
	if seen != nil && !o.Withdrawn {
		r.Obstacle = o.Obstacle("", seen)
	}
	turns := o.Turns(offices)
	for _, office := range offices {
		row := officeTurn{office.Code, office.NameOn(o.From).VI, turns[office.Code], "not taken"}
		switch s := seen[office.Code]; {
		case !slices.Contains(e.Nodes, office.Code):
			continue
		case row.Turn.IsZero():
			row.State = "held"
		case seen == nil:
		case s.Pulse != nil && s.Pulse.FailedOffer == o.ID():
			row.State = "failed"
		case s.Pulse != nil && !release.Later(o.Version, s.Pulse.Release):
			row.State = "taken"
		case !s.Up:
			row.State = "away"
		case s.Pulse == nil: // release 0.1 takes no offer
			row.State = "by hand"
		}
		r.Offices = append(r.Offices, row)
	}
	slices.SortFunc(r.Offices, func(a, b officeTurn) int {
		return cmp.Or(a.Turn.Compare(b.Turn), cmp.Compare(a.Office, b.Office))
	})
	return r
}

func printRollout(w io.Writer, r rollout) error {
	switch {
	case r.Version == "":
		fmt.Fprintln(w, "No version is on offer.")
	case r.Withdrawn:
		fmt.Fprintf(w, "%s is withdrawn.\n", r.Version)
	case r.Obstacle != "":
		fmt.Fprintf(w, "%s; the others wait.\n", r.Obstacle)
	default:
		fmt.Fprintf(w, "The turns for %s:\n", r.Version)
	}
	t := cli.Columns(w)
	for _, o := range r.Offices {
		turn := "-"
		if !o.Turn.IsZero() {
			turn = cli.ShortTime(o.Turn)
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\n", turn, o.State, o.Office, o.Name)
	}
	return t.Flush()
}

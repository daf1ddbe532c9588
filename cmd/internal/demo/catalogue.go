package demo

import (
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/directory"
	"motcua/directory/server"
)

// A demo publishes its procedures after it has enrolled its offices. They are most of an edition, and an enrolment
// verifies and decodes its edition five times.

// withFewProcedures leaves only the procedures that have a step with a time in minutes. The directory accepts the
// first of these only while it has no nodes, or while all its nodes are connected.
func withFewProcedures(tables server.Publication) server.Publication {
	hasMinutes := func(s directory.Step) bool { return s.Minutes > 0 }
	canWait := func(p directory.Procedure) bool { return !slices.ContainsFunc(p.Route, hasMinutes) }
	tables.Procedures = slices.DeleteFunc(slices.Clone(tables.Procedures), canWait)
	return tables
}

// catalogue publishes all procedures, and waits for the edition that has them.
func (f *founder) catalogue(ctx context.Context) error {
	d := f.demo
	all := server.Publication{Procedures: d.Plan.State.Procedures()}
	if err := d.tellDirectory(ctx, "/publish", all, nil); err != nil {
		return fmt.Errorf("publish the procedures: %w", err)
	}

	tool, err := adminsocket.NewClient(d.folder(d.Plan.Servers[0].Name))
	if err != nil {
		return err
	}
	// This read is linearizable. After it, the server's status includes the publication.
	if err := Retry(ctx, func() error { return tool.Get(ctx, "/publications", nil) }); err != nil {
		return fmt.Errorf("publish the procedures: %w", err)
	}

	f.edition, err = d.awaitEdition(ctx, d.Plan.Servers[0].Name, 0)
	return err
}

// awaitCatalogue returns when every office holds the edition with all procedures.
func (f *founder) awaitCatalogue(ctx context.Context) error {
	return each(f.demo.officeNames(), func(office string) error {
		_, err := f.demo.awaitEdition(ctx, office, f.edition)
		return err
	})
}

// awaitEdition waits until a server or an office holds at least an edition, and has no newer one under way. It returns
// the number of the edition held.
func (d *Demo) awaitEdition(ctx context.Context, name string, least uint64) (uint64, error) {
	const pause = 100 * time.Millisecond

	tool, err := adminsocket.NewClient(d.folder(name))
	if err != nil {
		return 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()

	for {
		var status struct {
			Edition uint64
			Pending bool
		}
		if err := Retry(ctx, func() error { return tool.Get(ctx, "/status", &status) }); err != nil {
			return 0, fmt.Errorf("wait for the catalogue at %s: %w", name, err)
		}
		if status.Edition >= least && !status.Pending {
			return status.Edition, nil
		}
		time.Sleep(pause)
	}
}

package demo

import (
	"context"
	"time"

	"motcua/directory/server"
)

// Stage is what another kind of demo decides for itself. All fields are required.
type Stage struct {
	// Offices are the short names of those that run. Their portals are at "localhost".
	Offices []string
	// Now is the time of the province, and of the mocks around it.
	Now func() time.Time
	// Server and Office make the machines. They start nothing.
	Server func(s ServerPlan, dir, genesisFile string) Machine
	Office func(o OfficePlan, dir, scanFolder string) Machine
	// Accounts are made at the founding. Each signatory among them gets a key.
	Accounts func(context.Context, Plan) ([]server.AccountRequest, error)
	// Title is that of a signatory with a name, as results print it.
	Title func(name string) string
	// Founded is called once, when all machines run and before they are connected to the mock of the nation. If it
	// fails, the folder is emptied.
	Founded func(context.Context, *Demo) error
}

// Machine runs a directory server or a node. It serves the admin socket of its folder, and can be started again once
// it has ended.
type Machine interface {
	// Start returns when it answers. If it runs and does not answer in time, the error wraps process.ErrNotReady.
	Start(timeout time.Duration) error
	// Kill ends it without a word to its peers.
	Kill() error
	// Stop ends it in good order, and waits for that no longer than grace.
	Stop(grace time.Duration)
	Up() bool
}

// now is the time of the province.
func (d *Demo) now() time.Time {
	if d.stage != nil {
		return d.stage.Now()
	}
	return time.Now()
}

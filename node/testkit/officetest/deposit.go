package officetest

import (
	"context"
	"maps"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
	"motcua/node/backup/recovery"
	"motcua/node/store"
)

// Deposits are those of one office at the directory.
type Deposits struct{ Persons }

// Change implements tombstone.Servers.
func (d Deposits) Change(_ context.Context, c directory.DepositChange) error {
	cmd := command.ChangeDeposits{Office: d.From, Change: c}
	if err := cmd.Validate(); err != nil {
		return err
	}
	return d.with(func(s state.Store, _ int64) error { return state.ChangeDeposits(s, d.From, c) })
}

// List implements tombstone.Servers.
func (d Deposits) List(_ context.Context, q directory.DepositQuery) (p directory.DepositPage, err error) {
	err = d.with(func(s state.Store, _ int64) error {
		p, err = state.DepositsOf(s, d.From, q)
		return err
	})
	return p, err
}

// Backup copies the tables, and returns the function that restores them.
func (p *PersonTables) Backup() (restore func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	old := maps.Clone(p.rows)
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.rows = maps.Clone(old)
	}
}

// DiskImage is [Node.BackUp] for a node that knows of its loss afterwards. [Province.Report] brings its deposits back.
func (n *Node) DiskImage() (rollBack func()) {
	t := n.Province.T
	restore := n.BackUp()
	return func() {
		restore()
		Must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return recovery.MarkRestored(tx, n.Now()) }))
	}
}

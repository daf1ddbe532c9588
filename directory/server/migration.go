package server

import (
	"fmt"

	"motcua/directory/command"
	"motcua/directory/state"
)

// migrationSteps bring the tables of any release to what this one expects, in order. They go through the log, so all
// servers get the same bytes, and any server goes on where another stopped. Append only.
var migrationSteps = []struct {
	isDone  func(state.Reader) (bool, error)
	command func() command.Command
}{
	{state.Strict, func() command.Command { return &command.DemandVouchers{} }},
	{state.Indexed, func() command.Command { return &command.AccountRules{Index: command.MaxIndex} }},
	{state.ContactsIndexed, func() command.Command { return &command.IndexContacts{} }},
}

// nextMigrationStep returns nil after the last.
func nextMigrationStep(r state.Reader) (command.Command, error) {
	for i, step := range migrationSteps {
		done, err := step.isDone(r)
		if err != nil {
			return nil, fmt.Errorf("migration step %d: %w", i+1, err)
		}
		if !done {
			return step.command(), nil
		}
	}
	return nil, nil
}

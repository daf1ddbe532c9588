package state

import (
	"slices"

	"motcua/directory"
	"motcua/directory/command"
)

func (t reportTable) reportSought(c *command.ReportSought) error {
	return put(t, "sought/"+string(c.Office), c.Sought)
}

// Sought returns what was sought in vain at all offices together, in the month of a date and the one before.
func Sought(r Reader, on directory.Date) ([]directory.Sought, error) {
	offices, err := list[[]directory.Sought](r, "sought/")
	return directory.SumSought(slices.Concat(offices...), on), err
}

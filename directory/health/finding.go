package health

import "motcua/directory"

// Finding is a trouble of an office's server, as its pages show it. One whose grade is fine is an accepted risk.
type Finding struct {
	Grade Grade          `json:"grade"`
	Name  directory.Text `json:"name"`
	Words directory.Text `json:"words"`
	Do    directory.Text `json:"do"`
}

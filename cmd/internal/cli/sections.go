package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// Section is a heading in the help of a first word with many commands. It names them without that word.
type Section struct {
	Title  string
	Common []string
	Rare   []string // listed only with --all
}

// Sections are the headings under each first word that has some.
var Sections = map[string][]Section{"node": {
	{
		Title:  "Set up and run",
		Common: []string{"enrol", "serve"},
		Rare:   []string{"limits", "edition", "edition install"},
	},
	{
		Title:  "Check and repair",
		Common: []string{"status", "retry"},
		Rare:   []string{"audit", "check", "settle", "doctor"},
	},
	{
		Title:  "Connect other systems",
		Common: []string{"notices", "signing", "receipts", "bank", "connections"},
		Rare:   []string{"notices try", "notices templates", "signing uses", "identity", "bridge", "payment"},
	},
	{
		Title:  "Use the data",
		Common: []string{"program-key", "export"},
		Rare:   []string{"archive", "inventory"},
	},
	{
		Title:  "Update",
		Common: []string{"update"},
		Rare:   []string{"update now", "update back", "update from", "update trial"},
	},
	{
		Title:  "Recover and move",
		Common: []string{"standby", "take-over"},
		Rare:   []string{"move", "hand-over", "forget-backup", "read", "wipe", "restore"},
	},
}}

// printSections lists the commands of a first word under their headings, and the rare ones only if all is set.
func printSections(w io.Writer, word string, sections []Section, cs []*Command, all bool) {
	hidden := len(cs)
	for _, s := range sections {
		shown := slices.DeleteFunc(slices.Clone(cs), func(c *Command) bool {
			return !s.lists(strings.TrimPrefix(c.Name, word+" "), all)
		})
		hidden -= len(shown)
		fmt.Fprintf(w, "%s:\n", s.Title)
		printCommands(w, shown)
		fmt.Fprintln(w)
	}
	if hidden > 0 {
		fmt.Fprintf(w, "motcua %s --help --all also lists %d commands that are rarely needed.\n", word, hidden)
	}
	fmt.Fprintf(w, "motcua %s COMMAND --help explains one command, with an example.\n", word)
}

func (s Section) lists(name string, all bool) bool {
	return slices.Contains(s.Common, name) || all && slices.Contains(s.Rare, name)
}

package main

import (
	"bytes"
	"flag"
	"fmt"
	"strings"
	"testing"

	"motcua/crypto/golden"
)

const referenceIntro = `# Commands

Look up a command, its flags and an example. ` + "`motcua COMMAND --help`" + ` prints the same.

This page is made from the program's help. To change it, change the help and
[make the page again](../../../.github/CONTRIBUTING.md#the-manual).
`

func TestTheReferenceIsTheHelp(t *testing.T) {
	var groups []string
	sections := map[string]string{}
	for _, c := range commands() {
		group, _, _ := strings.Cut(c.Name, " ")
		if sections[group] == "" {
			groups = append(groups, group)
		}
		c.Flags.VisitAll(func(f *flag.Flag) {
			if strings.Contains(f.Usage, "; or $") {
				f.DefValue = "" // it comes from the environment of this run
			}
		})
		var help strings.Builder
		c.PrintHelp(&help)
		sections[group] += fmt.Sprintf("\n```text\n%s```\n", strings.ReplaceAll(help.String(), " \n", "\n"))
	}
	page := bytes.NewBufferString(referenceIntro + "\n")
	for _, group := range groups {
		fmt.Fprintf(page, "[%s](#%[1]s)\n", group)
	}
	for _, group := range groups {
		fmt.Fprintf(page, "\n## %s\n%s", group, sections[group])
	}
	golden.Generated(t, "../../deploy/manual/reference/commands.md", page.Bytes())
}

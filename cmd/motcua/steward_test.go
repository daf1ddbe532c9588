package main

import (
	"strings"
	"testing"

	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
)

func TestAProposedCalendarShowsItsHours(t *testing.T) {
	until := func(hour uint16) directory.Calendar {
		return directory.Calendar{Sessions: []directory.Session{{From: 7 * 60, To: hour * 60}}}
	}
	var b strings.Builder
	provincecmd.PrintCalendarChanges(&b, until(17), until(15))
	if b.String() != "- worked 07:00 to 17:00\n+ worked 07:00 to 15:00\n" {
		t.Error(b.String())
	}
}

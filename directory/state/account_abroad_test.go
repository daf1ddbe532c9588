package state_test

import (
	"strings"
	"testing"

	"motcua/directory/command"
)

func TestPassportsAndForeignNumbersWaitForTheirLevel(t *testing.T) {
	s := charted(t)
	s.enrol(commune, 100)
	id := s.join("maria", "")
	edits := []*command.EditAccount{
		{ID: id, Profile: command.Profile{Identity: new("DEU-C01X00T47")}},
		{ID: id, Profile: command.Profile{Phone: new("+4930901820")}},
	}
	for _, c := range edits {
		if err := s.apply(c).Err(); err == nil || !strings.HasSuffix(err.Error(), "number has the wrong form") {
			t.Errorf("an edit that release 0.1 refused is replayed: %v", err)
		}
	}
	s.fine(&command.SetLevel{Level: command.Level})
	for _, c := range edits {
		s.fine(c)
	}
}

package cluster

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/command"
)

// Apply takes form for granted, so the leader checks what another server sends.
func TestTheLeaderKeepsWhatIsMalformedOutOfTheLog(t *testing.T) {
	c := newCluster(Config{})
	c.roster.levelSeen.Store(command.Level)
	for number, want := range map[uint64]directory.Code{0: directory.Invalid, 1: ""} {
		body, _ := cbor.Marshal(&command.CutEdition{Number: number})
		if err := c.leadership.mayEnter(ask{Kind: command.KindCutEdition, Body: body}); directory.CodeOf(err) != want {
			t.Errorf("edition %d: %v, want %q", number, err, want)
		}
	}
}

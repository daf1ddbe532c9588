package command

import (
	"errors"

	"motcua/crypto/cbor"
	"motcua/directory"
)

// KindRecordTyped is the kind of [RecordTyped].
const KindRecordTyped Kind = 196

// The bounds of a [RecordTyped].
const (
	MaxTyped     = 100
	maxTypedLine = 2 << 10 // bytes
)

// RecordTyped adds to the journal what was typed on a server. A line is known by its time and its server, so a repeat
// changes nothing.
type RecordTyped struct {
	Lines []directory.Operation `cbor:"1,keyasint"`
}

// Kind returns KindRecordTyped.
func (*RecordTyped) Kind() Kind { return KindRecordTyped }

// Validate checks that each line names a time, a server and a command, and no steward.
func (c *RecordTyped) Validate() error {
	if len(c.Lines) == 0 || len(c.Lines) > MaxTyped {
		return errors.New("typed commands: none, or too many")
	}
	for _, o := range c.Lines {
		b, err := cbor.Marshal(o)
		if err != nil || len(b) > maxTypedLine || o.By.At <= 0 || !plain(o.By.Machine) || o.By.Account != "" ||
			o.Command == "" {
			return errors.New("typed commands: a line is malformed")
		}
	}
	return nil
}

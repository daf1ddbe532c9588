package command_test

import (
	"testing"

	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/command"
)

func TestTypedCommandsKeepTheirForm(t *testing.T) {
	c := &command.RecordTyped{Lines: []directory.Operation{{
		By: directory.Signoff{Name: "root", At: 1, Machine: "dir-1"}, Kind: uint16(command.KindRecordTyped),
		About: "H32.01", Command: "issue token", Login: "hoa", Unsure: true,
	}}}
	b, err := command.Body(c)
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "record-typed", b)
	if c.Lines[0].By.Account = "a"; c.Validate() == nil {
		t.Error("a typed command may stand in a steward's name")
	}
}

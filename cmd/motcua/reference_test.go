package main

import (
	"testing"

	"motcua/crypto/golden"
)

func TestTheReferenceIsTheHelp(t *testing.T) {
	code, page, errs := typed(t, "manual")
	if code != 0 {
		t.Fatal(errs)
	}
	golden.Generated(t, "../../deploy/manual/reference/commands.md", []byte(page))
}

package recovery

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
)

func TestNotAskedFormat(t *testing.T) {
	b, err := cbor.Marshal([]notAsked{{Office: "H32.22327", Since: 5}})
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "not-asked", b)
}

package account

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
)

func TestStandingFormat(t *testing.T) {
	b, err := cbor.Marshal(standing{
		Version: 1, Since: 1, SignIns: []signIn{{Nonce: [8]byte{1}, At: 2, Until: 3, Agent: "Firefox",
			Place: "10.0.0.1", Ended: true, Since: nil}}, Steps: map[string]int64{"f": 4},
		Counts: map[string]uint32{"k": 5}, Used: []digest.Digest{digest.Of([]byte("code"))},
		Last: map[string]int64{"f": 6},
	})
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "standing", b)
}

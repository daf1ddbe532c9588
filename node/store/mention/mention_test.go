package mention

import (
	"encoding/base64"
	"testing"

	"motcua/crypto/digest"
)

func TestASetFindsItsNamesAndNoLongerNumber(t *testing.T) {
	id, other := digest.Of([]byte("a")), digest.Of([]byte("b"))
	var s Set
	if s.In([]byte("H32.22327-261125-1000")) {
		t.Error("the empty set finds something")
	}
	s.AddID(id)
	s.AddID(digest.Digest{})
	s.AddCode("H32.22327-261125-1000")
	s.AddCode("32.1-261125-0007")
	s.AddCode("pdf")
	for text, want := range map[string]bool{
		"\x58\x20" + string(id[:]) + "\x02":                    true,
		"pdf/" + id.String() + "/A4":                           true,
		"chain/" + base64.RawURLEncoding.EncodeToString(id[:]): true,
		"uH32.22327-261125-1000\x02":                           true,
		"9H32.22327-261125-1000":                               true,
		"H32.22327-261125-10001":                               false,
		"H32.22333-261125-1000":                                false,
		"132.1-261125-0007":                                    false,
		"pdf/" + other.String():                                false,
		string(make([]byte, 64)):                               false,
		"":                                                     false,
	} {
		if s.In([]byte(text)) != want {
			t.Errorf("%q: found is not %v", text, want)
		}
	}
}

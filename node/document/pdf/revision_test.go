package pdf

import (
	"bytes"
	"errors"
	"fmt"
	"testing"
)

func TestAllRevisionsTogetherCostAsMuchAsOneFile(t *testing.T) {
	packed := Deflate(Dict{}, bytes.Repeat([]byte(" "), maxStream-1)).Raw
	b := fmt.Appendf(nil, "%%PDF-1.7\n1 0 obj<</Pages<<>>>>endobj\n"+
		"2 0 obj<</Type/ObjStm/Filter/FlateDecode/Length %d>>stream\n%s\nendstream\ntrailer<</Root 1 0 R>>",
		len(packed), packed)
	f, err := Open(b)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []error{nil, nil, nil, ErrTooLarge} {
		if _, err := f.Revision(len(b)); !errors.Is(err, want) || !errors.Is(f.RevisionsErr(), want) {
			t.Errorf("revision %d: %v, then %v", i+1, err, f.RevisionsErr())
		}
	}
}

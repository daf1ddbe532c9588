package dossier

import (
	"encoding/json"
	"errors"
	"testing"
)

func TestAReplyChangesOnlyThePartOfAGroupThatIsAskedFor(t *testing.T) {
	wants := []Want{{Field: "mother.home"}, {Field: "father.name"}}
	before, _ := groupOf([]byte(`{"child":"An","mother":{"home":{"street":"a"},"name":"Hoa"}}`))
	for after, taken := range map[string]bool{
		`{"child":"An","mother":{"home":{"street":"b"},"name":"Hoa"}}`:    true,
		`{"child":"An","father":{"name":"Ba"},"mother":{"name":"Hoa"}}`:   true,
		`{"child":"An","mother":{"home":{"street":"a"},"name":"Lan"}}`:    false,
		`{"child":"An","father":{"born":"1990"},"mother":{"name":"Hoa"}}`: false,
		`{"child":"An","father":"Ba","mother":{"name":"Hoa"}}`:            false,
		`{"child":"An"}`:            false,
		`{"mother":{"name":"Hoa"}}`: false,
	} {
		answers, _ := groupOf(json.RawMessage(after))
		if err := onlyWantedDiffer(wants, "", before, answers); errors.Is(err, ErrChain) == taken {
			t.Errorf("%s: %v", after, err)
		}
	}
}

package state_test

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"testing"

	"motcua/directory/command"
	"motcua/directory/state"
)

// releasedKind is the last kind that the release before knows. A new kind gets a higher number.
const releasedKind = command.KindUnpoint

// Either fault would stop servers when the command is first used.
func TestEveryCommandHasATransitionAndALevel(t *testing.T) {
	s := founded(t)
	s.fine(&command.SetLevel{Level: command.Level})
	for k := range command.Kind(1 << 12) {
		if k.String() == fmt.Sprintf("kind %d", k) {
			continue
		}
		var c command.Command
		entry, err := command.Seal(command.RequestID{255}, s.at*1000, k, []byte{0xa0}) // no field is set
		if err == nil {
			_, c, err = command.Decode(entry)
		}
		if err != nil {
			t.Fatalf("%s: %v", k, err)
		}
		if k > releasedKind && command.LevelOf(c) <= command.OldestLevel {
			t.Errorf("%s would be proposed to servers that do not know it: give it a Level method", k)
		}
		_, err = state.Apply(maps.Clone(s.memory), s.index+1, entry)
		if err != nil && strings.Contains(err.Error(), "has no transition") {
			t.Errorf("%v: add it to change in apply.go, or to the function that change calls for its ten", err)
		}
	}
}

func TestEveryParticularIsEditedAndReplaced(t *testing.T) {
	wellFormed := map[string]string{"Identity": anIdentity, "Phone": aPhone, "Email": "an@example.org"}
	for f := range reflect.TypeFor[command.Profile]().Fields() {
		s, value := enrolled(t), cmp.Or(wellFormed[f.Name], "other")
		s.fine(&command.SetLevel{Level: command.Level})
		edit, replace := &command.EditAccount{ID: s.join("an.a", "")}, &command.MakeAccount{Replace: true}
		replace.Account = s.account(edit.ID)
		reflect.ValueOf(&edit.Profile).Elem().FieldByName(f.Name).Set(reflect.ValueOf(&value))
		held := func() string { return reflect.ValueOf(s.account(edit.ID)).FieldByName(f.Name).String() }
		before := held()
		if s.fine(edit); held() != value {
			t.Errorf("an edit leaves %s as it is: add it to edit in account_make.go", f.Name)
		}
		if s.fine(replace); held() != before {
			t.Errorf("a replacement leaves %s as it is: add it to replaceAccount", f.Name)
		}
	}
}

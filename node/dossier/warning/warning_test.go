package warning

import (
	"context"
	"errors"
	"log/slog"
	"reflect"
	"testing"
)

func TestEachWarningIsListedOnceAndAFailedCheckWarns(t *testing.T) {
	first, second := New("died", "A", "B"), New("died", "A B")
	finds := func(err error, found ...Warning) []Check {
		return []Check{func(context.Context, Subject) (List, error) { return found, err }}
	}
	checks := Checks{Log: slog.New(slog.DiscardHandler)}
	lists := func(want ...Warning) {
		t.Helper()
		if got := checks.About(t.Context(), Subject{}); !reflect.DeepEqual(got, List(want)) {
			t.Errorf("warnings = %v, want %v", got, want)
		}
	}
	lists()
	checks.Declare("b", finds(nil, second, first))
	checks.Declare("a", finds(nil, first))
	lists(first, second)
	checks.Declare("b", finds(errors.New("damaged")))
	lists(first, New(Unchecked))
	if got := (List{first, second}).Except([]string{first.ID()}); !reflect.DeepEqual(got, List{second}) {
		t.Errorf("not shown = %v, want the second", got)
	}
}

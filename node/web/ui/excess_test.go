package ui

import (
	"testing"

	"motcua/node/base/i18n"
)

func TestOverlongCountsCleanedCharactersAndBytes(t *testing.T) {
	for value, want := range map[string]int{"abcd": 0, " a\r\nb\u200bc ": 0, "abcde": 1, "ệệab": 0, "ệệệệ": 2} {
		if got := (Field{Value: value, Max: 4, MaxBytes: 8}).excess(); got != want {
			t.Errorf("%q has %d characters too many, want %d", value, got, want)
		}
	}
	got := Overlong(i18n.EN, Field{Name: "a", Label: "Note", Value: "abc", Max: 1}, Field{Value: "unbounded"})
	if len(got) != 1 || got[0] != (Problem{Field: "a", Text: "“Note” is too long. Remove at least 2 characters"}) {
		t.Errorf("problems: %v", got)
	}
}

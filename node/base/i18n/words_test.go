package i18n

import (
	"strings"
	"testing"
)

const twoKeys = "# a comment\r\nhello\r\n\tvi Xin chào\r\n\ten Hello\r\n\nlines\n\tvi một\\nhai\n\ten one\\ntwo"

func TestAFileOfWordsIsRead(t *testing.T) {
	all := map[string]phrase{}
	err := addWords(all, twoKeys)
	if err != nil || all["hello"] != (phrase{"Xin chào", "Hello"}) || all["lines"].en != "one\ntwo" || len(all) != 2 {
		t.Fatalf("%q: %v", all, err)
	}
	for file, want := range map[string]string{
		"hello\n\tvi Chào\n\ten Hi\n":        "line 1: the key hello is there already",
		"\nbye\n\tvi Tạm biệt\n":             "line 2: want a key",
		"bye\n\ten Bye\n\tvi Tạm biệt\n":     "line 1: want a key",
		"yes\n\tvi Có\n\ten Yes\n\tfr Oui\n": "line 4: want a key",
	} {
		if err := addWords(all, file); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", file, err, want)
		}
	}
}

func FuzzWords(f *testing.F) {
	f.Add(twoKeys)
	f.Fuzz(func(t *testing.T, file string) {
		all := map[string]phrase{}
		if addWords(all, file) == nil && len(all) > 0 && addWords(all, file) == nil {
			t.Error("the same keys are taken twice")
		}
	})
}

//go:build e2e

// These tests are quick to run but slow to build: for a test inside this package, Go compiles office again.

package bridge

import (
	"encoding/json"
	"testing"
)

func FuzzTexts(f *testing.F) {
	f.Add([]byte(`{"a": {"b": [{"c": 1.50}, "x", null]}, "a.b": true}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		var first, second texts
		if json.Unmarshal(b, &first) != nil {
			return
		}
		flat, _ := json.Marshal(first)
		err := json.Unmarshal(flat, &second)
		if again, _ := json.Marshal(second); first != nil && (err != nil || string(again) != string(flat)) {
			t.Errorf("%s is read again as %s, %v", flat, again, err)
		}
	})
}

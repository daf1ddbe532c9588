package intake_test

import (
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
)

func TestChannelsAreLinted(t *testing.T) {
	for body, want := range map[string]int{
		string(counter.BuiltinChannels()): 0,
		`{"online": []}`:                  1,
		`{"online_only": [{"procedure": "9", "valid": {"from": "2026-02-01", "to": "2026-01-01"}}]}`: 3,
	} {
		found := counter.LintChannels([]byte(body), catalogue.Tables{Procedures: khanhhoa.Procedures()})
		if len(found) != want {
			t.Errorf("%s: %v", body, found)
		}
	}
}

package intake_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/casework/counter"
)

func TestOnlineOnlyIsDatedData(t *testing.T) {
	p := counterProvince(t)
	r := &p.Offices[commune].Reception
	if r.OnlineOnly(birth) == "" || r.OnlineOnly(will) != "" {
		t.Error("the built-in list does not hold")
	}
	p.Annexes = []directory.Annex{{Name: counter.ChannelsAnnex, Body: []byte(
		`{"online_only": [{"procedure": "2.001019", "valid": {"from": "2026-11-26"}, "basis": "QĐ 1"}]}`)}}
	for _, want := range []string{"", "QĐ 1"} {
		if got := r.OnlineOnly(will); got != want || r.OnlineOnly(birth) != "" {
			t.Errorf("on %s: %q, want %q and no other", p.Now, got, want)
		}
		p.Now = p.Now.AddDate(0, 0, 1)
	}
}

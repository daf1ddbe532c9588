package formtoken

import (
	"strings"
	"testing"
	"time"
)

// FuzzOnlyARefusedTokenIsForgotten holds what keeps an action from happening twice.
func FuzzOnlyARefusedTokenIsForgotten(f *testing.F) {
	made := time.Date(2027, 1, 3, 0, 0, 0, 0, time.UTC)
	plain := strings.Repeat("a", length)
	for _, token := range []string{"", "script-1", plain, mark, Date(plain, made), Date(plain, made) + plain} {
		f.Add(token, uint8(LifeDays))
		f.Add(token, uint8(keptDays+1))
	}

	f.Fuzz(func(t *testing.T, token string, days uint8) {
		now := made.AddDate(0, 0, int(days))
		for _, key := range []string{"accept/" + plain + "/" + token, "post/" + Inherit(plain, token)} {
			if Forgettable(key, now) && !Expired(token, now) {
				t.Errorf("%q is forgotten while its form is taken", key)
			}
		}
	})
}

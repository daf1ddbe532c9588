package health

import "testing"

func TestOnlyTheReleaseBeforeIsNotTooOld(t *testing.T) {
	for version, want := range map[string]bool{
		"motcua v0.8.0-0, go1.27.5":                           false,
		"motcua v0.7.0-20270105080000-0123456789ab, go1.27.5": false,
		"motcua v0.6.0, go1.27.5":                             true,
		"motcua (devel), go1.26.1":                            true,
		"":                                                    false, // it has not been heard
	} {
		if got := IsTooOld(version); got != want {
			t.Errorf("%q is too old: %t, want %t", version, got, want)
		}
	}
}

package i18n

import "testing"

func TestTheBrowsersLanguageIsPreferred(t *testing.T) {
	for accepted, want := range map[string]Lang{
		"": VI, "*": VI, ";;": VI, "vi-VN,vi;q=0.9,en;q=0.8": VI, "en;q=0.2, VI": VI, "fr,vi;q=0.5": VI,
		"en-AU,en;q=0.9": EN, "en-US,vi;q=0.8": EN, "ko-KR,ko;q=0.9": EN, "vi;q=0,ru": EN,
	} {
		if got := Preferred(accepted); got != want {
			t.Errorf("%q: got %s, want %s", accepted, got, want)
		}
	}
}

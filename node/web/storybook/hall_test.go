package storybook_test

import (
	"regexp"
	"strings"
	"testing"

	"motcua/node/web/pages/account"
	"motcua/node/web/pages/queue"
)

// TestOldTelevisionsReadTheHall: those of 2018 have Chromium 53. One unknown token stops a whole script, and a size
// that is given by clamp() alone leaves the numbers as small as running text.
func TestOldTelevisionsReadTheHall(t *testing.T) {
	modern := regexp.MustCompile(`=>|\x60|\.\.\.|\?[.?]|\*\*|catch *\{|fetch\(|\b(let|const|class|async|await)\b`)
	if found := modern.Find(queue.HallScript().Bytes); found != nil || !modern.Match(account.Script().Bytes) {
		t.Errorf("the hall's script has %q", found)
	}
	rules := regexp.MustCompile(`\.(hall|calls|ticket)[^}]*clamp[^}]*`).FindAllString(string(css), -1)
	if len(rules) == 0 {
		t.Error("the hall's rules are not found")
	}
	for _, rule := range rules {
		if !strings.Contains(rule, "vw;") {
			t.Errorf("no size without clamp(): %s", rule)
		}
	}
}

package nodecmd

import (
	"regexp"
	"strings"
	"testing"

	"motcua/node/server"
	"motcua/replication/job"
)

func TestNodeStatusLeadsWithWhatIsWrong(t *testing.T) {
	var out strings.Builder
	PrintStatus(&out, server.Status{Office: "H32.22651", Jobs: []job.Status{
		{Name: "store/tend"},
		{Name: "notices/sms", Failures: 4, Error: "refused"},
	}})
	const order = `(?s)^ERROR: edition: .*\nWARNING: connection: .*\nWARNING: job notices/sms: .*refused\n\noffice +H32`
	if !regexp.MustCompile(order).MatchString(out.String()) {
		t.Errorf("want errors, then warnings, then the office:\n%s", &out)
	}
	if strings.Contains(out.String(), "store/tend") {
		t.Errorf("a healthy job is listed:\n%s", &out)
	}
}

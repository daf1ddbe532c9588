package results_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"motcua/node/base/probe"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

func TestTheTimeStampingServiceIsProbed(t *testing.T) {
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	authority := trustmock.NewAuthority(trustmock.ECDSA(), func() time.Time { return noon })
	answers := func(b []byte, err error) func(context.Context, []byte) ([]byte, error) {
		return func(context.Context, []byte) ([]byte, error) { return b, err }
	}
	for _, c := range []struct {
		stamp func(context.Context, []byte) ([]byte, error)
		ahead time.Duration
		want  probe.Verdict
		says  string
	}{
		{authority.Stamp, 0, probe.Agrees, ""},
		{authority.Stamp, time.Hour, probe.Differs, "by 1h0m"},
		{answers([]byte("<html>"), nil), 0, probe.Differs, "no valid time stamp"},
		{answers(nil, signer.ErrUnavailable), 0, probe.Silent, ""},
		{answers(nil, signer.ErrNoStamps), 0, probe.Untried, "no time-stamping service"},
	} {
		f := signing.ProbeStamps(t.Context(), c.stamp, func() time.Time { return noon.Add(c.ahead) })[0]
		if f.Verdict != c.want || !strings.Contains(f.Says, c.says) {
			t.Errorf("%+v, want %s %q", f, c.want, c.says)
		}
	}
}

package signing

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"motcua/node/base/probe"
	"motcua/node/document/pades"
	"motcua/node/signing/signer"
)

// maxStampSkew is by how much the time of a fresh stamp may differ from this machine's.
const maxStampSkew = 5 * time.Minute

// ProbeStamps has random bytes stamped, through the signing program. No key is used.
func ProbeStamps(
	ctx context.Context, stamp func(context.Context, []byte) ([]byte, error), now func() time.Time,
) []probe.Finding {
	var err error
	at := pades.TryStamp([]byte(rand.Text()), func(request []byte) (response []byte) {
		response, err = stamp(ctx, request)
		return response
	})
	f := probe.Finding{Check: "stamping random bytes", Verdict: probe.Differs}
	switch skew := now().Sub(at).Abs(); {
	case errors.Is(err, signer.ErrNoStamps):
		f.Verdict, f.Says = probe.Untried, "the signing program has no time-stamping service"
		f.Remedy = `To have signatures stamped, name one under "time_stamps" in the program's file.`
	case err != nil:
		f.Verdict, f.Says = probe.Silent, err.Error()
		f.Remedy = `Check that the signing program runs, and that it reaches the address under "time_stamps".`
	case at.IsZero():
		f.Says, f.Remedy = "the answer is no valid time stamp of these bytes (RFC 3161)", probe.SendReport
	case skew > maxStampSkew:
		f.Says = fmt.Sprintf("the stamp's time differs from this machine's by %s", skew.Round(time.Minute))
		f.Remedy = "Check this machine's clock with motcua doctor."
	default:
		f.Verdict = probe.Agrees
	}
	return []probe.Finding{f}
}

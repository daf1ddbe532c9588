//go:build e2e

package cloudevent

import (
	"bytes"
	"encoding/base64"
	"os/exec"
	"testing"

	"motcua/crypto/testenv"
)

func TestAProgramInAnotherLanguageChecksTheProof(t *testing.T) {
	testenv.Need(t, "node")
	events, v := signedEvents(t)
	forged := events[0]
	forged.Body = events[1].Body
	var in bytes.Buffer
	for _, e := range append(events, forged) {
		in.Write(line(e))
	}
	key := base64.StdEncoding.EncodeToString(v.Keys[0].Bytes())
	cmd := exec.Command("node", "../../../../deploy/sample/verify-event.mjs", key)
	cmd.Stdin = &in
	if out, err := cmd.Output(); err == nil || string(out) != "0\n1\n2\n3\n4\n5\n6\n" {
		t.Errorf("it believes %q, and ends with %v", out, err)
	}
}

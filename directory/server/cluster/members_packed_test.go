package cluster

import (
	"bytes"
	"io"
	"testing"

	"github.com/klauspost/compress/zstd"
)

func TestUnpackingIsBounded(t *testing.T) {
	packed := func(window int) io.Reader {
		var b bytes.Buffer
		w := must(zstd.NewWriter(&b, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(window)))
		w.Write(make([]byte, 1<<20))
		w.Close()
		return &b
	}
	if n, err := io.Copy(io.Discard, must(unpack(packed(packWindow), 1000))); n != 1001 || err != nil {
		t.Errorf("tables that claim 1000 bytes gave %d: %v", n, err)
	}
	if _, err := io.Copy(io.Discard, must(unpack(packed(2*packWindow), 1<<20))); err == nil {
		t.Error("a larger window was taken")
	}
}

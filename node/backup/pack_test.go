package backup

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"motcua/crypto/encrypt"
)

func TestSegmentsOfEachKindOpenWithinTheBound(t *testing.T) {
	rows, key := "motcua rows 1\n"+strings.Repeat("hồ sơ ", 1<<19), encrypt.NewKey()
	dump := func(w io.Writer) error { _, err := io.WriteString(w, rows); return err }
	for name, c := range map[string]struct {
		write func(io.Writer) error
		opens bool
	}{
		"plain, as releases wrote it": {dump, true},
		"compressed":                  {func(w io.Writer) error { _, err := pack(w, dump); return err }, true},
		"with too large a window": {func(w io.Writer) error {
			z, err := zstd.NewWriter(w, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(2*packWindow))
			if err != nil {
				return err
			}
			defer z.Close()
			return dump(z)
		}, false},
	} {
		var sealed bytes.Buffer
		w := encrypt.NewCipher(key).Encrypter(&sealed, chunkSize)
		if err := c.write(w); err != nil || w.Close() != nil {
			t.Fatalf("%s: %v", name, err)
		}
		r, err := openRows(key, &sealed)
		var got []byte
		if err == nil {
			got, err = io.ReadAll(r)
		}
		if (err == nil) != c.opens || c.opens && string(got) != rows {
			t.Errorf("%s: %d bytes of %d: %v", name, len(got), len(rows), err)
		}
	}
}

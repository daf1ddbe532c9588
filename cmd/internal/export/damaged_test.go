package export

import (
	"errors"
	"os"
	"strings"
	"testing"

	"motcua/node/integration/dataset"
)

func TestDamagedProgressIsRefused(t *testing.T) {
	f := &folder{dir: t.TempDir()}
	err := errors.Join(os.Mkdir(f.own(), 0o700), os.WriteFile(f.own("progress.json"), []byte("{"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.begin(t.Context(), false)
	if !errors.As(err, new(refusal)) || !strings.Contains(err.Error(), "export to an empty folder") {
		t.Error(err)
	}
}

func TestAMalformedTimeIsNotMadeUp(t *testing.T) {
	if got := sqliteLiteral(dataset.Time, "noon"); got != "'noon'" {
		t.Error(got)
	}
}

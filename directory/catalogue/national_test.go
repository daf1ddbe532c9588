//go:build national

package catalogue_test

import (
	"bytes"
	"os"
	"testing"

	"motcua/crypto/testdata/testenv"
)

func nationalRecords(t *testing.T) []byte {
	t.Helper()
	b, err := os.ReadFile(testenv.National(t, "procedures.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestTheRealRecordsPass(t *testing.T) { recordsPass(t, nationalRecords(t)) }

func TestTwoThousandRealProceduresFitAnEdition(t *testing.T) { twoThousandFit(t, nationalRecords(t)) }

func TestRealRecordsPassHoweverTheyAreChanged(t *testing.T) {
	pool, all := samples(t), bytes.Split(bytes.TrimSpace(nationalRecords(t)), []byte("\n"))
	for i := 0; i < len(all); i += 150 {
		pool = append(append(pool, all[i]...), '\n')
	}
	changedRecordsPass(t, pool)
}

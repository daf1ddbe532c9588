//go:build national

package catalogue_test

import (
	"bytes"
	"os"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory/catalogue"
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

func TestTheImporterLeavesHardlyAnyRubbishInTheRealRecords(t *testing.T) {
	more, err := os.ReadFile(testenv.National(t, "procedures-more.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	_, j := read(t, append(nationalRecords(t), more...))
	for _, n := range catalogue.TallyOf(j.Findings) {
		rubbish := n.Code == catalogue.Fragment || n.Code == catalogue.NotAPaper || n.Code == catalogue.CutOff
		if rubbish && n.Records > 3 { // the source itself lacks the rest of these
			t.Errorf("%d records are held back for %s", n.Records, n.Code)
		}
	}
}

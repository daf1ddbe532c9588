package results_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/records/destruction/certificate"
	"motcua/node/testkit/officetest"
)

// FuzzCheck gives Check files that no office of a province has signed. Package destruction checks a genuine one.
func FuzzCheck(f *testing.F) {
	signed := officetest.FixedRecord(f, certificate.Label, "\xa1\x01\x01")
	for _, charter := range []directory.Charter{{}, directorytest.Genesis(3).Charter()} {
		file, _ := certificate.Encode(charter, []byte("edition"), signed, [][]string{{"H32.22327-261125-0001"}})
		f.Add(file)
	}
	f.Add([]byte("motcua destruction 2\n"))
	f.Fuzz(func(t *testing.T, file []byte) {
		if _, err := certificate.Check(file, evidence.Known{}); err == nil || certificate.Why(i18n.VI, err) == "" {
			t.Error("a file without the province's signatures has passed")
		}
	})
}

package results_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/node/destruction"
	"motcua/node/evidence"
	"motcua/node/office/officetest"
	"motcua/node/text"
)

// FuzzCheck gives Check files that no office of a province has signed. Package disposal checks a genuine one.
func FuzzCheck(f *testing.F) {
	signed := officetest.FixedRecord(f, destruction.Label, "\xa1\x01\x01")
	for _, charter := range []directory.Charter{{}, directorytest.Genesis(3).Charter()} {
		file, _ := destruction.Encode(charter, []byte("edition"), signed, [][]string{{"H32.22327-261125-0001"}})
		f.Add(file)
	}
	f.Add([]byte("motcua destruction 2\n"))
	f.Fuzz(func(t *testing.T, file []byte) {
		if _, err := destruction.Check(file, evidence.Known{}); err == nil || destruction.Why(text.VI, err) == "" {
			t.Error("a file without the province's signatures has passed")
		}
	})
}

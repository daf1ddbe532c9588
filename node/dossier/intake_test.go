package dossier

import (
	"errors"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

func init() {
	sampleBodies[action.Arrived] = Arrived{At: 1798160000, Due: 1798500000, Calendar: 3, PartDue: 1798400000}
	sampleBodies[action.Served] = Served{Note: "Số 125, quyển 01/2026-SCT/BS"}
}

func sampleIntake() Intake {
	return Intake{
		Channel: Postal, InCharge: "H32.22333", Organisation: true, CardSeen: true, Sets: 2, Subject: "Cấp lại",
		Filer: Applicant{Name: "Lê Văn Bảy", Identity: "056080000123"}, Helper: Applicant{Name: "Võ Thị Tám"},
		Authority: Authority{Kind: Authorised, Relation: "kế toán", Number: "12/UQ", Date: "2026-11-02"},
		Papers:    []Handed{{"form", "", 1, 2, 3, false, false}, {Title: "Giấy phép", Held: true, Shown: true}},
		ReturnBy:  ByPost, PostItem: "EB123456789VN", Officer: "Phạm Thị Chín",
	}
}

func TestGoldenIntake(t *testing.T) { goldenValue(t, "intake", sampleIntake()) }

// Release 0.1 refuses for good an acceptance without a due date, unless it cannot read it.
func TestTheFirstReleaseWaitsOnAnAcceptanceWithoutADate(t *testing.T) {
	var released struct {
		Code       string        `cbor:"1,keyasint"`
		Submission signed.Record `cbor:"2,keyasint"`
		Due        int64         `cbor:"3,keyasint"`
		Calendar   uint32        `cbor:"4,keyasint"`
	}
	b, _ := cbor.Marshal(Accepted{Submission: story(t).sub, OnArrival: true})
	if err := cbor.Unmarshal(b, &released); !errors.Is(err, cbor.ErrNewer) {
		t.Errorf("it reads: %v", err)
	}
	if (Accepted{}).Validate() == nil || (Accepted{Due: 1, OnArrival: true}).Validate() == nil {
		t.Error("an acceptance has either a date or the mark")
	}
}

package receipt

import (
	"slices"
	"strings"
	"testing"

	"motcua/crypto/xades"
	"motcua/node/dossier"
)

func TestAmountsInWords(t *testing.T) {
	for n, want := range map[uint64]string{
		0: "Không", 5: "Năm", 11_000: "Mười một nghìn", 15_000: "Mười lăm nghìn", 21_000: "Hai mươi mốt nghìn",
		105_000: "Một trăm linh năm nghìn", 2500: "Hai nghìn năm trăm", 1_000_000: "Một triệu",
		1_005_000: "Một triệu không trăm linh năm nghìn", 1_050_000: "Một triệu không trăm năm mươi nghìn",
		2_000_000_001: "Hai tỷ không trăm linh một", dossier.MaxMoney: "Một nghìn tỷ",
	} {
		if got := InWords(n); got != want+" đồng" {
			t.Errorf("%d: %q, want %q", n, got, want)
		}
	}
}

func TestAPartPaymentIsSplitOverTheFees(t *testing.T) {
	got := ItemsOf([]dossier.Charge{{Name: "a", Amount: 5}, {Name: "b", Amount: 10}, {Name: "c", Amount: 9}}, 7, 10)
	if !slices.Equal(got, []dossier.Charge{{Name: "b", Amount: 8}, {Name: "c", Amount: 2}}) {
		t.Error(got)
	}
}

func TestTheXMLKeepsTheLengthsAndNamesOfInvoices(t *testing.T) {
	long := strings.Repeat("ữ", 600)
	r := Receipt{
		Payer: Party{Name: long, TaxCode: "056090000001", Address: long}, Cashier: strings.Repeat("&", 100),
		Items: []dossier.Charge{{Name: long}}, Code: "H32.1-270104-0001", Lookup: "AAAABBBBCCCCDDDD",
	}
	file, _ := r.XML(func(xades.Element) (xades.Element, error) { return "", nil })
	for _, want := range []string{
		"<Ten>" + long[:399*3] + "…</Ten><CCCDan>056090000001</CCCDan><DChi>" + long[:399*3] + "…<",
		"<TLPhi>" + long[:499*3] + "…<", "<KDLieu>String</KDLieu><DLieu>AAAABBBBCCCCDDDD</DLieu></TTin></TTKhac>",
	} {
		if !strings.Contains(string(file), want) {
			t.Errorf("no %.40s… in %s", want, file)
		}
	}
}

package dossier

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/node/dossier/action"
)

func sampleScan() Scanned {
	return Scanned{
		File: Attachment{
			Blob: digest.Of([]byte("sealed")), Plain: digest.Of([]byte("plain")), Size: 900, Sealed: 916,
			Name: "Giấy khai sinh.pdf", MediaType: "application/pdf", Key: make([]byte, encrypt.KeySize),
		},
		Paper: Particulars{
			Title: "Giấy khai sinh", KindCode: "KQ.G15.000031", Number: "12/2020", Date: "2020-03-04",
			Issuer: "UBND xã Vĩnh Lương", Owner: "Nguyễn Văn A", OwnerID: "056220000001", Until: "2040-01-01",
		},
		Source: FromDossier, Origin: "H32.22327-261123-0001", Pages: 2, Flawed: []int{2},
	}
}

func init() {
	sampleBodies[action.Scanned] = sampleScan()
	sampleBodies[action.Struck] = Struck{Scan: digest.Of([]byte("scan")), Reason: "Quét nhầm hồ sơ"}
}

func TestAMalformedScanIsNoEvent(t *testing.T) {
	for name, spoil := range map[string]func(*Scanned){
		"no owner":        func(b *Scanned) { b.Paper.Owner = "" },
		"no such day":     func(b *Scanned) { b.Paper.Date = "2020-02-30" },
		"no origin":       func(b *Scanned) { b.Origin = "" },
		"too many pages":  func(b *Scanned) { b.Pages = MaxScanPages + 1 },
		"flaw of no page": func(b *Scanned) { b.Flawed = []int{3} },
		"no key":          func(b *Scanned) { b.File.Key = nil },
	} {
		b := sampleScan()
		if spoil(&b); b.Validate() == nil {
			t.Errorf("%s passes", name)
		}
	}
}

func TestAFileIsScannedIntoADossierOnce(t *testing.T) {
	s := story(t).run("xa accept")
	s.do(AddScan(s.root, s.plan, s.by(xa), sampleScan()))

	if _, err := AddScan(s.root, s.plan, s.by(xa), sampleScan()); refusal(err) != RuleSameScan {
		t.Errorf("error = %v, want the rule %s", err, RuleSameScan)
	}
}

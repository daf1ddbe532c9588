//go:build e2e && linux

package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// The offices of the pilot of release 0.6.
const (
	sixthCentre     = "H32.21.13"
	sixthWard       = "H32.212"
	sixthDepartment = "H32.03"
)

// TestWhatTheSixthReleaseStoredOpens uses the ports 9920 to 9924, 10322 and 10323.
func TestWhatTheSixthReleaseStoredOpens(t *testing.T) {
	t.Parallel()
	p := restoreReleasedPilot(t, "4044b924", sixthWard, hasTheSixthReleasesRecords)

	const dossier = "/dossiers/H32.21.13-270104-"
	centre := p.apiOf(sixthCentre)
	centre.shows(dossier+"0001", `"post": ?"sent"`, `"event": ?"paper_arrived"`, "EB123456789VN", "12 Trần Phú")
	centre.shows(dossier+"0002", `"phase": ?"on_its_way"`, `"event": ?"hand_signed"`, "Đỗ Hùng")
	centre.servesCopy(dossier+"0002/files/7e9ebbc2336474291d625d013db0fafe633124a44abc0efb4dab1b4dd884b989",
		filepath.Join(p.dir, "result.pdf"))
	centre.shows("/dossiers/ZT2C-954X-2C0H", `"status": ?"submitted"`, "Hè xanh")

	department := p.apiOf(sixthDepartment)
	department.shows("/procedures/2.000635?version=1", `"version": ?1\b`, `"amount": ?0\b`)
	department.shows("/procedures/2.000635?version=2", `"version": ?2\b`, `"amount": ?2\b`)

	firstMatch(t, `"two_persons": ?true`, p.output("account", "factor", "policy", "--data", p.directoryData(), "--json"))
	firstMatch(t, "55/QĐ-UBND", p.output("catalogue", "history", "--data", p.directoryData()))

	p.hasTheSixthReleasesPages()
	for _, office := range []string{sixthCentre, sixthWard, sixthDepartment} {
		fine(t, "node", "audit", "--data", p.nodeData(office))
	}
}

// hasTheSixthReleasesRecords checks a listed procedure's dossier and receipt, and a retired version's refund.
func hasTheSixthReleasesRecords(ward apiReader, dir string) {
	const dossier = "/dossiers/H32.212-270104-"
	ward.shows(dossier+"0001", "Lý Văn Nhâm", `"procedure": ?"L.129612"`, "Hợp đồng thuê địa điểm", `"amount": ?10\b`,
		`"owed": ?200000\b`, `"due": ?"2027-01-18T17:00`)
	ward.servesCopy(dossier+"0001/sheets/receipt", filepath.Join(dir, "receipt.pdf"))

	ward.shows(dossier+"0002", "Võ Thị Mai", `"procedure_version": ?1\b`, `"due": ?"2027-01-05T17:00`,
		`"total": ?16000\b`, `"owed": ?0\b`, `"refunded": ?"2027-01-04T23:38:12`, "27TAA 00000002")
}

// hasTheSixthReleasesPages checks what only the desk shows: an entered procedure, a refund's second officer, the
// centre's inbox at its department, and an absence until it ends.
func (p *plainPilot) hasTheSixthReleasesPages() {
	accounts, err := os.ReadFile(filepath.Join(p.dir, "accounts.txt"))
	noError(p.t, err)
	password := firstMatch(p.t, `(?m)^password (.*)`, string(accounts))

	clerk := p.signedIn(sixthWard, "/desk/sign-in", "lan", password)
	clerk.awaitWords("/desk/counter?entered=L.129612", "1234/QĐ-UBND")
	clerk.awaitWords("/desk/cash?from=04/01/2027&until=04/01/2027", "Trần Quang")
	if time.Now().Before(time.Date(2027, 12, 24, 0, 0, 0, 0, time.UTC)) {
		clerk.awaitWords("/desk/team", "24/12/2027")
	}

	specialist := p.signedIn(sixthDepartment, "/desk/sign-in", "khoa", password)
	specialist.awaitWords("/desk/list?view=new&scope=all", "ZT2C-954X-2C0H")
}

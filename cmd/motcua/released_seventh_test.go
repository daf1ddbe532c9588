//go:build e2e && linux

package main

import (
	"os"
	"path/filepath"
	"testing"
)

const (
	seventhCentre     = "H32.21.13"
	seventhWard       = "H32.212"
	seventhCommune    = "H32.229" // it was merged into the ward, and reopened a day later
	seventhDepartment = "H32.03"
)

// TestWhatTheSeventhReleaseStoredOpens uses the ports 19100 to 19105 and 19502 to 19504.
func TestWhatTheSeventhReleaseStoredOpens(t *testing.T) {
	t.Parallel()
	p := restoreReleasedPilot(t, "5bcd7534", seventhWard, hasTheSeventhReleasesRecords)

	const listed = "/dossiers/H32.21.13-270107-0001"
	department := p.apiOf(seventhDepartment)
	department.shows(listed, `"procedure": ?"1.005190"`, "GYN8-VXJN-1RDE", "Mẫu dấu nghiệp vụ giám định",
		`"total": ?200000\b`, `"due": ?"2027-01-25T09:19`)
	department.servesCopy(listed+"/files/e463f512762536a68990f7899be983bda4810b3e52c16a6e7b128a3dc56e9cfa",
		filepath.Join(p.dir, "paper.pdf"))

	commune := p.apiOf(seventhCommune)
	commune.shows("/certifications/2027-copies-1", "Mạc Văn Chín", `"signed": ?"2027-01-07T09:19:32`)
	commune.shows("/certifications/2027-copies-2", "Tạ Thị Năm", `"struck": ?"2027-01-08T10:22:35`)
	commune.shows("/certifications/2027-copies-3", "Chu Thị Sáu", `"signed": ?"2027-01-09T`)

	reforms := p.output("reform", "status", "--data", p.directoryData(), "--json")
	firstMatch(t, "NQ 12/NQ-HĐND", reforms)
	firstMatch(t, "CV 15/UBND", reforms)

	p.hasTheSeventhReleasesPages()
	for _, office := range []string{seventhCentre, seventhWard, seventhCommune, seventhDepartment} {
		fine(t, "node", "audit", "--data", p.nodeData(office))
	}
}

// hasTheSeventhReleasesRecords checks a corrected dossier with its two slips, a lost letter, a refund, and what the
// ward has kept of the merger.
func hasTheSeventhReleasesRecords(ward apiReader, dir string) {
	const own = "/dossiers/H32.212-270107-"
	ward.shows(own+"0001", `"name": ?"Đỗ Thị Hai"`, `"was": ?"Cao Thị Một"`, `"due": ?"2027-01-12T09:15`)
	ward.servesCopy(own+"0001/sheets/receipt?n=1", filepath.Join(dir, "first-slip.pdf"))
	ward.servesCopy(own+"0001/sheets/receipt", filepath.Join(dir, "second-slip.pdf"))
	ward.shows(own+"0002", "Vũ Thị Ba", `"post": ?"lost"`, "EK000000014VN")
	ward.shows(own+"0003", "Hồ Thị Sen", `"event": ?"still_mailed"`, `"code": ?"birth_year"`)
	ward.shows(own+"0005", "Võ Thị Mai", `"certification": ?"unsigned"`, `"fee": ?40000\b`)
	ward.shows(own+"0006", `"refunded": ?"2027-01-07T09:20:01`, `"total": ?16000\b`, "27TAA 00000006")

	const inherited = "/dossiers/H32.229-270107-"
	ward.shows(inherited+"0001", "Đinh Thị Bảy", `"holder": ?"H32.212"`, `"phase": ?"returned"`)
	ward.servesCopy(inherited+"0001/files/c4042de98d845dd8d0d4718f5c3aa5afa42ceac3c8bfc3655076a4c82d588943",
		filepath.Join(dir, "result.pdf"))
	ward.shows(inherited+"0002", "Trịnh Thị Tư", `"event": ?"handed_over"`, `"owed": ?0\b`, "27TAA 00000007")
}

// hasTheSeventhReleasesPages checks the closed cash of both offices of the merger.
func (p *plainPilot) hasTheSeventhReleasesPages() {
	accounts, err := os.ReadFile(filepath.Join(p.dir, "accounts.txt"))
	noError(p.t, err)
	password := firstMatch(p.t, `(?m)^password (.*)`, string(accounts))

	p.signedIn(seventhWard, "/desk/sign-in", "lan", password).awaitWords("/desk/cash/2027-01-07-001", "98.000")
	p.signedIn(seventhCommune, "/desk/sign-in", "tam", password).awaitWords("/desk/cash/2027-01-07-001", "29.000")
}

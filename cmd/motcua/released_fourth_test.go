//go:build e2e && linux

package main

import (
	"path/filepath"
	"testing"
)

// TestWhatTheFourthReleaseStoredOpens uses the ports 9900 to 9903 and 10302.
func TestWhatTheFourthReleaseStoredOpens(t *testing.T) {
	t.Parallel()
	p := restoreReleasedPilot(t, "b49c3aa2", nhaTrang, hasTheFourthReleasesRecords)

	const crossed = "/dossiers/H32.22366-270101-0003"
	commune := p.apiOf(dienKhanh)
	commune.shows(crossed, "Phạm Quốc Đạt", "0900000888", `"status": ?"processing"`)
	commune.servesFile(crossed+"/files/524f539eb389b9b2cb0e23c849c1429faa5afacc93c2c9a9ca1bf49c8da21ef0",
		"14bcd090baf31edba64e9cbd8cdfc15f943344aa72cb3675ad8e91bfcbce03ad")
	commune.servesFile("/procedures/1.004873/files/request",
		"88bfa6fc9777234ae0860599d0504c10225b9f97a6d9120dd11c88331a01cfba")

	// Its cash may be unclosed, which is no difference. Diên Khánh has no specialist, which its audit reports.
	fine(t, "node", "audit", "--data", p.nodeData(nhaTrang))
}

// hasTheFourthReleasesRecords checks a certification that was struck out, entered again, refunded and corrected;
// a dossier in progress with its receipt; and a dossier that another office holds.
func hasTheFourthReleasesRecords(ward apiReader, dir string) {
	const dossier = "/dossiers/H32.22366-270101-"
	ward.shows("/books/2027-copies", `"entries": ?1\b`, `"struck": ?1\b`, `"fees": ?8000\b`, `"last": ?2\b`)
	ward.shows("/certifications/2027-copies-1", "gõ nhầm 20", `"copies": ?20\b`)
	ward.shows("/certifications/2027-copies-2", `"replaces": ?"2027-copies-1"`, "27TAA 00000002", "Ghi sai dấu")
	ward.shows(dossier+"0001", `"amount": ?80000\b`, `"refunded": ?"2027-01-01T04:24:49`, `"owed": ?0\b`,
		`"was": ?"Lý Văn Nhầm"`, `"now": ?"Lý Văn Nhâm"`)

	ward.shows(dossier+"0002", "Võ Thị Mai", `"step": ?"decide"`, `"due": ?"2027-01-06T17:00`)
	ward.servesCopy(dossier+"0002/sheets/receipt", filepath.Join(dir, "receipt.pdf"))

	ward.shows(dossier+"0003", `"holder": ?"H32.22651"`, `"status": ?"waiting"`)
}

//go:build e2e && linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// The offices of the pilot of release 0.5.
const (
	fifthCentre  = "H32.21.13"
	fifthWard    = "H32.212"
	fifthCommune = "H32.229"
)

// TestWhatTheFifthReleaseStoredOpens uses the ports 9910 to 9914, 10312 and 10313.
func TestWhatTheFifthReleaseStoredOpens(t *testing.T) {
	t.Parallel()
	p := restoreReleasedPilot(t, "c76ddf16", fifthWard, hasTheFifthReleasesRecords)

	const online = "/dossiers/H32.229-270103-0001"
	commune := p.apiOf(fifthCommune)
	commune.shows(online, "Nguyễn Văn Thử", `"chosen": ?"no"`, `"due": ?"2027-01-20T17:00`)
	commune.servesFile(online+"/files/1ac520ac124178436ead0e20d66169c8dd91d59b8a13593ff780f42ed4b5690f",
		"0eb8e37ce7d111653b047c0d248e14123fd876ab2ae100111f16d0e229a20814")

	policy := p.output("account", "factor", "policy", "--data", p.directoryData(), "--json")
	for _, setting := range []string{
		`"idle_minutes": ?15\b`, `"admin_idle_minutes": ?5\b`, `"password_length": ?14\b`, `"password_history": ?10\b`,
		`"office": ?"H32.229"`, `"prefix": ?"192.168.1.0/24"`,
	} {
		firstMatch(t, setting, policy)
	}

	fine(t, "node", "audit", "--data", p.nodeData(fifthWard))
	p.hasTheFifthReleasesAcceptedRisk()
	p.hasTheFifthReleasesExpiringRecords()
}

// hasTheFifthReleasesRecords checks a dossier with a case and its receipt, a hand-signed result, a changed procedure,
// and a hand-over on paper.
func hasTheFifthReleasesRecords(ward apiReader, dir string) {
	const dossier = "/dossiers/H32.212-270103-"
	ward.shows(dossier+"0001", "Lý Văn Nhâm", `"id": ?"lives_alone"`, `"chosen": ?"yes"`, `"amount": ?16\b`,
		`"due": ?"2027-01-25T17:00`)
	ward.servesCopy(dossier+"0001/sheets/receipt", filepath.Join(dir, "receipt.pdf"))

	ward.shows(dossier+"0002", "Trần Văn Già", `"event": ?"hand_signed"`, `"paper": ?"print"`, `"outcome": ?"approved"`,
		`"step": ?"return"`)
	ward.servesCopy(dossier+"0002/files/36288af8a4f00284f9b54a02c78744a050d9d5eda3e0154f7f486e6bc9e238f3",
		filepath.Join(dir, "result.pdf"))

	ward.shows(dossier+"0003", `"procedure": ?"1.004873"`, `"event": ?"procedure_changed"`,
		`"changed_to": ?"H32.212-270103-0005"`)
	ward.shows(dossier+"0005", "Võ Thị Mai", `"procedure": ?"2.000635"`, `"changed_from": ?"H32.212-270103-0003"`,
		`"total": ?16000\b`, `"owed": ?0\b`, `"accepted": ?"2027-01-03T00:25:11`)

	ward.shows(dossier+"0004", "Phạm Quốc Đạt", `"status": ?"waiting"`, `"step": ?"registry"`, `"chosen": ?"worn"`,
		`"chosen": ?"22366"`, "Chi nhánh Văn phòng Đăng ký đất đai Nha Trang", "Bàn giao bản giấy",
		`"due": ?"2027-01-07T17:00`)
}

// hasTheFifthReleasesAcceptedRisk gives the restored host the release's accepted risks, which its backups lack.
func (p *plainPilot) hasTheFifthReleasesAcceptedRisk() {
	record, err := os.ReadFile(filepath.Join(p.dir, "data/host/findings.json"))
	noError(p.t, err)

	eventually(p.t, func() error { // the host writes this file too
		noError(p.t, os.WriteFile(filepath.Join(p.hostData(), "findings.json"), record, 0o600))
		_, out := ran(p.t, "host", "doctor", "--lang", "en", "--data", p.hostData())
		if !strings.Contains(out, "accepted by Nguyễn Thị Hoa on 03/01/2027 (Thí điểm)") {
			return fmt.Errorf("the doctor knows of no accepted risk:\n%s", out)
		}
		return nil
	})
}

// hasTheFifthReleasesExpiringRecords checks an entry of another system's list, an API key, and the centre's copy of a
// dossier, each in the years that it lasts. It stops the commune.
func (p *plainPilot) hasTheFifthReleasesExpiringRecords() {
	accounts, err := os.ReadFile(filepath.Join(p.dir, "accounts.txt"))
	noError(p.t, err)
	secret := func(name string) string { return firstMatch(p.t, `(?m)^`+name+` (.*)`, string(accounts)) }
	signIn := func(office, page, login string) *formFiller {
		return p.signedIn(office, page, login, secret("password"))
	}
	year := time.Now().Year()

	if year < 2031 {
		signIn(fifthWard, "/desk/sign-in", "thu").awaitWords("/desk/find?q=G15.32.01-261221-0007", "Hồ Thị Sen")
	}

	if year < 2029 {
		program := apiReader{t: p.t, client: p.httpClient(), portal: p.portalOf(fifthWard), key: secret("key-" + fifthWard)}
		eventually(p.t, func() error { // the node asks the directory about the key's mandate
			if answer := string(program.get("/key")); !strings.Contains(answer, "Sổ hộ tịch") {
				return fmt.Errorf("the API key is refused: %s", answer)
			}
			return nil
		})
	}

	if year < 2028 {
		p.output("host", "stop", "--data", p.hostData(), fifthCommune)
		citizen := signIn(fifthCentre, "/sign-in", "congdan").awaitWords("/dossiers/H32.229-270103-0001", "Lê Thị Lan")
		firstMatch(p.t, "20/01/2027", citizen.page.Text())
	}
}

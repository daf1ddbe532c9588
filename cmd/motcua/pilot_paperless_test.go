//go:build e2e && linux

package main

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/mock/trustmock"
)

const (
	committee = "H32"
	finance   = "H32.08"
)

// TestOneKeyForEachOfficeOnAPlainPilot has the real signing program, on software tokens. Every signatory has a pen.
func TestOneKeyForEachOfficeOnAPlainPilot(t *testing.T) {
	t.Parallel()
	offices := []string{nhaTrang, homeAffairs, finance, committee}
	p := startPilot(t, offices...)
	root := p.connectOfficeKeys(offices)

	const all = "desk,specialist,signatory"
	clerk := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: nhaTrang, roles: "desk,specialist"})
	head := p.officer(person{name: "Bùi Văn Tín", login: "tin", office: nhaTrang, roles: "signatory"})
	director := p.officer(person{name: "Phạm Minh", login: "minh", office: homeAffairs, roles: all})
	chairman := p.officer(person{name: "Vũ Anh Khoa", login: "khoa", office: committee, roles: all})
	applicant := p.citizen(person{
		name: "Lê Thị Hường", login: "huong", office: nhaTrang, identity: "056185000123", phone: "0905111222",
	})
	clerk.verifiesAccount(applicant.who, head) // once, for all her dossiers

	d := &pilotDossier{applicant: applicant.who, title: "Trợ cấp cho chuyên gia", about: "Chuyên gia tại Lào"}
	applicant.appliesAsAnExpert(d)
	clerk.accepts(d)
	clerk.finishesStep(d)

	director.receives(d)
	director.act("Soạn tờ trình")
	director.choose("Đồng ý")
	director.setValue("[name=content]", "Đủ điều kiện.")
	director.setValue("[name=decision]", "Điều 1. Trợ cấp cho bà Lê Thị Hường.")
	director.press("Trình ký")
	director.signsAndScans(d)

	chairman.decidesAsProposed(d)
	applicant.follows(d, grantedSays, "giá trị pháp lý như bản chính")
	result := writeText(t, t.TempDir(), "result.pdf", applicant.download("Tải về", "Kết quả giải quyết"))
	applicant.follows(d, grantedSays, "Đã trả kết quả", "Đánh giá việc giải quyết")

	validate := filepath.Join(testenv.Top(), "node/testkit/scenario/results/testdata/validate.py")
	verdict := outputOf(t, testenv.Installed(t, "pyhanko/bin/python"), validate, root, result,
		time.Now().Format(time.RFC3339))
	firstMatch(t, `^\[\{"signer": "H32", .*"valid": true`, verdict)

	const goals = "SELECT lien_thong, chuyen_ban_giay, da_den_quay, so_phut_tiet_kiem > 0, hinh_thuc_tra FROM ho_so"
	firstMatch(t, `^1\|0\|0\|1\|Bản điện tử$`, p.query(nhaTrang, goals))
	p.agreesWithTheOverview(head, nhaTrang)

	// A sector program appraises an investor's dossier.
	treasurer := p.officer(person{name: "Ngô Văn Nam", login: "nam", office: finance, roles: all})
	line := p.runsInvestmentRegister()
	d = &pilotDossier{applicant: person{name: "Công ty Biển"}, code: firstMatch(t, `^(\S+),9000000000,approved`, line)}
	treasurer.signsAndScans(d)
	chairman.decidesAsProposed(d)
	treasurer.awaits("/desk/list?view=return", d.code)

	table := p.query(finance, "SELECT bang_to_khai FROM ho_so")
	firstMatch(t, `^9000000000$`, p.query(finance, "SELECT sum(tong_von_dau_tu_dong) FROM "+table+
		" WHERE ket_qua = 'Phê duyệt' AND ngay_quyet_dinh >= date('now', '+7 hours', 'start of month')"))
	p.recordsAgree(offices...)
}

// connectOfficeKeys gives each office a token and a signing program. It returns the file of their authority.
func (p *plainPilot) connectOfficeKeys(offices []string) (root string) {
	t, dir := p.t, shortTemp(p.t)
	testenv.Need(t, "softhsm2-util")
	tokens := writeText(t, dir, "hsm.conf", "directories.tokendir = "+t.TempDir()+"\n")
	env := []string{"CGO_ENABLED=1", "SOFTHSM2_CONF=" + tokens}
	runIn(t, testenv.Top(), env, "go", "build", "-o", dir+"/signer", "./cmd/motcua-signer")

	ca := trustmock.NewAuthority(trustmock.ECDSA(), time.Now)
	noError(t, ca.WriteRoots(dir+"/roots"))
	noError(t, os.WriteFile(dir+"/pin", []byte(trustmock.PIN), 0o600))

	for _, office := range offices {
		key := ca.Issue(office, trustmock.RSA())
		der, err := x509.MarshalPKCS8PrivateKey(key.Private)
		noError(t, err)
		writeText(t, dir, "key.pem", string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})))
		writeText(t, dir, office+".cer", string(key.Chain[0].Raw))

		pin := "--pin=" + trustmock.PIN
		runIn(t, dir, env, "softhsm2-util", "--init-token", "--free", "--label", office, pin, "--so-pin", "00000000")
		runIn(t, dir, env, "softhsm2-util", "--import", "key.pem", "--token", office, "--label", "k", "--id", "01", pin)

		config := writeText(t, dir, office+".json", fmt.Sprintf(`{"keys": [{"holder": "office", "pin_file": "pin",
			"certificate": "%[1]s.cer", "module": "/usr/lib/softhsm/libsofthsm2.so", "token": "%[1]s"}]}`, office))
		socket := filepath.Join(dir, office)
		signer := exec.CommandContext(t.Context(), dir+"/signer", "--config", config, "--socket", socket)
		signer.Env = env
		noError(t, signer.Start())
		t.Cleanup(func() { signer.Wait() })

		eventually(t, func() error { _, err := os.Stat(socket); return err })
		p.output("node", "signing", "--data", p.nodeData(office), "--socket", socket, "--roots", dir+"/roots")
	}
	return dir + "/roots/trial.pem"
}

// runIn runs a program in a folder with further variables, and returns what it prints.
func runIn(t *testing.T, dir string, env []string, program string, args ...string) string {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", program, err, out)
	}
	return string(out)
}

func (u user) appliesAsAnExpert(d *pilotDossier) {
	u.visit("/procedures/1.004964/start?office=" + nhaTrang)
	u.press("Tiếp tục")
	draft := u.eval("location.origin + location.pathname")
	u.fill("Nội dung đề nghị", d.about)
	u.press("Lưu và tiếp tục")

	u.open(draft + "/delivery")
	u.Click(chromium.CSS("input[value=electronic]"))
	u.checksPage("delivery")
	u.press("Lưu cách nhận")

	u.open(draft + "/papers")
	u.photographs(d, "Quyết định cử đi")
	u.photographs(d, "Tờ khai")
	u.submits(d)
}

func (u user) signsAndScans(d *pilotDossier) {
	u.takesUp(d)
	u.act("Xem đề xuất và ký")
	u.press("Ký ngay hồ sơ này")
	u.press("In, ký tay và xác nhận")
	u.checksPage("to-scan")

	u.press("Quét và ký số")
	u.inChromium().Upload(chromium.CSS("input[type=file]"), writePhoto(u.t))
	u.press("Lưu và xác nhận đã ký")
	u.sees("Đã ký số bản sao y")
}

func (u user) decidesAsProposed(d *pilotDossier) {
	u.takesUp(d)
	u.act("Nhận yêu cầu")
	u.press("Nhận xử lý")
	u.act("Soạn dự thảo, trình ký")
	u.press("Trình ký")
	u.signsAndScans(d)
}

// agreesWithTheOverview compares the manual's query with the page of an office's head.
func (p *plainPilot) agreesWithTheOverview(head user, office string) {
	query := inIntegrationPage(p.t, "databases.md", `-- The overview's .*\n([^;]*)`)[0][1]
	figures := strings.Split(p.query(office, query), "|")
	saved, onPaper := figures[0], figures[2]

	head.awaits("/desk/lead", onPaper+" trong 1 hồ sơ còn gửi giấy")
	if shown := head.reads(`Thời gian rút ngắn\s+(-?\d+)\s%`); shown != saved {
		p.t.Errorf("the overview has %s %% of the time saved, the manual's query %s", shown, saved)
	}
}

// query asks the tables that an office exports.
func (p *plainPilot) query(office, sql string) string {
	db := p.t.TempDir() + "/export.db"
	p.output("node", "export", "--data", p.nodeData(office), "--to", "sqlite:"+db, "--once")
	return queryRows(p.t, testenv.Program(p.t, "sqlite3"), db, sql)
}

const investorsDossier = `{"procedure": "1.009645", "channel": "in_person", "applicant": {"name": "Công ty Biển"},
	"answers": {"project_name": "Cảng cá", "capital": 9000000000, "equity": 3000000000}}`

// runsInvestmentRegister hands in an investor's dossier, and returns what the manual's sample prints of it.
func (p *plainPilot) runsInvestmentRegister() string {
	t, dir, api := p.t, p.t.TempDir(), p.portalOf(finance)+"/api/v1"
	key := firstMatch(t, `motcua_\w+`, p.output("node", "program-key", "--data", p.nodeData(finance), "--name", "Đầu tư",
		"--purpose", "thẩm định", "--fields", "all", "--roles", "desk,specialist", "--personal", "all"))

	r, err := http.NewRequest(http.MethodPost, api+"/dossiers", strings.NewReader(investorsDossier))
	noError(t, err)
	r.Header = http.Header{"Authorization": {"Bearer " + key}, "Idempotency-Key": {"1"}}
	answer, err := p.httpClient().Do(r)
	noError(t, err)
	answer.Body.Close()
	firstMatch(t, "^201", answer.Status)

	sample, err := os.ReadFile(filepath.Join(testenv.Top(), "deploy/sample/investment_register.go.txt"))
	noError(t, err)
	writeText(t, dir, "main.go", string(sample))
	module := os.DirFS(filepath.Join(testenv.Top(), "node/web/api/testdata/client"))
	noError(t, os.CopyFS(dir, module))

	runIn(t, dir, nil, testenv.Installed(t, "bin/oapi-codegen"), "-package", "main", "-generate", "types,client",
		"-o", "client.go", filepath.Join(testenv.Top(), "deploy/openapi.json"))
	env := []string{"MOTCUA_API=" + api, "MOTCUA_KEY=" + key, "SSL_CERT_FILE=" + p.authority()}
	return runIn(t, dir, env, "go", "run", ".")
}

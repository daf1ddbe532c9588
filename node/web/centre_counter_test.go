package web

import (
	"net/http"
	"testing"
	"time"

	"motcua/directory"
)

// receivedAtCentre has the provincial centre receive a dossier, while its department is offline for a day.
func receivedAtCentre(t *testing.T) (p *province, clerk, department *browser) {
	const centre = "H32.01"
	p, _, _ = onlyOffice(t, fisheriesOffice)
	p.addNodes(centre)
	p.staff("tam", centre)
	const request = `{"procedure": "1.004344", "channel": "in_person", "applicant": {"name": "Võ Biển"}}`
	filed := p.nodes[centre].apiClient(t).call(t, "/dossiers", request, http.StatusCreated)
	p.nodes[centre].officer(t, "tam").get("/vi/desk/slips/" + filed.Code).sees("27/11/2026").omits("kể từ khi hồ sơ đến")

	p.later(24 * time.Hour)
	p.carry()
	department = p.nodes[fisheriesOffice].officer(t, "xa").get("/vi/desk/list?q=" + filed.Code)
	department.get(department.first(`(/vi/desk/dossiers/\w{64})`))
	return p, p.nodes[centre].officer(t, "tam").get("/vi/desk/dossiers/" + filed.ID), department
}

// sendsHome lets a minute pass, and an office tell its steps and return what is finished.
func (p *province) sendsHome(t *testing.T, office directory.OfficeCode) {
	p.later(time.Minute)
	for _, j := range p.nodes[office].FeatureJobs() {
		switch j.Name {
		case "dossiers/return":
			_, err := j.Step(t.Context())
			must(t, err)
		case "dossiers/steps":
			must(t, j.Do(t.Context()))
		}
	}
	p.carry()
}

func TestTheCentreIsTheDepartmentsOwnCounter(t *testing.T) {
	t.Parallel()
	p, clerk, department := receivedAtCentre(t)
	clerk.sees("Đã chuyển, chờ nhận").omits("Thông báo ngày hẹn trả")
	part := department.sees("27/11/2026", "Đang thẩm định").path

	p.sendsHome(t, fisheriesOffice)
	clerk.get(clerk.path).sees("Đang thực hiện Sở Nông nghiệp").omits("Đã chuyển, chờ nhận")

	department.get(part).link("/scan").sees()
	department.get(part).link("/extend").fill("/extend", "until", "09/12/2026", "reason", "Chờ đăng kiểm")
	department.link("/desk/letters/").sees("01/PXL", "27/11/2026", "09/12/2026", "Chờ đăng kiểm")
	p.carry()
	clerk.get(clerk.path).sees("09/12/2026", "Chờ đăng kiểm")
}

func TestAResultReturnsByItselfOnceItIsSigned(t *testing.T) {
	t.Parallel()
	p, clerk, department := receivedAtCentre(t)
	part := department.path
	department.get(part+"/draft").proposes("", nil, "number", "7/QĐ-SNNMT", "content", "Cấp phép cho Võ Biển.")
	department.get(part + "/review").fill(queuePage)
	confirm := department.form(handPile)

	p.sendsHome(t, fisheriesOffice)
	clerk.get(clerk.path).omits("7-QĐ")

	department.send(confirm, "", nil, "all", "shown")
	p.sendsHome(t, fisheriesOffice)
	clerk.get(clerk.path).sees("7-QĐ").link("/return")
	department.get(part + "/report").fill("/report").sees("Đã báo kết quả")
	department.get("/vi/desk/return/arrivals").sees("Bản giấy gửi đi", "Võ Biển", "gửi đến Trung tâm")
	department.link("/control").showsPDF()
}

package web

import (
	"testing"

	"motcua/directory"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
)

func TestANationalCodeWinsOverTheSameCodeHere(t *testing.T) {
	t.Parallel()
	j := joinNation(t)
	j.Annexes = append(j.Annexes, directory.Annex{Name: bridge.Annex, From: "2026-01-01",
		Body: []byte(`{"bridge": "H32.568", "codes": {"H32.22736": "H32.22327"}}`)})

	filing := national.Filing{Procedure: copies, Applicant: "Người nộp thử"}
	meant := j.nation.File("H32.22736", filing)
	unknown := j.nation.File("H32.22327", filing)
	j.pass()

	j.desk.get("/vi/desk/list").fill("/desk/find", "find", meant).link("/desk/submissions/").sees(meant)
	j.nodes[district].officer(t, "huyen").get("/vi/desk/national").link("/strays/").sees(unknown)
}

func TestTheClerkIsToldOfTheMinistrysSystemAndTheCitizenFilesHere(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	b.get(counterPath).enter("identity", haiCard).enter("q", "2.000815").says("hệ thống của Bộ Tư pháp")
	b.enter("q", "1.010775").says("chưa kiểm tra")
	b.get("/vi/procedures/2.000815").sees("Hệ thống này tiếp nhận").omits("hệ thống của Bộ")
}

package api

import (
	"strings"
	"testing"

	"motcua/node/document/docx"
	ot "motcua/node/testkit/officetest"
)

func TestAProgramGivesNoResultWithAnUnfilledField(t *testing.T) {
	p := ot.NewProvince(t)
	district := newProgram(p, ot.District).mandated()
	_, child := atTheDistrict(newProgram(p, ot.Commune), district)
	word := ot.MustOf(docx.Pack("<document><body><p><r><t>{{họ tên}}</t></r></p></body></document>", "<styles/>"))
	body := `{"step": "approve", "outcome": "approved", "result": {` + district.file(string(word)) + `}}`
	if why := district.post(child+"/decide", body).is(409).at("detail"); !strings.Contains(why, "{{họ tên}}") {
		t.Errorf("the field is not named: %s", why)
	}
	district.post(child+"/decide", approving(district)).is(200)
}

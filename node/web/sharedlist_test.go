package web

import (
	"testing"

	"motcua/directory"
	"motcua/node/base/codelist"
)

func TestPagesTakeACommuneThatTheAnnexAdds(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	p.Annexes = []directory.Annex{{Name: codelist.Annex, Body: []byte(`{"changes": [{"list": "communes",
		"code": "99001", "name": {"vi": "Xã Hòn Chồng"}, "province": "56", "source": "NQ 1"}]}`)}}
	hai := n.registered(t, "hai.nguyen").opensForm(businessCode)
	hai.fill("/form", "seat.site.commune", "hon chong", "_add", "lines").
		holds("seat.site.commune", "Xã Hòn Chồng, tỉnh Khánh Hòa")
	hai.fill("/form", "seat.site.commune", "hon ch").says("Xã Hòn Chồng, tỉnh Khánh Hòa")
}

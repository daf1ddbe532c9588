package resulttemplate

import (
	"strings"
	"testing"

	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

func TestAFieldTakesOnlyTheWordsThatStandForItsValue(t *testing.T) {
	for _, c := range []struct{ id, before, blank, after, want string }{
		{wordform.Issuer, "CƠ QUAN CHỦ QUẢN\nTÊN CƠ SỞ\nXÁC NHẬN", "", "\n---", "CƠ QUAN CHỦ QUẢN\n#\n---"},
		{wordform.Above, "TÊN CQ CHỦ QUẢN\n", "(NẾU CÓ)", "", "#"},
		{wordform.Above, "ỦY BAN NHÂN DÂN TỈNH ", "…", "", "#"},
		{wordform.Issuer, "Báo cáo ", "…", " khi cần", "Báo cáo # khi cần"},
		{wordform.Signatory, "GIÁM ĐỐC\nNguyễn Văn A", "", "", "GIÁM ĐỐC\n#"},
		{wordform.Signatory, "Họ và tên: ", "…", "", "Họ và tên: #"},
		{wordform.Number, "Số: /QĐ-", "…", " của Sở", "Số: # của Sở"},
		{wordform.Today, "Cấp ngày ", "…", "/…/20… tại Sở", "Cấp # tại Sở"},
	} {
		text := paragraphs{0: c.before + c.blank + c.after}
		s := text.widen(wordform.Tie{ID: c.id, At: []docx.Spot{{From: len(c.before), To: len(c.before + c.blank)}}})
		if got := strings.Join([]string{text.before(s), text.after(s)}, "#"); got != c.want {
			t.Errorf("%q gives %q, want %q", text[0], got, c.want)
		}
	}
}

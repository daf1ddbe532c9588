package web

import "testing"

func TestThePageNamesTheEmptyFields(t *testing.T) {
	t.Parallel()
	_, b, paths := newProvince(t).atDistrict(t, 1)
	at := paths[0] + "/draft"
	propose := func(typed ...string) *browser {
		f := b.form("/draft")
		f.action += "?propose"
		return b.attach(f, "", nil, typed...)
	}
	b.get(at).sees("Đã có từ hồ sơ", "[chưa điền: Mức hỗ trợ]").omits("chấp thuận giải quyết")
	b.hasControls("field-wallet", 1) // hidden until its option is chosen
	propose("number", "7/QĐ-UBND", "field-deceased_born", "31/02/1941").
		says("Chưa điền: Mức hỗ trợ", "Ngày sinh của người chết: nhập ngày có thật")
	if got := b.form("/draft").values.Get("field-deceased_born"); got != "31/02/1941" {
		t.Errorf("what was typed is lost: %q", got)
	}
	propose(append(funeralFields, "field-payout", "wallet")...).says("Chưa điền: Số ví")
	propose("field-wallet", "0905123456, MoMo").sees("Đã trình ký")
	b.get(paths[0]+"/review").sees("Nguyễn Văn Tám (hồ sơ ghi:", "10.800.000", "MoMo").omits("chưa điền")
}

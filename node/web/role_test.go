package web

import "testing"

func TestThePortalRefusesTheAccountsNumberUnderAnotherName(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen").opensForm(businessCode)
	typed := append(p.sampleOf(businessCode, ""), "owner.identity", haiNumber)
	hai.fill("/form", typed...).says("Số này đã được ghi cho Nguyễn Văn Hải")
	hai.fill("/form", "owner.name", "Nguyễn Văn Hải").sees("Đã lưu")
}

package web

import "testing"

func TestAnOldCardGivesThePresentCommuneOrWarns(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	b := n.officer(t, "xa").get(counterPath).enter("identity", hoaCard).enter("q", marriageCode).stores()
	if got := n.roots()[0].Submission.Applicant.Address; got != "12 Trần Phú, phường Nha Trang, tỉnh Khánh Hòa" {
		t.Errorf("address = %q", got)
	}

	const young = "056310000456||Lê Thị Nụ|07052010|Nữ|5 Hàng Bông, Cửa Nam, Hoàn Kiếm, Hà Nội|15042025"
	b.get(counterPath).enter("identity", young).enter("q", marriageCode)
	b.sees("chưa đủ 18 tuổi", "tên xã cũ (Cửa Nam, Hoàn Kiếm, Hà Nội)")
}

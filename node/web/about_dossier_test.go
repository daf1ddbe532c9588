package web

import (
	"path"
	"testing"
)

func TestSheetsNameThePlotAndFollowItsCorrection(t *testing.T) {
	t.Parallel()
	_, b := clerkAlone(t)
	at := b.takesPapers(1, saleOfLand, "form-parcel.number", "7319", "form-parcel.sheet", "9")
	sheets := "/vi/desk/sheets/" + path.Base(at)
	b.get(sheets + "/receipt").printed("Thửa đất số 7319, tờ bản đồ số 9")

	b.get(at+"/dispatch").fill("/dispatch", "body", registryBranch)
	b.get(sheets + "/dispatch").printed("Thửa đất số 7319")

	b.get(at+"/rectify").enter("form-parcel.number", "7391", "reason", "Nhập nhầm số thửa")
	b.get(sheets + "/dispatch").printed("Thửa đất số 7391")
	b.get(sheets + "/receipt").printed("Thửa đất số 7319")
	b.get("/vi/desk/registers/hand-over").sees("thửa 7391, tờ bản đồ 9")
}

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

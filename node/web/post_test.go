package web

import (
	"net/http"
	"testing"

	"motcua/directory"
	"motcua/node/mail"
)

const (
	firstNumber = "EB000000014VN"
	datedHeads  = "Số hiệu bưu gửi,Ngày,Trạng thái\n"

	askTheOffice = "Hãy hỏi cơ quan xem có cần nộp hồ sơ mới không"
)

// previewsFile sends a carrier's file from the page of the post.
func (b *browser) previewsFile(csv string) *browser {
	b.t.Helper()
	return b.attach(b.get(thePost).form("/file"), "buu dien.csv", []byte(csv))
}

// recordsFile records the preview of a carrier's file.
func (b *browser) recordsFile(typed ...string) *browser {
	b.t.Helper()
	return b.fill(b.first(`(/file/\w{16})"`), typed...)
}

// numbered is [inThePost], with the id of the first dossier. That has a tracking number.
func numbered(t *testing.T) (x paperProvince, id string) {
	x = inThePost(t)
	id = x.clerk.get(thePost).first(`dossier=(\w{64})">` + firstCode)
	x.clerk.fill("/news", "number-"+id, firstNumber).sees("Đã lưu")
	return x, id
}

func (x paperProvince) firstPage() *browser { return x.applicant.get("/vi/dossiers/" + firstCode) }

func TestTheLatestNewsOfThePostHolds(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)
	const (
		delivered = datedHeads + firstNumber + ",20/11/2026,Phát thành công\n"
		back      = datedHeads + firstNumber + ",22/11/2026,Phát hoàn thành công\n"
	)

	x.clerk.previewsFile(delivered).sees("có tin mới: 1", "Chưa có gì được lưu")
	x.firstPage().omits("Bưu chính đã phát")
	x.clerk.recordsFile().sees("có tin mới: 1")
	x.firstPage().sees("Bưu chính đã phát")

	x.clerk.previewsFile(back).sees("Tệp mâu thuẫn với điều đã ghi nhận").recordsFile().sees("có tin mới: 1")
	x.firstPage().sees("Bưu chính không phát được")
	x.hasTold(mail.Undelivered, 1)

	x.clerk.previewsFile(delivered).sees("cũ hơn điều đã ghi nhận").recordsFile().sees("có tin mới: 0", "Không đổi")
	x.firstPage().sees("Bưu chính không phát được")

	x.clerk.previewsFile(delivered).recordsFile("outcome-"+id, "delivered").sees("có tin mới: 1")
	x.firstPage().omits("Bưu chính không phát được")
}

func TestADeliveryAfterTheWayBackIsAskedAbout(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)
	x.clerk.previewsFile(datedHeads + firstNumber + ",20/11/2026,Chuyển hoàn\n").recordsFile().sees("Đang chuyển hoàn")

	x.clerk.previewsFile(datedHeads+firstNumber+",22/11/2026,Phát thành công\n").sees("Ai đã nhận", "có tin mới: 0")
	x.clerk.recordsFile("outcome-"+id, "came_back").sees("có tin mới: 1")
	x.firstPage().sees("Bưu chính không phát được")
}

func TestADeliveryIsTakenBackAndALostLetterIsSentAgain(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)
	x.clerk.fill("/news", "outcome-"+id, "delivered").sees("Đã lưu").omits(firstCode)

	x.clerk.link("/post/correct").sees(firstCode).fill("/news", "outcome-"+id, "under_way").sees("Đã lưu", firstCode)
	x.firstPage().sees("vẫn đang chuyển", firstNumber).omits("gửi lại")

	x.clerk.get("/vi/desk/return?dossier="+id).link("/post/correct").fill("/news", "outcome-"+id, "lost").sees("Đã lưu")
	x.firstPage().sees("Bưu gửi bị thất lạc")
	x.hasTold(mail.ParseNews("lost"), 1)
	x.clerk.get("/vi/desk").sees("Bưu gửi bị thất lạc")

	x.clerk.get(thePost).fill("/news", "outcome-"+id, "again", "number-"+id, "EB000000028VN").sees("Đã lưu")
	x.firstPage().sees("Đã gửi lại", "EB000000028VN").omits(firstNumber)
	x.hasTold(mail.Returned, 3) // two are of the other letters

	x.clerk.previewsFile("Số hiệu,Trạng thái\nEB000000028VN,Thất lạc\n").recordsFile().sees("có tin mới: 1")
	x.clerk.get("/vi/desk/return?dossier=" + id).first(`href="([^"]*/files/[^"]*)"`) // to print it again
	x.clerk.fill("/came_back", "collector", haiNumber).sees("Đã ghi nhận trả kết quả")
	x.clerk.get(thePost).sees().omits(firstCode)
}

func TestAWrongCheckDigitIsAskedAbout(t *testing.T) {
	t.Parallel()
	const swapped = "EB000000301VN"
	x, id := numbered(t)
	x.clerk.previewsFile("Mã hồ sơ,Số hiệu\n" + firstCode + "," + swapped + "\n").sees("sai chữ số kiểm tra")
	x.clerk.recordsFile()
	x.clerk.get(thePost).fill("/news", "number-"+id, swapped).says("sai chữ số kiểm tra", "đúng như biên nhận")
	asked := x.clerk.form("/news")
	x.firstPage().sees(firstNumber).omits(swapped)

	asked.values["number-"+id] = []string{swapped, swapped} // the tick
	x.clerk.send(asked, "", nil).sees("Đã lưu", "sai chữ số kiểm tra")
	x.firstPage().sees(swapped)
}

func TestAWrongCheckDigitIsAskedAboutAtTheReturn(t *testing.T) {
	t.Parallel()
	x := signedAtDistrict(t, 1, "method", "post", "address", "12 Trần Phú, Nha Trang")
	x.clerk.get(arrivals).fill("/arrivals", "code", firstCode)

	x.clerk.get(thePost).link("dossier=")
	action := x.clerk.first(`action="[^"]*(/\w{64}/return[^"]*)"`)
	x.clerk.fill(action, "item", "EB000000301VN").says("sai chữ số kiểm tra")
	x.clerk.fill(action, "item", "EB000000031VN").sees("Đã ghi nhận trả kết quả")
}

func TestTwoColumnsOfOneMeaningAreAskedAbout(t *testing.T) {
	t.Parallel()
	x, _ := numbered(t)
	x.clerk.previewsFile("Số hiệu,Kết quả phát,Kết quả phát\n"+firstNumber+",Chưa phát được,Phát hoàn thành công\n").
		sees("Đọc cột nào", "có tin mới: 0")

	question := x.clerk.first(`name="(twice-[^"]+)"`)
	x.clerk.fill("?answers", question, "C").recordsFile().sees("có tin mới: 1")
	x.firstPage().sees("Bưu chính không phát được")
}

func TestAResultThatIsRecalledInThePostIsMarked(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)
	doesAct(x.signer.get(x.firstPart), "/recall", "reason", "Cấp nhầm").sees()
	x.passes()

	x.clerk.get(thePost).sees("đã bị thu hồi")
	x.firstPage().sees("Bản gửi qua bưu chính không còn giá trị", askTheOffice).omits("chuyển đến địa chỉ")
	tracker := x.nodes[commune].browser(t).get("/vi/track")
	tracker.post("/vi/track", "code", firstCode, "last", haiNumber[8:]).sees("thu hồi").omits("Đã gửi qua bưu chính")

	x.clerk.fill("/news", "outcome-"+id, "came_back").sees("Đã lưu").omits(firstCode)
	x.clerk.get(thePost+"/correct?dossier="+id).fill("/news", "outcome-"+id, "again").says("thu hồi").omits("Đã lưu")
}

func TestARecalledResultThatIsDeliveredStaysRecalled(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)
	doesAct(x.signer.get(x.firstPart), "/recall", "reason", "Cấp nhầm").sees()
	x.passes()
	x.clerk.get(thePost).fill("/news", "outcome-"+id, "delivered").sees("Đã lưu")

	x.firstPage().sees("Kết quả bị thu hồi", askTheOffice).omits("<h2>Đã trả kết quả")
	x.clerk.get("/vi/desk/return?dossier=" + id).sees("Kết quả bị thu hồi")
}

func TestTheLossOfAnUnknownNumberIsNotRecordedUnasked(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)

	x.clerk.previewsFile("Mã hồ sơ,Số hiệu,Trạng thái\n" + firstCode + ",EB000000028VN,Thất lạc\n").sees("khác số đã ghi")
	x.clerk.recordsFile()
	x.firstPage().sees(firstNumber).omits("thất lạc")

	x.clerk.get(thePost).fill("/news", "outcome-"+id, "lost").sees("Đã lưu")
	x.clerk.get("/vi/desk/dossiers/" + id).sees("Trao tại quầy hoặc gửi lại")
}

func TestOnlyWhoMayReturnResultsRecordsThePost(t *testing.T) {
	t.Parallel()
	x, id := numbered(t)
	news, file := x.clerk.get(thePost).form("/news"), x.clerk.form("/file")
	limit := func(step directory.StepKind) *browser {
		login := "only." + string(step)
		x.staff(login, commune)
		a := x.Accounts[login]
		a.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer, Steps: []string{string(step)}}}
		x.putAccount(a)
		return x.nodes[commune].officer(t, login)
	}

	accepting := limit(directory.StepAccept)
	accepting.get(thePost).isRefused(http.StatusForbidden)
	accepting.send(news, "", nil, "outcome-"+id, "delivered").isRefused(http.StatusForbidden)
	accepting.attach(file, "1.csv", []byte(datedHeads+firstNumber+",,Thất lạc\n")).isRefused(http.StatusForbidden)

	limit(directory.StepReturn).get(thePost).fill("/news", "outcome-"+id, "delivered").sees("Đã lưu")
	x.firstPage().sees("Bưu chính đã phát")
}

func TestVietnamPostsReportNeedsNoQuestion(t *testing.T) {
	t.Parallel()
	const report = "#,Số hiệu BG,Khối lượng,Phát lần 1,,Phát hoàn lần 1,Kết quả hiện tại,,Trạng thái cuối cùng," +
		"Ngày chuyển hoàn,COD - Phát hàng thu tiền,\n" +
		",,,Kết quả phát,Ngày phát,Ngày phát,Kết quả phát,Ngày phát,,,Số tiền,Trạng thái\n" +
		"1," + firstNumber + ",20,Chưa phát được,20/11/2026 09:30:00,22/11/2026 10:00:00," +
		"Phát hoàn thành công,22/11/2026 10:00:00,Phát thành công,21/11/2026 08:00:00,0,Đã thu\n"
	x, _ := numbered(t)

	x.clerk.previewsFile(report).sees("có tin mới: 1").lacks(`name="twice-`)
	x.clerk.recordsFile().sees("có tin mới: 1")
	x.firstPage().sees("Bưu chính không phát được").lacks("<li class=\"step-done\">\n<h3>Trả")
}

func TestALateScanUndoesNoDelivery(t *testing.T) {
	t.Parallel()
	for name, file := range map[string]string{
		"five minutes later": datedHeads + firstNumber + ",20/11/2026 09:00,Phát thành công\n" +
			firstNumber + ",20/11/2026 09:05,Đang phát\n",
		"the newest first": "Số hiệu bưu gửi,Ngày,Giờ,Trạng thái\n" + firstNumber + ",20/11/2026,15:00,Phát thành công\n" +
			firstNumber + ",20/11/2026,08:00,Đang phát\n",
	} {
		t.Run(name, func(t *testing.T) {
			x, _ := numbered(t)
			x.clerk.previewsFile(file).recordsFile().sees("có tin mới: 1")
			x.firstPage().sees("Bưu chính đã phát")

			x.clerk.previewsFile(datedHeads + firstNumber + ",21/11/2026,Đang phát\n").recordsFile()
			x.firstPage().sees("Bưu chính đã phát")
		})
	}
}

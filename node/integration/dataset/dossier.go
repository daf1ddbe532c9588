package dataset

import (
	"cmp"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
)

// subject is a dossier with all that its rows are made from. The zero subject gives the columns alone.
type subject struct {
	ledger.Tree
	purpose    Purpose
	source     string // the exporting office
	officeName string
	field      directory.Field
	fieldTable string
	layout     formLayout
	answers    filled
	own        []ledger.OwnPart
	receipts   map[string]string // by the name that the payment's event has
	goals      goals
	course
}

// generalTables are those that every database has, without rows.
func generalTables(p Purpose) (out []Table) {
	s := subject{purpose: p}
	for _, t := range []Table{
		s.generalRow(), s.eventRow(dossier.Signed{}), s.partRow(dossier.Child{}), s.paymentRow(dossier.Payment{}),
		s.fileRow(file{}), s.certificationRow(certentry.Entry{}),
	} {
		t.Rows = nil
		out = append(out, t)
	}
	return out
}

// rows are all rows of the dossier, each with its table.
func (s *subject) rows() []Table {
	out := []Table{s.generalRow(), s.fieldRow(), s.formRow()}
	for _, c := range s.layout.childrenFor(s.purpose) {
		out = append(out, s.childTable(c))
	}
	for _, e := range s.events() {
		out = append(out, s.eventRow(e))
	}
	for _, c := range s.Requests() {
		out = append(out, s.partRow(c))
	}
	for _, p := range s.Root.Bill.Payments {
		out = append(out, s.paymentRow(p))
	}
	for _, f := range s.files() {
		out = append(out, s.fileRow(f))
	}
	return out
}

func (s *subject) generalRow() Table {
	e := newEntry(s.purpose, "ho_so", "Hồ sơ của mọi lĩnh vực", "The dossiers of all fields")
	s.putDossier(e)
	return s.endDossier(e)
}

func (s *subject) fieldRow() Table {
	e := newEntry(s.purpose, s.fieldTable, "Hồ sơ lĩnh vực "+s.field.Name.VI, "Dossiers: "+s.field.Name.In("en"))
	s.putDossier(e)
	e.put("to_khai", s.layout.object(s.purpose, s.answers),
		"Nội dung tờ khai, theo tên cột", "The form's answers, by the names of their columns")
	return s.endDossier(e)
}

// endDossier ends the row of a dossier. Added columns come last, so that the others keep their places.
func (s *subject) endDossier(e *entry) Table {
	s.end(e, 0)
	e.put("ma_co_quan_giai_quyet", words(incharge.Office(s.Root)),
		"Mã cơ quan có thẩm quyền giải quyết, dù hồ sơ nộp ở đâu", "The office in charge, wherever it was handed in")
	s.goals.put(e)
	return e.Table
}

func (s *subject) formRow() Table {
	e := newEntry(s.purpose, s.layout.name, s.layout.title.VI, s.layout.title.In("en"))
	s.putOutline(e)
	s.end(e, 0)
	s.layout.put(e, s.answers) // last, since later versions add columns
	return e.Table
}

// childTable has the rows of one table of the form. It is there without rows too: a correction may have removed them.
func (s *subject) childTable(c childLayout) Table {
	out := s.childRow(c, 0, filled{})
	out.Rows = nil
	for i, row := range s.answers.rows(c) {
		out.Rows = append(out.Rows, s.childRow(c, i+1, row).Rows...)
	}
	return out
}

func (s *subject) childRow(c childLayout, n int, row filled) Table {
	title, label := s.layout.title, c.field.FullLabel()
	e := newEntry(s.purpose, c.name, title.VI+": "+label.VI, title.In("en")+": "+label.In("en"))
	e.Parent = s.layout.name
	e.put("id_dong", words(fmt.Sprint(s.Root.Chain, "-", n)),
		"Khóa của hồ sơ và số thứ tự dòng", "The dossier's id and the row's number")
	s.putCode(e)
	e.put("ma_co_quan", words(s.Root.Office),
		"Mã cơ quan tiếp nhận, hoặc kế thừa hồ sơ", "The office that answers for the dossier")
	e.put("thu_tu", number(n), "Số thứ tự dòng trong tờ khai, từ 1", "The row's number in the form, from 1")
	s.end(e, 0)
	c.put(e, row)
	return e.Table
}

// end adds who exports a row, and its rank: first by the events of a part, then by those of the root chain.
// Among equals the office wins that answers for the dossier.
func (s *subject) end(e *entry, partEvents int) Table {
	rank := uint64(partEvents)*1_000_000 + s.Root.Length*10
	if s.Root.Office == s.source {
		rank++
	}
	e.put(SourceColumn, words(s.source), "Mã cơ quan đã xuất dòng này", "The office that exported this row")
	e.put(RankColumn, number(rank), "Khi hai cơ quan xuất cùng một dòng, giữ dòng có thứ hạng cao hơn",
		"Of one row from two offices, that with the higher rank is kept")
	return e.Table
}

func (s *subject) putCode(e *entry) {
	e.put(DossierColumn, words(s.Root.Chain.String()),
		"Khóa của hồ sơ, dùng để nối các bảng", "The dossier's id, which joins the tables")
	e.put("ma_ho_so", words(s.Root.Code),
		"Mã hồ sơ; trống khi chưa được tiếp nhận", "The dossier's code; null unless it was accepted")
}

// putOutline adds what a register shows beside the answers.
func (s *subject) putOutline(e *entry) {
	r, who := s.Root, s.Root.Submission.Applicant
	s.putCode(e)
	e.put("ma_co_quan", words(r.Office), "Mã cơ quan tiếp nhận, hoặc kế thừa hồ sơ", "The office that answers for it")
	e.put("chu_ho_so", words(who.Name).as(naming), "Họ tên hoặc tên chủ hồ sơ", "The person concerned")
	e.put("so_dinh_danh_chu_ho_so", words(who.Identity).as(detail),
		"Số định danh, hộ chiếu hoặc mã số thuế", "Personal number, passport or tax code")
	e.put("trang_thai", words(label.Summary(i18n.VI, s.summary).Label),
		"Trạng thái; ở cơ quan được chuyển đến, là của phần việc tại đó",
		"The state, in words; at an office that was asked, that of its part")
	e.put("ket_qua", words(label.Outcome(i18n.VI, s.outcome)), "Quyết định gần nhất", "The last decision")
	e.put("bi_thu_hoi", yesNo(s.recalled()), "Kết quả đã bị thu hồi, chưa cấp lại", "Its result stands recalled")
	e.put("ngay_tiep_nhan", moment(r.AcceptedAt()).when(!s.summary.Phase.Uncounted()),
		"Thời điểm tiếp nhận", "When it was accepted")
	e.put("ngay_quyet_dinh", moment(s.decidedAt),
		"Thời điểm cơ quan xuất dòng này có quyết định", "When the exporting office had the decision")
}

var channels = map[dossier.Channel]string{
	dossier.Online: "Trực tuyến", dossier.InPerson: "Trực tiếp", dossier.Postal: "Bưu chính",
	dossier.Assisted: "Trực tuyến có hỗ trợ",
}

func (s *subject) putDossier(e *entry) {
	r, sub := s.Root, s.Root.Submission
	s.putOutline(e)
	e.put("ma_trang_thai", words(string(s.summary.Code)), "Mã trạng thái", "The state, as programs name it")
	e.put("co_quan", words(s.officeName), "Tên cơ quan khi hồ sơ thay đổi lần cuối", "Its name at the last change")
	e.put("ma_co_quan_dang_xu_ly", words(s.summary.Holder.Office), "Nơi đang giải quyết", "The office that works on it")
	e.put("ma_linh_vuc", words(s.field.ID), "Mã lĩnh vực", "The id of the field")
	e.put("linh_vuc", words(s.field.Name.VI), "Lĩnh vực", "The field")
	e.put("ma_thu_tuc", words(r.Procedure), "Mã thủ tục hành chính", "The code of the procedure")
	e.put("thu_tuc", words(s.Plan.Procedure.Name.VI), "Tên thủ tục hành chính", "The procedure")
	e.put("phien_ban_thu_tuc", number(r.ProcVersion), "Phiên bản thủ tục được áp dụng", "The version that applies")
	e.put("bang_to_khai", words(s.layout.name), "Bảng chứa nội dung tờ khai", "The table with its form's answers")
	e.put("hinh_thuc_nop", words(channels[sub.Channel()]),
		"Trực tuyến, Trực tiếp, Bưu chính hoặc Trực tuyến có hỗ trợ", "Online, in person, by post, or with help")
	e.put("hinh_thuc_tra", method(r.Method).when(!s.summary.Phase.LacksCertification()),
		"Cách trả kết quả", "How the result was returned")
	s.putTimes(e)
	bill := s.Plan.Bill(r)
	e.put("phi_phai_thu", number(bill.Total()).when(bill.Said && r.Code != ""),
		"Phí, lệ phí (đồng); trống khi chưa xác định", "Fees in đồng; null until they are known")
	e.put("phi_da_thu", number(bill.Received()), "Đã thu, trừ hoàn trả (đồng)", "Paid in đồng, less refunds")
	e.put("ly_do", words(s.reason).as(detail), "Lý do quyết định, từ chối hoặc dừng", "Why it was decided or ended so")
	e.put("ma_giai_doan", words(string(s.summary.Phase)), "Mã trạng thái chi tiết, như unsigned, void, continued",
		"The state, told more exactly: also unsigned, void, continued and others")
	e.put("noi_giu_ho_so_giay", words(s.summary.Holder.Body), "Cơ quan ngoài hệ thống đang giữ hồ sơ giấy",
		"Who has it on paper: an outside body, or an office without a node")
	e.put("nguoi_nop_thay", words(cmp.Or(sub.Handing(), &dossier.Intake{}).Filer.Name).as(detail),
		"Người nộp thay chủ hồ sơ", "Who filed for the person concerned")
	e.put("dia_chi", words(sub.Applicant.Address).as(detail), "Địa chỉ chủ hồ sơ", "The person's address")
	e.put("dien_thoai", words(sub.Applicant.Phone).as(contact), "Số điện thoại chủ hồ sơ", "The person's telephone")
	e.put("email", words(sub.Applicant.Email).as(contact), "Thư điện tử của chủ hồ sơ", "The person's e-mail")
}

// returned tells whether the result was handed over. An office that was asked does not hear of that.
func (s *subject) returned() bool {
	return status.Ending(&s.Root) == status.Returned && !s.summary.Phase.LacksCertification()
}

// putTimes adds the dates, and judges them as the office's figures do.
func (s *subject) putTimes(e *entry) {
	r, f := s.Root, s.figure
	settled := r.Code != "" && !s.summary.Phase.Replaced() && f.Settled != indicator.Never
	e.put("ngay_nop", moment(r.Submission.At), "Thời điểm nộp", "When it was handed in")
	e.put("ngay_hen_tra", moment(s.promised*1000), "Hạn trả đã hẹn; trống khi hồ sơ chưa đến cơ quan giải quyết",
		"The promised due date; null until the office in charge has it")
	e.put("han_giai_quyet", moment(f.Due),
		"Hạn để tính quá hạn, không kể gia hạn; trống khi thời hạn không chạy, hoặc hồ sơ tiếp tục ở nơi khác",
		"From when it counts as late, whatever extension; null while the clock stands, or it goes on elsewhere")
	e.put("ngay_giai_quyet_xong", moment(f.Settled),
		"Khi kết quả đã ký và chỉ còn việc trả, hoặc khi dừng", "When the result was signed and ready, or it was stopped")
	e.put("ngay_tra", moment(r.EndedAt).when(s.returned()),
		"Thời điểm trả kết quả", "When the result was returned")
	e.put("ngay_cap_nhat", moment(r.Dated()),
		"Thao tác cuối của cơ quan tiếp nhận", "The last action of the receiving office")
	e.put("tien_do", words(punctuality(f)).when(settled),
		"Trước hạn, Đúng hạn hoặc Quá hạn; trống khi chưa xong", "Early, on time or late; null until settled")
	e.put("so_phut_giai_quyet", number(int64(f.Worked/time.Minute)).when(settled),
		"Số phút làm việc, không kể lúc chờ bổ sung", "Working minutes, without waiting for the applicant")
	e.put("so_lan_bo_sung", number(r.Asks), "Số lần yêu cầu bổ sung sau tiếp nhận", "Supplements asked once accepted")
	e.put("da_gia_han", yesNo(r.Extended), "Đã xin lỗi và hẹn lại", "The due date was put off")
}

func punctuality(f indicator.Item) string {
	switch {
	case f.Marks&indicator.Tardy != 0:
		return "Quá hạn"
	case f.Marks&indicator.Early != 0:
		return "Trước hạn"
	}
	return "Đúng hạn"
}

// method words a way to return a result, or to pay.
func method(code string) value {
	s, err := i18n.VI.Message("method." + code)
	return words(s).when(err == nil)
}

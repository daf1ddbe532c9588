package dataset

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
)

// events are those of the root chain, then those of each part.
func (s *subject) events() []dossier.Signed {
	out := slices.Clone(s.Chain)
	for _, c := range s.Requests() {
		out = append(out, s.Kids[c.ID]...)
	}
	return out
}

func (s *subject) eventRow(signed dossier.Signed) Table {
	e := newEntry(s.purpose, "qua_trinh_xu_ly", "Mỗi thao tác đã ký trên hồ sơ", "Each signed action")
	v, facts := signed.Event, dossier.FactsOf(signed.Event)
	e.put("id_su_kien", words(signed.ID().String()), "Mã băm của bản ghi đã ký", "The digest of the signed record")
	s.putCode(e)
	e.put("id_phan_viec", words(v.Chain.String()).when(v.Chain != s.Root.Chain),
		"Phần việc của cơ quan khác; trống ở hồ sơ gốc", "The part of another office; null on the root chain")
	e.put("thu_tu", number(v.Seq+1), "Thứ tự trong hồ sơ gốc hoặc phần việc", "Its position in its chain")
	e.put("thoi_diem", moment(v.At), "Thời điểm thực hiện", "When it was done")
	e.put("ma_co_quan", words(v.Office), "Cơ quan thực hiện", "The office that did it")
	e.put("ma_thao_tac", words(action.Of(v.Kind).Event), "Mã thao tác", "The action, as programs name it")
	e.put("thao_tac", words(label.Act(i18n.VI, v.Kind)), "Thao tác", "The action, in words")
	e.put("buoc", s.stepName(facts.Step), "Bước xử lý đã xong", "The step that was done")
	e.put("ket_qua", words(label.Outcome(i18n.VI, facts.Outcome)), "Quyết định", "The decision")
	e.put("ma_co_quan_nhan", words(dossier.SentTo(v)), "Cơ quan được chuyển đến", "The office that it goes to")
	e.put("ngay_hen_tra", moment(facts.Due*1000), "Hạn trả mà thao tác này đặt", "The due date that this action sets")
	e.put("so_tien", number(facts.Amount).when(facts.Amount > 0), "Số tiền (đồng)", "The amount in đồng")
	e.put("vai_tro", words(i18n.VI.Role(directory.Role(v.Actor.Role))), "Vai trò người thực hiện", "The actor's role")
	e.put("nguoi_thuc_hien", words(v.Actor.Name).as(detail), "Người thực hiện", "Who did it")
	e.put("ghi_chu", words(facts.Note).as(detail), "Ghi chú hoặc lý do", "The note or reason")
	return s.end(e, 0)
}

func (s *subject) stepName(id string) value {
	for _, step := range s.Plan.Procedure.Route {
		if step.ID == id {
			return words(step.Name.VI)
		}
	}
	return words("")
}

func (s *subject) partRow(c dossier.Child) Table {
	e := newEntry(s.purpose, "phan_viec", "Việc chuyển cho cơ quan khác (liên thông)", "Work asked of another office")
	part, _ := dossier.Replay(s.Kids[c.ID]) // zero until it is taken in hand
	if c.TakenBack() {
		part.EndedAt = c.NotedAt
	}
	e.put("id_phan_viec", words(c.ID.String()), "Khóa của phần việc", "The id of the part")
	s.putCode(e)
	e.put("ma_co_quan", words(cmp.Or(part.Office, c.To)), "Cơ quan thực hiện", "The office that does it")
	e.put("tu_buoc", s.stepName(c.First), "Bước đầu", "Its first step")
	e.put("den_buoc", s.stepName(c.Last), "Bước cuối", "Its last step")
	e.put("ngay_chuyen", moment(c.At), "Thời điểm chuyển", "When it was asked for")
	e.put("ngay_nhan", moment(part.Begun), "Thời điểm nhận xử lý", "When it was taken in hand")
	e.put("han_xu_ly", moment(max(c.Due, part.Due)*1000), "Hạn của phần việc", "When it is due")
	e.put("ngay_xong", moment(part.EndedAt), "Thời điểm báo kết quả, trả lại hoặc thu hồi",
		"When it was reported, sent back or taken back")
	e.put("ket_qua", words(label.Outcome(i18n.VI, part.Outcome)), "Quyết định", "Its decision")
	return s.end(e, len(s.Kids[c.ID]))
}

func (s *subject) paymentRow(p dossier.Payment) Table {
	e := newEntry(s.purpose, "thu_phi", "Mỗi lần thu phí, lệ phí", "Each payment")
	e.put("id_su_kien", words(p.ID.String()), "Thao tác thu tiền", "The action that records it")
	s.putCode(e)
	e.put("ma_co_quan", words(cmp.Or(p.Office, s.source)), "Cơ quan thu", "The office that took it")
	e.put("ngay_thu", moment(p.At), "Thời điểm thu", "When it was paid")
	e.put("so_tien", number(p.Amount), "Số tiền (đồng)", "The amount in đồng")
	e.put("hinh_thuc", method(p.Means.Name()), "Tiền mặt hoặc chuyển khoản", "Cash or transfer")
	e.put("bien_lai", words(s.receipts[p.Receipt()]), "Ký hiệu và số biên lai", "Series and number of the receipt")
	e.put("ngay_hoan", moment(p.Back), "Thời điểm hoàn trả hoặc hủy", "When it was taken back")
	return s.end(e, 0)
}

// file is a paper or result that a dossier has, or once had.
type file struct {
	dossier.Attachment
	issue      dossier.Issue // of a result
	scan       dossier.Scan  // of what the office has digitised
	partEvents int           // of the part that gave the result
}

// files has each file once. Of one that was added twice, the later entry counts.
func (s *subject) files() (out []file) {
	add := func(f file, attachments ...dossier.Attachment) {
		for _, f.Attachment = range attachments {
			out = append(slices.DeleteFunc(out, func(old file) bool { return old.Blob == f.Blob }), f)
		}
	}
	add(file{}, s.Root.Papers()...)
	for _, scan := range s.Root.Scans {
		add(file{scan: scan}, scan.File)
	}
	for _, issue := range s.Recalled.Mark(s.Root.Issues) {
		add(file{issue: issue}, issue.Files...)
	}
	for _, c := range s.Requests() {
		part, _ := dossier.Replay(s.Kids[c.ID])
		for _, issue := range s.Recalled.Mark(part.Issues) {
			add(file{issue: issue, partEvents: int(part.Length)}, issue.Files...)
		}
	}
	return out
}

// recalled tells whether a result was recalled, and none was given in its place.
func (s *subject) recalled() bool {
	issues := s.Issues()
	for _, p := range s.own {
		issues = append(issues, s.Recalled.Mark(p.State.Issues)...)
	}
	return slices.ContainsFunc(issues, func(i dossier.Issue) bool {
		return !i.Amended.IsZero() && !i.Amended.Corrected
	})
}

func (s *subject) fileRow(f file) Table {
	e := newEntry(s.purpose, "giay_to", "Giấy tờ và kết quả điện tử, không kèm nội dung", "The list of files")
	required := ""
	for _, r := range s.Plan.Procedure.Requirements {
		if r.ID == f.Requirement {
			required = r.Name.VI
		}
	}
	e.put("id_giay_to", words(digest.Of(append(s.Root.Chain[:], f.Blob[:]...)).String()), "Khóa", "Its key")
	s.putCode(e)
	e.put("la_ket_qua", yesNo(f.issue.Ref != ""), "Là kết quả giải quyết", "It is a result")
	e.put("con_hieu_luc", yesNo(f.issue.Amended.IsZero() && !f.scan.Struck),
		"Chưa bị đính chính, thu hồi hay loại bỏ", "Not corrected, recalled or struck out")
	e.put("ma_so_hoa", words(f.scan.Code), "Mã kết quả số hóa", "The code of a scan by the office")
	e.put("ten_giay_to", words(f.scan.Paper.Title).as(detail), "Tên giấy tờ đã số hóa", "What a scanned document is")
	e.put("so_giay_to", words(f.scan.Paper.Number).as(detail), "Số, ký hiệu của giấy tờ đó", "That document's number")
	e.put("thanh_phan", words(required), "Thành phần hồ sơ", "The requirement that it answers")
	e.put("dinh_dang", words(f.MediaType), "Định dạng tệp", "Its media type")
	e.put("so_byte", number(f.Size), "Kích thước tệp", "Its size in bytes")
	e.put("ten_tep", words(f.Name).as(detail), "Tên tệp", "Its name")
	e.put("sha256", words(f.Plain.String()).as(detail), "Mã băm của nội dung", "The digest of its bytes")
	return s.end(e, f.partEvents)
}

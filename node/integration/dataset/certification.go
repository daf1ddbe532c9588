package dataset

import (
	"cmp"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// certificationRow is a number in the office's books of certification. Its key has the dossier's id too: an office
// that has lost data may give a number again.
func (s *subject) certificationRow(c certentry.Entry) Table {
	e := newEntry(s.purpose, "so_chung_thuc", "Mỗi số trong bốn sổ chứng thực",
		"Each number in the books of certification")
	e.put("id_chung_thuc", words(c.Chain.String()+"-"+c.Ref.String()), "Khóa", "Its key")
	s.putCode(e)
	e.put("ma_co_quan", words(cmp.Or(string(c.From), s.source)), "Cơ quan lập sổ", "The office that wrote the book")
	e.put("ma_so", words(string(c.Ref.Book)), "Sổ: copies, signatures, translations hoặc transactions",
		"The book: copies, signatures, translations or transactions")
	e.put("nam", number(c.Ref.Year), "Năm của sổ", "The year of the book")
	e.put("quyen_so", number(c.Volume), "Quyển số", "The volume")
	e.put("so_chung_thuc", number(c.Ref.Number), "Số chứng thực", "The number")
	e.put("ngay_chung_thuc", moment(c.At), "Thời điểm vào sổ", "When it was entered")
	e.put("ma_loai", words(string(c.Kind)), "Mã loại việc", "The kind, as programs name it")
	e.put("loai", kindName(c.Kind), "Loại việc", "The kind, in words")
	e.put("so_trang", number(c.Pages).when(c.Pages > 0), "Số trang của một bản; trống khi không ghi",
		"Pages of one copy; null where nobody entered them")
	e.put("so_ban", number(c.Copies).when(c.Copies > 0), "Số bản; trống khi không ghi",
		"Copies certified; null where nobody entered them")
	e.put("phi", number(c.Fee), "Phần phí của hồ sơ (đồng); chỉ cộng các dòng còn hiệu lực",
		"Its share of the dossier's fees in đồng; add up only rows that hold")
	e.put("bien_lai", words(c.Receipt), "Ký hiệu và số biên lai", "Series and number of the receipt")
	e.put("ngoai_tru_so", yesNo(c.Place != ""), "Chứng thực ngoài trụ sở", "It was done outside the office")
	putStanding(e, c)
	putParticulars(e, c)
	putAdditions(e, c)
	return s.end(e, stepsOf(c)+len(c.Remarks))
}

func putAdditions(e *entry, c certentry.Entry) {
	var organisations []string
	for _, p := range c.Persons {
		if p.For.Name != "" {
			organisations = append(organisations, p.For.String())
		}
	}
	e.put("to_chuc", words(strings.Join(organisations, "; ")).as(detail), "Các bên là tổ chức, kèm mã số",
		"The parties that are organisations, with their codes")
	e.put("ngay_thu_hoi", moment(cmp.Or(c.Void(), &certentry.Strike{}).At).when(c.Struck == nil && c.Void() != nil),
		"Thời điểm thu hồi sau khi khóa sổ", "When it was recalled, after its year was closed")
	e.put("ghi_chu", words(strings.Join(certification.RemarksOf(i18n.VI, c), "; ")).as(detail),
		"Đính chính, sửa đổi, hủy bỏ, thu hồi", "Remarks: corrections, amendments, cancellation, recall")
}

func kindName(k certentry.Kind) value {
	name, err := i18n.VI.Message("certify.kind." + string(k))
	return words(name).when(err == nil)
}

// putStanding adds what has become of an entry.
func putStanding(e *entry, c certentry.Entry) {
	struck := cmp.Or(c.Struck, &certentry.Strike{})
	e.put("con_hieu_luc", yesNo(c.Struck == nil), "Chưa bị gạch bỏ; báo cáo chỉ tính các dòng này",
		"Not struck out; reports count only these rows")
	e.put("ngay_ky", moment(c.SignedAt), "Thời điểm người ký xác nhận", "When the signer confirmed it")
	e.put("ngay_gach_bo", moment(struck.At), "Thời điểm gạch bỏ", "When it was struck out")
	e.put("ly_do_gach_bo", words(struck.Why).as(detail), "Lý do gạch bỏ", "Why it was struck out")
	e.put("thay_cho", words(c.Replaces.String()).when(c.Replaces.Number > 0),
		"Năm, sổ và số đã gạch bỏ mà số này thay thế", "Year, book and number of the struck entry that it replaces")
	e.put("tu_so_giay", yesNo(c.Typed), "Số lấy từ sổ giấy", "The number is from a paper book")
	e.put("trung_so", yesNo(c.Doubled != 0), "Số này cũng đã được cấp trong dữ liệu bị mất",
		"The number was also given in work that was lost")
}

// putParticulars adds who and what. A will is secret while its testator lives, so its property stays in the office.
func putParticulars(e *entry, c certentry.Entry) {
	var identities []string
	for _, p := range c.Persons {
		identities = append(identities, p.Identity)
	}
	language, deed := cmp.Or(c.Translation, &certentry.Language{}), cmp.Or(c.Deed, &certentry.Deed{})
	e.put("ten_giay_to", words(c.Paper).as(detail), "Tên giấy tờ, văn bản", "The title of the document")
	e.put("nguoi_yeu_cau", words(c.Names()).as(detail), "Những người yêu cầu, hoặc các bên", "Who asked, or the parties")
	e.put("so_dinh_danh", words(strings.Join(identities, ", ")).as(detail),
		"Số định danh hoặc hộ chiếu của họ, theo cùng thứ tự", "Their personal numbers or passports, in that order")
	e.put("dich_tu", words(language.From).as(detail), "Dịch từ tiếng", "The language of the original")
	e.put("dich_sang", words(language.To).as(detail), "Dịch sang tiếng", "The language of the translation")
	e.put("nguoi_dich", words(language.Translator.Name).as(detail), "Cộng tác viên dịch thuật", "The listed translator")
	e.put("tai_san", words(deed.Holdings()).when(c.Kind != certentry.Will).as(detail),
		"Thửa đất và tài sản khác; trống với di chúc", "Plots and other property; null for a will")
	e.put("nguoi_ky", words(c.Signer.Name).as(detail), "Người thực hiện chứng thực", "The signer")
	e.put("nguoi_vao_so", words(c.Clerk.Name).as(detail), "Người vào sổ", "Who entered it")
}

// stepsOf grows when an entry is signed or struck out.
func stepsOf(c certentry.Entry) int {
	switch {
	case c.Struck != nil:
		return 3
	case c.SignedAt != 0:
		return 2
	}
	return 1
}

// addCertifications adds the entries of a dossier. They outlive it, so nothing of their rows comes from it. Of two
// offices that export an entry at the same step, the later keeper has the higher rank.
func (b *builder) addCertifications(t *store.Tx, id digest.Digest) error {
	const maxKeepers = 100 // in one succession
	entries, err := certification.EntriesOf(t, id)
	for _, c := range entries {
		if !b.terms.covers(certification.ProcedureOf(b.Env, t, &b.wordings, c).Field) {
			continue
		}
		keepers := custody.Of(b.Env, cmp.Or(c.From, b.Code))
		s := subject{purpose: b.terms.Purpose, source: string(b.Code)}
		s.Root.Chain = c.Chain
		s.Root.Code = c.Code
		if place := slices.Index(keepers.Offices, b.Code); place >= 0 {
			s.Root.Length = uint64(keepers.Term[0]*maxKeepers + place)
		}
		b.merge(s.certificationRow(certification.Numbered(t, c)))
		b.changed[id] = max(b.changed[id], c.At, c.SignedAt, cmp.Or(c.Struck, &certentry.Strike{}).At)
		for _, r := range c.Remarks {
			b.changed[id] = max(b.changed[id], r.At)
		}
	}
	return err
}

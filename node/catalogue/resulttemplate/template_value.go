package resulttemplate

import (
	"motcua/directory"
	"motcua/node/document/wordform"
)

// Value is something that a [Template] prints without a question of the form.
type Value struct {
	ID    string
	Label directory.Text
	field string // of a Word template
}

func value(id, field, vi, en string) Value { return Value{id, directory.Text{VI: vi, EN: en}, field} }

// OfficeValues are given by the office, some only when it signs. The specialist cannot change them.
func OfficeValues() []Value {
	return []Value{
		value(wordform.Above, "CƠ QUAN CHỦ QUẢN", "Cơ quan chủ quản", "The body above the office"),
		value(wordform.Issuer, "cơ quan", "Cơ quan ban hành", "The issuing office"),
		value(wordform.Head, "người đứng đầu", "Người đứng đầu cơ quan ban hành", "The head of the issuing office"),
		value(wordform.Number, "số", "Số, ký hiệu của văn bản này", "The outgoing number"),
		value(wordform.Place, "địa danh", "Địa danh nơi ký", "The place of signing"),
		value(wordform.Today, "ngày ký", "Ngày ký văn bản này", "The day of signing"),
		value(wordform.Role, "CHỨC VỤ", "Chức vụ của người ký", "The signatory's title"),
		value(wordform.Signatory, "người ký", "Họ tên người ký", "The signatory's name"),
		value("@procedure", "thủ tục", "Tên thủ tục", "The procedure"),
		value("@code", "mã hồ sơ", "Mã hồ sơ", "The dossier's code"),
	}
}

// Some of the [DossierValues].
const (
	ApplicantName     = "dossier.name"
	ApplicantIdentity = "dossier.identity"
	Received          = "dossier.received"
	AllowanceRate     = "dossier.rate" // it fills the blank [AmountField]
)

// DossierValues are taken like answers.
func DossierValues() []Value {
	return []Value{
		value(ApplicantName, "", "Tên người nộp hồ sơ", "The applicant's name"),
		value(ApplicantIdentity, "", "Số định danh của người nộp hồ sơ", "The applicant's identity number"),
		value("dossier.address", "", "Địa chỉ của người nộp hồ sơ", "The applicant's address"),
		value("dossier.phone", "", "Điện thoại của người nộp hồ sơ", "The applicant's phone"),
		value("dossier.email", "", "Thư điện tử của người nộp hồ sơ", "The applicant's email"),
		value(Received, "", "Ngày tiếp nhận hồ sơ", "The day of acceptance"),
		value(AllowanceRate, "", "Mức trợ cấp theo danh mục", "The catalogue's rate of the allowance"),
	}
}

// officeField is the field of a Word template for one of the [OfficeValues]; "" for another id.
func officeField(id string) string {
	for _, v := range OfficeValues() {
		if v.ID == id {
			return v.field
		}
	}
	return ""
}

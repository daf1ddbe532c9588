package national

import "encoding/json"

// Letter is something that the nation has for the province. Numbers grow. The same content may come again under
// another number, and an older state of a dossier after a newer one.
type Letter struct {
	Number int64           `json:"SoThuTu,string"`
	Kind   string          `json:"LoaiBanTin"`
	Office string          `json:"MaDonVi"`
	Code   string          `json:"MaHoSo"`
	Body   json.RawMessage `json:"NoiDung"`
}

// The kinds of letters, with their bodies.
const (
	KindFiling  = "NopHoSo"     // Filing
	KindWish    = "YeuCau"      // Wish
	KindForeign = "HoSoBoNganh" // Foreign
	KindPayment = "ThanhToan"   // Payment
)

// Filing is what somebody has handed in at the Portal.
type Filing struct {
	Dossier
	Address string            `json:"DiaChi,omitempty"`
	Answers map[string]string `json:"ToKhai,omitempty"`
}

// Wish is a supplement or a withdrawal that an applicant has sent at the Portal.
type Wish struct {
	ID       string            `json:"MaYeuCau"`
	Withdraw bool              `json:"RutHoSo,string"`
	Note     string            `json:"GhiChu,omitempty"`
	Papers   []Paper           `json:"TaiLieuNop,omitempty"`
	Answers  map[string]string `json:"ToKhai,omitempty"`
}

// Foreign is a dossier that a ministry's system handles.
type Foreign struct {
	Dossier
	System  string `json:"HeThong"`
	Changed Time   `json:"NgayCapNhat"`
}

// Order asks the payment platform for a page on which a fee is paid.
type Order struct {
	Reference string `cbor:"1,keyasint,omitzero" json:"MaThamChieu"` // the same order has the same one
	Code      string `cbor:"2,keyasint,omitzero" json:"MaHoSo"`
	Office    string `cbor:"3,keyasint,omitzero" json:"MaDonVi"`
	Amount    uint64 `cbor:"4,keyasint,omitzero" json:"SoTien,string"`
	Back      string `cbor:"5,keyasint,omitzero" json:"UrlTraVe"` // where the payer goes afterwards
}

// Payment is what became of an attempt to pay.
type Payment struct {
	ID      string `json:"MaGiaoDich"`
	Amount  uint64 `json:"SoTien,string"`
	At      Time   `json:"ThoiGianGD"`
	Outcome string `json:"MaLoi"`
}

// Paid is the Outcome of a payment that was made.
const Paid = "00"

// Procedure is an entry of the national catalogue. The list has only Code and Name.
type Procedure struct {
	Code       string    `json:"MATTHC"`
	Name       string    `json:"TENTTHC"`
	Fields     []Field   `json:"LINHVUCTHUCHIEN,omitempty"`
	Ways       []Way     `json:"CACHTHUCTHUCHIEN,omitempty"`
	Results    []Outcome `json:"KETQUATHUCHIEN,omitempty"`
	Conditions string    `json:"YEUCAU,omitempty"`
	Cases      []Case    `json:"THANHPHANHOSO,omitempty"`

	// Only [Procedure.Record] reads these. They are kept as they came, so that an unexpected shape holds up no dossier.
	State       json.RawMessage `json:"TRANGTHAI,omitempty"`
	Levels      json.RawMessage `json:"CAPTHUCHIEN,omitempty"`
	Agencies    json.RawMessage `json:"COQUANTHUCHIEN,omitempty"`
	AgencyNote  json.RawMessage `json:"MOTACOQUANTHUCHIEN,omitempty"`
	Authorities json.RawMessage `json:"COQUANCOTHAMQUYEN,omitempty"`
	Subjects    json.RawMessage `json:"DOITUONGTHUCHIEN,omitempty"`
	LegalBasis  json.RawMessage `json:"CANCUPHAPLY,omitempty"`
	Steps       json.RawMessage `json:"TRINHTUTHUCHIEN,omitempty"`
}

// Case lists the papers that a procedure requires in one case.
type Case struct {
	Papers []Required `json:"GIAYTO"`
	Name   string     `json:"TRUONGHOP,omitempty"`
}

// Required is a paper of the catalogue.
type Required struct {
	Code      string `json:"MAGIAYTO"`
	Name      string `json:"TENGIAYTO"`
	Originals string `json:"SOBANCHINH,omitempty"`
	Copies    string `json:"SOBANSAO,omitempty"`
}

// Field is a field of work.
type Field struct {
	Code string `json:"MALINHVUC"`
	Name string `json:"TENLINHVUC"`
}

// Way is a channel of a procedure with its terms.
type Way struct {
	Channel string `json:"KENH"`
	Terms   []Term `json:"THOIGIAN"`
}

// Term is a time limit with its fees.
type Term struct {
	Amount string `json:"THOIGIANGIAIQUYET"`
	Unit   string `json:"DONVITINH"`
	Rates  []Rate `json:"PHILEPHI"`
	Note   string `json:"MOTA,omitempty"`
}

// Rate is a fee of the catalogue.
type Rate struct {
	Amount   string `json:"SOTIEN"`
	Note     string `json:"MOTA"`
	Code     string `json:"MAPHILEPHI,omitempty"`
	Currency string `json:"DONVI,omitempty"`
}

// Outcome is a kind of result.
type Outcome struct {
	Name string `json:"TENKETQUA"`
	Code string `json:"MAKETQUA,omitempty"`
}

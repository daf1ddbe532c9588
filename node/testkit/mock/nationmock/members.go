package nationmock

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"unicode/utf16"

	"motcua/node/integration/national"
)

// The mock has its own names of the members on the wire, so that a wrong name in the client is seen.

type object = map[string]any

// member is a text of an object, and what the nation asks of it.
type member struct {
	name  string
	value *string
	rule  rule
	most  int // characters; 0 for any number
}

type rule int

const (
	optional rule = iota
	present       // it may be empty
	filled
)

func timeAt(t *national.Time) *string { return (*string)(t) }

func dossierMembers(d *national.Dossier) []member {
	begun := optional
	if d.Accepted != "" || d.State == national.Accepted || d.State == national.Processing {
		begun = filled
	}
	return []member{
		{"MaHoSo", &d.Code, filled, 0}, {"TrangThaiHoSo", (*string)(&d.State), filled, 0},
		{"DonViXuLy", &d.Office, filled, 0}, {"MaTTHC", &d.Procedure, begun, 0}, {"TenTTHC", &d.Title, begun, 0},
		{"MaLinhVuc", &d.Field, begun, 0}, {"TenLinhVuc", &d.FieldName, begun, 0},
		{"LoaiDoiTuong", &d.Subject, begun, 0}, {"TrichYeuHoSo", &d.Summary, begun, 1000},
		{"HinhThuc", &d.Delivery, begun, 0}, {"NgayTiepNhan", timeAt(&d.Accepted), begun, 0},
		{"NgayHenTra", timeAt(&d.Due), begun, 0}, {"MaDoiTuong", &d.Identity, present, 0},
		{"NoiNopHoSo", &d.Place, present, 0}, {"TaiKhoanDuocXacThucVoiVNeID", &d.Verified, filled, 0},
		{"DuocThanhToanTrucTuyen", &d.PaidOnline, filled, 0}, {"HoSoCoThanhPhanSoHoa", &d.Scanned, filled, 0},
		{"SoBienNhan", &d.Slip, optional, 0}, {"ChuHoSo", &d.Applicant, optional, 0}, {"Email", &d.Email, optional, 0},
		{"SoDienThoai", &d.Phone, optional, 0}, {"KenhThucHien", &d.Channel, optional, 0},
		{"NgayNopHoSo", timeAt(&d.Filed), optional, 0}, {"NgayTuChoi", timeAt(&d.Refused), optional, 0},
		{"NgayKetThucXuLy", timeAt(&d.Settled), optional, 0}, {"NgayTra", timeAt(&d.Returned), optional, 0},
		{"GhiChu", &d.Note, optional, 0},
	}
}

func paperMembers(p *national.Paper) []member {
	return []member{
		{"TepDinhKemId", &p.ID, optional, 0}, {"TenTepDinhKem", &p.Name, filled, 4000},
		{"MaThanhPhanHoSo", &p.Requirement, present, 0}, {"DuongDanTaiTepTin", &p.URL, filled, 0},
		{"IsDeleted", new("False"), present, 0}, {"DuocSoHoa", &p.Scanned, optional, 0},
		{"DuocTaiSuDung", &p.Reused, optional, 0},
	}
}

func feeMembers(f *national.Fee) []member {
	return []member{
		{"TenPhiLePhi", &f.Name, filled, 0}, {"Gia", &f.Amount, filled, 0}, {"MaPhiLePhi", &f.Code, present, 0},
		{"LoaiPhiLePhi", &f.Kind, present, 0}, {"HinhThucThu", new("1"), present, 0},
	}
}

func resultMembers(r *national.Result) []member {
	return []member{
		{"GiayToId", &r.ID, optional, 0}, {"TenGiayTo", &r.Name, filled, 2000},
		{"DuongDanTepTinKetQua", &r.URL, filled, 0}, {"MaGiayToKetQua", &r.Code, present, 0},
		{"MaThanhPhanHoSo", new(""), present, 0},
	}
}

func askMembers(a *national.Ask) []member {
	return []member{
		{"HoSoBoSungId", &a.ID, optional, 0}, {"NguoiYeuCauBoSung", &a.By, optional, 0},
		{"NoiDungBoSung", &a.What, optional, 0}, {"NgayBoSung", timeAt(&a.At), optional, 0},
		{"NgayTiepNhanBoSung", timeAt(&a.Answered), optional, 0}, {"NgayHenTraTruoc", timeAt(&a.DueBefore), optional, 0},
		{"NgayHenTraMoi", timeAt(&a.DueAfter), optional, 0},
	}
}

func numberMembers(n *national.Number) []member {
	return []member{{"LoaiDinhDanh", &n.Kind, filled, 0}, {"SoDinhDanh", &n.Value, filled, 0}}
}

func stepMembers(s *national.Step) []member {
	return []member{
		{"MaHoSo", &s.Code, filled, 0}, {"NguoiXuLy", &s.By, filled, 50}, {"ThoiDiemXuLy", timeAt(&s.At), filled, 0},
		{"NoiDungXuLy", &s.What, filled, 0}, {"TrangThai", (*string)(&s.State), filled, 0},
	}
}

func statusMembers(s *Status) []member {
	return []member{
		{"MaHoSo", &s.Code, filled, 0}, {"MaHoSoDonVi", &s.OwnCode, filled, 0}, {"TrangThai", &s.State, filled, 0},
		{"NoiDung", &s.Words, present, 0}, {"NgayXuLy", &s.At, filled, 14}, {"MaDoiTuong", &s.TechID, present, 0},
	}
}

type rawObject = map[string]json.RawMessage

// readObject fills a value. A rule may depend on other members, so all are read before any is checked.
func readObject[T any](in rawObject, members func(*T) []member) (out T, _ error) {
	for _, m := range members(&out) {
		if raw := in[m.name]; raw != nil && json.Unmarshal(raw, m.value) != nil {
			return out, fmt.Errorf("trường %s phải là chuỗi", m.name)
		}
	}
	for _, m := range members(&out) {
		switch {
		case m.rule == present && in[m.name] == nil, m.rule == filled && *m.value == "":
			return out, fmt.Errorf("thiếu trường %s", m.name)
		case m.most > 0 && len(utf16.Encode([]rune(*m.value))) > m.most:
			return out, fmt.Errorf("trường %s dài hơn %d ký tự", m.name, m.most)
		}
	}
	return out, nil
}

// readList reads an array of objects, and keeps the first error in failed.
func readList[T any](failed *error, raw json.RawMessage, members func(*T) []member) (out []T) {
	var all []rawObject
	if raw != nil && json.Unmarshal(raw, &all) != nil {
		*failed = cmp.Or(*failed, errNoArray)
	}
	for _, in := range all {
		v, err := readObject(in, members)
		out, *failed = append(out, v), cmp.Or(*failed, err)
	}
	return out
}

func readDossier(in rawObject) (national.Dossier, error) {
	d, err := readObject(in, dossierMembers)
	for _, name := range []string{"DSKetNoiCSDL", "DinhDanhCHS"} {
		if !bytes.HasPrefix(in[name], []byte("[")) {
			err = cmp.Or(err, fmt.Errorf("thiếu trường %s", name))
		}
	}
	d.Papers, d.Fees = readList(&err, in["TaiLieuNop"], paperMembers), readList(&err, in["DanhSachLePhi"], feeMembers)
	d.Asks = readList(&err, in["DanhSachHoSoBoSung"], askMembers)
	d.Results = readList(&err, in["DanhSachGiayToKetQua"], resultMembers)
	d.Numbers = readList(&err, in["DinhDanhCHS"], numberMembers)
	return d, err
}

func writeList[T any](all []T, members func(*T) []member) []object {
	out := []object{}
	for _, v := range all {
		o := object{}
		for _, m := range members(&v) {
			o[m.name] = *m.value
		}
		out = append(out, o)
	}
	return out
}

func writeHeld(h national.Held) object {
	out := writeList([]national.Dossier{h.Dossier}, dossierMembers)[0]
	maps.Copy(out, object{
		"TaiLieuNop": writeList(h.Papers, paperMembers), "DanhSachLePhi": writeList(h.Fees, feeMembers),
		"DanhSachHoSoBoSung": writeList(h.Asks, askMembers), "DinhDanhCHS": writeList(h.Numbers, numberMembers),
		"DanhSachGiayToKetQua": writeList(h.Results, resultMembers), "TienDo": writeList(h.Steps, stepMembers),
	})
	return out
}

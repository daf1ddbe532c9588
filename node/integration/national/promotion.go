package national

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"motcua/directory"
	"motcua/directory/input"
)

// trader is what a notice of a sales promotion and its change have in common.
type trader struct {
	Procedure string `json:"MaTTHC"`
	Filed     string `json:"NgayNopHoSo"`
	Name      string `json:"TenThuongNhan"`
	TaxCode   string `json:"MaSoThue"`
	Phone     string `json:"DienThoai"`
	Contact   string `json:"SoDienThoaiNguoiLienHe"`
	Email     string `json:"Email"`
	Address   struct {
		Street string `json:"DiaChiChiTiet"`
	} `json:"DiaChiDoanhNghiep"`
}

// push begins a filing. Its answers have the ids of the catalogue's form for sales promotions.
func (t trader) push(code string, answers map[string]string) (Push, error) {
	answers["trader"] = t.Name
	maps.DeleteFunc(answers, func(_, v string) bool { return v == "" })
	f := Filing{Address: input.Short(t.Address.Street), Answers: answers,
		Procedure: input.Code(t.Procedure), Applicant: input.Short(t.Name), Identity: input.Short(t.TaxCode),
		Phone: input.Short(cmp.Or(t.Contact, t.Phone)), Email: input.Short(t.Email), Filed: TimeOf(Time(t.Filed).Millis())}
	return Push{Code: code, Filing: f, Files: map[string][]byte{}},
		require("MaTTHC", f.Procedure, "MaSoThue", f.Identity, "TenThuongNhan", f.Applicant)
}

// promotion is the notice of a sales promotion. It is the only filing that the nation was seen to push.
type promotion struct {
	trader
	Code      string `json:"MaHoSo"`
	Programme string `json:"TenChuongTrinhKhuyenMai"`
	Kind      string `json:"HinhThucKhuyenMai"`
	Starts    string `json:"ThoiGianKhuyenMaiTu"`
	Ends      string `json:"ThoiGianKhuyenMaiDen"`
	Goods     string `json:"HangHoaDichVuKhuyenMai"`
	Customers string `json:"KhachHang"`
	Prizes    string `json:"CoCauGiaiThuong"`
	Details   string `json:"NoiDungChiTiet"`
	Partners  string `json:"TenCacThuongNhanCungThucHien"`
	FileName  string `json:"TenTepDonDangKy"`
	File      string `json:"TepDonDangKy"`
	Papers    []struct {
		Name string `json:"TenTepDinhKem"`
		File string `json:"Base64"`
	} `json:"TaiLieuNop"`
}

func (in promotion) push() (Push, error) {
	p, err := in.trader.push(in.Code, map[string]string{
		"programme": in.Programme, "kind": in.Kind, "starts": string(dayOf(in.Starts)), "ends": string(dayOf(in.Ends)),
		"goods": in.Goods, "customers": in.Customers, "prizes": in.Prizes, "details": in.Details, "partners": in.Partners,
	})
	err = cmp.Or(require("MaHoSo", in.Code), err, p.attach("TepDonDangKy", MainPaper, in.FileName, in.File))
	for i, paper := range in.Papers {
		err = cmp.Or(err, p.attach("TaiLieuNop.Base64", fmt.Sprint(i+1), paper.Name, paper.File))
	}
	return p, err
}

func (p *Push) attach(field, id, name, encoded string) (err error) {
	if encoded == "" {
		return nil
	}
	p.Filing.Papers = append(p.Filing.Papers, Paper{ID: id, Name: input.Short(name)})
	p.Files[id], err = decodeFile(field, encoded)
	return err
}

// promotionChange is a filing of its own, under another procedure than the notice that it changes.
type promotionChange struct {
	trader
	Code   string `json:"MaHoSoQG"`
	Before struct {
		Programme string `json:"TenChuongTrinhKhuyenMaiDNP"`
	} `json:"ThongTinDaNop"`
	After struct {
		Programme string `json:"TenChuongTrinhKM"`
		Goods     string `json:"HangHoaDichVuKM"`
		Gifts     string `json:"HangHoaDichVuDungKM"`
		Prizes    string `json:"CoCauGiaiThuongKM"`
		Details   string `json:"NoiDungChiTietKM"`
	} `json:"ThongTinSuaDoi"`
	FileName string `json:"TenTepDangKy"`
	FileURL  string `json:"URLTepDangKy"`
}

func (in promotionChange) push() (Push, error) {
	p, err := in.trader.push(in.Code, map[string]string{
		"programme": cmp.Or(in.After.Programme, in.Before.Programme), "goods": in.After.Goods, "gifts": in.After.Gifts,
		"prizes": in.After.Prizes, "details": in.After.Details,
	})
	if len(in.FileURL) > maxAddress {
		return p, lacks("URLTepDangKy")
	}
	if in.FileURL != "" {
		p.Filing.Papers = []Paper{{ID: MainPaper, Name: input.Short(in.FileName), URL: in.FileURL}}
	}
	return p, cmp.Or(require("MaHoSoQG", in.Code), err)
}

const maxAddress = 2000

// dayOf reads a day in the Portal's forms or in a person's, "" for none.
func dayOf(text string) directory.Date {
	for _, layout := range []string{timeLayout, "20060102", "02-01-2006"} {
		if at, err := time.Parse(layout, text); err == nil && at.Year() >= 1900 && at.Year() <= 2200 {
			return directory.Date(at.Format(time.DateOnly))
		}
	}
	day, _ := input.Date(text)
	return directory.Date(day)
}

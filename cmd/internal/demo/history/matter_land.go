package history

import (
	"fmt"
	"strconv"
	"strings"

	"motcua/cmd/internal/demo/specimen"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/payment"
)

// plot is a piece of land, with the certificate of its user.
type plot struct {
	serial, sheet, parcel string
	area                  int // square metres
	issued                directory.Date
	user                  person // who lives on it
}

func (r *dice) plot(user person, today directory.Date) plot {
	return plot{
		serial: fmt.Sprintf("%s 99%04d", r.word("BX,CK,CS,DA"), r.serial), sheet: strconv.Itoa(r.between(3, 58)),
		parcel: strconv.Itoa(1000 + r.serial), area: r.between(82, 320), issued: today.AddDays(-r.between(900, 3600)),
		user: user,
	}
}

func (p plot) lines() []specimen.Field {
	return fields("Thửa đất", "số "+p.parcel+", tờ bản đồ số "+p.sheet, "Diện tích", fmt.Sprintf("%d m2", p.area),
		"Địa chỉ", p.user.address(), "Mục đích sử dụng", "Đất ở, lâu dài")
}

const landRegistry = "Văn phòng đăng ký đất đai"

// certificate names a user, who may be the next one.
func (p plot) certificate(user person) specimen.Paper {
	return specimen.Paper{
		Tint: specimen.Rose, Issuer: landRegistry, Number: "Số: " + p.serial,
		Title: "Giấy chứng nhận quyền sử dụng đất", Sketch: true, Dated: dated(p.issued), Signer: "Giám đốc",
		Fields: append(fields("Người sử dụng đất", strings.ToUpper(user.name), "Số định danh", user.identity),
			p.lines()...),
	}
}

// change is the form for a change in the land register.
func (p plot) change(user person, kind, words string) answers {
	return answers{
		"certificate.serial": p.serial, "certificate.issued": string(p.issued), "parcel.number": p.parcel,
		"parcel.sheet": p.sheet, "parcel.area": strconv.Itoa(p.area), "kind": kind, "change": words,
		"new_certificate": "true",
	}.person("user", user).place("parcel.site", p.user)
}

func (p plot) subject() string { return "Thửa " + p.parcel + ", tờ bản đồ " + p.sheet }

const saleContract = "Hợp đồng chuyển nhượng quyền sử dụng đất"

func landSaleMatter(r *dice, today directory.Date, who *person) matter {
	buyer, seller := r.applicant(who, today, 28, 55), r.anybody(today, 45, 72)
	p := r.plot(seller, today)
	words := "Nhận chuyển nhượng toàn bộ thửa đất từ " + seller.name
	return matter{
		who: buyer, subject: p.subject(), answers: p.change(buyer, "sale", words).add("", "giver", seller.name),
		papers: []paper{{"certificate", p.certificate(seller)}, {"contract", specimen.Paper{
			Issuer: "Văn phòng công chứng Thành Cổ", Number: fmt.Sprintf("Số: %d/HĐGD", r.between(400, 3900)),
			Title: saleContract, Dated: dated(today.AddDays(-r.between(2, 9))), Signer: "Công chứng viên",
			Fields: append(fields("Bên chuyển nhượng", seller.name+", số định danh "+seller.identity,
				"Bên nhận chuyển nhượng", buyer.name+", số định danh "+buyer.identity,
				"Giá chuyển nhượng", i18n.VI.Money(uint64(p.area)*5_000_000)), p.lines()...),
		}}},
		entry: p.certificate(buyer),
	}
}

func landExchangeMatter(r *dice, today directory.Date, who *person) matter {
	p := r.plot(r.applicant(who, today, 40, 75), today)
	words := pick(r, "Cấp đổi do giấy chứng nhận bị ố, nhòe", "Cấp đổi do giấy chứng nhận bị rách",
		"Cấp đổi sang mẫu giấy chứng nhận hiện hành")
	return matter{
		who: p.user, subject: p.subject(), answers: p.change(p.user, "exchange", words),
		papers: []paper{{"certificate", p.certificate(p.user)}}, entry: p.certificate(p.user),
	}
}

func buildingMatter(r *dice, today directory.Date, _ *person) matter {
	p := r.plot(r.anybody(today, 30, 62), today)
	storeys, ground := r.between(1, 3), min(p.area*7/10, 120)
	designer := "Công ty TNHH Thiết kế Nhà " + r.word("Biển Xanh,Thành Cổ,Sông Cái")
	const unset = "Không quy định"
	return matter{
		who: p.user, subject: fmt.Sprintf("Nhà ở riêng lẻ %d tầng, %s", storeys, p.user.street),
		answers: answers{"owner.number": p.user.identity, "designer.name": designer, "works": "house", "months": "6"}.
			person("owner", p.user).place("site.place", p.user).
			add("site.", "parcel", p.parcel, "sheet", p.sheet, "area", strconv.Itoa(p.area)).
			add("building.", "grade", pick(r, "iv", "iii"), "ground", strconv.Itoa(ground), "storeys", strconv.Itoa(storeys),
				"floor", strconv.Itoa(ground*storeys), "height", strconv.Itoa(4*storeys)),
		papers: []paper{{"land_papers", p.certificate(p.user)}, {"drawings", specimen.Paper{
			Issuer: designer, Title: "Bản vẽ mặt bằng tổng thể", Sketch: true, Dated: dated(today.AddDays(-9)),
			Signer: "Chủ trì thiết kế", Fields: fields("Chủ đầu tư", p.user.name, "Địa điểm", p.user.address(),
				"Số tầng", strconv.Itoa(storeys), "Diện tích tầng 1", fmt.Sprintf("%d m2", ground)),
		}}},
		drafted: map[string]string{
			"land_paper": "Giấy chứng nhận quyền sử dụng đất số " + p.serial + ", cấp ngày " + i18n.VI.Day(p.issued),
			"red_line":   unset, "building_line": unset, "level": unset, "floor_ratio": unset,
			"density": fmt.Sprintf("%d%%", 100*ground/p.area),
		},
	}
}

// trade is a line of business with its code in the national classification, and how a firm in it is named.
type trade struct{ sign, line, code string }

func (r *dice) trade() trade {
	return pick(r, []trade{
		{"Bánh ướt", "Nhà hàng và các dịch vụ ăn uống phục vụ lưu động", "5610"},
		{"Cà phê", "Dịch vụ phục vụ đồ uống", "5630"},
		{"Nem chua", "Chế biến, bảo quản thịt và các sản phẩm từ thịt", "1010"},
		{"Hải sản", "Bán buôn thực phẩm", "4632"},
		{"Tiệm bánh", "Sản xuất các loại bánh từ bột", "1071"},
		{"May mặc", "May trang phục", "1410"},
	}...)
}

func firmPaper(title, name string, owner person, t trade, capital int) specimen.Paper {
	return specimen.Paper{Tint: specimen.Cream, Title: title, Fields: fields("Tên", strings.ToUpper(name),
		"Trụ sở", owner.address(), "Ngành, nghề", t.line, "Vốn", i18n.VI.Money(uint64(capital)),
		"Chủ sở hữu", owner.name, "Số định danh cá nhân", owner.identity)}
}

func shopMatter(r *dice, today directory.Date, _ *person) matter {
	owner, t, capital := r.anybody(today, 24, 58), r.trade(), 10_000_000*r.between(3, 25)
	name := "Hộ kinh doanh " + t.sign + " " + owner.givenName()
	return matter{
		who: owner, subject: name, entry: firmPaper("Giấy chứng nhận đăng ký hộ kinh doanh", name, owner, t, capital),
		answers: answers{
			"business.name": name, "seat.phone": owner.phone, "lines.1.name": t.line, "lines.1.main": "true",
			"lines.1.code": t.code,
			"capital":      strconv.Itoa(capital), "tax.workers": strconv.Itoa(r.between(1, 4)), "tax.method": "declared",
			"founder": "person", "consent": "true",
		}.person("owner", owner).place("seat.site", owner),
	}
}

func companyMatter(r *dice, today directory.Date, _ *person) matter {
	owner, t, capital := r.anybody(today, 28, 55), r.trade(), 100_000_000*r.between(3, 20)
	name := "Doanh nghiệp tư nhân " + t.sign + " " + owner.givenName() + " " + r.word("Phát,Lộc,Thịnh,Khang")
	return matter{
		who: owner, subject: name, entry: firmPaper("Giấy chứng nhận đăng ký doanh nghiệp", name, owner, t, capital),
		fee: payment.Choice{Means: inCash},
		answers: answers{
			"company": name, "seat": owner.address(), "trade": t.line, "capital": strconv.Itoa(capital),
			"workers": strconv.Itoa(r.between(2, 15)),
		},
	}
}

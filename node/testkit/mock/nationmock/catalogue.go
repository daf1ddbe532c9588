package nationmock

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// catalogue is the whole entry of one procedure, or the list of all for "".
func (n *Nation) catalogue(code string) []object {
	out := []object{}
	for _, p := range n.config.Procedures {
		switch code {
		case "":
			out = append(out, object{"MATTHC": p.Code, "TENTTHC": p.Name.VI})
		case p.Code:
			out = append(out, n.entryOf(p))
		}
	}
	return out
}

var subjectNames = map[string]string{
	"citizen": "Công dân Việt Nam", "business": "Doanh nghiệp",
	"organisation": "Tổ chức (không bao gồm doanh nghiệp, HTX)",
}

// entryOf is the answer of LayThuTuc. Its national codes are made up: they all have G00, which is no ministry.
func (n *Nation) entryOf(p directory.Procedure) object {
	fields, subjects, acts := []object{}, []object{}, []object{}
	if i := slices.IndexFunc(n.config.Fields, func(f directory.Field) bool { return f.ID == p.Field }); i >= 0 {
		fields = []object{{"MALINHVUC": fmt.Sprintf("G00-LV%02d", i+1), "TENLINHVUC": n.config.Fields[i].Name.VI}}
	}
	for _, s := range p.Subjects {
		subjects = append(subjects, object{"MADOITUONG": "G00-" + s, "TENDOITUONG": subjectNames[s]})
	}
	for _, act := range p.LegalBasis {
		acts = append(acts, object{"SOVANBAN": act[strings.LastIndex(act, " ")+1:], "TENVANBAN": act})
	}

	level, agency := n.placeOf(p)
	terms := []object{termOf(p)}
	_, number, _ := strings.Cut(p.Code, ".")
	return object{
		"MATTHC": p.Code, "TENTTHC": p.Name.VI, "YEUCAU": p.Conditions.VI, "LINHVUCTHUCHIEN": fields,
		"DOITUONGTHUCHIEN": subjects, "CANCUPHAPLY": acts, "THANHPHANHOSO": casesOf(p), "IDQUYETDINHCONGBO": number,
		"CAPTHUCHIEN":    []object{level},
		"COQUANTHUCHIEN": []object{{"MADONVI": "", "TENDONVI": agency}},
		"KETQUATHUCHIEN": []object{{"MAKETQUA": "KQ.G00." + number, "TENKETQUA": p.Result.VI}},
		"CACHTHUCTHUCHIEN": []object{
			{"KENH": "1", "THOIGIAN": terms}, {"KENH": "2", "THOIGIAN": terms}, {"KENH": "3", "THOIGIAN": terms},
		},
	}
}

// placeOf names level and agency as a ministry does: it knows no level of departments, and no province's name.
func (n *Nation) placeOf(p directory.Procedure) (level object, agency string) {
	switch p.Level {
	case "commune":
		return object{"CAPTHUCHIEN": "3", "TENCAP": "Cấp Xã"}, "Ủy ban nhân dân cấp xã"
	case "district":
		return object{"CAPTHUCHIEN": "2", "TENCAP": "Cấp Huyện"}, "Ủy ban nhân dân cấp huyện"
	}

	agency = "Cơ quan chuyên môn thuộc Ủy ban nhân dân cấp tỉnh"
	for _, o := range n.config.Offices {
		if o.Code == p.Office && o.Parent != "" && len(o.Names) > 0 {
			agency, _, _ = strings.Cut(o.Names[len(o.Names)-1].Text.VI, " tỉnh ")
		}
	}
	return object{"CAPTHUCHIEN": "1", "TENCAP": "Cấp Tỉnh"}, agency
}

// termOf writes limit and fees. As at the Portal, a number is 0 where only its description says what holds.
func termOf(p directory.Procedure) object {
	var rates []object
	for _, f := range p.Fees {
		rates = append(rates, object{
			"SOTIEN": strconv.FormatUint(f.Amount, 10), "DONVI": "Đồng", "MOTA": cmp.Or(f.Note.VI, f.Name.VI),
			"MAPHILEPHI": "2",
		})
	}
	if p.Free() {
		rates = []object{{"SOTIEN": "0", "DONVI": "Đồng", "MOTA": ""}}
	}

	return object{
		"THOIGIANGIAIQUYET": strconv.Itoa(int(p.Limit.Amount)), "DONVITINH": catalogue.UnitWords(p.Limit.Unit),
		"MOTA": catalogue.LimitWords(p.Limit, "vi") + ", kể từ khi nhận đủ hồ sơ hợp lệ", "PHILEPHI": rates,
	}
}

// casesOf groups the documents. The service has no flag for an optional one: it stands under a case.
func casesOf(p directory.Procedure) []object {
	common, cases := []object{}, []object{}
	for i, r := range p.Requirements {
		document := object{
			"MAGIAYTO": fmt.Sprintf("TP-G00.%06d", i+1), "TENGIAYTO": r.Name.VI,
			"SOBANCHINH": strconv.Itoa(int(r.Originals)), "SOBANSAO": strconv.Itoa(int(r.Copies)),
		}
		if r.Optional {
			cases = append(cases, object{"TRUONGHOP": cmp.Or(r.Note.VI, "Nếu có"), "GIAYTO": []object{document}})
		} else {
			common = append(common, document)
		}
	}
	return append([]object{{"TRUONGHOP": "", "GIAYTO": common}}, cases...)
}

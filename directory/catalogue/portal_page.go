package catalogue

import (
	"strings"

	"motcua/directory/lazy"
)

// fromPage translates the saved text of a page of the Portal. The cells of its tables follow one another with nothing
// between them.
func fromPage(s source) object {
	text := func(key string) string {
		before, _, _ := strings.Cut(Clean(s.text(key)), "Từ khóa") // the last section runs on to the end of the page
		return none(before)
	}

	var subjects, results []any
	for name := range strings.SplitSeq(brackets().ReplaceAllString(text("doi_tuong_thuc_hien"), ""), ",") {
		subjects = append(subjects, name)
	}
	for _, name := range resultCode().Split(text("ket_qua_xu_ly"), -1) {
		results = append(results, name)
	}

	return object{
		"code": s.text("ma_thu_tuc"), "name": s.text("ten_thu_tuc"), "decision": text("so_quyet_dinh"),
		"field": text("linh_vuc"), "level": text("cap_thuc_hien"), "subjects": subjects, "results": results,
		"agency":  object{"executing": text("co_quan_thuc_hien"), "competent": text("co_quan_co_tham_quyen")},
		"methods": pageMethods(text("cach_thuc_thuc_hien")), "documents": pageDocuments(text("thanh_phan_ho_so")),
		"legal_basis": pageActs(text("can_cu_phap_ly")), "conditions": text("yeu_cau_dieu_kien"),
		"steps": text("trinh_tu_thuc_hien"), "legal_titles": text("can_cu_phap_ly"), "from_page": true,
		"local": strings.Contains(text("so_quyet_dinh"), "UBND"),
	}
}

// rowEnd is put between rows. [Clean] has taken it out of the text.
const rowEnd = "\x00"

var (
	resultCode = lazy.Regexp(`Mã: (?:[\w.-]*\d|\w+$|[a-z]*)`)
	channelRow = lazy.Regexp(`(Trực tiếp|Trực tuyến|Dịch vụ bưu chính)([\pL\d(+-])`)
	timeCell   = lazy.Regexp(`^(?:Không có thông tin|([\d.]+) (Ngày làm việc|Ngày|Giờ làm việc|Giờ|Tháng|Năm))`)
	feeCell    = lazy.Regexp(`Không có thông tin|(Miễn phí)|(\d[\d,]*) (VNĐ|Việt Nam Đồng|USD|EUR)`)
)

// pageMethods divides the table of channels: channel, time, fees with their notes in brackets, description.
func pageMethods(table string) (methods []any) {
	cells := strings.Split(channelRow().ReplaceAllString(table, rowEnd+"${1}"+rowEnd+"${2}"), rowEnd)
	for i := 1; i+1 < len(cells); i += 2 {
		channel, row := cells[i], cells[i+1]

		var amount, unit string
		if m := timeCell().FindStringSubmatch(row); m != nil {
			amount, unit = m[1], m[2]
			row = row[len(m[0]):]
		} else if at := feeCell().FindStringSubmatch(row); at != nil {
			amount, _, _ = strings.Cut(row, at[0])
			row = row[len(amount):]
			if amount == "" && at[2] != "" { // "150,000 VNĐ" may be one day and 50,000 đồng
				return []any{object{"fee_kind": "time_fee_glued", "time_text": at[0], "raw": row}}
			}
		}

		fees, description := pageFees(row)
		methods = append(methods, methodOf(channel, amount, unit, description, fees))
	}
	return methods
}

// pageFees takes the fees off the beginning of a text.
func pageFees(row string) (fees []any, rest string) {
	for {
		m := feeCell().FindStringSubmatch(row)
		if m == nil || !strings.HasPrefix(row, m[0]) {
			return fees, row
		}

		var note string
		note, row = cutBracket(row[len(m[0]):])
		if m[1] != "" { // the page says "free" for every amount of 0
			fees = append(fees, rateOf("", "0", "", note))
		} else if m[2] != "" {
			fees = append(fees, rateOf("", m[2], m[3], note))
		}
	}
}

// cutBracket returns what stands in the bracket that a text begins with, and the rest.
func cutBracket(s string) (inside, rest string) {
	if !strings.HasPrefix(s, "(") {
		return "", s
	}

	depth := 0
	for i, r := range s {
		if r == '(' {
			depth++
		} else if r == ')' {
			depth--
		}
		if depth == 0 {
			return s[1:i], s[i+1:]
		}
	}
	return strings.TrimSuffix(s[1:], ")"), ""
}

var (
	countCell = lazy.Regexp(`(\d) bản chính(?:,(\d+) bản sao)?`)
	// These match the text before and after a count that is part of a sentence: "nộp 01 bản chính và".
	beforeSpokenCount = lazy.Regexp(`(?:(?:^|[\s(:])0|\()$`)
	afterSpokenCount  = lazy.Regexp(`^(?:[),;]| \p{Ll}{2})`)
)

// pageDocuments divides the tables of documents. Before each stands its case, and each row ends with its counts.
func pageDocuments(tables string) (documents []any) {
	heading := ""
	for table := range strings.SplitSeq(tables, "Tên giấy tờMẫu đơn, tờ khaiSố lượng") {
		from := 0
		for _, at := range countCell().FindAllStringSubmatchIndex(table, -1) {
			name, after := table[from:at[0]], table[at[1]:]
			end := name[max(0, len(name)-2):]
			copies := ""
			if at[4] >= 0 {
				copies = table[at[4]:at[5]]
			} else if beforeSpokenCount().MatchString(end) || afterSpokenCount().MatchString(after) {
				continue
			}

			documents = append(documents, object{
				"name": name, "originals": table[at[2]:at[3]], "copies": copies, "case": heading,
				"count_was_glued": strings.TrimRight(end, "0123456789") != end,
			})
			from = at[1]
		}
		heading = strings.Trim(table[from:], "- \n")
	}

	if heading != "" { // a text that no table follows
		documents = append(documents, object{"name": heading})
	}
	return documents
}

var (
	// yearBeforeNumber matches a date at the end of a title, and the act's number that runs into it.
	yearBeforeNumber = lazy.Regexp(`([/ ](?:19|20)\d\d)(\d[\d.]*/\d{4}/)`)
	pageActNumber    = lazy.Regexp(`(?:66\.)?\d+[a-z]?/\d{4}/(?:(?:UBTV)?QH\d\d|(?:TTLT|NQLT|TT|NĐ|NQ|QĐ)` +
		`(?:[-/](?:CP|TTg|UBND|UBTƯMTTQVN|HĐND|NHNN|` +
		`B(?:TC|TP|CA|QP|YT|XD|CT|NV|NG|NNMT|NNPTNT|TNMT|GTVT|KHĐT|KHCN|GDĐT|VHTTDL|LĐTBXH|TTTT)))+)`)
	// decreeIssuer also matches the Portal's slips, "NĐ-C" and "NĐ- CP". Only the Government issues decrees.
	decreeIssuer = lazy.Regexp(`/NĐ- ?CP?`)
)

// pageActs divides the table of legal acts. A number ends a row if it touches the title before or after it.
func pageActs(table string) (acts []any) {
	table = strings.TrimPrefix(table, "Tên văn bản pháp lýMã văn bản")
	table = yearBeforeNumber().ReplaceAllString(table, "$1;$2")
	table = decreeIssuer().ReplaceAllString(table, "/NĐ-CP")

	from := 0
	for _, at := range pageActNumber().FindAllStringIndex(table, -1) {
		title, number, after := table[from:at[0]], table[at[0]:at[1]], table[at[1]:]
		goesOn := after != "" && strings.Contains(" \n,.;:)0123456789", after[:1])
		if goesOn && strings.HasSuffix(title, " ") {
			continue
		}

		acts = append(acts, citation(title, number))
		from = at[1]
	}
	return append(acts, table[from:])
}

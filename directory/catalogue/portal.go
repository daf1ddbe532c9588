package catalogue

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

type object = map[string]any

// PortalRecord translates a record of the National Portal, decoded from JSON with [json.Decoder.UseNumber], into the
// plain record that [Read] makes a draft of. The Portal has three shapes: that of its web API, that of its service
// LayThuTuc, and the text of its pages. Any other record is returned as it is.
func PortalRecord(record map[string]any) map[string]any {
	switch s := (source{record}); {
	case s.has("executionMethods", "executionCases", "isWard", "isProvince"):
		return fromAPI(s)
	case s.has("MATTHC"):
		return fromService(s)
	case s.has("ma_thu_tuc"):
		return fromPage(s)
	}
	return record
}

// fromAPI translates the record behind the Portal's web site, as of 2026.
func fromAPI(s source) object {
	var levels, methods, limits, documents, acts []any
	for _, l := range [][2]string{
		{"isWard", "Cấp xã"}, {"isProvince", "Cấp tỉnh"}, {"isMinistry", "Cấp bộ"}, {"isOtherAgency", "Cơ quan khác"},
	} {
		if s.is(l[0]) {
			levels = append(levels, l[1])
		}
	}

	for _, m := range s.objects("executionMethods") {
		methods = append(methods, methodOf(m.text("submissionMethod"), m.text("processingTime"),
			m.text("processingTimeUnit"), m.text("description"), apiFees(m)))
	}
	for _, c := range s.objects("cases") {
		for _, d := range c.objects("processingDay") {
			limits = append(limits, methodOf("", d.text("qty"), d.text("type"), "", nil)["time_text"])
		}
	}

	common := source{object{"profileComponents": s.fields["profileComponents"]}}
	for _, c := range slices.Concat([]source{common}, s.objects("executionCases"), s.objects("cases")) {
		heading := c.text("name")
		for _, d := range c.objects("profileComponents") {
			documents = append(documents, object{
				"name": d.text("name"), "originals": d.text("originalQty"), "copies": d.text("copyQty"),
				"required": d.is("required"), "case": heading, "files": d.column("attachments", "fileName"),
			})
		}
	}
	for _, a := range s.objects("legalBasisesDetails") {
		acts = append(acts, citation(a.text("name"), a.text("code")))
	}

	remarks := []any{s.text("note")}
	if s.is("isInternal") {
		remarks = append(remarks, "Thủ tục hành chính nội bộ")
	}
	return object{
		"code": cmp.Or(s.text("code"), s.text("codeNotation")), "name": s.text("name"), "state": s.text("state"),
		"field": cmp.Or(s.text("category"), s.first("categoriesDetails", "name")),
		"decision": cmp.Or(s.text("decisionNo"), s.first("procedureProposal", "decisionNumber"),
			s.first("procedureProposal", "proposalNumber")),
		"agency": object{
			"executing": []any{s.text("departmentsExecuting"), s.text("unitGroupsExecuting"), s.text("executingAgencies")},
			"competent": []any{s.text("departmentsAuthority"), s.text("unitGroupsAuthority")},
		},
		"level": levels, "vertical": s.is("isVertical"), "ministry": s.text("departmentPromulgateName"),
		"methods": methods, "case_limits": limits, "fees": apiFees(s), "documents": documents, "legal_basis": acts,
		"results": s.fields["resultsDetails"], "subjects": s.fields["subjectTypesDetails"], "remarks": remarks,
		"conditions": s.fields["requirementsAndConditions"], "steps": s.column("executionSteps", "description"),
		"description": s.text("description"), "legal_titles": s.text("legalBasisesDetails"),
		"local":  strings.HasPrefix(s.text("departmentPromulgateCode"), "H"), // ministries have G
		"author": s.text("departmentPromulgateCode"), "updated_at": s.fields["updatedAt"],
		"decided_at": s.first("procedureProposal", "decisionDate"),
	}
}

func apiFees(s source) (fees []any) {
	for _, f := range s.objects("fees") {
		fees = append(fees, rateOf(f.text("type"), f.text("value"), f.text("currencyName"), f.text("description")))
	}
	return fees
}

var serviceLevels = map[string]string{"0": "Cấp bộ", "1": "Cấp tỉnh", "2": "Cấp huyện", "3": "Cấp xã"}

// fromService translates the answer of LayThuTuc. It names its publishing decision only by an id.
func fromService(s source) object {
	var levels, documents, acts, steps []any
	for _, l := range s.objects("CAPTHUCHIEN") {
		code := cmp.Or(l.text("CAPTHUCHIEN"), l.text("name"))
		levels = append(levels, cmp.Or(l.text("TENCAP"), serviceLevels[code], code))
	}

	for _, c := range s.objects("THANHPHANHOSO") {
		heading := c.text("TRUONGHOP")
		for _, d := range c.objects("GIAYTO") {
			documents = append(documents, object{
				"name": d.text("TENGIAYTO"), "originals": d.text("SOBANCHINH"), "copies": d.text("SOBANSAO"),
				"case": heading,
			})
		}
	}
	for _, a := range s.objects("CANCUPHAPLY") {
		acts = append(acts, citation(a.text("TENVANBAN"), a.text("SOVANBAN")))
	}
	for _, c := range s.objects("TRINHTUTHUCHIEN") {
		steps = append(steps, c.column("TRINHTU", "TENTRINHTU")...)
	}
	results := []any{}
	for _, r := range s.objects("KETQUATHUCHIEN") {
		results = append(results, object{"name": r.text("TENKETQUA"), "code": r.text("MAKETQUA")})
	}

	return object{
		"code": s.text("MATTHC"), "name": s.text("TENTTHC"), "state": s.text("TRANGTHAI"), "detail": true,
		"agency": object{
			"executing": append(s.column("COQUANTHUCHIEN", "TENDONVI"), s.text("MOTACOQUANTHUCHIEN")),
			"competent": s.column("COQUANCOTHAMQUYEN", "TENDONVI"),
		},
		"field": s.first("LINHVUCTHUCHIEN", "TENLINHVUC"), "level": levels, "methods": serviceMethods(s),
		"documents": documents, "legal_basis": acts, "results": results, "steps": steps,
		"subjects": s.column("DOITUONGTHUCHIEN", "TENDOITUONG"), "conditions": s.text("YEUCAU"),
		"legal_titles": s.column("CANCUPHAPLY", "TENVANBAN"),
	}
}

func serviceMethods(s source) []any {
	methods := []any{}
	for _, way := range s.objects("CACHTHUCTHUCHIEN") {
		for _, t := range way.objects("THOIGIAN") {
			var fees []any
			for _, f := range t.objects("PHILEPHI") {
				fees = append(fees, rateOf(f.text("MAPHILEPHI"), f.text("SOTIEN"), f.text("DONVI"), f.text("MOTA")))
			}
			methods = append(methods,
				methodOf(way.text("KENH"), t.text("THOIGIANGIAIQUYET"), t.text("DONVITINH"), t.text("MOTA"), fees))
		}
	}
	return methods
}

// The Portal's words for channels and units, folded.
var (
	portalChannels = map[string]string{
		"1": "direct", "2": "online", "3": "postal",
		"truc tiep": "direct", "truc tuyen": "online", "dich vu buu chinh": "postal",
	}
	portalUnits = map[string]string{"ngay lam viec": "working_day", "ngay": "day", "year": "năm"}
)

// methodOf is one row of the Portal's table of channels. A time of 0 and the unit "other" mean that none was entered.
func methodOf(channel, amount, unit, description string, fees []any) object {
	if w := normalize.Fold(unit); w == "other" || w == "khac" {
		unit = ""
	}

	m := object{
		"channel":   cmp.Or(portalChannels[normalize.Fold(channel)], strings.ToLower(channel)),
		"time_text": "", "description": description, "fee_kind": "unstated",
	}
	if strings.Trim(amount, "0.,") != "" && !strings.HasPrefix(amount, "-") {
		m["time_text"] = strings.TrimSpace(amount + " " + unit)
		m["time_value"] = numberOrText(amount)
		m["time_unit"] = cmp.Or(portalUnits[normalize.Fold(unit)], unit)
	}
	if len(fees) > 0 {
		m["fee_kind"] = "amount"
		m["fees"] = fees
	}
	return m
}

// rateOf is one fee. The Portal shows an amount without a currency as đồng.
func rateOf(kind, amount, currency, note string) object {
	if currency == "" || vnd[normalize.Fold(currency)] {
		currency = "VND"
	}
	return object{"kind": kind, "amount": numberOrText(amount), "currency": currency, "note": note}
}

var wholeForm = lazy.Regexp(`^(0|[1-9]\d*)$`)

func numberOrText(s string) any {
	if wholeForm().MatchString(s) {
		return json.Number(s)
	}
	return s
}

var (
	// actNumber matches the number of a national act. Its group tells the kind.
	actNumber = lazy.Regexp(`\d+(?:\.\d+)?[a-zA-Z]?/\d{4}/(TTLT|TT|NĐ|NQ|QĐ|QH)[\pL\d/&-]*`)
	actKinds  = map[string]string{
		"TTLT": "Thông tư liên tịch", "TT": "Thông tư", "NĐ": "Nghị định", "NQ": "Nghị quyết", "QĐ": "Quyết định",
	}
	// actTitle matches the beginning of a title that has the act's own number.
	actTitle = lazy.Regexp(`(?i)^(?:thông tư|nghị định|nghị quyết|quyết định) (?:số:? )?(\d[\d.]*/\d{4})`)
)

// citation names a legal act by kind and number. The Portal's title may be "Thông tư" alone, or name the acts that
// this one amends. It is kept for laws and local acts, and where the number is odd or contradicts it.
func citation(title, code string) string {
	title = strings.TrimRight(oneLine(Clean(title)), ";.")
	code = Clean(code)

	if m := actNumber().FindStringSubmatch(code); m != nil {
		code = m[0]
		own := actTitle().FindStringSubmatch(title)
		agrees := own == nil || strings.HasPrefix(code, own[1])
		national := actKinds[m[1]] != "" && !strings.HasSuffix(code, "ND")
		if !agrees {
			return title + " (" + code + ")"
		}
		if national {
			return actKinds[m[1]] + " " + code
		}
	}

	if strings.Contains(title, code) {
		return title
	}
	return strings.TrimSpace(title + " " + code)
}

// endedState matches the words for a procedure that has ended, folded.
var endedState = lazy.Regexp(`^(?:(?:da |bi )*(?:bai bo|huy bo|thay the|het hieu luc)|abolished|repealed|revoked|` +
	`annulled|cancell?ed|deleted|removed|expired|inactive|replaced)$`)

// readState holds back a record that is not known to be in force. No public source explains the numbers that
// LayThuTuc has for states, so they decide nothing.
func (e *Entry) readState(s source) {
	state := s.text("state")
	switch w := normalize.Fold(state); {
	case slices.Contains([]string{"", "active", "updated", "cong khai", "da cong khai"}, w):
	case wholeForm().MatchString(w):
	case endedState().MatchString(w):
		e.find(NotInForce, "valid", excerpt(state))
	default:
		e.find(unknownState, "valid", excerpt(state))
	}

	for _, remark := range s.texts("remarks") {
		e.find(recordRemark, "conditions", excerpt(remark))
	}
	if s.is("from_page") {
		e.find(pageDivided, "legal_basis")
	}
}

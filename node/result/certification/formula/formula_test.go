package formula

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/testkit/formulatest"
)

func textOf(passages ...Passage) (out string) {
	for _, p := range passages {
		out += layout.Sheet{Blocks: p.Lines, Signs: p.Signs}.Text() + "\n"
	}
	return out
}

func worded(e certentry.Entry) string { return textOf(builtinSet().Formula(e, formulatest.Office)...) }

func TestASentenceHasThePostAndASignatureTheLines(t *testing.T) {
	e := formulatest.Entry(certentry.Signature)
	e.Signer.Title = "KT. CHỦ TỊCH; PHÓ CHỦ TỊCH"
	says(t, worded(e), "Đinh Quang Vinh, là Phó Chủ tịch")

	e = formulatest.Entry(certentry.Copy)
	e.Signer.Title = "KT. CHỦ TỊCH; PHÓ CHỦ TỊCH"
	signs := builtinSet().Formula(e, formulatest.Office)[0].Signs
	says(t, signs[0].Hint, "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH")
}

// says fails unless a text has all these words, and none of those that begin with "!".
func says(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, w := range words {
		if w, not := strings.CutPrefix(w, "!"); strings.Contains(text, w) == not {
			t.Errorf("%q is there: %t, in\n%s", w, not, text)
		}
	}
}

func TestEachKindHasItsFormula(t *testing.T) {
	const (
		inWords = "(Bằng chữ: Ngày năm, tháng hai, năm hai nghìn không trăm hai mươi sáu)"
		clerk   = "trước mặt ông/bà Võ Thị Lan là người tiếp nhận hồ sơ"
		hai     = "Ông/bà Nguyễn Văn Hải, Giấy tờ tùy thân số 056185000000"
		posted  = "niêm yết từ ngày 15/01/2026 đến hết ngày 30/01/2026"
	)
	own := map[certentry.Kind][]string{
		certentry.Copy:      {"Chứng thực bản sao đúng với bản chính", "SCT/BS", "!Hải", "!tiếp nhận"},
		certentry.Signature: {inWords, hai, "đã ký vào giấy tờ, văn bản này " + clerk, "SCT/CK,ĐC"},
		certentry.Translation: {
			"Tôi Lê Thị Cúc, Giấy tờ tùy thân số 056185000003, cam đoan", "từ tiếng Việt sang tiếng Anh", "SCT/CKND",
			"!trước mặt", "!Hải",
		},
		certentry.OwnTranslation: {"Tôi Nguyễn Văn Hải,", "bản dịch này trước mặt tôi", "…… tờ, 04 trang"},
		certentry.Transaction: {
			"Bên A:\n1. " + hai, "Bên B:\nÔng/bà Công Tằng", "thửa đất số 37", clerk, "03 bản gốc", "02 tờ, 04 trang", "SCT/GD",
		},
		certentry.Amendment:  {"số 17 quyển số 01/2025-SCT/GD", clerk},
		certentry.Will:       {hai, "tự nguyện lập di chúc và đã ký vào di chúc này " + clerk},
		certentry.Division:   {"phân chia di sản", "Phạm Minh Khoa", posted},
		certentry.Claim:      {"khai nhận di sản", "không bỏ sót người thừa kế", posted},
		certentry.Disclaimer: {"từ chối nhận di sản không nhằm trốn tránh"},
	}
	for _, k := range certentry.Kinds() {
		if len(own[k]) == 0 {
			t.Errorf("nothing is expected of %s", k)
		}
		says(t, worded(formulatest.Entry(k)), append(own[k], "Số chứng thực 125 quyển số 01/2026-SCT/",
			"Ngày 05 tháng 02 năm 2026", "Đinh Quang Vinh", "Phó Chủ tịch", "!"+printtemplate.Dots, "!{", "![")...)
	}
}

func TestAFormulaSaysHowEachHasSigned(t *testing.T) {
	with := func(k certentry.Kind, ways ...certentry.Way) certentry.Entry {
		e := formulatest.Entry(k)
		e.Persons = formulatest.Persons(0, len(ways))
		for i, w := range ways {
			e.Persons[i].Way = w
		}
		return e
	}
	says(t, worded(with(certentry.Signature, certentry.Fingerprint)), "đã điểm chỉ vào", "!đã ký")
	says(t, worded(with(certentry.Signature, certentry.Both)), "đã ký và điểm chỉ vào")
	says(t, worded(with(certentry.Signature, certentry.Unable)), "không thể ký, điểm chỉ được", "!đã ký")
	says(t, worded(with(certentry.Signature, certentry.Signed, certentry.Signed)), "2. Ông/bà Trần Thị Sáu", "!(ký)")
	says(t, worded(with(certentry.Signature, certentry.Fingerprint, certentry.Signed, certentry.Unable)),
		"056185000000 (điểm chỉ)", "056185000001 (ký)", "và, trừ ông/bà Công Tằng", "Thảo, đã ký/điểm chỉ vào",
		"Phương Thảo không thể ký")
	will := with(certentry.Will, certentry.Unable)
	will.Deed.Witnesses, will.Deed.Interpreter = formulatest.Persons(1, 2), formulatest.Persons(3, 1)[0]
	says(t, worded(will), "tự nguyện lập di chúc.", "!vào di chúc này", "Người làm chứng: Ông/bà Trần Thị Sáu",
		"056185000002", "Người phiên dịch: Ông/bà Lê Thị Cúc")
}

func TestOutsideTheOfficePeopleSignBeforeTheCertifier(t *testing.T) {
	for _, k := range certentry.Kinds()[1:] {
		e := formulatest.Entry(k)
		e.Place = "Bệnh viện đa khoa tỉnh"
		says(t, worded(e), "…… giờ …… phút, tại Bệnh viện đa khoa tỉnh", "!tiếp nhận", "!Võ Thị Lan", "!Trung tâm")
	}
}

func TestWhatNobodyEnteredIsDottedAndWhatIsStruckIsNotWorded(t *testing.T) {
	for _, k := range certentry.Kinds() {
		e := certentry.Entry{Kind: k, Ref: formulatest.Entry(k).Ref}
		says(t, worded(e), "Người thực hiện chứng thực", printtemplate.Dots)
		if e.Struck = new(certentry.Strike); worded(e) != "" {
			t.Errorf("a struck %s is worded", k)
		}
	}
}

func TestTheSlipAndTheNotice(t *testing.T) {
	var entries []certentry.Entry
	for _, n := range []uint32{7, 8, 9, 12} {
		e := formulatest.Entry(certentry.Copy)
		e.Ref.Number = n
		entries = append(entries, e)
	}
	entries = append(entries, formulatest.Entry(certentry.Signature))
	says(t, textOf(builtinSet().Slip(entries, formulatest.Office, "AAAA")), "Người yêu cầu: Nguyễn Văn Hải\n",
		"07–09, 12 quyển số 01/2026-SCT/BS; 125 quyển số", "90.000 đồng", "Biên lai: BL26 0000041\n", "Tra cứu: AAAA")
	notice := builtinSet().Posting(formulatest.Entry(certentry.Division), letter.Head{Place: "Bắc Nha Trang"})
	says(t, notice.Text(), "ngày 15 tháng 01 năm 2026", "Phạm Minh Khoa", "đến hết ngày 30/01/2026", "!056185")
}

const shorter = `{"basis": "Nghị định 1/2027", "forms": {"copy": {"title": "Sao y",
	"lines": [{"text": "Sao y, số {number}/{volume}, {day}, {signer}, {signer_title}"}]}}}`

func TestAPublishedWordingHoldsFromItsDay(t *testing.T) {
	var c Cache
	annexes := formulatest.Annexes{{Name: Annex, From: "2027-01-01", Body: []byte(shorter)}}
	on := func(day directory.Date, k certentry.Kind) string {
		return textOf(c.On(annexes, day).Formula(formulatest.Entry(k), "")...)
	}
	says(t, on("2027-01-01", certentry.Copy), "Sao y, số 125/01/2026-SCT/BS")
	says(t, on("2026-12-31", certentry.Copy), "đúng với bản chính")
	says(t, on("2027-01-01", certentry.Will), "lập di chúc")
	annexes[0].Body = []byte(strings.Replace(shorter, "{day}", "{unknown}", 1))
	says(t, on("2027-01-01", certentry.Copy), "đúng với bản chính")
}

func TestLintNamesWhatIsWrong(t *testing.T) {
	paths := func(body string, code catalogue.Fault) (out []string) {
		for _, f := range Lint([]byte(body), catalogue.Tables{}) {
			if f.Code == code {
				out = append(out, f.Path)
			}
		}
		return out
	}
	if wrong := Lint(Builtin(), catalogue.Tables{}); paths(string(Builtin()), catalogue.BadAnnex) != nil {
		t.Errorf("the built-in annex has faults: %v", wrong)
	}
	says(t, strings.Join(paths(string(Builtin()), catalogue.Unconfirmed), " "), "forms.copy", "kinds.division",
		"books.copies", "!books.translations")
	with := func(member string) string { return `{"basis": "x", ` + member + "}" }
	for body, want := range map[string]string{
		`{}`:              "basis",
		with(`"what": 1`): "",
		strings.Replace(shorter, "{number}", "", 1):            "forms.copy",
		strings.Replace(shorter, `"copy"`, `"cop"`, 1):         "forms.cop",
		with(`"phrases": {"numbered": "{nummer}"}`):            "forms.copy.lines[1].text {numbered}",
		with(`"person": "{name}"`):                             "person",
		with(`"ways": {"signed": ""}`):                         "ways",
		with(`"kinds": {"copy": {"posting_days": 3}}`):         "kinds.copy.posting_days",
		with(`"kinds": {"will": {"procedures":["2.000815"]}}`): "kinds.will.procedures",
		with(`"books": {"copies": {"title": "x"}}`):            "books.copies.columns",
	} {
		if got := paths(body, catalogue.BadAnnex); !slices.Contains(got, want) {
			t.Errorf("%s: faults at %q, want one at %q", body, got, want)
		}
	}
}

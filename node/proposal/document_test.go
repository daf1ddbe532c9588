package proposal_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/khanhhoa"
	"motcua/node/blob"
	"motcua/node/counter"
	"motcua/node/dossier"
	"motcua/node/form/testdata/formtest"
	"motcua/node/internal/resultdoc"
	"motcua/node/office"
	"motcua/node/printout/printtest"
	"motcua/node/proposal"
	"motcua/node/result"
	"motcua/node/signer/trial"
	"motcua/node/store"
)

// believable is what a specialist might type into a field.
func believable(e proposal.Entry) string {
	const place = "12 Nguyễn Khuyến, phường Bắc Nha Trang, tỉnh Khánh Hòa"
	if v, ok := map[string]string{
		"born": "14/03/1948", "deceased_born": "1941", "veteran_born": "05/08/1950", "enlisted": "tháng 02/1968",
		"residence": place, "deceased_residence": place, "present_place": place, "site": place,
		"identity": "056148000321", "ethnic_group": "Kinh", "nationality": "Việt Nam", "group": "Người cao tuổi",
		"paper":    "Thẻ căn cước số 056150000123 do Bộ Công an cấp ngày 10/08/2024",
		"proposer": "Trưởng phòng Văn hóa - Xã hội", "deceased": "Nguyễn Văn Tám", "veteran": "Nguyễn Văn Tám",
		"martyr": "Trần Văn Bốn", "worker": "Kim Min Jun", "pupil": "Trần Bảo An", "partner": "Lê Văn Nam",
		"partner_nationality": "Việt Nam", "partner_residence": place, "relation": "con", "merit": "Thương binh",
		"marriage_place": "Ủy ban nhân dân phường Nha Trang", "works": "Nhà ở riêng lẻ", "works_kind": "Dân dụng",
		"lot": "Thửa đất số 112, tờ bản đồ số 24, diện tích 120 m²", "grade": "III", "level": "+0,45 m",
		"land_paper": "Giấy chứng nhận quyền sử dụng đất số DA 123456 do Sở Tài nguyên và Môi trường cấp ngày 03/05/2021",
		"red_line":   "Cách tim đường 8 m", "building_line": "Lùi 2 m so với chỉ giới đường đỏ", "density": "71 %",
		"floor_ratio": "2,1 lần", "storeys": "3 tầng và tum", "height": "12,4", "floor_area": "256,5", "year": "2026",
		"permit": "45/GPXD", "reason": "Bị mất", "change": "- Số tầng: từ 2 tầng thành 3 tầng.\n- Chiều cao: 12,4 m.",
		"repair": "- Thay mái tôn bằng sàn bê tông cốt thép.", "disability": "Vận động", "members": "2",
		"council":      "Hội đồng xác định mức độ khuyết tật xã Vĩnh Lương",
		"member_names": "- Trần Thị Sáu, 1950, chủ hộ.\n- Trần Bảo An, 2017, cháu.", "term": "lâu dài",
		"present_use": "đất trồng cây lâu năm", "use": "đất ở tại nông thôn", "parcel": "112", "map_sheet": "24",
		"drawing": "số 88/TL ngày 10/11/2026 của Văn phòng Đăng ký đất đai", "limits": "Không",
		"tenure": "Nhà nước giao đất có thu tiền sử dụng đất", "price": "2.400.000 đồng/m²", "home_village": "Ninh Hòa",
		"source": "Cơ sở dữ liệu hộ tịch điện tử", "facts": "- Đã đăng ký khai sinh số 15 ngày 20/03/1976.",
		"business": "Nhà hàng Biển Xanh", "activity": "Nhà hàng ăn uống", "vessel": "KH-91234-TS", "length": "16,5",
		"fishing": "- Câu cá ngừ đại dương; vùng khơi; quanh năm.", "port": "Hòn Rớ", "quota": "Không quy định",
		"vessel_name": "Không", "employer": "Công ty TNHH Biển Xanh", "position": "Chuyên gia", "job": "Kỹ sư vỏ tàu",
		"work_form": "Thực hiện hợp đồng lao động", "old_school": "Trường Tiểu học Vĩnh Lương 1", "old_class": "3A",
		"school": "Trường Tiểu học Vĩnh Hòa 2", "until": "01/12/2027", "last_day": "01/12/2027",
	}[e.ID]; ok {
		return v
	}
	if e.Kind == resultdoc.Choice {
		return e.Options[0].ID
	}
	if v, ok := map[resultdoc.Kind]string{
		resultdoc.Date: "01/12/2026", resultdoc.Past: "02/11/2026", resultdoc.Month: "12/2026", resultdoc.Number: "85,5",
		resultdoc.Money: "1620000",
	}[e.Kind]; ok {
		return v
	}
	return "1234/KH"
}

// received is a paper dossier of an embedded procedure, which this commune decides at the step that gives its result.
func (c *commune) received(s khanhhoa.State, code, answers string) digest.Digest {
	all := s.Procedures()
	p := all[slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == code })]
	p.Level, p.Office, p.Fees, p.Requirements, p.Valid = "commune", "", nil, nil, directory.Period{}
	p.Route = []directory.Step{{ID: "decide", Kind: directory.StepDecide}, {ID: "hand", Kind: directory.StepReturn}}
	c.Province.Procedures = []directory.Procedure{p}
	v := counter.Visit{
		Procedure: code, InCharge: c.Code,
		Applicant: dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123", Phone: "0905123456"},
	}
	if answers != "" {
		v.Answers = []byte(answers)
	}
	state, err := c.Reception.Receive(c.t.Context(), c.head, v, "")
	must(c.t, err)
	return state.Chain
}

func untyped(e *proposal.Edit) { e.Typed = "" }

func typing(pairs ...string) func(*proposal.Edit) {
	return func(e *proposal.Edit) {
		values := e.Typed.Values()
		for i := 0; i < len(pairs); i += 2 {
			values[pairs[i]] = pairs[i+1]
		}
		e.Typed = proposal.TypedOf(values)
	}
}

// lacks holds that a draft was refused for just some fields.
func lacks(t *testing.T, err error, ids string) {
	t.Helper()
	if u, ok := errors.AsType[*proposal.Unfilled](err); !ok || !strings.HasSuffix(u.Error(), "fields: "+ids) {
		t.Errorf("%v, want unfilled: %s", err, ids)
	}
}

// TestEveryDocumentIsSignedOnlyWhenFilled keeps its results where MOTCUA_SHEETS says.
func TestEveryDocumentIsSignedOnlyWhenFilled(t *testing.T) {
	c := newCommune(t)
	for code, d := range resultdoc.On(c.Catalogue, c.Today()).Documents {
		chain := c.received(khanhhoa.TwoTiers, code, "")
		refused(t, c.propose(chain, untyped), "unfilled fields")
		must(t, c.propose(chain))
		choice, _ := c.read(chain)
		c.signs(1, choice)
		file := c.result(chain)
		printtest.Save(t, "result-"+code+".pdf", file)
		words, err := result.Words(file)
		if err != nil || strings.ContainsAny(words, "{}[]⟦") || !strings.Contains(words, strings.ToUpper(d.Title)) ||
			!strings.Contains(words, "Căn cứ") {
			t.Errorf("%s: %v: %s", code, err, words)
		}
	}
}

func TestFieldsAreTakenFromTheFormOrTyped(t *testing.T) {
	c := newCommune(t)
	chain := c.received(khanhhoa.ThreeTiers, "1.001731", `{"bank_account":"0123456789","declaration":true,`+
		`"deceased_group":"monthly","deceased_name":"Lê Văn Chín","deceased_on":"2026-11-20","relation":"child"}`)
	lacks(t, c.propose(chain, untyped), "deceased_born, deceased_residence, residence, amount, payout, proposer")
	lacks(t, c.propose(chain, typing("deceased", "", "amount", "nhiều", "can_cu", "20/2021/NĐ-CP")),
		"deceased, amount, can_cu")

	must(t, c.propose(chain, typing("amount", ""), func(e *proposal.Edit) { e.Propose = false }))
	choice, seen := c.read(chain)
	printtest.Says(t, seen, "LÊ VĂN CHÍN", "20/11/2026", "[chưa điền: Mức hỗ trợ]")
	c.signs(0, choice)

	must(t, c.propose(chain, typing("amount", "10800000", "payout", "account", "died", "19/11/2026", "group", "{{số}}")))
	_, seen = c.read(chain)
	printtest.Says(t, seen, "10.800.000 đồng", "Mười triệu tám trăm nghìn đồng", "tài khoản 0123456789", "{ {số}}",
		"Nghị định số 335/2026/NĐ-CP ngày 21 tháng 8 năm 2026 của Chính phủ")
	it := c.item(chain)
	if got := c.Proposals.Drafts.Departures(it.Case); len(got) != 2 || got[0].Taken != "20/11/2026" {
		t.Errorf("the signatory is told of %+v", got)
	}
	if body := c.Proposals.Drafts.SuggestedText(it.Case); !strings.Contains(body, "Ngày chết: 19/11/2026") {
		t.Errorf("an office's template would say: %s", body)
	}
}

func TestAnOfficesTemplateAndAnUploadHaveNoEmptyField(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	chain := c.received(khanhhoa.TwoTiers, "2.002288", "")
	ts, p := c.Proposals.Drafts.Templates, c.Province.Procedures[0]
	own := "{{số}} {{họ tên}} {{địa chỉ}} {{tờ khai.plate}} {{căn cứ}} {{nội dung}}"
	must(t, ts.Put(ctx, c.specialist, p, wordFile(t, own)))
	lacks(t, c.propose(chain, untyped), "content, dia_chi, to_khai_plate, can_cu")
	must(t, c.propose(chain, func(e *proposal.Edit) { e.Text = "Cấp phù hiệu." }, typing("to_khai_plate", "79A-123.45",
		"can_cu", "Nghị định số 158/2024/NĐ-CP ngày 18/12/2024 của Chính phủ")))
	_, seen := c.read(chain)
	printtest.Says(t, seen, "79A-123.45 Căn cứ Nghị định số 158/2024/NĐ-CP ngày")

	chain = c.received(khanhhoa.TwoTiers, "1.001731", "")
	upload := func(e *proposal.Edit) { e.File = wordFile(t, "{{số}} {{họ tên}}: {{kết quả.amount}} đồng") }
	lacks(t, c.propose(chain, untyped, upload), "amount")
	must(t, c.propose(chain, untyped, upload, func(e *proposal.Edit) { e.Propose = false }))
	_, preview := c.read(chain)
	asPDF := func(e *proposal.Edit) { e.File = &blob.Upload{Body: bytes.NewReader(preview)} }
	refused(t, c.propose(chain, asPDF), "in_file")
	must(t, c.propose(chain, typing("amount", "500000")))
	_, seen = c.read(chain)
	printtest.Says(t, seen, "Trần Thị Sáu: 500.000 đồng")
}

func TestAFileWithFieldsIsNoResult(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	c.ConnectSigner()
	chain := c.received(khanhhoa.TwoTiers, "1.004873", "")
	_, preview := c.read(chain)
	_, word, err := c.Proposals.Drafts.Source(ctx, c.head, c.item(chain).Case)
	must(t, err)
	decide := func(g office.Given) error { return c.Results.Decide(ctx, c.head, chain, dossier.Approved, "", g, "") }
	refused(t, decide(office.Given{File: &blob.Upload{Body: bytes.NewReader(word)}}), "{{kết quả.born}}")
	refused(t, decide(office.Given{File: &blob.Upload{Body: bytes.NewReader(preview)}}), "Giới tính")
	draft := &result.Draft{Title: "Giấy xác nhận", Number: "1", Role: "Chủ tịch", PDF: preview}
	refused(t, decide(office.Given{Draft: draft, PIN: trial.PIN}), "unfilled fields")
	draft.PDF, draft.Text = nil, "Xác nhận ông {{họ tên}} chưa đăng ký kết hôn."
	refused(t, decide(office.Given{Draft: draft, PIN: trial.PIN}), "{{họ tên}}")
}

func TestATextWithoutFieldsIsTheWholeDraft(t *testing.T) {
	c := newCommune(t)
	chain := c.received(khanhhoa.TwoTiers, "1.004873", "")
	must(t, c.propose(chain, untyped, func(e *proposal.Edit) { e.Text = "Bà Sáu chưa đăng ký kết hôn với ai." }))
	_, seen := c.read(chain)
	if pages := printtest.Says(t, seen, "Bà Sáu chưa đăng ký"); strings.Contains(pages[0], "Dân tộc") {
		t.Error(pages[0])
	}
}

func TestAnUncheckedProposalOfAnEarlierReleaseIsNotSigned(t *testing.T) {
	c := newCommune(t)
	chain := c.proposed().Chain
	p := c.item(chain).Proposal
	p.Filled, p.Typed = false, ""
	must(t, c.Store.Update(t.Context(), func(tx *store.Tx) error {
		return store.Book[proposal.Proposal]("proposal/proposals").Put(tx, chain.String(), p)
	}))
	choice, _ := c.read(chain)
	c.signs(0, choice)
}

// TestWhatTheFormSaysStandsInTheResult fills the official forms in every way, and follows each answer that is taken.
func TestWhatTheFormSaysStandsInTheResult(t *testing.T) {
	c := newCommune(t)
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if !slices.Contains([]string{"1.004873", "1.001776", "1.014028", "1.013225", "1.013226", "1.001653"}, p.Code) {
			continue
		}
		f, err := c.FormOf(p)
		must(t, err)
		samples, taken := formtest.Samples(f), map[string]bool{}
		for i, sample := range samples {
			answers, _ := f.On("2026-12-26").Decode(sample)
			chain := c.received(khanhhoa.TwoTiers, p.Code, string(answers))
			must(t, c.propose(chain))
			it := c.item(chain)
			entries, err := c.Proposals.Drafts.Entries(t.Context(), it.Case, it.Proposal.Content)
			must(t, err)
			_, seen := c.read(chain)
			printtest.Save(t, fmt.Sprintf("taken-%s-%d.pdf", p.Code, i), seen)
			words, err := result.Words(seen)
			must(t, err)
			if strings.Contains(words, "HIV") {
				t.Errorf("%s tells of HIV", p.Code)
			}
			for _, e := range entries {
				taken[e.ID] = taken[e.ID] || e.Taken != "" || e.From == nil
				isWorded := e.Kind == resultdoc.Choice || e.Kind == resultdoc.Bases
				if !isWorded && !strings.Contains(bare(words), bare(e.Taken)) {
					t.Errorf("%s lacks %s: %q", p.Code, e.ID, e.Taken)
				}
			}
		}
		for id, ever := range taken {
			if !ever {
				t.Errorf("%s never takes %s from the form", p.Code, id)
			}
		}
	}
}

func bare(s string) string { return strings.ToUpper(strings.Join(strings.Fields(s), "")) }

package refresh

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
)

// These tests read invented records in the Portal's shapes.

const (
	application = "Đơn đề nghị đăng ký nhà yến theo mẫu số 01 ban hành kèm theo Nghị định số 03/2020/NĐ-CP"
	plan        = "Sơ đồ nhà yến và bản thuyết minh về thiết bị phát âm thanh"
	lease       = "Hợp đồng thuê nhà"
)

// apiRecord is a record in the shape of the Portal's web API.
type apiRecord struct {
	updated   int64
	days      string
	remark    string // on the time limit
	documents []string
}

func (r apiRecord) read(t *testing.T) catalogue.Entry {
	var rows []string
	for _, name := range r.documents {
		files := map[bool]string{true: `{"fileName": "mẫu 01.docx"}`}[name == application]
		rows = append(rows, fmt.Sprintf(`{"name": %q, "originalQty": 1, "copyQty": 0, "attachments": [%s]}`, name, files))
	}
	return readRecord(t, fmt.Sprintf(`{"code": %q, "name": "Đăng ký nhà yến", "isWard": true, "updatedAt": %d,
		"category": {"name": "Hộ tịch"}, "departmentsExecuting": [{"name": "Ủy ban nhân dân cấp xã"}],
		"executionMethods": [{"submissionMethod": "DIRECT", "processingTime": %s, "processingTimeUnit": "WORKING_DAY",
			"description": %q, "fees": [{"value": 50000}]}],
		"cases": [{"processingDay": {"qty": %[3]s, "type": "WORKING_DAY"}}],
		"executionCases": [{"profileComponents": [%[5]s]}], "resultsDetails": [{"name": "Giấy đăng ký"}],
		"legalBasisesDetails": [{"name": "Nghị định", "code": "03/2020/NĐ-CP"}],
		"procedureProposal": {"proposalNumber": "68/QĐ-BNNMT"},
		"subjectTypesDetails": [{"name": "Tổ chức (không bao gồm doanh nghiệp, HTX)"}]}`,
		code, r.updated, r.days, r.remark, strings.Join(rows, ",")))
}

// julyPage is the text of the Portal's page of july.
const julyPage = `{"ma_thu_tuc": "` + code + `", "ten_thu_tuc": "Đăng ký nhà yến", "so_quyet_dinh": "68/QĐ-BNNMT",
	"cap_thuc_hien": "Cấp xã", "linh_vuc": "Hộ tịch", "co_quan_thuc_hien": "Ủy ban nhân dân cấp xã",
	"doi_tuong_thuc_hien": "Tổ chức (không bao gồm doanh nghiệp, HTX)", "ket_qua_xu_ly": "Giấy đăng kýMã: KQ.1",
	"cach_thuc_thuc_hien": "Hình thức nộpThời gianPhí, lệ phíMô tảTrực tiếp5 Ngày làm việc50,000 VNĐ",
	"thanh_phan_ho_so": "--Tên giấy tờMẫu đơn, tờ khaiSố lượng` + application + `mẫu 01.docx1 bản chính` +
	plan + `1 bản chính", "can_cu_phap_ly": "Tên văn bản pháp lýMã văn bảnNghị định03/2020/NĐ-CP"}`

var (
	july   = apiRecord{1000, "5", "", []string{application, plan}}
	autumn = apiRecord{2000, "4", "", []string{strings.Replace(application, "số 01", "số 02", 1), plan, lease}}
)

func readRecord(t *testing.T, record string) catalogue.Entry {
	t.Helper()
	tables := catalogue.Tables{On: today, Levels: khanhhoa.Levels(), Fields: khanhhoa.Fields()}
	read, err := catalogue.Read("", []byte(record), catalogue.NewMap(tables), nil)
	if err != nil {
		t.Fatal(err)
	}
	return read.Entries[0]
}

// writtenFromJuly returns a catalogue with a procedure that editors wrote from July's page, in their own words.
func writtenFromJuly(t *testing.T) catalogue.Tables {
	page := readRecord(t, julyPage)
	p := page.Procedure
	p.Version = 1
	p.Requirements = []directory.Requirement{
		document("form", "Đơn đề nghị đăng ký nhà yến"), document("plan", "Sơ đồ nhà yến"),
		document("sound", "Bản thuyết minh về thiết bị"), document("own", "Ảnh chụp"),
	}
	p.Result = vi("Giấy đăng ký, bản giấy")

	carried := sources
	t.Cleanup(func() { sources = carried })
	words := append(sourceOf(&p, july.updated, []*catalogue.Entry{&page}), seenSign+recordDigest(&page))
	sources = "\n" + lineKey(&p) + " " + strings.Join(words, " ")
	return catalogue.Tables{On: today, Procedures: []procedure{p}}
}

func wantKind(t *testing.T, step string, c Change, want Kind) {
	t.Helper()
	if c.Kind != want {
		t.Fatalf("%s: kind = %s with %q, want %s", step, c.Kind, c.Words(i18n.EN), want)
	}
}

func documentIDs(p procedure) (ids []string) {
	for _, q := range p.Requirements {
		ids = append(ids, q.ID)
	}
	return ids
}

func TestTheSourceProposesNothingInAnyShape(t *testing.T) {
	tables := writtenFromJuly(t)
	betterDraft := july.read(t)
	betterDraft.Limit.Amount++
	betterDraft.Requirements[1].Name.VI = "Sơ đồ nhà yến"
	betterDraft.Requirements[1].Optional = true

	for name, record := range map[string]catalogue.Entry{
		"the page":       readRecord(t, julyPage),
		"the API":        july.read(t),
		"another reader": betterDraft,
		"the service": readRecord(t, fmt.Sprintf(`{"MATTHC": %q, "THANHPHANHOSO": [{"GIAYTO": [
			{"TENGIAYTO": %q, "SOBANCHINH": "1", "SOBANSAO": "0"}, {"TENGIAYTO": %q, "SOBANCHINH": "1"}]}]}`,
			code, application, plan)),
	} {
		if c := compare(tables, record); c.Differences != nil || name != "the service" && c.Kind != Unchanged {
			t.Errorf("%s is %s with %q, want no change", name, c.Kind, c.Words(i18n.EN))
		}
	}
}

func TestALaterRecordIsProposedAndAnOlderOneIsNot(t *testing.T) {
	tables := writtenFromJuly(t)
	record := autumn.read(t)
	record.Doubts = []catalogue.Doubt{{Mark: catalogue.MarkLimit}}

	c := take(&tables, record)
	wantKind(t, "autumn", c, Changed)
	if c.Limit.Amount != 4 || !slices.Contains(c.Check, catalogue.MarkLimit) {
		t.Errorf("limit = %d with the marks %v, want 4 and marked", c.Limit.Amount, c.Check)
	}
	if len(c.Files) > 0 {
		t.Errorf("files = %v, want none: the record names none", c.Files)
	}
	want := []string{"form", "plan", "sound", "own", "hop_dong_thue_nha"}
	if got := documentIDs(c.Procedure); !slices.Equal(got, want) {
		t.Errorf("documents = %v, want %v", got, want)
	}
	if got := c.Requirements[0].Name.VI + c.Requirements[0].Note.VI; !strings.Contains(got, "số 02") {
		t.Errorf("application = %q, want that of form 02", got)
	}

	wantKind(t, "autumn again", compare(tables, autumn.read(t)), Unchanged)
	wantKind(t, "July by its date", compare(tables, july.read(t)), Older)
	wantKind(t, "July's page, which has no date", compare(tables, readRecord(t, julyPage)), Older)

	back := july
	back.updated = 3000
	wantKind(t, "the Portal goes back", compare(tables, back.read(t)), Changed)
}

// The Portal's dates, in Unix milliseconds.
const (
	inMarch     = 1_774_000_000_000
	inJune      = 1_781_000_000_000
	inSeptember = 1_789_000_000_000
	inNovember  = 1_795_000_000_000
)

func TestARecordFromBeforeTheSourcesNeverWins(t *testing.T) {
	page := readRecord(t, julyPage)
	for name, copies := range map[string][]*catalogue.Entry{"a page without a date": {&page}, "no record": nil} {
		tables := writtenFromJuly(t)
		p := &tables.Procedures[0]
		sources = "\n" + lineKey(p) + " " + strings.Join(sourceOf(p, inJune, copies), " ")

		wantKind(t, name+", March", compare(tables, apiRecord{inMarch, "9", "", july.documents}.read(t)), Older)

		c := compare(tables, apiRecord{inSeptember, "4", "", july.documents}.read(t))
		wantKind(t, name+", September", c, Changed)
		if c.Limit.Amount != 4 {
			t.Errorf("%s: limit = %d, want 4", name, c.Limit.Amount)
		}
	}
}

func TestAFirstVersionThatSaysTheSameIsUnchanged(t *testing.T) {
	record := apiRecord{inSeptember, "5", "", july.documents}.read(t)
	p := record.Procedure
	tables := writtenFromJuly(t)
	tables.Procedures = []procedure{p}
	sources = "\n" + lineKey(&p) + " " + strings.Join(sourceOf(&p, inJune, nil), " ")

	wantKind(t, "September", compare(tables, record), Unchanged)
}

func TestADecisionOnlyGoesForward(t *testing.T) {
	decided := func(updated int64, days, number string, date int64) catalogue.Entry {
		e := apiRecord{updated, days, "", july.documents}.read(t)
		d := readRecord(t, fmt.Sprintf(`{"code": %q, "isWard": true,
			"procedureProposal": {"proposalNumber": %q, "decisionDate": %d}}`, code, number, date))
		e.Decision, e.Decided = d.Decision, d.Decided
		return e
	}
	tables := writtenFromJuly(t)
	take(&tables, decided(inJune, "5", "68/QĐ-BNNMT", inMarch))

	second, third := decided(inMarch, "5", "2/QĐ-BNNMT", inSeptember), decided(inMarch, "5", "3/QĐ-BNNMT", inNovember)
	wantKind(t, "a later decision under an old date", take(&tables, second), Changed)
	wantKind(t, "the next decision", take(&tables, third), Changed)
	wantKind(t, "the one before", compare(tables, second), Older)

	c := take(&tables, decided(inNovember, "4", "1/QĐ-BNN", inMarch-1e11))
	if c.Limit.Amount != 4 || c.Decision != third.Decision {
		t.Errorf("a later record with an old decision gives %d days and %q, want 4 and %q",
			c.Limit.Amount, c.Decision, third.Decision)
	}
}

func TestALongRowIsNotTheDocumentThatItMentions(t *testing.T) {
	const proxy = "Văn bản ủy quyền của chủ nhà cho người khác nộp thay các giấy tờ, kể cả đơn đề nghị đăng ký nhà yến"
	c := compare(writtenFromJuly(t), apiRecord{2000, "5", "", []string{proxy, "Đơn theo mẫu 02", plan}}.read(t))
	if got := documentIDs(c.Procedure); len(got) != 5 || slices.Contains(got, "form") {
		t.Errorf("documents = %v, want the power of attorney, and the other application in place of the form", got)
	}
}

func TestARemovedRowTakesTheDocumentsThatWereWrittenFromIt(t *testing.T) {
	c := compare(writtenFromJuly(t), apiRecord{2000, "5", "", []string{application}}.read(t))
	if got, want := documentIDs(c.Procedure), []string{"form", "own"}; !slices.Equal(got, want) {
		t.Errorf("documents = %v, want %v", got, want)
	}
}

func TestADeclinedDifferenceStaysUntilItIsTaken(t *testing.T) {
	for name, decline := range map[string]func(tables *catalogue.Tables, c Change) Refusal{
		"two rows": func(tables *catalogue.Tables, c Change) Refusal {
			c.Limit.Amount = 5
			c.Requirements = c.Requirements[:4]
			publish(tables, c)
			return Refusal{Code: code, Parts: []string{"limit", "requirements"}}
		},
		"all": func(tables *catalogue.Tables, c Change) Refusal {
			taken := NewTaken()
			taken.Add(&c)
			taken.Decline(code, "Chờ quyết định của tỉnh")
			tables.Annexes = taken.Annexes(nil, nil, nil, catalogue.Plan{}, *tables)
			return Refusal{Code: code, Parts: []string{"limit", "requirements"}, Reason: "Chờ quyết định của tỉnh"}
		},
	} {
		tables := writtenFromJuly(t)
		want := decline(&tables, compare(tables, autumn.read(t)))
		if got := Declined(tables); fmt.Sprint(got) != fmt.Sprint([]Refusal{want}) {
			t.Errorf("%s: declined = %v, want %v", name, got, want)
		}

		kept := take(&tables, autumn.read(t))
		wantKind(t, name, kept, Kept)
		words := strings.Join(kept.Words(i18n.EN), "\n")
		if !strings.Contains(words, "to 4 working days") || !strings.Contains(words, lease) {
			t.Errorf("%s: the next proposal says %q, want the limit and the lease", name, words)
		}

		later := autumn
		later.updated, later.documents = 3000, append(slices.Clone(autumn.documents), "Giấy phép xây dựng")
		if c := take(&tables, later.read(t)); len(c.Differences) != 1 {
			t.Errorf("%s: a later record proposes %q, want its own change alone", name, c.Words(i18n.EN))
		}

		kept = compare(tables, later.read(t))
		publish(&tables, kept.ToRepair())
		wantKind(t, name+", taken", compare(tables, later.read(t)), Unchanged)
		if got := tables.Newest()[code]; got.Limit.Amount != 4 || len(got.Requirements) != 6 || Declined(tables) != nil {
			t.Errorf("%s: %d days, documents %v and declined %v, want 4, six and none",
				name, got.Limit.Amount, documentIDs(got), Declined(tables))
		}
	}
}

func TestADeclinedProcedureStaysUntilItIsTaken(t *testing.T) {
	tables := catalogue.Tables{On: today}
	c := compare(tables, july.read(t))
	taken := NewTaken()
	taken.Add(&c)
	taken.Decline(code, "Tỉnh không có nhà yến")
	tables.Annexes = taken.Annexes(nil, nil, nil, catalogue.Plan{}, tables)

	kept := compare(tables, july.read(t))
	wantKind(t, "declined", kept, Kept)
	publish(&tables, kept.ToRepair())
	wantKind(t, "taken", compare(tables, july.read(t)), Unchanged)
}

func TestAChangeOfWhichNothingFollowsIsTold(t *testing.T) {
	tables := writtenFromJuly(t)
	reworded := apiRecord{2000, "5", "Kể từ khi nhận đủ hồ sơ", july.documents}
	if c := take(&tables, reworded.read(t)); !strings.Contains(fmt.Sprint(c.Words(i18n.EN)), "changed its wording") {
		t.Errorf("other words: %s with %q, want a note", c.Kind, c.Words(i18n.EN))
	}
	wantKind(t, "other words again", compare(tables, reworded.read(t)), Unchanged)

	unread := apiRecord{3000, "0", "Theo quy định", july.documents}
	wantKind(t, "no limit", take(&tables, unread.read(t)), Changed)
	c := compare(tables, unread.read(t))
	wantKind(t, "no limit again", c, Kept)

	c = c.ToRepair()
	c.Limit.Amount = 7
	publish(&tables, c)
	wantKind(t, "edited", compare(tables, unread.read(t)), Unchanged)
}

func TestAReadingOfTheLastReleaseOpens(t *testing.T) {
	tables := writtenFromJuly(t)
	tables.Annexes = []directory.Annex{{
		Name: AnnexOf(code), Body: []byte(`{"readings": {"` + code + `": "bQ1x-z d7Hq_a: dAbcde:Fghij lZk3Lm uQq9Ww"}}`),
	}}
	if found := Lint(tables.Annexes[0].Body, tables); found != nil {
		t.Errorf("findings = %v, want none", found)
	}
	wantKind(t, "July", compare(tables, july.read(t)), Unchanged)
	wantKind(t, "autumn", compare(tables, autumn.read(t)), Changed)
}

// Published readings and sources.txt have digests of this recipe. With another, every record would look changed.
func TestTheDigestsStayTheSame(t *testing.T) {
	record := july.read(t)
	var got []string
	for _, p := range parts {
		for _, r := range p.rows(&record, p.items(&record.Procedure)) {
			got = append(got, r.digests[0])
		}
	}

	const want = "cdlb6 73Mek dEAU6 77PoJ V4Ylu yIwki y6iPC 8wbqa JbSFM GevJJ WoBOA"
	if got := strings.Join(got, " "); got != want {
		t.Errorf("digests = %q, want %q", got, want)
	}
}

func TestAnotherProvincesOwnProcedureIsNotProposed(t *testing.T) {
	for author, want := range map[string]Kind{"G10": Added, "H24": Foreign} {
		record := readRecord(t, fmt.Sprintf(`{"code": "1.099001", "name": "Đăng ký nhà yến", "isWard": true,
			"departmentPromulgateCode": %q}`, author))
		wantKind(t, author, Compare([]catalogue.Entry{record}, nil, catalogue.Tables{On: today})[0], want)
	}
}

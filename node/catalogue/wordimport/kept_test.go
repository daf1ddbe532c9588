package wordimport

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/catalogue/formprint"
	"motcua/node/document/docx"
	"motcua/node/dossier/form"
)

const (
	death, pension, business = "1.000656", "1.014027", "1.001612"

	typedDeath = `Họ, chữ đệm, tên người yêu cầu: ....
Ngày sinh: ....
Quan hệ với người đã chết: ....
Đề nghị cơ quan đăng ký khai tử cho người có tên dưới đây:
Họ, chữ đệm, tên: ....
Giấy tờ tùy thân: ....
Đã chết vào lúc: .... giờ .... phút, ngày … tháng … năm …
Nghề: ....
Đề nghị cấp bản sao: Có □, Không □`

	typedPension = `Họ và tên: ....
Chế độ đang hưởng:
□ Trợ cấp bảo hiểm xã hội (Mức .... đồng/tháng)
□ Trợ cấp xã hội (Mức .... đồng/tháng)
□ Học bổng (Mức .... đồng/tháng)
Họ và tên người giám hộ: ....
Số CCCD: ....`

	typedMembers = "Thành viên hộ gia đình:\n|STT|Họ tên|Ngày sinh|Nghề\n|1|||\n|2|||"
)

func tiedDraft(t *testing.T, text, code string) Draft {
	t.Helper()
	d := typedDraft(t, text, Application)
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if p.Code == code {
			d.Replace(p.Form)
		}
	}
	return d
}

func fieldOf(t *testing.T, f *form.Form, id string) form.Field {
	t.Helper()
	q, has := f.Field(id)
	if !has {
		t.Fatalf("the form lacks %s", id)
	}
	return q
}

func TestBlanksAreTiedToTheExistingQuestions(t *testing.T) {
	for _, c := range []struct{ code, text, want string }{
		{death, typedDeath, "requester.name,,requester.relation,deceased.name,deceased.paper," +
			"death.time.hour,death.time.minute,death.day,,copies_wanted"},
		{death, "Họ tên người mẹ: ....\nNgày sinh: ....\nĐã chết vào ngày …/…/…", ",,death.day"},
		{pension, typedPension, "person.name,person.benefits,person.insurance_benefit.amount," +
			"person.social_benefit.amount,,guardian.name,guardian.paper.number"},
		{pension, "Họ và tên: ....\n□ Trợ cấp bảo hiểm xã hội (Hưởng từ tháng …/…)\n□ Trợ cấp xã hội (Mức .... đồng/tháng)",
			"person.name,person.benefits,person.insurance_benefit.since,person.social_benefit.amount"},
		{business, typedMembers, "members.name,members.born,"},
		{"1.000894", "|Thông tin|Bên nam|Bên nữ\n|Họ, chữ đệm, tên||\n|Dân tộc||",
			"husband.name,wife.name,husband.ethnicity,wife.ethnicity"},
		{"1.001662", "Nội dung đề nghị: ....", ""},
	} {
		d := tiedDraft(t, c.text, c.code)
		var targets []string
		for _, q := range d.Questions {
			targets = append(targets, q.Target)
		}

		if got := strings.Join(targets, ","); got != c.want {
			t.Errorf("%s: targets = %s, want %s", c.code, got, c.want)
		}
		lintedForm(t, d)
	}
}

func TestATiedQuestionStaysAsItIs(t *testing.T) {
	d := tiedDraft(t, typedDeath, death)
	before, err := form.Compile(d.Before)
	if err != nil {
		t.Fatal(err)
	}
	d.Stays = []string{"copies"}
	after := lintedForm(t, d)

	// The day of death is bounded by the day of birth, which has no blank.
	for _, id := range []string{"requester.name", "requester.relation", "death.day", "deceased.born", "copies"} {
		if got, want := fieldOf(t, after, id), fieldOf(t, before, id); !reflect.DeepEqual(got, want) {
			t.Errorf("%s = %+v, want %+v", id, got, want)
		}
	}
	if _, has := after.Field("death.cause"); has {
		t.Error("a question without a blank is asked")
	}
	if known := fieldOf(t, after, "requester.ngay_sinh").Known; known != "filer.born" {
		t.Errorf("the added day of birth is filled from %q, want filer.born", known)
	}
}

func TestTiedAnswersArePrintedInTheBlanks(t *testing.T) {
	d := tiedDraft(t, typedDeath, death)
	f := formprint.Filing{File: typedFile(t, typedDeath)}
	f.Procedure.Form, _ = d.Form() // lintedForm checks it
	f.Answers, _ = lintedForm(t, d).Decode(form.AsPosted(map[string]string{
		"requester.relation": "other", "requester.relation_other": "Hàng xóm", "deceased.name": "Lê Thọ",
		"death.time": "07:30", "death.day": "2026-03-09", "declaration": "true",
	}))
	word, err := f.DOCX()
	if err != nil {
		t.Fatal(err)
	}

	opened, _ := docx.Open(word)
	blocks, _ := opened.Outline()
	printed := ""
	for _, b := range blocks {
		printed += b.Paragraph.Text + "\n"
	}
	for _, want := range []string{"Hàng xóm", "tên: Lê Thọ", "07 giờ 30 phút, ngày 09 tháng 03 năm 2026"} {
		if !strings.Contains(printed, want) {
			t.Errorf("the print lacks %q:\n%s", want, printed)
		}
	}
	if !strings.HasSuffix(printed, "Có □, Không ☒\n") {
		t.Errorf("the print does not end with a ticked no:\n%s", printed)
	}
}

func TestAnAddedQuestionStaysOutOfStatisticsUntilItIsLetIn(t *testing.T) {
	d := typedDraft(t, "Bệnh: ....\nNghề: ....\n|STT|Thuốc\n|1|", Application)
	d.Questions[1].Statistics = true
	f := lintedForm(t, d)

	for id, want := range map[string]bool{"benh": true, "nghe": false, "danh_sach": true, "danh_sach.1.thuoc": true} {
		if got := fieldOf(t, f, id).Sensitive; got != want {
			t.Errorf("%s is sensitive: %v, want %v", id, got, want)
		}
	}
}

func TestABlankBehindABoxIsAskedOnlyWhenTicked(t *testing.T) {
	for code, choice := range map[string]string{"": "che_do_dang_huong", pension: "person.benefits"} {
		d := tiedDraft(t, typedPension, code)
		d.Questions[4].Required = true
		got := fieldOf(t, lintedForm(t, d), d.Questions[4].ID).Shown
		if want := []form.Condition{{Field: choice, Is: []string{"hoc_bong"}}}; !reflect.DeepEqual(got, want) {
			t.Errorf("conditions = %v, want %v", got, want)
		}
	}

	if when := typedDraft(t, "□ Nam □ Nữ Nghề: ....", Application).Questions[1].When; when != nil {
		t.Errorf("a blank with a label of its own is asked when %v", when)
	}
}

func TestAGridIsAskedEitherWay(t *testing.T) {
	d := typedDraft(t, typedGrid, Application)
	texts := d.Questions
	d.SetGrid(1, true)
	if got, want := inBrief(d), "Hai=choice[Sáng][Tối]; Ba=choice[Sáng][Tối]"; got != want {
		t.Errorf("questions = %s, want %s", got, want)
	}

	d.SetGrid(1, false)
	if !reflect.DeepEqual(d.Questions, texts) {
		t.Errorf("questions = %s, want the texts again", inBrief(d))
	}
}

func TestTheRowsOfAGridAreTiedWhenTheEditorMakesThem(t *testing.T) {
	d := tiedDraft(t, "|Việc|Thực hiện được|Cần trợ giúp\n|Đi lại||", "1.001699")
	d.SetGrid(1, true)
	if got := d.Questions[0].Target; got != "abilities.walking" {
		t.Errorf("target = %q, want abilities.walking", got)
	}
}

func TestAnotherEditionOfAWordFormKeepsItsQuestions(t *testing.T) {
	for _, code := range []string{"", death} {
		first, err := tiedDraft(t, typedDeath, code).Form()
		if err != nil {
			t.Fatal(err)
		}

		d := typedDraft(t, typedDeath+"\nTôn giáo: ....", Application)
		d.Replace(first)
		lintedForm(t, d)
		for _, q := range d.Untied() {
			t.Errorf("%s is lost", q.ID)
		}
	}
}

func TestAnyTargetThatSuitsABlankGivesAForm(t *testing.T) {
	d := tiedDraft(t, "Nghề: ....\nXong: …/…/…\nNuôi:\n□ Gà ....\n□ Vịt\nCần: Có □, Không □\n"+typedMembers, business)
	targets := d.Targets()
	for n := range 40 {
		for i := range d.Questions {
			q := &d.Questions[i]
			suitable := slices.DeleteFunc(slices.Clone(targets), func(t *Target) bool { return !t.Suits(*q) })
			q.Tie(append(suitable, nil)[n*(i+3)%(len(suitable)+1)])
		}
		lintedForm(t, d)
	}
}

func TestAResultAsksForItsStandIns(t *testing.T) {
	phone := typedDraft(t, "Điện thoại: (số điện thoại).", Result)
	if got := inBrief(phone); !strings.HasPrefix(got, "Điện thoại=phone") {
		t.Errorf("questions = %s, want the phone", got)
	}
}

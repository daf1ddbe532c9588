package wordimport

import (
	"encoding/json"
	"errors"
	"reflect"
	"testing"

	"motcua/node/catalogue/formprint"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

func lintedForm(t *testing.T, d Draft) *form.Form {
	t.Helper()
	b, err := d.Form()
	if err != nil {
		t.Fatal(err)
	}
	if err := formprint.Lint(b); err != nil {
		t.Fatal(err)
	}
	f, err := form.Compile(b)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestTheFormFollowsTheEditor(t *testing.T) {
	d := typedDraft(t, "Họ tên: ....\nNơi cư trú: ....\nNghề: ....\nHạng: ....", Application)
	before := lintedForm(t, d)
	if home, _ := before.Field("noi_cu_tru"); home.Block+" "+home.Known != "place subject.address" {
		t.Errorf("the residence is the block %q, known as %q", home.Block, home.Known)
	}
	q := &d.Questions[2]
	q.Label, q.Section, q.Hint = "Việc", "Phần hai", "Việc chính"
	q.Kind, q.Required, q.Mark = Lines, true, Doubtful
	d.Questions[3].Mark = LeftOut
	after := lintedForm(t, d)
	f, _ := after.Field("nghe")
	got := []any{f.Label.VI, f.Section.VI, f.Hint.VI, f.Kind, f.Required, f.Unsure}
	if want := []any{"Việc", "Phần hai", "Việc chính", form.TextArea, true, unsure}; !reflect.DeepEqual(got, want) {
		t.Errorf("question = %v, want %v", got, want)
	}
	if gone := len(before.Fields()) - len(after.Fields()); gone != 1 {
		t.Errorf("questions left out = %d, want 1", gone)
	}
}

func TestACountIsWholeAndOptionalIsNoHint(t *testing.T) {
	f := lintedForm(t, typedDraft(t, "Cần (nếu có): .... phiếu\nRộng (ghi theo sổ): .... ha", Application))
	count, area := f.Fields()[0], f.Fields()[1]
	if count.Kind != form.Integer || area.Kind == form.Integer {
		t.Errorf("kinds = %v and %v, want only the first whole", count.Kind, area.Kind)
	}
	if count.Hint.VI != "Số nguyên" || area.Hint.VI != "Ghi theo sổ" {
		t.Errorf("hints = %q and %q, want that of the kind and that of the file", count.Hint.VI, area.Hint.VI)
	}
}

func TestAnyBlankCanBeTakenAsAnyKind(t *testing.T) {
	for _, c := range readings {
		d := typedDraft(t, c.text, Application)
		for _, kind := range []Kind{Line, Lines, Date, Number, Box, Choice, Ticks, Name, Identity, Address, Phone, Email} {
			for i := range d.Questions {
				d.Questions[i].Kind, d.Questions[i].Mark = kind, Taken
			}
			t.Run(c.name+"/"+string(kind), func(t *testing.T) { lintedForm(t, d) })
		}
	}
}

func TestALongFormHasGroupsUpToItsBounds(t *testing.T) {
	d := typedDraft(t, typedItems(150), Application)
	if n := len(lintedForm(t, d).Fields()); n != 150 {
		t.Errorf("questions = %d, want 150", n)
	}
	for i := range d.Questions {
		d.Questions[i].Kind = Address
	}
	if _, err := d.Form(); !errors.Is(err, ErrTooMany) {
		t.Errorf("error = %v, want %v", err, ErrTooMany)
	}
}

func TestAMissedBlankIsAddedInItsPlace(t *testing.T) {
	d := typedDraft(t, "Nghề: ....\nBò\nHạng: ....", Application)
	missed := docx.Paragraph{Index: 1, Text: "Bò"}
	added := d.Add(missed, "Nghề").Add(missed, "Tuổi")
	if got, want := inBrief(d)+" | "+inBrief(added), "Nghề; Hạng | Nghề; Nghề; Tuổi; Hạng"; got != want {
		t.Errorf("questions = %s, want %s", got, want)
	}
	if got := added.Questions[1].Ties[0].At[0].String(); got != "1:3-3" {
		t.Errorf("spot = %s, want 1:3-3", got)
	}
	if n := len(lintedForm(t, added).Fields()); n != 4 {
		t.Errorf("questions = %d, want 4", n)
	}
}

// FuzzDraft wants every draft to survive JSON, to give a sound form, and to fit its file.
func FuzzDraft(f *testing.F) {
	for _, c := range readings {
		f.Add(c.text, false)
	}
	f.Add(typedResult, true)
	f.Fuzz(func(t *testing.T, text string, result bool) {
		file := typedFile(t, text)
		d, err := Read(file, map[bool]Purpose{false: Application, true: Result}[result])
		if err != nil {
			return
		}
		var again Draft
		b, _ := json.Marshal(d)
		if err := json.Unmarshal(b, &again); err != nil || !reflect.DeepEqual(d, again) {
			t.Fatalf("JSON changes the draft (%v): %s", err, b)
		}
		var original wordform.Original
		for _, q := range d.Questions {
			original.Ties = append(original.Ties, q.Ties...)
		}
		opened, _ := docx.Open(file)
		err = original.Fill(opened, func(wordform.Tie) string { return "1" }, nil)
		if err != nil && !errors.Is(err, docx.ErrTooLarge) {
			t.Fatal(err)
		}
		if _, err := d.Form(); result || errors.Is(err, ErrNoBlanks) || errors.Is(err, ErrTooMany) {
			return
		}
		lintedForm(t, d)
	})
}

func TestAnAddressIsPrintedInItsParts(t *testing.T) {
	const text = "Nơi ở: thôn … xã (phường) … huyện … tỉnh …"
	d := typedDraft(t, text, Application)
	schema, _ := d.Form() // lintedForm checks it
	f := formprint.Filing{File: typedFile(t, text)}
	f.Procedure.Form = schema
	f.Answers, _ = lintedForm(t, d).Decode(form.AsPosted(map[string]string{
		"noi_o.street": "Đông", "noi_o.commune": "Xã Diên Khánh, tỉnh Khánh Hòa",
	}))
	word, err := f.DOCX()
	if err != nil {
		t.Fatal(err)
	}
	opened, _ := docx.Open(word)
	blocks, _ := opened.Outline()
	if len(blocks) != 1 {
		t.Fatalf("paragraphs = %d, want 1 and no added sheet", len(blocks))
	}
	const want = "Nơi ở: thôn Đông xã (phường) Diên Khánh huyện … tỉnh Khánh Hòa"
	if got := blocks[0].Paragraph.Text; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

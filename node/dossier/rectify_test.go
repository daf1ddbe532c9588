package dossier

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

func init() {
	was := Details{Applicant: Applicant{Name: "Nguyễn Văn Hãi", Identity: "056185000123"}, Answers: []byte(`{}`)}
	sampleBodies[action.Rectified] = Rectified{
		Was: was, Reason: "Gõ nhầm dấu", From: Asker{digest.Of([]byte("request")), "H32.568", "Lê Ba"},
		Now: Details{
			Applicant: Applicant{Name: "Nguyễn Văn Hải", Identity: "056185000123"}, Filer: Applicant{Name: "Trần Thị Sáu"},
			Authority: Authority{Kind: Related, Relation: "mẹ"}, Subject: "Cấp lại", Sets: 2,
			Papers: []Handed{{Requirement: "form", Originals: 1}}, Answers: []byte(`{"copies":2}`),
		},
	}
}

func TestTwoCorrectionsMergeUnlessTheyChangeTheSameValue(t *testing.T) {
	seen := Details{Applicant: Applicant{Name: "A", Phone: "1"}, Answers: []byte(`{}`)}
	change := func(f func(*Details)) Details { d := seen; f(&d); return d }
	named := change(func(d *Details) { d.Applicant.Name = "B" })
	answered := change(func(d *Details) { d.Answers = []byte(`{"a":1}`) })
	for name, c := range map[string]struct {
		now, want Details
		merges    bool
	}{
		"other values":     {named, change(func(d *Details) { d.Applicant.Phone = "2" }), true},
		"the same change":  {named, named, true},
		"another name":     {named, change(func(d *Details) { d.Applicant.Name = "C" }), false},
		"name and answers": {named, answered, true},
		"other answers":    {answered, change(func(d *Details) { d.Answers = []byte(`{"a":2}`) }), false},
	} {
		got, ok := c.now.Merge(seen, c.want)
		if ok != c.merges || ok && (got.Applicant.Name != "B" || got.Applicant.Phone != c.want.Applicant.Phone) {
			t.Errorf("%s: %+v, %v", name, got, ok)
		}
	}
}

func TestACorrectionThatHidesTheOldValueIsNoEvent(t *testing.T) {
	s := State{Length: 1, Submission: Submission{Applicant: Applicant{Account: "a", Name: "A"}, Answers: []byte(`{}`)}}
	good := Rectified{Was: Details{Applicant: s.Submission.Applicant}, Reason: "Sai tên"}
	good.Now = Details{Applicant: Applicant{Account: "a", Name: "B"}}
	if next, err := foldRectified(s, Signed{}, good); err != nil || next.Submission.Applicant.Name != "B" {
		t.Fatal(next.Submission, err)
	}
	for name, spoil := range map[string]func(*Rectified){
		"another old name":         func(b *Rectified) { b.Was.Applicant.Name = "C" },
		"other old documents":      func(b *Rectified) { b.Was.Papers = []Handed{{Title: "Đơn", Copies: 1}} },
		"no old answers":           func(b *Rectified) { b.Now.Answers = []byte(`{"a":1}`) },
		"another account, online":  func(b *Rectified) { b.Now.Applicant.Account = "b" },
		"a filer that was not one": func(b *Rectified) { b.Now.Filer.Name, b.Now.Authority.Kind = "D", Related },
	} {
		b := good
		spoil(&b)
		if _, err := foldRectified(s, Signed{}, b); err == nil {
			t.Errorf("%s passes", name)
		}
	}
}

func TestTheDocumentsReceivedAreThoseOfTheLastCorrection(t *testing.T) {
	s := State{Submission: submission()}
	for _, title := range []string{"Đơn", "Bản vẽ"} {
		want := []Handed{{Title: title, Originals: 1}}
		s.Corrections = append(s.Corrections, Correction{Now: Details{Papers: want}})

		if got := s.Details().Papers; !slices.Equal(got, want) {
			t.Errorf("documents = %v, want %v", got, want)
		}
	}
}

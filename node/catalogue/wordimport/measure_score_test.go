package wordimport_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

// score counts questions. An optional one can be wrong but never right, so splitting an address gains nothing.
type score struct {
	asked, right, wrong, missed, spurious int
	doubtful                              int // of the wrong and the spurious
	refused                               int // files
}

func (s score) rightShare() float64    { return perCent(s.right, s.right+s.wrong+s.missed) }
func (s score) spuriousShare() float64 { return perCent(s.spurious, s.asked) }

func perCent(part, whole int) float64 { return 100 * float64(part) / float64(max(whole, 1)) }

// askedQuestions lists what the form asks. The shared block of an identity card also asks its date and its issuer.
func askedQuestions(d wordimport.Draft) (asked []wordimport.Question) {
	for _, q := range d.Questions {
		if q.Mark == wordimport.LeftOut || strings.Contains(q.ID, "@") {
			continue
		}
		asked = append(asked, q)
		for _, part := range []wordimport.Question{
			{ID: q.ID + ".issued", Label: "Ngày cấp", Kind: wordimport.Date, Mark: q.Mark},
			{ID: q.ID + ".issuer", Label: "Cơ quan cấp", Kind: wordimport.Line, Mark: q.Mark},
		} {
			part.Ties = slices.DeleteFunc(slices.Clone(q.Ties), func(t wordform.Tie) bool { return t.ID != part.ID })
			if len(part.Ties) > 0 {
				asked = append(asked, part)
			}
		}
	}
	return asked
}

// matchLabels gives each label, by its index, at most one question of its paragraphs. The best matches go first.
func matchLabels(
	labels []modelLabel, asked []wordimport.Question,
) (map[int]wordimport.Question, []wordimport.Question) {
	matches := map[int]wordimport.Question{}
	rest := slices.Clone(asked)
	match := func(optional bool, agrees func(modelLabel, wordimport.Question) bool) {
		for i, l := range labels {
			if _, done := matches[i]; done || l.optional != optional {
				continue
			}
			n := slices.IndexFunc(rest, func(q wordimport.Question) bool { return l.samePlace(q) && agrees(l, q) })
			if n >= 0 {
				matches[i] = rest[n]
				rest = slices.Delete(rest, n, n+1)
			}
		}
	}
	match(false, modelLabel.fits)
	match(true, modelLabel.fits)
	match(false, modelLabel.sameWords)
	match(false, modelLabel.sameKind)
	match(false, modelLabel.samePlace)
	match(true, modelLabel.samePlace)
	return matches, rest
}

// scoreDraft logs each difference between a draft and its labels.
func scoreDraft(t *testing.T, d wordimport.Draft, labels []modelLabel) score {
	asked := askedQuestions(d)
	matches, spurious := matchLabels(labels, asked)
	s := score{asked: len(asked), spurious: len(spurious)}
	report := func(q wordimport.Question, verdict string) {
		t.Logf("%s: %v %s %q (%s)", verdict, tiedParagraphs(q), coarseKind(q), q.Label, q.Mark)
		if q.Mark == wordimport.Doubtful {
			s.doubtful++
		}
	}
	for i, l := range labels {
		q, found := matches[i]
		switch {
		case found && !l.fits(q):
			s.wrong++
			report(q, "wrong, want "+l.line)
		case l.optional:
		case !found:
			s.missed++
			t.Logf("missed: %s", l.line)
		case !l.filledBy(asked):
			s.wrong++
			report(q, "wrong, lacks a blank of "+l.line)
		default:
			s.right++
		}
	}
	for _, q := range spurious {
		report(q, "spurious")
	}
	return s
}

// scores has one score for each file.
type scores []score

func (files scores) sum() (sum score) {
	for _, s := range files {
		sum.asked += s.asked
		sum.right += s.right
		sum.wrong += s.wrong
		sum.missed += s.missed
		sum.spurious += s.spurious
		sum.doubtful += s.doubtful
		sum.refused += s.refused
	}
	return sum
}

func (files scores) String() string {
	if len(files) == 0 {
		return "no files"
	}
	var corrections []int
	for _, s := range files {
		corrections = append(corrections, s.wrong+s.missed+s.spurious)
	}
	slices.Sort(corrections)
	median := float64(corrections[(len(files)-1)/2]+corrections[len(files)/2]) / 2
	s := files.sum()
	return fmt.Sprintf("%d files, %d refused; right %d (%.1f %%), wrong %d, missed %d; spurious %d of %d (%.1f %%); "+
		"median corrections %v; %.0f %% of wrong and spurious marked doubtful",
		len(files), s.refused, s.right, s.rightShare(), s.wrong, s.missed, s.spurious, s.asked, s.spuriousShare(),
		median, perCent(s.doubtful, s.wrong+s.spurious))
}

func TestTheMeasureScoresADraft(t *testing.T) {
	type questions = []wordimport.Question
	ask := func(label string, paragraphs ...int) wordimport.Question {
		q := wordimport.Question{Label: label, Kind: wordimport.Line, Mark: wordimport.Taken}
		for _, p := range paragraphs {
			q.Ties = append(q.Ties, wordform.Tie{At: []docx.Spot{{Paragraph: p}}})
		}
		return q
	}
	name := ask("Họ và tên", 1)
	long := ask("Tên"+strings.Repeat(" dài", 30), 1)
	born := wordimport.Question{Label: "Sinh ngày", Kind: wordimport.Date, Ties: name.Ties}
	column := wordimport.Question{Label: "Tên", Column: true, Ties: name.Ties}
	scrap := wordimport.Question{Label: "Của", Mark: wordimport.Doubtful, Ties: name.Ties}
	card := ask("Căn cước", 1, 2)
	card.ID = "paper"
	card.Ties[1].ID = "paper.issued"
	right := score{asked: 1, right: 1}
	wrong := score{asked: 1, wrong: 1}
	for _, c := range []struct {
		name, labels string
		questions    questions
		want         score
	}{
		{"alternatives", "0-2 td tuoi|ngay sinh", questions{born}, right},
		{"column", "1 c ten", questions{column}, right},
		{"card", "1 t can cuoc\n2 d ngay cap\n2 t co quan", questions{card}, score{asked: 2, right: 2, missed: 1}},
		{"other kind", "1 t ngay sinh", questions{born}, wrong},
		{"other words", "1 t ten cha", questions{name}, wrong},
		{"too long", "1 t ten", questions{long}, wrong},
		{"elsewhere", "2 t ten", questions{name}, score{asked: 1, missed: 1, spurious: 1}},
		{"twice", "1 t ten", questions{name, name}, score{asked: 2, right: 1, spurious: 1}},
		{"neighbour", "1 t fax\n1 t ten", questions{name}, score{asked: 1, right: 1, missed: 1}},
		{"doubtful", "1 t ten", questions{scrap, scrap}, score{asked: 2, wrong: 1, spurious: 1, doubtful: 2}},
		{"not asked", "1 t ten", questions{{ID: wordform.Today}, {Mark: wordimport.LeftOut}}, score{missed: 1}},
		{"optional", "1 t? ten\n2 t? fax", questions{name}, score{asked: 1}},
		{"optional but wrong", "1 t? fax", questions{name}, wrong},
		{"as one", "1,2 t2 noi o|xa|tinh", questions{ask("Nơi ở", 1, 2)}, right},
		{"in parts", "1,2 t2 noi o|xa|tinh", questions{ask("Xã", 1), ask("Tỉnh", 2)}, score{asked: 2, right: 1}},
		{"one part only", "1,2 t2 noi o|xa|tinh", questions{ask("Xã", 1)}, wrong},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := scoreDraft(t, wordimport.Draft{Questions: c.questions}, parseLabels(t, c.labels))
			if got != c.want {
				t.Errorf("score = %+v, want %+v", got, c.want)
			}
		})
	}
}

func TestTheMeasureAddsUpFiles(t *testing.T) {
	got := scores{{missed: 7, refused: 1}, {asked: 10, right: 6, wrong: 3, spurious: 1, doubtful: 3}}.String()
	want := "2 files, 1 refused; right 6 (37.5 %), wrong 3, missed 7; spurious 1 of 10 (10.0 %); " +
		"median corrections 5.5; 75 % of wrong and spurious marked doubtful"
	if got != want {
		t.Errorf("summary = %q, want %q", got, want)
	}
}

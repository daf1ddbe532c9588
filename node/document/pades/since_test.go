package pades

import (
	"bytes"
	"crypto/x509"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/document/pdf"
	"motcua/node/testkit/mock/trustmock"
)

// withUpdate appends bytes, and a cross-reference section with some entries.
func withUpdate(file []byte, body, entries string) []byte {
	f := must(pdf.Open(file))
	return fmt.Appendf(slices.Clone(file),
		"%s\nxref\n0 1\n0000000000 65535 f \n%strailer <</Size 999/Root %d 0 R/Prev %d>>\nstartxref\n%d\n%%%%EOF\n",
		body, entries, f.Trailer["Root"].(pdf.Ref).Number, f.Start, len(file)+len(body)+1)
}

// Poppler draws an unlisted object in a padded file: it finds no cross-references, and searches for objects.
func TestWhatAnyViewerMightShowIsAChange(t *testing.T) {
	b := newBureau()
	once := b.sign(b.blank, b.key)
	f := must(pdf.Open(once))
	page := must(f.Pages())[0]
	n := f.List(page.Dict["Contents"])[0].(pdf.Ref).Number
	object := func(head string) string {
		return fmt.Sprintf("%d %s <</Length %d>> stream\n%s\nendstream endobj", n, head, len(blot.Raw), blot.Raw)
	}
	signed := fmt.Sprintf("%d 1\n%010d 00000 n \n", n, bytes.Index(once, fmt.Appendf(nil, "\n%d 0 obj", n))+1)
	b.wantIntegrity(t, "an empty update", withUpdate(once, "", signed), Intact)
	for name, file := range map[string][]byte{
		"unlisted":        withUpdate(once, object("0 obj"), ""),
		"padded":          slices.Concat(once, bytes.Repeat([]byte("\n"), 30_000)),
		"oddly written":   withUpdate(once, object("+0 obj"), ""),
		"taken back":      withUpdate(revise(once, edits["content replaced"]), "", signed),
		"free and in use": withUpdate(once, "", fmt.Sprintf("%d 1\n0000000000 00000 f \n", n)+signed),
		"another catalog": withUpdate(once, "900 0 obj <</Pages 901 0 R>> endobj\ntrailer <</Root 900 0 R>>", ""),
		"fewer objects":   bytes.Replace(withUpdate(once, "", ""), []byte("/Size 999"), []byte("/Size 002"), 1),
		"packed": revise(once, func(r revision) {
			d := pdf.Dict{"Type": pdf.Name("ObjStm"), "N": 1, "First": 8}
			r.Add(pdf.Deflate(d, fmt.Appendf(nil, "%5d 0 <<>>", page.Ref.Number)))
		}),
		"a key twice": revise(once, func(r revision) {
			r.page["A"] = pdf.Keyword(fmt.Sprintf("null/Contents %d 0 R", r.Add(blot).Number))
		}),
	} {
		b.wantIntegrity(t, name, file, Amended)
	}
	amount := func(n int) func(revision) { return func(r revision) { r.page["Amount"] = n } }
	b.wantIntegrity(t, "a number", revise(b.sign(revise(b.blank, amount(1e6)), b.key), amount(1e6+9)), Amended)
}

func TestAStrangersPictureOverTheTextIsNotGood(t *testing.T) {
	b := newBureau()
	of := func(organisation string) *trustmock.Key {
		return b.ca.Issue("Người ký", trustmock.ECDSA(), func(c *x509.Certificate) {
			c.Subject.Organization = []string{organisation}
		})
	}
	f := must(pdf.Open(b.blank))
	letters := must(f.Letters(must(f.Pages())[0]))
	digit := letters[slices.IndexFunc(letters, func(l pdf.Letter) bool { return l.Text == "1" })]
	over := pdf.Rect{X: digit.X, Y: digit.Y, W: 6, H: 10}
	for name, c := range map[string]struct {
		mark, second string
		at           pdf.Rect
		want         Verdict
		says         string
	}{
		"over the amount":    {"", "Công ty", over, Doubtful, "may hide"},
		"in the margin":      {"", "Công ty", pdf.Rect{W: 9, H: 9}, Valid, "picture"},
		"by the same office": {"", "UBND", over, Valid, "picture over"},
		"on a result":        {"x", "UBND", pdf.Rect{W: 9, H: 9}, Doubtful, "may hide"},
		"unseen on a result": {"x", "Công ty", pdf.Rect{}, Valid, "not changed"},
	} {
		file := b.sign(b.blank, of("UBND"), func(o *Options) { o.Mark = c.mark })
		all := must(Check(b.sign(file, of(c.second), shown(0, 0), func(o *Options) { o.Rect = c.at }), b.trust, b.now))
		if told := all[0].Tell(i18n.EN); VerdictOf(all) != c.want || !strings.Contains(told.Lines[0], c.says) {
			t.Errorf("%s: %v", name, told)
		}
	}
}

// None of these needs the signer's key. A viewer may drop the last page of two where their count is 1.9999.
func TestWhatOnlyLooksEqualIsAChange(t *testing.T) {
	b, layer := newBureau(), pdf.Dict{"Type": pdf.Name("OCG")}
	fonts := func(name pdf.Name) pdf.Dict { return pdf.Dict{"Font": pdf.Dict{"F": pdf.Dict{"BaseFont": name}}} }
	once := b.sign(revise(b.blank, func(r revision) {
		edits["page added"](r)
		r.catalog["OCProperties"], r.page["Zero"] = pdf.Dict{"OFF": r.Add(layer)}, 0
		field := r.Add(pdf.Dict{"FT": pdf.Name("Tx"), "V": pdf.String("100")})
		r.catalog["AcroForm"] = pdf.Dict{"Fields": pdf.Array{field}, "DR": fonts("Courier")}
	}), b.key)
	form := func(key pdf.Name, o pdf.Object) func(revision) {
		return func(r revision) { r.f.Dict(r.catalog["AcroForm"])[key] = o }
	}
	for name, edit := range map[string]func(revision){
		"a page less":    func(r revision) { r.Edit(r.catalog["Pages"].(pdf.Ref))["Count"] = 1.9999 },
		"a layer's twin": func(r revision) { r.catalog["OCProperties"] = pdf.Dict{"OFF": r.Add(layer)} },
		"an odd number":  func(r revision) { r.page["Zero"] = pdf.Keyword("500-") },
		"fields redrawn": form("NeedAppearances", true),
		"a field's font": form("DR", fonts("Symbol")),
	} {
		b.wantIntegrity(t, name, b.sign(revise(once, edit), b.key), Amended, Intact)
	}
	more := fonts("Courier")
	more["Font"].(pdf.Dict)["G"] = pdf.Dict{}
	b.wantIntegrity(t, "a font more", b.sign(revise(once, form("DR", more)), b.key), Intact, Intact)
}

// A rectangle that reads as empty here must not cover the page in a viewer.
func TestAPictureOfUnclearSizeIsAChange(t *testing.T) {
	b := newBureau()
	twice := b.sign(b.sign(b.blank, b.key), b.key)
	for _, width := range []string{"500-", strings.Repeat("0", 70) + "500", "(500)"} {
		b.wantIntegrity(t, width, revise(twice, func(r revision) {
			r.Edit(r.f.Array(r.page["Annots"])[1].(pdf.Ref))["Rect"] = pdf.Keyword("[0 0 " + width + " 800]")
		}), Amended, Amended)
	}
}

func TestAPictureInAPreparedFieldIsTold(t *testing.T) {
	all := must(Check(must(os.ReadFile("testdata/two-fields-and-stamp.pdf")), Trust{}, time.Now()))
	if all[0].Cover != Beside || all[1].Cover != Uncovered {
		t.Error(TellAll(i18n.EN, all))
	}
}

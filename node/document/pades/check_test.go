package pades

import (
	"bytes"
	"cmp"
	"context"
	"crypto"
	"crypto/x509"
	"errors"
	"image"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/pdf"
	"motcua/node/testkit/mock/trustmock"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// bureau is an authority, a reader who trusts it, and a page to sign.
type bureau struct {
	ca    *trustmock.Authority
	trust Trust
	now   time.Time
	key   *trustmock.Key
	blank []byte
}

func newBureau() *bureau {
	b := &bureau{now: time.Now().Truncate(time.Second), blank: pageOf("Số tiền: 100")}
	b.ca = trustmock.NewAuthority(trustmock.ECDSA(), func() time.Time { return b.now })
	b.trust.Roots, b.key = []*x509.Certificate{b.ca.Root}, b.ca.Issue("Người ký", trustmock.ECDSA())
	return b
}

func pageOf(words string) []byte {
	return must(layout.PDF(layout.Sheet{Title: "QUYẾT ĐỊNH", Blocks: []layout.Block{{Text: words}}}, layout.A4))
}

func (b *bureau) sign(file []byte, k *trustmock.Key, edits ...func(*Options)) []byte {
	o := Options{Key: k.Private, Chain: k.Chain, At: b.now}
	for _, edit := range edits {
		edit(&o)
	}
	return must(Sign(file, o))
}

func (b *bureau) stamped(o *Options) {
	o.Stamp = func(request []byte) []byte { return must(b.ca.Stamp(context.Background(), request)) }
}

func shown(w, h float64) func(*Options) {
	return func(o *Options) { o.Picture, o.Rect = image.NewGray(image.Rect(0, 0, 2, 2)), pdf.Rect{W: w, H: h} }
}

// revision is what an editor has in hand.
type revision struct {
	*pdf.Update
	f             *pdf.File
	page, catalog pdf.Dict
}

func revise(file []byte, edit func(revision)) []byte {
	f := must(pdf.Open(file))
	u := must(f.Update())
	edit(revision{u, f, u.Edit(must(f.Pages())[0].Ref), u.Edit(f.Trailer["Root"].(pdf.Ref))})
	return u.Bytes()
}

func (r revision) annotate(d pdf.Dict) {
	r.page["Annots"] = append(slices.Clone(r.f.Array(r.page["Annots"])), r.Add(d))
}

var blot = pdf.Stream{Raw: []byte("0 0 500 800 re f")}

// edits change a signed document without touching a signed byte.
var edits = map[string]func(revision){
	"content replaced": func(r revision) { r.Set(r.f.List(r.page["Contents"])[0].(pdf.Ref), blot) },
	"content added":    func(r revision) { r.page["Contents"] = append(r.f.List(r.page["Contents"]), r.Add(blot)) },
	"page cropped":     func(r revision) { r.page["CropBox"] = pdf.Rect{W: 100, H: 100} },
	"page added":       func(r revision) { r.AppendPages(must(pdf.Open(pageOf("Phụ lục")))) },
	"fonts swapped":    func(r revision) { r.page["Resources"] = pdf.Dict{} },
	"script added":     func(r revision) { r.catalog["OpenAction"] = pdf.Dict{"S": pdf.Name("JavaScript")} },
	"text annotation":  func(r revision) { r.annotate(pdf.Dict{"Subtype": pdf.Name("FreeText")}) },
	"empty signature":  func(r revision) { r.annotate(pdf.Dict{"Subtype": pdf.Name("Widget"), "FT": pdf.Name("Sig")}) },
	"signature copied": func(r revision) { r.annotate(r.f.Dict(r.f.Array(r.page["Annots"])[0])) },
	"seal redrawn": func(r revision) {
		r.Edit(r.f.Array(r.page["Annots"])[0].(pdf.Ref))["AP"] = pdf.Dict{"N": r.Add(blot)}
	},
}

func (b *bureau) wantIntegrity(t *testing.T, name string, file []byte, want ...Integrity) {
	t.Helper()
	all, err := Check(file, b.trust, b.now)
	if err != nil || !slices.EqualFunc(all, want, func(s Signature, i Integrity) bool { return s.Integrity == i }) {
		t.Errorf("%s: %v, %v; want %v", name, TellAll(i18n.EN, all), err, want)
	}
}

func TestOnlySignaturesMayFollowASignature(t *testing.T) {
	b := newBureau()
	once := b.sign(b.blank, b.key)
	for name, edit := range edits {
		b.wantIntegrity(t, name, revise(once, edit), Amended)
		b.wantIntegrity(t, name+", and signed again", b.sign(revise(once, edit), b.key), Amended, Intact)
	}
	validation := revise(once, func(r revision) { r.catalog["DSS"] = pdf.Dict{} })
	const loose = "4 0 obj <<>> endobj\n"
	b.wantIntegrity(t, "unsigned", b.blank)
	b.wantIntegrity(t, "signed again", b.sign(once, b.key, shown(100, 100)), Intact, Intact)
	b.wantIntegrity(t, "covered by a signature", b.sign(once, b.key, shown(500, 800)), Amended, Intact)
	b.wantIntegrity(t, "validation data", validation, Intact)
	b.wantIntegrity(t, "a line's end", slices.Concat(once, []byte("\r\n")), Intact)
	b.wantIntegrity(t, "a loose object", slices.Concat(once, []byte(loose)), Amended)
	b.wantIntegrity(t, "one after an update", slices.Concat(validation, []byte(loose+"%%EOF")), Amended)
	b.wantIntegrity(t, "a signed byte", bytes.Replace(once, []byte("PDF-1.7"), []byte("PDF-1.6"), 1), Altered)
	b.wantIntegrity(t, "no CMS", bytes.Replace(once, []byte("/Contents <30"), []byte("/Contents <00"), 1), Unreadable)
}

func TestACertificateIsJudgedAtTheTimeOfSigning(t *testing.T) {
	b, stranger := newBureau(), newBureau()
	issue := func(edit func(*x509.Certificate)) *trustmock.Key {
		return b.ca.Issue("Người ký", trustmock.ECDSA(), edit)
	}
	old := issue(func(c *x509.Certificate) { c.NotAfter = b.now.Add(-time.Hour) })
	ending := issue(func(c *x509.Certificate) { c.NotAfter = b.now.Add(time.Hour) })
	cipher := issue(func(c *x509.Certificate) { c.KeyUsage = x509.KeyUsageKeyAgreement })
	before, after := b.ca.Revoke(b.now.Add(-time.Hour), b.key), b.ca.Revoke(b.now.Add(time.Hour), b.key)
	for name, c := range map[string]struct {
		key     *trustmock.Key
		stamps  *bureau
		list    []byte
		want    Standing
		verdict Verdict
	}{
		"good":                      {want: Trusted},
		"a root of the same name":   {key: stranger.key, want: UnknownIssuer, verdict: Doubtful},
		"run out before":            {key: old, want: NotValidThen, verdict: Invalid},
		"run out since":             {key: ending, want: ExpiredSince, verdict: Doubtful},
		"run out since, stamped":    {key: ending, stamps: b, want: Trusted},
		"not for signing":           {key: cipher, want: NotForSigning, verdict: Invalid},
		"revoked before":            {list: before, stamps: b, want: Revoked, verdict: Invalid},
		"revoked since":             {list: after, want: RevokedSince, verdict: Doubtful},
		"revoked since, stamped":    {list: after, stamps: b, want: Trusted},
		"stamped by a stranger":     {list: after, stamps: stranger, want: RevokedSince, verdict: Doubtful},
		"revoked by another's list": {list: stranger.ca.Revoke(b.now.Add(-time.Hour), b.key), want: Trusted},
	} {
		trust := b.trust
		if c.list != nil {
			must(0, trust.Add(c.list))
		}
		file := b.sign(b.blank, cmp.Or(c.key, b.key), func(o *Options) {
			if c.stamps != nil {
				c.stamps.stamped(o)
			}
		})
		s := must(Check(file, trust, b.now.AddDate(0, 0, 1)))[0]
		if s.Standing != c.want || s.Verdict() != c.verdict || s.Stamped != (c.stamps == b) || !s.At.Equal(b.now) {
			t.Errorf("%s: %s, %v", name, s.Standing, s.Tell(i18n.EN))
		}
		if words := strings.Join(s.Tell(i18n.VI).Lines, " "); strings.Contains(words, "signature.") ||
			strings.Contains(words, "%") {
			t.Errorf("%s is told as %q", name, words)
		}
	}
	if s := must(Check(b.sign(b.blank, b.key), Trust{}, b.now)); VerdictOf(s) != Doubtful || s[0].Standing != NoRoots {
		t.Errorf("without roots: %+v", s)
	}
}

func TestAStampOfAnotherSignatureIsLeftOut(t *testing.T) {
	b := newBureau()
	file := b.sign(b.blank, b.key, func(o *Options) {
		o.Stamp = func(request []byte) []byte {
			request[len(request)-5]++
			return must(b.ca.Stamp(t.Context(), request))
		}
	})
	if s := must(Check(file, b.trust, b.now))[0]; s.Stamped || s.Verdict() != Valid {
		t.Errorf("%+v", s)
	}
}

// The files were signed by pyHanko: see testdata/make.py.
func TestFilesThatAnotherProgramHasSigned(t *testing.T) {
	b := newBureau()
	read := func(name string) []byte { return must(os.ReadFile("testdata/" + name)) }
	must(0, b.trust.Add(read("root.pem")))
	for name, n := range map[string]int{"pkcs7.pdf": 1, "pss-sha512.pdf": 1, "two-fields-and-stamp.pdf": 3} {
		all := must(Check(b.sign(read(name), b.key), b.trust, b.now))
		if len(all) != n+1 || VerdictOf(all) != Valid || all[0].Signer != "Công ty thử nghiệm" {
			t.Errorf("%s: %v", name, TellAll(i18n.EN, all))
		}
	}
	if _, err := Sign(read("certified.pdf"), Options{}); !errors.Is(err, ErrCertified) {
		t.Errorf("a certified file: %v", err)
	}
}

func TestOpenLengthsAreRead(t *testing.T) {
	b := newBureau()
	top := readValue(must(signDigest(sum(crypto.SHA256, b.blank), Options{Key: b.key.Private, Chain: b.key.Chain})), 0)
	open := slices.Concat([]byte{0x30, 0x80}, top.at(0).raw, []byte{0xa0, 0x80, 0x30, 0x80}, top.at(1, 0).body)
	if s, ok := readSignedData(append(open, make([]byte, 6)...)); !ok || !s.signs(b.blank) {
		t.Error("a signature in BER does not verify")
	}
	if _, ok := readSignedData(open); ok {
		t.Error("one without its end is read")
	}
}

// FuzzCheck holds that no file is valid unless it begins with the bytes that were signed.
func FuzzCheck(f *testing.F) {
	var trust Trust
	must(0, trust.Add(must(os.ReadFile("testdata/root.pem"))))
	seed := must(os.ReadFile("testdata/two-fields-and-stamp.pdf"))
	f.Add(seed)
	f.Fuzz(func(t *testing.T, file []byte) {
		if all, _ := Check(file, trust, time.Now()); VerdictOf(all) == Valid && !bytes.HasPrefix(file, seed[:1000]) {
			t.Error("a changed file is valid")
		}
	})
}

func FuzzSignedData(f *testing.F) {
	b := newBureau()
	o := Options{Key: b.key.Private, Chain: b.key.Chain}
	b.stamped(&o)
	f.Add(must(signDigest(make([]byte, 32), o)))
	f.Fuzz(func(t *testing.T, in []byte) {
		if s, ok := readSignedData(in); ok {
			if new(Signature).judge(s, b.trust, b.now); s.signs([]byte("never signed")) {
				t.Error("it signs what nobody has signed")
			}
		}
	})
}

// signDigest makes the detached signature of a SHA-256 digest.
func signDigest(digest []byte, o Options) ([]byte, error) {
	signed := signedAttributes(digest, o.Chain[0])
	return detached(signed, must(o.Key.Sign(nil, sum(crypto.SHA256, der(tagSet, signed)), crypto.SHA256)), o)
}

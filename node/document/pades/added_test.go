package pades

import (
	"bytes"
	"errors"
	"os"
	"testing"

	"motcua/node/document/pdf"
	"motcua/node/testkit/mock/trustmock"
)

func TestOnlyOneSignatureMayBeAdded(t *testing.T) {
	b := newBureau()
	signed := b.sign(b.blank, b.key, b.stamped)
	damaged := bytes.Replace(signed, []byte("/Reason"), []byte("/Reasom"), 1)
	for name, c := range map[string]struct {
		shown, file []byte
		want        error
	}{
		"signed":             {b.blank, signed, nil},
		"after another":      {signed, b.sign(signed, b.key), nil},
		"another paper":      {b.blank, b.sign(pageOf("Số tiền: 900"), b.key), ErrOtherFile},
		"as it was":          {signed, signed, ErrNoSignature},
		"twice":              {b.blank, b.sign(signed, b.key), ErrNoSignature},
		"damaged":            {b.blank, damaged, ErrNoSignature},
		"with a page before": {b.blank, b.sign(withPage(b.blank), b.key), ErrChanged},
		"with a page after":  {b.blank, withPage(signed), ErrChanged},
	} {
		s, err := CheckAdded(c.shown, c.file, b.trust, b.now)
		if !errors.Is(err, c.want) || s.By(b.key.Chain[0]) != (c.want == nil) {
			t.Errorf("%s: %v, %+v", name, err, s)
		}
	}
}

func withPage(file []byte) []byte {
	u := must(must(pdf.Open(file)).Update())
	must(0, u.AppendPages(must(pdf.Open(pageOf("Phụ lục")))))
	return u.Bytes()
}

func TestAnotherProgramsSignatureCountsAsAdded(t *testing.T) {
	b := newBureau()
	for name, want := range map[string]error{"pkcs7.pdf": nil, "pss-sha512.pdf": nil, "certified.pdf": ErrChanged} {
		file := must(os.ReadFile("testdata/" + name))
		shown := file[:bytes.Index(file, []byte("%%EOF\n"))+len("%%EOF\n")]
		if s, err := CheckAdded(shown, file, b.trust, b.now); err != want || s.By(SignersIn(file)[0]) != (err == nil) {
			t.Errorf("%s: %v, %+v", name, err, s)
		}
	}
}

func TestAFirstSignatureMayCertify(t *testing.T) {
	b := newBureau()
	u := must(must(pdf.Open(b.blank)).Update())
	allowsSignatures := pdf.Dict{"TransformMethod": pdf.Name("DocMDP"), "TransformParams": pdf.Dict{"P": 2}}
	u.Edit(must(pdf.Open(b.blank)).Trailer["Root"].(pdf.Ref))["Perms"] = pdf.Dict{
		"DocMDP": pdf.Dict{"Reference": pdf.Array{allowsSignatures}},
	}
	if _, err := CheckAdded(b.blank, b.sign(u.Bytes(), b.key), b.trust, b.now); err != nil {
		t.Error(err)
	}
}

func TestADocumentAnnouncesItsNextSigner(t *testing.T) {
	b := newBureau()
	office := b.ca.Issue("UBND", trustmock.ECDSA())
	overText := func(o *Options) { o.Rect = pdf.Rect{X: 50, Y: 650, W: 500, H: 150} }
	for next, want := range map[*trustmock.Key]Cover{office: Beside, b.ca.Issue("UBND", trustmock.ECDSA()): Over} {
		file := b.sign(b.sign(must(Announce(b.blank, next.Chain[0])), b.key), office, overText)
		if got := must(Check(file, b.trust, b.now))[0].Cover; got != want {
			t.Errorf("the cover is %q, want %q", got, want)
		}
	}
	signed := b.sign(b.blank, b.key)
	if !bytes.Equal(must(Announce(signed, office.Chain[0])), signed) {
		t.Error("a signed file was changed")
	}
}

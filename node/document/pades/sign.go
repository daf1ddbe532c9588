package pades

import (
	"bytes"
	"crypto"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"image"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/node/document/pdf"
)

// Options describe one signature.
type Options struct {
	Key    crypto.Signer       // RSA or ECDSA
	Chain  []*x509.Certificate // the key's own first
	At     time.Time
	Reason string
	// Mark is signed along for programs: see [Signature.Mark].
	Mark string
	// Next is the certificate of the signer who completes a document with a Mark, nil for none.
	Next *x509.Certificate
	// Stamp answers a request of RFC 3161. Where it is nil, or gives no good answer, there is no time stamp.
	Stamp func(request []byte) []byte
	// Lists are revocation lists, in DER, that are kept in the file: the certificate's state when it signed.
	Lists [][]byte

	Page    int // from 0
	Rect    pdf.Rect
	Picture image.Image // fills Rect; nil: the signature is not shown, unless it has Entries
	Entries []Entry     // lie within Rect
	// Drawing is a PDF of the caller's own making. Its first page fills Rect, in the place of Picture and Entries, and
	// stands upright on a page that is turned.
	Drawing []byte
}

// ErrCertified refuses a file whose author's signature forbids every change.
var ErrCertified = errors.New("the PDF is certified against further signatures")

const (
	markKey    = "Prop_Motcua"
	nextKey    = "Prop_MotcuaNext"
	emptyRange = "[0 0000000000 0000000000 0000000000]"
)

// Sign appends a signature to a PDF. Earlier signatures stay valid.
func Sign(file []byte, o Options) ([]byte, error) {
	u, err := Prepare(file, o)
	if err != nil {
		return nil, err
	}
	attributes := u.attributes(o.Chain[0])
	signature, err := o.Key.Sign(nil, digestOf(attributes), crypto.SHA256)
	if err != nil {
		return nil, err
	}
	return u.complete(attributes, signature, o)
}

// Unsigned is a PDF with a gap for a signature. It lets a key sign later, or many files at once.
type Unsigned struct {
	File     []byte
	From, To int // the gap
}

// Prepare is the first half of [Sign]. It does not use the key.
func Prepare(file []byte, o Options) (Unsigned, error) {
	room := 3 << 10
	for _, c := range o.Chain {
		room += len(c.Raw)
	}
	if o.Stamp != nil {
		room += maxToken
	}
	out, err := prepare(file, o, pdf.Keyword("<"+strings.Repeat("00", room)+">"))
	if err != nil {
		return Unsigned{}, err
	}
	at := bytes.LastIndex(out, []byte(emptyRange+"/Contents <"))
	from := at + len(emptyRange+"/Contents ")
	to := from + 2*room + 2
	copy(out[at:], fmt.Sprintf("%-*s", len(emptyRange), fmt.Sprint([]int{0, from, to, len(out) - to})))
	return Unsigned{out, from, to}, nil
}

// attributes reads the whole file.
func (u Unsigned) attributes(own *x509.Certificate) []byte {
	return signedAttributes(sum(crypto.SHA256, u.File[:u.From], u.File[u.To:]), own)
}

// Digest is the SHA-256 digest that the key of a certificate must sign.
func (u Unsigned) Digest(own *x509.Certificate) []byte { return digestOf(u.attributes(own)) }

func digestOf(attributes []byte) []byte { return sum(crypto.SHA256, der(tagSet, attributes)) }

// Complete writes the signature of the digest into the gap, and returns File. Of the options it reads Chain and Stamp.
func (u Unsigned) Complete(signature []byte, o Options) ([]byte, error) {
	return u.complete(u.attributes(o.Chain[0]), signature, o)
}

func (u Unsigned) complete(attributes, signature []byte, o Options) ([]byte, error) {
	data, err := detached(attributes, signature, o)
	if err != nil {
		return nil, err
	}
	if room := (u.To - u.From - 2) / 2; len(data) > room {
		return nil, fmt.Errorf("sign PDF: the signature has %d bytes, there is room for %d", len(data), room)
	}
	hex.Encode(u.File[u.From+1:], data)
	return u.File, nil
}

// Announce does what [Options.Next] does, for a file that another program will sign: it names the next signer in the
// document itself. A file that is signed already stays as it is, for the name would count as a change.
func Announce(file []byte, next *x509.Certificate) ([]byte, error) {
	if next == nil || LooksSigned(file) {
		return file, nil
	}
	f, err := pdf.Open(file)
	if err != nil {
		return nil, err
	}
	u, err := f.Update()
	if err != nil {
		return nil, err
	}
	u.Edit(f.Trailer["Root"].(pdf.Ref))[nextKey] = nameOf(next)
	return u.Bytes(), f.Err()
}

// prepare appends the revision with a gap for the signature.
func prepare(file []byte, o Options, gap pdf.Keyword) ([]byte, error) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil, err
	}
	if certified(f) {
		return nil, ErrCertified
	}
	pages, err := f.Pages()
	if err != nil || o.Page >= len(pages) {
		return nil, errors.Join(pdf.ErrMalformed, err)
	}
	u, err := f.Update()
	if err != nil {
		return nil, err
	}
	const printed, locked, signedAndAppendOnly = 4, 128, 3
	look, err := appearance(u, o, f.Int(pages[o.Page].Dict["Rotate"]))
	if err != nil {
		return nil, err
	}
	signature := u.Add(pdf.Dict{
		"Type": pdf.Name("Sig"), "Filter": pdf.Name("Adobe.PPKLite"), "SubFilter": pdf.Name("ETSI.CAdES.detached"),
		"ByteRange": pdf.Keyword(emptyRange), "Contents": gap, "M": pdf.Date(o.At),
		"Name": pdf.Text(o.Chain[0].Subject.CommonName), "Reason": pdf.Text(o.Reason), markKey: pdf.String(o.Mark),
		nextKey: nameOf(o.Next),
	})
	widget := u.Add(pdf.Dict{
		"Type": pdf.Name("Annot"), "Subtype": pdf.Name("Widget"), "FT": pdf.Name("Sig"), "F": printed | locked,
		"T": pdf.String(fmt.Sprint("ChuKy", signature.Number)), "V": signature, "P": pages[o.Page].Ref,
		"Rect": o.Rect, "AP": pdf.Dict{"N": look},
	})
	page, catalog := u.Edit(pages[o.Page].Ref), u.Edit(f.Trailer["Root"].(pdf.Ref))
	page["Annots"] = append(slices.Clone(f.Array(page["Annots"])), widget)
	extend(f, catalog, "AcroForm", "Fields", widget)["SigFlags"] = signedAndAppendOnly
	for _, list := range o.Lists {
		extend(f, catalog, "DSS", "CRLs", u.Add(pdf.Deflate(pdf.Dict{}, list)))
	}
	return u.Bytes(), f.Err()
}

// nameOf is the SHA-256 of a certificate, "" for nil.
func nameOf(c *x509.Certificate) pdf.String {
	if c == nil {
		return ""
	}
	return pdf.String(sum(crypto.SHA256, c.Raw))
}

// extend adds an element to a list in a dictionary of the catalog, and returns that dictionary.
func extend(f *pdf.File, catalog pdf.Dict, key, list pdf.Name, element pdf.Ref) pdf.Dict {
	d := pdf.Dict{}
	maps.Copy(d, f.Dict(catalog[key]))
	d[list] = append(slices.Clone(f.Array(d[list])), element)
	catalog[key] = d
	return d
}

// certified tells whether the author's signature permits no change (ISO 32000-1, 12.8.2.2).
func certified(f *pdf.File) bool {
	author := f.Dict(f.Dict(f.Catalog()["Perms"])["DocMDP"])
	return slices.ContainsFunc(f.Array(author["Reference"]), func(o pdf.Object) bool {
		return f.Name(f.Dict(o)["TransformMethod"]) == "DocMDP" && f.Int(f.Dict(f.Dict(o)["TransformParams"])["P"]) == 1
	})
}

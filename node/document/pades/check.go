package pades

import (
	"bytes"
	"cmp"
	"crypto"
	"encoding/asn1"
	"slices"
	"strings"
	"time"
	"unicode"

	"motcua/node/base/sorting"
	"motcua/node/document/pdf"
)

// Integrity says whether a document is what a signature has signed.
type Integrity string

// The integrities.
const (
	Intact     Integrity = "intact"     // nothing was added but signatures and data for their validation
	Amended    Integrity = "amended"    // the signed bytes are whole, but something else was appended
	Altered    Integrity = "altered"    // the signature does not fit the bytes
	Unreadable Integrity = "unreadable" // the signature is damaged, or of a form that is not known here
)

// Signature is what was found about one signature. Its names are the certificate's claims unless that is trusted.
type Signature struct {
	Signer       string    `json:"signer"`
	Organisation string    `json:"organisation,omitempty"`
	Issuer       string    `json:"issuer"`
	Serial       string    `json:"serial"`
	From         time.Time `json:"valid_from,omitzero"`
	Until        time.Time `json:"valid_until,omitzero"`
	// At is the time of a trusted time stamp where Stamped, else the signer's own word; zero where there is neither.
	At        time.Time `json:"signed_at,omitzero"`
	Stamped   bool      `json:"time_stamped"`
	OnlyStamp bool      `json:"document_time_stamp,omitempty"` // it is nobody's signature
	Weak      bool      `json:"weak,omitempty"`                // it rests on SHA-1
	Integrity Integrity `json:"integrity"`
	Cover     Cover     `json:"later_picture,omitempty"`
	// SHA1 tells that the signature itself uses it, and SHA1Stamp that its time stamp does. Weak sums them up with the
	// certificate's; a time stamp counts there only if the certificate has ended or was revoked since.
	SHA1      bool `json:"sha1_signature,omitempty"`
	SHA1Stamp bool `json:"sha1_time_stamp,omitempty"`
	// StampMissing is the authority for want of which its time stamp proves nothing.
	StampMissing Issuer `json:"missing_time_stamp_issuer,omitzero"`
	Judgement
	Length int `json:"signed_bytes"` // of the file when it was signed
	// Mark is the signer's note for programs, "" for none. A result names its office and dossier by it.
	Mark string `json:"-"`

	certificate, next pdf.String // see nameOf and Options.Next
}

// Verdict sums up. A higher one is worse.
type Verdict int

// The verdicts.
const (
	Valid Verdict = iota
	Doubtful
	Invalid
)

// Verdict sums up the signature.
func (s Signature) Verdict() Verdict {
	switch {
	case s.Integrity != Intact, s.Standing == NotValidThen, s.Standing == NotForSigning, s.Standing == Revoked:
		return Invalid
	case s.Standing != Trusted, s.Weak, s.Cover == Over:
		return Doubtful
	}
	return Valid
}

// OnlySHA1 tells whether the signature is Doubtful for no other reason than SHA-1.
func (s Signature) OnlySHA1() bool {
	weak := s.Weak
	s.Weak = false
	return weak && s.Verdict() == Valid
}

// VerdictOf is the worst verdict of a file's signatures. A file that nobody has signed is Invalid.
func VerdictOf(all []Signature) (v Verdict) {
	if !slices.ContainsFunc(all, func(s Signature) bool { return !s.OnlyStamp }) {
		return Invalid
	}
	for _, s := range all {
		v = max(v, s.Verdict())
	}
	return v
}

// Bounds of a file.
const (
	maxSignatures = 20
	maxSignature  = 8 << 20 // some enclose revocation lists
)

// LooksSigned is false for a file that is no PDF or has no signature. It is fast.
func LooksSigned(file []byte) bool {
	return pdf.Is(file) && bytes.Contains(file, []byte(pdf.SignatureMark))
}

// Check checks the signatures of a file, and lists them from the first to the last. The error is one of package pdf.
func Check(file []byte, t Trust, now time.Time) ([]Signature, error) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil, err
	}
	found := signaturesIn(f, f.Dict(f.Catalog()["AcroForm"])["Fields"], map[pdf.Ref]bool{}, 0)
	if len(found) > maxSignatures || f.Err() != nil {
		return nil, cmp.Or(f.Err(), pdf.ErrTooLarge)
	}
	all := make([]Signature, len(found))
	for i, d := range found {
		all[i] = checkOne(f, file, d, t, now)
	}
	sorting.SortStableFunc(all, func(a, b Signature) int { return a.Length - b.Length })
	for i, s := range all {
		later := slices.DeleteFunc(slices.Clone(all), func(x Signature) bool { return x.Length <= s.Length })
		if s.Integrity == Intact {
			all[i].Integrity, all[i].Cover = s.since(f, file, later)
		}
	}
	if err := f.RevisionsErr(); err != nil {
		return nil, err
	}
	return all, nil
}

// signaturesIn lists the signature dictionaries below a list of fields.
func signaturesIn(f *pdf.File, fields pdf.Object, seen map[pdf.Ref]bool, depth int) (out []pdf.Dict) {
	first := func(o pdf.Object) bool {
		ref, ok := o.(pdf.Ref)
		known := ok && seen[ref]
		seen[ref] = true
		return !known
	}
	if depth > maxNesting || !first(fields) {
		return nil
	}
	for _, o := range f.Array(fields) {
		if !first(o) {
			continue
		}
		field := f.Dict(o)
		if v := f.Dict(field["V"]); (v["ByteRange"] != nil || v["Contents"] != nil) && first(field["V"]) {
			out = append(out, v)
		}
		out = append(out, signaturesIn(f, field["Kids"], seen, depth+1)...)
	}
	return out
}

// signedParts are the bytes before and after a signature. They are nil unless all that is left out between them is
// the signature itself.
func signedParts(f *pdf.File, file []byte, d pdf.Dict) [][]byte {
	r := f.Array(d["ByteRange"])
	if len(r) != 4 {
		return nil
	}
	from, to, end := f.Int(r[1]), f.Int(r[2]), lengthOf(f, d)
	if f.Int(r[0]) != 0 || from <= 0 || to <= from || end <= to || end > len(file) ||
		file[from] != '<' || bytes.IndexByte(file[from:to], '>') != to-from-1 {
		return nil
	}
	if gap, _ := pdf.NewScanner(file[from:to]).Next(); gap != f.Str(d["Contents"]) {
		return nil
	}
	return [][]byte{file[:from], file[to:end]}
}

// lengthOf is the length that a signature gives for its revision, 0 for none.
func lengthOf(f *pdf.File, d pdf.Dict) int {
	if r := f.Array(d["ByteRange"]); len(r) == 4 {
		return f.Int(r[2]) + f.Int(r[3])
	}
	return 0
}

func checkOne(f *pdf.File, file []byte, d pdf.Dict, t Trust, now time.Time) Signature {
	contents := f.Str(d["Contents"])
	data, ok := readSignedData([]byte(contents[:min(len(contents), maxSignature)]))
	if !ok {
		return Signature{Integrity: Unreadable}
	}
	c := data.signer
	s := Signature{
		Signer: shownName(c.Subject), Serial: plain(c.SerialNumber.Text(16)),
		Issuer: shownName(c.Issuer), From: c.NotBefore.UTC(), Until: c.NotAfter.UTC(),
		Organisation: plain(strings.Join(c.Subject.Organization, ", ")), SHA1: data.usesSHA1(),
		At: claimedTime(data, string(f.Str(d["M"]))), Integrity: Altered,
	}
	s.SHA1 = s.SHA1 || f.Name(d["SubFilter"]) == "adbe.pkcs7.sha1"
	s.Weak = s.SHA1
	parts, holds := signedParts(f, file, d), false
	if parts == nil {
		return s
	}
	switch s.Length = lengthOf(f, d); f.Name(d["SubFilter"]) {
	case "ETSI.CAdES.detached", "adbe.pkcs7.detached":
		holds = data.signs(parts...)
	case "adbe.pkcs7.sha1":
		holds = bytes.Equal(data.content, sum(crypto.SHA1, parts...)) && data.signs(data.content)
	case "ETSI.RFC3161":
		s.At, s.OnlyStamp = data.stamps(parts...), true
		holds = !s.At.IsZero()
	default:
		s.Integrity = Unreadable
	}
	if holds {
		s.Integrity, s.Mark = Intact, plain(string(f.Str(d[markKey])))
		s.certificate, s.next = nameOf(c), f.Str(d[nextKey])
		s.judge(data, t, now)
	}
	return s
}

// judge finds when a signature was made, and what its certificate was worth then.
func (s *Signature) judge(data signedData, t Trust, now time.Time) {
	s.judgeStamp(data, t)
	s.Judgement = t.Judge(data.signer, data.certificates, cmp.Or(s.At, now))
	needsStamp := !s.Revoked.IsZero() || now.After(s.Until)
	s.Weak = s.Weak || s.SHA1Certificate || s.SHA1Stamp && needsStamp
	switch {
	case s.Standing != Trusted || s.Stamped:
	case !s.Revoked.IsZero():
		s.Standing = RevokedSince
	case s.OnlyStamp:
		s.Stamped = true
	case now.After(s.Until):
		s.Standing = ExpiredSince
	}
}

// judgeStamp takes the time from a signature's time stamp, if that holds and its authority is trusted.
//
// The State's stamps are signed with SHA-256, but most name the signature by its SHA-1. That does not weaken them:
// a collision needs bytes that are free to choose, and a signature value that holds has none.
func (s *Signature) judgeStamp(data signedData, t Trust) {
	token, ok := readSignedData(data.unsigned.attribute(idStampToken).raw)
	if !ok {
		return
	}
	at := token.stamps(data.signature)
	if at.IsZero() {
		return
	}
	j := t.Judge(token.signer, token.certificates, at)
	s.StampMissing = j.Missing
	if j.Standing == Trusted && j.Revoked.IsZero() {
		s.At, s.Stamped, s.SHA1Stamp = at, true, token.hash == crypto.SHA1 || j.SHA1Certificate
	}
}

// claimedTime is the signer's word: in the signed attributes, or else in the PDF.
func claimedTime(data signedData, date string) (at time.Time) {
	if _, err := asn1.Unmarshal(data.signed.attribute(idSigningTime).raw, &at); err == nil {
		return at.UTC()
	}
	date, _, _ = strings.Cut(strings.ReplaceAll(strings.TrimPrefix(date, "D:"), "'", ""), "Z")
	for _, zone := range []string{"-0700", "-07", ""} {
		if at, err := time.Parse("20060102150405"+zone, date); err == nil {
			return at.UTC()
		}
	}
	return time.Time{}
}

// plain shortens a stranger's words, and takes out what would move a cursor.
func plain(s string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsGraphic(r) {
			return ' '
		}
		return r
	}, s[:min(len(s), 300)])
}

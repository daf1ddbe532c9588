package signedqr

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"io"
	"slices"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
)

// A sealed PDF has comments before its last "startxref", where they move no object: the printed fields, deflated, and
// a short signature over the whole file without that last comment. Both are in base 64.
const (
	fieldsComment = "%motcua-fields "
	sealComment   = "%motcua-seal "
	fileLabel     = "motcua printed file v1"
	maxFields     = 4 << 20 // bytes
)

// Seal writes a sheet as a PDF in which no byte can change unnoticed. The key is one of the office that stamped it.
func Seal(key *signed.Key, s layout.Sheet, p layout.Paper) ([]byte, error) {
	b, err := withFields(s, p)
	if err != nil {
		return nil, err
	}
	return withSeal(b, sealComment, key)
}

// withFields is the PDF of a sheet with the comment that has its fields.
func withFields(s layout.Sheet, p layout.Paper) ([]byte, error) {
	b, err := layout.PDF(s, p)
	if err != nil {
		return nil, err
	}

	var fields bytes.Buffer
	w, _ := flate.NewWriter(&fields, flate.DefaultCompression) // the level is valid, and a buffer takes everything
	io.WriteString(w, s.Text())
	w.Close()
	return withComment(b, fieldsComment, fields.Bytes()), nil
}

func withSeal(file []byte, name string, key *signed.Key) ([]byte, error) {
	sig, err := key.SignShort(fileLabel, file)
	return withComment(file, name, sig), err
}

func withComment(file []byte, name string, value []byte) []byte {
	var lines []byte
	for part := range slices.Chunk(value, 150) { // a line of a PDF has at most 255 bytes
		lines = append(base64.StdEncoding.AppendEncode(append(lines, name...), part), '\n')
	}
	return slices.Insert(file, bytes.LastIndex(file, []byte("startxref")), lines...)
}

// comment joins the values of the comments of a name.
func comment(file []byte, name string) (value []byte) {
	for line := range bytes.Lines(file) {
		if part, ok := bytes.CutPrefix(line, []byte(name)); ok {
			value, _ = base64.StdEncoding.AppendDecode(value, part) // what is damaged verifies with no key
		}
	}
	return value
}

func inPDF(budget *scan.Budget, file []byte) (Code, error) {
	f, _, err := pdf.View(file, budget.PDFMeter(file))
	if err != nil || f.Encrypted() {
		return Code{}, ErrNone
	}
	return Parse(f.Str(f.Dict(f.Trailer["Info"])["Subject"]).Text())
}

// FileState is what is known of the bytes of a PDF.
type FileState string

// The states.
const (
	Unchanged FileState = "unchanged"
	Changed   FileState = "changed"
	Unsealed  FileState = "unsealed" // saved anew by another program, or never sealed
)

// CheckPDF is Check of the stamp in a PDF, and of the file around it.
func (k Keys) CheckPDF(s Code, file []byte) Report {
	r := k.Check(s)
	if r.Claim == nil {
		return r
	}
	fields, _ := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(comment(file, fieldsComment))), maxFields))
	if DigestOf(fields) == s.Digest {
		r.Fields = string(fields)
	}

	r.File = k.fileState(r, s, file)
	switch {
	case r.File == Changed:
		r.Verdict = Altered
	case r.File == Unsealed && r.Verdict == Genuine:
		r.Verdict = Resaved
	}
	return r
}

// fileState checks the seal of the stamp's office, or that of the printer whom it has permitted.
func (k Keys) fileState(r Report, s Code, file []byte) FileState {
	name, sealer := sealComment, r.Office
	if permit := comment(file, permitComment); permit != nil {
		printer, permitted := k.printerOf(r, s, permit)
		if !permitted {
			return Changed
		}
		name, sealer = reprintComment, printer
	}

	sig := comment(file, name)
	if sig == nil {
		return Unsealed
	}
	before, after, _ := bytes.Cut(file, []byte(name+base64.StdEncoding.EncodeToString(sig)+"\n"))
	isLast := bytes.HasPrefix(after, []byte("startxref"))
	if !isLast || !k.hasSigned(r, sealer, fileLabel, slices.Concat(before, after), sig) {
		return Changed
	}
	return Unchanged
}

// hasSigned takes the stamp's key, or another that an office has never lost: a second paper may have been printed
// years later.
func (k Keys) hasSigned(r Report, office directory.OfficeCode, label string, message, sig []byte) bool {
	for _, key := range k.All {
		trusted := key.Office == office && (key.Revoked == 0 || key.Name == r.key)
		if trusted && signed.VerifyShort(key.Point, label, message, sig) {
			return true
		}
	}
	return false
}

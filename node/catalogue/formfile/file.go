package formfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path"
	"strings"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory/command"
	"motcua/directory/filetype"
	"motcua/directory/input"
	"motcua/node/store/blob"
)

// MaxSize bounds a file, in bytes.
const MaxSize = command.MaxFile

// maxName bounds a name without its extension, in letters.
const maxName = 80

// Why a file is refused.
var (
	ErrTooLarge = fmt.Errorf("it has more than %d MiB", MaxSize>>20)
	ErrKind     = errors.New("it is not a DOCX, DOC or PDF file")
	ErrUnfit    = errors.New("it is damaged, locked or has macros")
)

var mediaTypes = map[string]string{".docx": blob.DOCX, ".doc": "application/msword", ".pdf": blob.PDF}

// File describes a file of the catalogue.
type File struct {
	ID   digest.Digest `json:"file"`
	Name string        `json:"name"` // its extension is that of the content
	Size int64         `json:"size"`
}

// MediaType is that of the content.
func (f File) MediaType() string { return mediaTypes[path.Ext(f.Name)] }

// Format is "DOCX", "DOC" or "PDF".
func (f File) Format() string { return strings.ToUpper(strings.TrimPrefix(path.Ext(f.Name), ".")) }

func (f File) valid() bool {
	named := f.MediaType() != "" && utf8.RuneCountInString(f.Name) <= maxName+len(".docx")
	return named && !f.ID.IsZero() && f.Size > 0 && f.Size <= MaxSize
}

// Describe checks an editor's file. Its errors are ErrTooLarge, ErrKind and ErrUnfit.
func Describe(name string, file []byte) (File, error) {
	if len(file) > MaxSize {
		return File{}, ErrTooLarge
	}
	extension, err := extensionOf(file)
	if err != nil {
		return File{}, err
	}
	name = withoutExtension(name[strings.LastIndexAny(name, `/\`)+1:])
	name = cmp.Or(input.Line(strings.ToValidUTF8(name, "_")), "mau")
	return File{digest.Of(file), fmt.Sprintf("%.*s%s", maxName, name, extension), int64(len(file))}, nil
}

func withoutExtension(name string) string {
	if given := path.Ext(name); mediaTypes[strings.ToLower(given)] != "" {
		return strings.TrimSuffix(name, given)
	}
	return name
}

func extensionOf(file []byte) (string, error) {
	if bytes.HasPrefix(file, []byte(`{\rtf`)) { // many published DOC files are this, and Word opens them
		return ".doc", nil
	}
	if filetype.IsOldOffice(file) {
		return ".doc", judgeOldWord(file)
	}
	mediaType, _ := blob.Sniff(file)
	extension := map[string]string{blob.DOCX: ".docx", blob.PDF: ".pdf"}[mediaType]
	if extension == "" {
		return "", ErrKind
	}
	switch err := blob.Judge(file); {
	case errors.Is(err, blob.ErrWorkbook):
		return "", ErrKind
	case err != nil:
		return "", ErrUnfit
	}
	return extension, nil
}

// judgeOldWord goes by the names of the streams in a compound file, which are in UTF-16 (MS-CFB, section 2.6).
func judgeOldWord(file []byte) error {
	has := func(stream string) bool {
		return bytes.Contains(file, []byte(strings.Join(strings.Split(stream, ""), "\x00")))
	}
	switch {
	case has("_VBA_PROJECT"), has("EncryptedPackage"):
		return ErrUnfit
	case !has("WordDocument"):
		return ErrKind
	}
	return nil
}

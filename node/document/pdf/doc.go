// Package pdf is a PDF parser: it reads the structure of files (ISO 32000-1, section 7), and appends updates to them.
// It is pure.
//
// Files come from strangers: depth, inflated bytes and parsed objects are bounded, and nothing panics. An earlier
// revision is read by opening the bytes up to its end, which is how signatures are checked.
//
// A [Binder] makes a whole file, for scans and printed sheets.
//
// It does not render pages, and the only filter that it knows is Flate. [View] decrypts the streams of a file that
// opens without a password. Nothing else reads an encrypted file, and nothing changes one.
package pdf

import (
	"errors"
	"fmt"
)

// Why a file is not read.
var (
	ErrMalformed = errors.New("not a readable PDF")
	ErrEncrypted = errors.New("the PDF is encrypted")
	ErrTooLarge  = errors.New("the PDF is too complex to read")
	ErrFilter    = errors.New("the PDF stream has an unknown filter")

	ErrLocked    = fmt.Errorf("%w, and opens only with a password or a certificate", ErrEncrypted)
	ErrCutShort  = fmt.Errorf("%w: its end is missing", ErrMalformed)
	ErrNoPages   = fmt.Errorf("%w: it has no pages, or nothing that leads to them", ErrMalformed)
	ErrNoObjects = fmt.Errorf("%w: it has only the first line of one", ErrMalformed)
)

// Object is nil, a bool, int64, float64, or one of the types below.
type Object = any

// The objects that Go has no type for.
type (
	Name    string // without the slash
	String  string // its bytes; see [String.Text]
	Keyword string // an operator in a page's content
	Array   []Object
	Dict    map[Name]Object
	Ref     struct{ Number, Generation int }
	Stream  struct {
		Dict Dict
		Raw  []byte // as it is in the file
	}
)

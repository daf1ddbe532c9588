package pdf

import (
	"bytes"
	"encoding/hex"
	"io"
	"reflect"
	"strconv"
	"strings"
)

// Bounds of one object.
const (
	maxDepth = 64
	maxParts = 1 << 18
)

// Scanner reads objects one after the other, from a file or from the content of a page.
type Scanner struct {
	b      []byte
	at     int
	parts  int  // of the object at hand
	strict bool // refuse a key that has two values, and a number that viewers read in different ways
}

// NewScanner reads from the start of b.
func NewScanner(b []byte) *Scanner { return &Scanner{b: b} }

// Next returns the next object or [Keyword], and io.EOF at the end. It skips the data of an inline image.
func (s *Scanner) Next() (Object, error) {
	s.parts = 0
	o, err := s.object(0)
	if o == Keyword("ID") {
		for ; s.at+2 < len(s.b); s.at++ {
			if r := s.b[s.at:]; isSpace(r[0]) && r[1] == 'E' && r[2] == 'I' && (len(r) == 3 || isSpace(r[3])) {
				break
			}
		}
	}
	return o, err
}

func isSpace(c byte) bool {
	return c == ' ' || c == '\n' || c == '\r' || c == '\t' || c == '\f' || c == 0
}

func isRegular(c byte) bool { return !isSpace(c) && strings.IndexByte("()<>[]{}/%", c) < 0 }

// skip passes white space and comments.
func (s *Scanner) skip() {
	for comment := false; s.at < len(s.b); s.at++ {
		c := s.b[s.at]
		if comment = c == '%' || comment && c != '\n' && c != '\r'; !comment && !isSpace(c) {
			return
		}
	}
}

// take passes a token if it comes next.
func (s *Scanner) take(token string) bool {
	s.skip()
	return s.takeHere(token)
}

func (s *Scanner) takeHere(token string) bool {
	ok := bytes.HasPrefix(s.b[s.at:], []byte(token))
	if ok {
		s.at += len(token)
	}
	return ok
}

func (s *Scanner) word() []byte {
	from := s.at
	for s.at < len(s.b) && isRegular(s.b[s.at]) {
		s.at++
	}
	return s.b[from:s.at]
}

// count reads a number without a sign, and returns -1 if none comes next.
func (s *Scanner) count() int {
	s.skip()
	n := -1
	for ; s.at < len(s.b) && s.b[s.at]-'0' < 10 && n < 2e8; s.at++ {
		n = max(n, 0)*10 + int(s.b[s.at]-'0')
	}
	return n
}

func (s *Scanner) object(depth int) (Object, error) {
	s.parts++
	switch s.skip(); {
	case depth > maxDepth || s.parts > maxParts:
		return nil, ErrTooLarge
	case s.at == len(s.b) && depth == 0:
		return nil, io.EOF
	case s.takeHere("/"):
		return nameOf(s.word()), nil
	case s.takeHere("<<"):
		return s.dict(depth)
	case s.takeHere("["):
		return s.list(depth, "]")
	case s.takeHere("<"):
		return s.hexString()
	case s.takeHere("("):
		return s.literal()
	}
	switch w := string(s.word()); {
	case w == "":
		return nil, ErrMalformed
	case w == "null":
		return nil, nil
	case w == "true" || w == "false":
		return w == "true", nil
	case s.strict && oddNumber(w):
		return nil, ErrMalformed
	case strings.Trim(w, "+-.0123456789") != "" || len(w) > 64:
		return Keyword(w), nil
	default:
		return s.numberOrRef(w), nil
	}
}

// oddNumber tells whether a word begins as a number and is none.
func oddNumber(w string) bool {
	_, err := strconv.ParseFloat(w, 64)
	rest := strings.TrimLeft(w, "+-.0123456789")
	return rest != w && (err != nil || rest != "" || len(w) > 64)
}

func (s *Scanner) numberOrRef(w string) Object {
	n, err := strconv.ParseInt(w, 10, 64)
	if err != nil {
		x, _ := strconv.ParseFloat(w, 64) // viewers read "-" and "." as 0 too
		return x
	}
	from := s.at
	if generation := s.count(); generation >= 0 && s.take("R") && len(s.word()) == 0 {
		return Ref{int(n), generation}
	}
	s.at = from
	return n
}

func nameOf(w []byte) Name {
	out := make([]byte, 0, 32)
	for i := 0; i < len(w); i++ {
		c := w[i]
		if c == '#' && i+2 < len(w) {
			if n, err := strconv.ParseUint(string(w[i+1:i+3]), 16, 8); err == nil {
				c, i = byte(n), i+2
			}
		}
		out = append(out, c)
	}
	return Name(out)
}

func (s *Scanner) list(depth int, end string) (Array, error) {
	out := Array{}
	for !s.take(end) {
		o, err := s.object(depth + 1)
		if err != nil {
			return nil, err
		}
		out = append(out, o)
	}
	return out, nil
}

func (s *Scanner) dict(depth int) (Dict, error) {
	pairs, err := s.list(depth, ">>")
	d := make(Dict, len(pairs)/2)
	for ; len(pairs) > 0; pairs = pairs[2:] {
		key, ok := pairs[0].(Name)
		if !ok || len(pairs) < 2 {
			return nil, ErrMalformed
		}
		if first, twice := d[key]; twice && s.strict && !reflect.DeepEqual(first, pairs[1]) {
			return nil, ErrMalformed
		}
		d[key] = pairs[1]
	}
	return d, err
}

func (s *Scanner) hexString() (String, error) {
	var digits []byte
	for ; s.at < len(s.b) && s.b[s.at] != '>'; s.at++ {
		if !isSpace(s.b[s.at]) {
			digits = append(digits, s.b[s.at])
		}
	}
	if len(digits)%2 == 1 {
		digits = append(digits, '0')
	}
	out, err := hex.AppendDecode(nil, digits)
	if err != nil || !s.takeHere(">") {
		return "", ErrMalformed
	}
	return String(out), nil
}

func (s *Scanner) literal() (String, error) {
	var out []byte
	for open := 1; s.at < len(s.b); {
		c := s.b[s.at]
		switch s.at++; c {
		case '\\':
			out = s.escape(out)
			continue
		case '(':
			open++
		case ')':
			if open--; open == 0 {
				return String(out), nil
			}
		}
		out = append(out, c)
	}
	return "", ErrMalformed
}

// escape reads what follows a backslash.
func (s *Scanner) escape(out []byte) []byte {
	if s.at == len(s.b) || s.endOfLine() {
		return out
	}
	c := s.b[s.at]
	s.at++
	if i := strings.IndexByte("nrtbf", c); i >= 0 {
		c = "\n\r\t\b\f"[i]
	} else if c-'0' < 8 {
		c -= '0'
		for end := min(s.at+2, len(s.b)); s.at < end && s.b[s.at]-'0' < 8; s.at++ {
			c = c<<3 | (s.b[s.at] - '0')
		}
	}
	return append(out, c)
}

func (s *Scanner) endOfLine() bool { return s.takeHere("\r\n") || s.takeHere("\n") || s.takeHere("\r") }

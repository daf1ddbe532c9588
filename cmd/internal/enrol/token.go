package enrol

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"syscall"

	"motcua/directory"
)

const (
	tokenPrefix = "motcua1."
	maxToken    = 8 << 10 // bytes of a text that has a token
)

// ReadToken reads the argument of a command: the name of a file with a token, "-" for such a text on standard input,
// or the token itself. No error repeats a token, for a part of one is a secret too.
func ReadToken(arg string, stdin io.Reader) (directory.Token, error) {
	if arg == "-" {
		return tokenFrom("standard input", stdin)
	}
	f, err := os.Open(arg)
	switch {
	case err == nil:
		defer f.Close()
		return tokenFrom(arg, f)
	case strings.Contains(arg, tokenPrefix):
		return tokenIn(arg)
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ENAMETOOLONG):
		return directory.Token{}, fmt.Errorf("no file has that name, and %w", directory.ErrToken)
	}
	return directory.Token{}, fmt.Errorf("read the token: %w", err)
}

func tokenFrom(name string, r io.Reader) (directory.Token, error) {
	b, err := io.ReadAll(io.LimitReader(r, maxToken))
	if err != nil {
		return directory.Token{}, fmt.Errorf("read the token: %w", err)
	}
	t, err := tokenIn(strings.ReplaceAll(string(b), "\x00", "")) // Notepad may have saved it as UTF-16
	if err != nil {
		return t, fmt.Errorf("%s: %w", name, err)
	}
	return t, nil
}

// tokenIn finds the last token among other words. Its checksum tells where it ends.
func tokenIn(text string) (t directory.Token, err error) {
	joined, err := "", directory.ErrToken
	for word := range strings.FieldsSeq(text[max(0, strings.LastIndex(text, tokenPrefix)):]) {
		joined += word
		if t, err = directory.ParseToken(joined); err == nil {
			break
		}
	}
	return t, err
}

package directorycmd

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/crypto/escrow"
)

// maxShareText bounds a share that is read from standard input.
const maxShareText = 8 << 10

// readShares reads shares from files, and from standard input for each "-": on a terminal line by line, as people type
// them from their sheets.
func readShares(std cli.Stdio, args []string) (out []escrow.Share, err error) {
	in := bufio.NewReader(io.LimitReader(std.In, maxShareText*int64(len(args))))
	for _, a := range args {
		s, err := ReadShare(std, in, a)
		if err != nil {
			return nil, fmt.Errorf("read share %s: %w", a, err)
		}
		out = append(out, s)
	}
	return out, nil
}

func ReadShare(std cli.Stdio, in *bufio.Reader, arg string) (s escrow.Share, err error) {
	if arg == "-" && provincecmd.IsTerminal(std.In) {
		return TypeShare(std.Err, in)
	}
	var text []byte
	if arg == "-" {
		text, err = io.ReadAll(in)
	} else {
		text, err = os.ReadFile(arg)
	}
	if err != nil {
		return s, err
	}
	return escrow.ParseShare(string(text))
}

// TypeShare takes a share as it is typed from its sheet. A line that is wrong is asked for again at once. A QR reader
// types the whole share in one line.
func TypeShare(out io.Writer, in *bufio.Reader) (escrow.Share, error) {
	fmt.Fprintf(out, "Gõ %d dòng của một phần, hoặc quét mã QR. Type the %d lines of a share, or scan its code.\n",
		escrow.PaperLines, escrow.PaperLines)
	var lines []string
	for {
		fmt.Fprintf(out, "%d  ", len(lines)+1)
		line, err := in.ReadString('\n')
		if err != nil && (line == "" || !errors.Is(err, io.EOF)) {
			return escrow.Share{}, fmt.Errorf("%d of %d lines were typed: %w", len(lines), escrow.PaperLines, err)
		}
		if strings.TrimSpace(line) == "" {
			continue
		}
		s, err := escrow.ParseShare(strings.Join(append(lines, line), ""))
		if err == nil {
			fmt.Fprintf(out, "   Đủ phần %d trong %d. Share %d of %d is whole.\n", s.X, s.Shares, s.X, s.Shares)
			return s, nil
		}
		if wrong := escrow.CheckLine(len(lines)+1, line); wrong != nil {
			fmt.Fprintf(out, "   Dòng này chưa đúng, hãy gõ lại. Type it again: %v\n", wrong)
		} else if lines = append(lines, line); len(lines) == escrow.PaperLines {
			fmt.Fprintf(out, "   Phần này chưa đúng, hãy gõ lại từ dòng 1. Type it again from line 1: %v\n", err)
			lines = nil
		}
	}
}

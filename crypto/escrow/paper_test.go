package escrow

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"motcua/crypto/golden"
)

// TestShareOnPaper: what is typed from a sheet is the share, however it is typed.
func TestShareOnPaper(t *testing.T) {
	s := sampleShare()
	lines := s.Lines()
	golden.Check(t, "paper", []byte(strings.Join(lines, "\n")))
	var numbered []string
	for i, line := range lines {
		numbered = append(numbered, fmt.Sprintf("%d.  %s", i+1,
			strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(line, "-", " "), "0", "o"))))
	}
	for what, text := range map[string]string{
		"as it stands":   strings.Join(lines, "\n"),
		"by hand":        "# phần số 4\n\n" + strings.Join(numbered, "\r\n\r\n") + "\r\n",
		"without groups": strings.ReplaceAll(strings.Join(lines, "\n"), "-", ""),
		"the QR code":    s.String(),
	} {
		if got, err := ParseShare(text); err != nil || got.String() != s.String() {
			t.Errorf("%s: %v, %v", what, got, err)
		}
	}
}

// TestMistypedLineIsNamed: any letter that is wrong, any two neighbours that changed places, a line left out, twice,
// or in another's place.
func TestMistypedLineIsNamed(t *testing.T) {
	lines := sampleShare().Lines()
	wrong := func(want string, change func(l []string) []string) {
		t.Helper()
		_, err := ParseShare(strings.Join(change(append([]string(nil), lines...)), "\n"))
		if !errors.Is(err, ErrShare) || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	for n, line := range lines {
		named := fmt.Sprintf("line %d is mistyped", n+1)
		for i := range line {
			for _, c := range alphabet {
				if line[i] != '-' && rune(line[i]) != c {
					wrong(named, func(l []string) []string { l[n] = line[:i] + string(c) + line[i+1:]; return l })
				}
			}
			if flat := strings.ReplaceAll(line, "-", ""); i > 0 && i < len(flat) && flat[i-1] != flat[i] {
				wrong(named, func(l []string) []string {
					l[n] = flat[:i-1] + string([]byte{flat[i], flat[i-1]}) + flat[i+1:]
					return l
				})
			}
		}
		wrong(fmt.Sprintf("line %d has 11 characters, not 12", n+1), func(l []string) []string { l[n] = line[1:]; return l })
	}
	wrong("line 2 is mistyped; line 3 is mistyped", func(l []string) []string { l[1], l[2] = l[2], l[1]; return l })
	wrong("6 lines are here, the sheet has 7", func(l []string) []string { return l[:6] })
	wrong("line 5 has a character that is in no share", func(l []string) []string {
		l[4] = strings.Replace(l[4], l[4][:1], "Ơ", 1)
		return l
	})
}

package dashboard

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// How many letters the page shows: at first, and when it is asked for more.
const (
	fewLetters  = 6
	manyLetters = 200
)

// letter is an e-mail, or an SMS if it has no subject.
type letter struct{ To, Subject, Text string }

// lastLetters reads the newest letters in a folder, whose names begin with the time of sending.
func lastLetters(dir string, count int) (out []letter, _ error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, f := range slices.Backward(files[max(0, len(files)-count):]) {
		b, err := os.ReadFile(filepath.Join(dir, f.Name()))
		if err != nil {
			return out, err
		}
		if l := letterOf(string(b)); l.Text != "" { // an empty one is being written
			out = append(out, l)
		}
	}
	return out, nil
}

func letterOf(file string) letter {
	head, body, _ := strings.Cut(file, "\n\n")
	to, subject, _ := strings.Cut(head, "\nSubject: ")
	return letter{strings.TrimPrefix(to, "To: "), subject, strings.TrimSpace(body)}
}

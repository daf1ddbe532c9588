package simulator_test

import (
	"os"
	"slices"
	"strings"
	"sync"
	"testing/synctest"
)

// A cell is one operation in one column of the manual's table.
type cell struct {
	name   string
	column int
}

// answers are what requests have got, and why each refusal was made.
type answers struct {
	got      map[string]gains
	refusals map[cell][]string
}

func (th *theft) takeAnswers() answers {
	taken := th.answers
	th.answers = answers{map[string]gains{}, map[cell][]string{}}
	return taken
}

// guardsWords reads, for each operation, the words with which its guards refuse.
func (th *theft) guardsWords() map[string][]string {
	file, err := os.ReadFile("testdata/refusals.txt")
	th.fatal(err)

	all := map[string][]string{}
	var words string
	for line := range strings.Lines(string(file)) {
		if !strings.HasPrefix(line, "\t") {
			words = strings.TrimSpace(line)
			continue
		}
		for name := range strings.SplitSeq(strings.TrimSpace(line), ", ") {
			all[name] = append(all[name], words)
		}
	}
	return all
}

// checkReasons fails for each "no" that has not come from the operation's guard.
func (th *theft) checkReasons() {
	guards := th.guardsWords()
	for name, row := range th.got {
		for column, got := range row {
			said := strings.Join(th.refusals[cell{name, column}], "; ")
			guarded := slices.ContainsFunc(guards[name], func(words string) bool { return strings.Contains(said, words) })
			if got == gainRefused && !guarded {
				th.t.Errorf("%s in column %d fails, but by no guard of testdata/refusals.txt: %s", name, column, said)
			}
		}
	}
}

// notTakenLog keeps why offices have put transfers off. They do not tell the sender.
type notTakenLog struct {
	mu    sync.Mutex
	lines []string
}

func (l *notTakenLog) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, why, found := strings.Cut(string(line), `"parcel not taken"`); found {
		l.lines = append(l.lines, strings.TrimSpace(why))
	}
	return len(line), nil
}

// take returns what was logged since the last call.
func (l *notTakenLog) take() string {
	synctest.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	all := strings.Join(l.lines, "; ")
	l.lines = nil
	return all
}

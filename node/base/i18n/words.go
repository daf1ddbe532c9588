package i18n

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"sync"
)

//go:embed words
var wordFiles embed.FS

// phrase is one message in both languages.
type phrase struct{ vi, en string }

// lookup returns the phrase of a key.
func lookup(key string) (phrase, bool) {
	p, ok := phrases()[key]
	return p, ok
}

// phrases are the words of all files. The files are compiled in, so a fault in one panics in every test.
var phrases = sync.OnceValue(func() map[string]phrase {
	all := make(map[string]phrase, 4096)
	err := errors.Join(addFiles(all, wordFiles, "words/*.txt"), addFiles(all, wordFiles, "words/pages/*.txt"))
	if err != nil {
		panic(err)
	}
	return all
})

func addFiles(all map[string]phrase, files fs.FS, pattern string) error {
	names, err := fs.Glob(files, pattern)
	if err != nil {
		return err
	}
	for _, name := range names {
		b, err := fs.ReadFile(files, name)
		if err == nil {
			err = addWords(all, string(b))
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// Words are the messages of a program beside the node, which has a file of words of its own.
type Words struct{ all map[string]phrase }

// ParseWords reads a file of words.
func ParseWords(file string) (Words, error) {
	w := Words{map[string]phrase{}}
	return w, addWords(w.all, file)
}

// T is [Lang.T] for these words.
func (w Words) T(l Lang, key string, args ...any) string {
	p, ok := w.all[key]
	if !ok {
		return "⟦" + key + "⟧"
	}
	return fill(l.pick(p), args)
}

// addWords adds the phrases of one file. It refuses a key that is there already.
func addWords(all map[string]phrase, file string) error {
	lines := strings.Split(strings.ReplaceAll(file, "\r\n", "\n")+"\n\n", "\n")
	for i := 0; i < len(lines); i++ {
		key := lines[i]
		if key == "" || key[0] == '#' {
			continue
		}
		vi, hasVI := strings.CutPrefix(lines[i+1], "\tvi ")
		en, hasEN := strings.CutPrefix(lines[i+2], "\ten ")
		if !hasVI || !hasEN || strings.ContainsAny(key, " \t") {
			return fmt.Errorf("line %d: want a key, then a line with a tab and vi, then one with a tab and en", i+1)
		}
		if _, twice := all[key]; twice {
			return fmt.Errorf("line %d: the key %s is there already; choose another", i+1, key)
		}
		all[key] = phrase{strings.ReplaceAll(vi, `\n`, "\n"), strings.ReplaceAll(en, `\n`, "\n")}
		i += 2
	}
	return nil
}

// Package mapping remembers what an office has answered about the headings and words of imported files.
// It stores a hash of each text, and never the text.
package mapping

import (
	"context"
	"fmt"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// answers are kept by the kind of file and the key of the question.
const answers store.Book[string] = "import/meanings"

// Module declares the answers.
func Module() module.Module {
	title := directory.Text{VI: "Ý nghĩa các cột của tệp nhập", EN: "Meanings of imported columns"}
	return module.Module{Name: "meanings", Tables: []lifecycle.Table{lifecycle.Setting(title, lifecycle.Book(answers))}}
}

// Load returns the answers for a kind of file.
func Load(s *store.Store, kind string) (*catalogue.Meanings, error) {
	m := &catalogue.Meanings{Answers: map[string]string{}}
	return m, s.View(func(t *store.Tx) error {
		return answers.Each(t, kind+"/", "", func(name, answer string) (bool, error) {
			m.Answers[strings.TrimPrefix(name, kind+"/")] = answer
			return true, nil
		})
	})
}

// Save stores answers by their keys. An empty one takes the earlier answer back.
func Save(ctx context.Context, s *store.Store, kind string, given map[string]string) error {
	return s.Update(ctx, func(t *store.Tx) error {
		for key, answer := range given {
			if err := answers.Put(t, kind+"/"+key, answer); err != nil {
				return fmt.Errorf("remember an answer about %s: %w", kind, err)
			}
		}
		return nil
	})
}

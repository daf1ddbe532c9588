package dossier

import (
	"bytes"
	"encoding/json"
	"strings"
)

// answersAfter is the whole form after a reply that has answers. Of an excerpt, only the wanted answers count.
func (s State) answersAfter(v Reply) []byte {
	if !v.Excerpt {
		return v.Answers
	}

	whole := s.Submission.Answers
	for _, w := range s.Pause.Wants {
		if w.Field != "" {
			whole = withAnswer(whole, v.Answers, w.Field)
		}
	}
	return whole
}

// withAnswer returns a group in which one answer is that of another group. Other answers keep their bytes.
func withAnswer(group, from json.RawMessage, id string) []byte {
	parts, _ := groupOf(group)
	given, _ := groupOf(from)
	if parts == nil {
		parts = map[string]json.RawMessage{}
	}

	name, rest, nested := strings.Cut(id, ".")
	answer := given[name]
	if nested {
		answer = withAnswer(parts[name], answer, rest)
	}
	parts[name] = answer
	if answer == nil || string(answer) == "{}" {
		delete(parts, name)
	}

	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	_ = e.Encode(parts) // each part was read from JSON
	return bytes.TrimSpace(out.Bytes())
}

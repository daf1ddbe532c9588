package form

import (
	"strings"

	"motcua/node/dossier/form/meaning"
)

// OnlyIdentifies tells that some values say whom a dossier is about and nothing else, as those of a form on paper do.
func OnlyIdentifies(f *Form, values map[string]string) bool {
	for id := range values {
		q, _ := f.Field(id)
		m, meant := meaning.Of(id)
		ofPerson := q.Known != "" || strings.Contains(id, ".paper.") || strings.HasSuffix(id, "nationality")
		if !ofPerson && (!meant || m.Kind == meaning.Count) {
			return false
		}
	}
	return true
}

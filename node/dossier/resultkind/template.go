package resultkind

import (
	"encoding/json"
	"strings"

	"motcua/directory"
)

// TemplatePrefix begins the name of each [TemplateAnnex].
const TemplatePrefix = "result_"

// TemplateAnnex is the name under which the Word template of a procedure is published: result_1_013468.
func TemplateAnnex(procedure string) string {
	return TemplatePrefix + strings.ToLower(strings.ReplaceAll(procedure, ".", "_"))
}

// WithTemplates returns the book in which a procedure that has such a template on a day is [Own], unless it is a
// register's.
func (b Book) WithTemplates(c Catalogue, day directory.Date) Book {
	b.templates, b.day = c, day
	return b
}

func (b Book) hasTemplate(code string) bool {
	if b.templates == nil {
		return false
	}
	var body struct{ Original *struct{} }
	a, ok := b.templates.Annex(TemplateAnnex(code), b.day)
	return ok && json.Unmarshal(a.Body, &body) == nil && body.Original != nil
}

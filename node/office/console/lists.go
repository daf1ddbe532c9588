package console

import (
	"motcua/directory/catalogue"
	"motcua/node/base/codelist"
)

// lintLists checks the body of the annex [codelist.Annex].
func lintLists(body []byte, _ catalogue.Tables) (found []catalogue.Finding) {
	var b codelist.Book
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{badAnnex("", err.Error())}
	}
	_, faults := b.Set()
	for _, f := range faults {
		found = append(found, badAnnex(f.Path, "want "+f.Want))
	}
	return found
}

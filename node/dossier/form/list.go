package form

import (
	"motcua/directory"
	"motcua/node/base/codelist"
)

// Entries is the shared list of a field that has one.
func (f Field) Entries() *codelist.List {
	l, _ := f.lists.Named(f.List) // Compile has checked it
	return l
}

// isListed tells whether an answer is an entry of the field's list, under a name that it has or had.
func (f Field) isListed(value any) bool {
	given, _ := value.(entry)
	e, ok := f.Entries().Resolve(given.Name)
	return ok && e.Code == given.Code
}

// maxProposed bounds the entries that a message proposes.
const maxProposed = 4

// notListed asks for an entry of the list, and proposes those that the text may mean.
func (f Field) notListed(value any) directory.Text {
	var names []directory.Text
	if typed, ok := value.(string); ok {
		for _, m := range f.Entries().Search(typed, maxProposed) {
			names = append(names, m.Name)
		}
	}
	if len(names) == 0 {
		return malformed(f, nil)
	}
	return phrase("%s. Có phải là: %s?", "%s. Did you mean: %s?", malformed(f, nil), joined("; ", names...))
}

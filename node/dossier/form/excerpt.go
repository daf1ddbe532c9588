package form

import "slices"

// Excerpt returns the wanted answers, and those that decide whether they are asked, copied or valid. That is all that
// a form needs which is [Form.Amending] them.
func (f *Form) Excerpt(answers []byte, wanted func(Field) bool) []byte {
	needed := slices.DeleteFunc(slices.Clone(f.fields), func(q Field) bool { return !wanted(q) })
	known, out := f.members(answers), members{}

	for i := 0; i < len(needed); i++ {
		q := needed[i]
		if answer := known[q.ID]; answer != nil {
			out[q.ID] = answer
		}
		for _, other := range f.fields {
			listed := slices.ContainsFunc(needed, func(n Field) bool { return n.ID == other.ID })
			if !listed && (q.readsAnswer(other.ID) || wanted(q) && other.isBoundBy(q.ID)) {
				needed = append(needed, other)
			}
		}
	}
	return encode(out.tree())
}

func (f Field) readsAnswer(id string) bool {
	copies := f.copy != nil && (f.copy.from == id || f.copy.when.Field == id)
	return copies || f.DependsOn(id) || f.isBoundBy(id)
}

func (f Field) isBoundBy(id string) bool {
	return slices.Contains(f.rules.NotAfter, id) || slices.Contains(f.rules.NotBefore, id)
}

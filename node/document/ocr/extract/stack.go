package extract

// Paper is some pages of a stack that belong together, from First to before End.
type Paper struct{ First, End int }

// Split groups the pages of a stack. A page that begins no paper stays with the one before it.
func Split(pages []Summary) (out []Paper) {
	for i, p := range pages {
		if i == 0 || p.Begins {
			out = append(out, Paper{First: i})
		}
		out[len(out)-1].End = i + 1
	}
	return out
}

// Find returns the place of the first fact of a field, -1 for none.
func (s Summary) Find(field Field) int {
	for i, f := range s.Facts {
		if f.Field == field {
			return i
		}
	}
	return -1
}

// Value is that of the first fact of a field, "" for none.
func (s Summary) Value(field Field) string {
	if i := s.Find(field); i >= 0 {
		return s.Facts[i].Value
	}
	return ""
}

// Partner returns the place of the identity number that goes with a name, or the other way round; -1 for none.
func (s Summary) Partner(i int) int {
	for j, f := range s.Facts {
		if j != i && f.Person != 0 && f.Person == s.Facts[i].Person {
			return j
		}
	}
	return -1
}

// RoleOf is the role of a name or an identity number. The person whom a paper of birth or death calls nothing is the
// child, or who has died.
func (s Summary) RoleOf(i int) Role {
	if role := s.Facts[i].Role; role != 0 {
		return role
	}
	switch s.Value(Kind) {
	case "Giấy khai sinh", "Trích lục khai sinh":
		return Child
	case "Trích lục khai tử", "Giấy báo tử", "Giấy chứng tử":
		return Deceased
	}
	return 0
}

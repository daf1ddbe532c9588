package ui

import "slices"

// Named finds a field by its name, so that it can be changed in place. The names of fields are written in the program,
// so Named panics where there is none: never pass a name that a request has brought.
func Named(fields []Field, name string) *Field {
	i := IndexOf(fields, name)
	if i < 0 {
		panic("page: the form has no field " + name)
	}
	return &fields[i]
}

// IndexOf returns where the field of a name stands, or -1.
func IndexOf(fields []Field, name string) int {
	return slices.IndexFunc(fields, func(f Field) bool { return f.Name == name })
}

// Without takes out the fields of some names. It changes the slice and returns the rest.
func Without(fields []Field, names ...string) []Field {
	return slices.DeleteFunc(fields, func(f Field) bool { return slices.Contains(names, f.Name) })
}

// Hidden returns one hidden control of a form.
func Hidden(name, value string) []Row { return []Row{{Label: name, Value: value}} }

// With returns the field with the first problem that names it. An error that it has already stays.
func (f Field) With(problems []Problem) Field {
	for _, p := range problems {
		if p.Field == f.Name && f.Name != "" && f.Error == "" {
			f.Error = p.Text
		}
	}
	if f.Nest != nil && len(problems) > 0 {
		nest := *f.Nest
		nest.Parts, f.Nest = Beside(nest.Parts, problems), &nest
	}
	return f
}

// HasError tells whether a problem stands beside the field, or beside any part of it.
func (f Field) HasError() bool {
	return f.Error != "" || f.Nest != nil && slices.ContainsFunc(f.Nest.Parts, Field.HasError)
}

// Beside returns the fields with the problems of a form put beside them.
func Beside(fields []Field, problems []Problem) (out []Field) {
	for _, f := range fields {
		out = append(out, f.With(problems))
	}
	return out
}

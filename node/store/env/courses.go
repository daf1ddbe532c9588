package env

import (
	"motcua/directory"
	"motcua/directory/catalogue/course"
)

// Course is how the dossiers of a procedure run that were accepted on a day.
func (r *Routes) Course(p directory.Procedure, on directory.Date) course.Course {
	a, published := r.Catalogue.Annex(course.Annex, on)
	return parsed(&r.courses, a.Body, func() course.Book {
		body := a.Body
		if !published {
			body = course.Builtin()
		}
		book, err := course.Parse(body)
		if err != nil {
			r.Log.Error("the published courses cannot be read: steps run one after the other", "err", err)
		}
		return book
	}).Of(p)
}

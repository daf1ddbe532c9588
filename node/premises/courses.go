package premises

import (
	"bytes"

	"motcua/directory"
	"motcua/directory/course"
)

// parsedCourses is the annex that was read last, with its published body.
type parsedCourses struct {
	body []byte
	book course.Book
}

// Course is how the dossiers of a procedure run that were accepted on a day.
func (r *Routes) Course(p directory.Procedure, on directory.Date) course.Course {
	a, published := r.Catalogue.Annex(course.Annex, on)
	if last := r.courses.Load(); last != nil && bytes.Equal(last.body, a.Body) {
		return last.book.Of(p)
	}
	body := a.Body
	if !published {
		body = course.Builtin()
	}
	book, err := course.Parse(body)
	if err != nil {
		r.Log.Error("the published courses cannot be read: steps run one after the other", "err", err)
	}
	r.courses.Store(&parsedCourses{a.Body, book})
	return book.Of(p)
}

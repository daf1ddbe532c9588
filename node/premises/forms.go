package premises

import (
	"motcua/directory"
	"motcua/node/form"
)

// FormOf is the form of a procedure as it is filled in today.
func (pr *Premises) FormOf(p directory.Procedure) (*form.Form, error) {
	f, err := form.Compile(p.Form)
	if err != nil {
		return nil, err
	}
	return f.On(pr.Today()), nil
}

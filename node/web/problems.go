package web

import (
	"errors"

	"motcua/node/form"
	"motcua/node/page"
)

// answerFaults words problems in the reader's language, for a form whose controls have a prefix.
func answerFaults(c *call, prefix string, problems form.Problems) (out []page.Problem) {
	for _, p := range problems {
		if p.Field != "" {
			p.Field = prefix + p.Field
		}
		out = append(out, page.Problem{Field: p.Field, Text: c.in(p.Message)})
	}
	return out
}

// fieldFaults puts the messages of an error that is [form.Problems] beside their fields. It returns any other error.
func fieldFaults(c *call, err error) ([]page.Problem, error) {
	if problems, ok := errors.AsType[form.Problems](err); ok {
		return answerFaults(c, "", problems), nil
	}
	return nil, err
}

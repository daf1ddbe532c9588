package site

import (
	"errors"

	"motcua/node/form"
	"motcua/node/internal/ui"
)

// AnswerFaults words problems in the reader's language, for a form whose controls have a prefix.
func AnswerFaults(c *Request, prefix string, problems form.Problems) (out []ui.Problem) {
	for _, p := range problems {
		if p.Field != "" {
			p.Field = prefix + p.Field
		}
		out = append(out, ui.Problem{Field: p.Field, Text: c.In(p.Message)})
	}
	return out
}

// FieldFaults puts the messages of an error that is [form.Problems] beside their fields. It returns any other error.
func FieldFaults(c *Request, err error) ([]ui.Problem, error) {
	if problems, ok := errors.AsType[form.Problems](err); ok {
		return AnswerFaults(c, "", problems), nil
	}
	return nil, err
}

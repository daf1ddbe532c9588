package office

import (
	"fmt"

	"motcua/node/form"
)

// BadAnswers are answers of a form that cannot be taken, with what is wrong.
//
// Deprecated: Look for [form.Problems], which it wraps.
type BadAnswers struct{ Problems []form.Problem }

func (e *BadAnswers) Error() string { return fmt.Sprintf("%d answers are wrong", len(e.Problems)) }
func (e *BadAnswers) Unwrap() error { return form.Problems(e.Problems) }

// wrongAnswers returns problems as an error, in the type that released programs look for.
func wrongAnswers(problems form.Problems) error { return &BadAnswers{problems} }

package proposal

import (
	"errors"
	"strings"

	"motcua/node/form"
)

// Refusal is why something was not saved or signed. Key names its words in package text, which take Detail if it is
// not empty.
//
// Deprecated: Look for [form.Problems], which it wraps.
type Refusal struct{ Control, Key, Detail string }

func (r Refusal) Error() string { return "refused: " + r.Key }

func (r Refusal) Unwrap() error {
	if r.Detail == "" {
		return form.Wrong(r.Control, r.Key)
	}
	return form.Wrong(r.Control, r.Key, r.Detail)
}

// wrongField is [form.Wrong] with at most one argument, in the type that released programs look for.
func wrongField(field, key string, detail ...string) Refusal {
	return Refusal{field, key, strings.Join(detail, "")}
}

// atField moves an error of [wrongField] to another field. Other errors stay as they are.
func atField(field string, err error) error {
	if r, ok := errors.AsType[Refusal](err); ok {
		return wrongField(field, r.Key, r.Detail)
	}
	return err
}

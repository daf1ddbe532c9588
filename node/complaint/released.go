package complaint

import (
	"motcua/node/form"
	"motcua/node/text"
)

// Fault is a refusal that a person can act on: the field that it is about, and the key of its words.
//
// Deprecated: Look for [form.Problems], which it wraps.
type Fault struct{ Field, Key string }

func (f *Fault) Error() string { return text.EN.T(f.Key) }
func (f *Fault) Unwrap() error { return form.Wrong(f.Field, f.Key) }

// wrongField is [form.Wrong], in the type that released programs look for.
func wrongField(field, key string) error { return &Fault{field, key} }

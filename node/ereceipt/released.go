package ereceipt

import "motcua/node/form"

// FieldError names the field of an [Issuer] or [Party] that is missing or malformed.
//
// Deprecated: Look for [form.Problems], which it wraps.
type FieldError string

func (e FieldError) Error() string { return "electronic receipts: missing or malformed " + string(e) }
func (e FieldError) Unwrap() error { return form.Wrong(string(e), problemKeys[string(e)]) }

// wrongField is [form.Wrong], in the type that released programs look for.
func wrongField(field string) error { return FieldError(field) }

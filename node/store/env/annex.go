package env

import (
	"encoding/json"

	"motcua/directory"
)

// AnnexOn reads the annex of a name that holds on a date. The built-in body holds where none is published, or where
// this version cannot use the published one.
func AnnexOn[T interface{ Validate() error }](pr *Env, name string, on directory.Date, builtin []byte) T {
	var published, own T
	if a, ok := pr.Catalogue.Annex(name, on); ok {
		if json.Unmarshal(a.Body, &published) == nil && published.Validate() == nil {
			return published
		}
	}
	json.Unmarshal(builtin, &own) // its package's tests have read it
	return own
}

package premises

import (
	"motcua/directory"
	"motcua/node/internal/catalogue/local"
)

// withLocal is a catalogue that also finds the versions which offices have entered. None of them is ever current.
type withLocal struct {
	Catalogue
	here *Premises
}

// Procedure implements Catalogue. Of an entered version that this node does not hold, it returns the name and the
// field that the catalogue has for the code, and false.
func (c withLocal) Procedure(code string, version uint32) (directory.Procedure, bool) {
	if !local.IsVersion(version) {
		return c.Catalogue.Procedure(code, version)
	}

	p, known, err := c.here.entered.Find(code, version)
	if err != nil {
		c.here.Log.Error("an entered procedure cannot be read", "err", err)
	}
	if known {
		return p, true
	}

	if now, inForce := c.Current(code, c.here.Today()); inForce {
		return directory.Procedure{Code: code, Version: version, Name: now.Name, Field: now.Field}, false
	}
	for _, l := range c.here.Routes.Cards().Listed(nil) {
		if l.Code == code {
			return directory.Procedure{Code: code, Version: version, Name: l.Name, Field: l.Field}, false
		}
	}
	return p, false
}

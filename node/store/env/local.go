package env

import (
	"fmt"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier/localterms"
)

// maxListed bounds the listed entries that are cached. Making their whole list takes a megabyte.
const maxListed = 128

// withLocal is a catalogue that also finds the versions which offices have entered. None of them is ever current.
type withLocal struct {
	Catalogue
	here *Env
}

// Procedure implements Catalogue. Of an entered version that this node does not hold, it returns the name and the
// field that the catalogue has for the code, and false.
func (c withLocal) Procedure(code string, version uint32) (directory.Procedure, bool) {
	if !localterms.IsVersion(version) {
		return c.Catalogue.Procedure(code, version)
	}
	if version == localterms.Unentered {
		return localterms.Named(c.named(code)).Procedure(), true
	}

	p, known, err := c.here.entered.Find(code, version)
	if err != nil {
		c.here.Log.Error("an entered procedure cannot be read", "err", err)
	}
	if known {
		return p, true
	}

	if l := c.named(code); l.Field != "" {
		return directory.Procedure{Code: code, Version: version, Name: l.Name, Field: l.Field}, false
	}
	return p, false
}

// named returns the name and the field that the catalogue has for a code. Only a listed entry that the province's own
// offices handle has a level. For an unknown code, the code is the name.
func (c withLocal) named(code string) *summary.Listed {
	today := c.here.Today()
	if now, inForce := c.Current(code, today); inForce {
		return &summary.Listed{Code: code, Name: now.Name, Field: now.Field}
	}

	key := fmt.Sprintln(c.here.Directory.Number(), today, code)
	if found, ok := c.here.listed.Get(key); ok {
		return found
	}

	found := summary.Listed{Code: code, Name: directory.Text{VI: code}}
	for _, l := range c.here.Routes.Cards().Listed(nil) {
		if l.Code == code {
			found = l
		}
	}
	if found.Agency != "" {
		found.Level = ""
	}
	c.here.listed.Add(key, &found)
	return &found
}

package certentry

import (
	"slices"

	"motcua/directory"
)

// Organisation is a party that signs through a representative. Keys are append only, in all of this file.
type Organisation struct {
	Name     string `cbor:"1,keyasint"`
	Code     string `cbor:"2,keyasint,omitempty"` // its enterprise or tax code
	Capacity string `cbor:"3,keyasint,omitempty"` // the representative's post, or letter of authority
}

// String is the name with the code, as the book has it.
func (o Organisation) String() string {
	if o.Code == "" {
		return o.Name
	}
	return o.Name + ", mã số " + o.Code
}

// Party names a person, or an organisation with its representative.
func (p Person) Party() string {
	if p.For.Name == "" {
		return p.Name
	}
	return p.For.Name + " (đại diện: " + p.Name + ")"
}

// Contract is the entry that an amendment changes or cancels. It is zero for one that these books do not have.
type Contract struct {
	Office  directory.OfficeCode `cbor:"1,keyasint"` // that wrote its book
	Ref     Ref                  `cbor:"2,keyasint"`
	Cancels bool                 `cbor:"3,keyasint,omitempty"`
}

// Warning is one that held when somebody acted.
type Warning struct {
	Kind  string   `cbor:"1,keyasint"`
	Facts []string `cbor:"2,keyasint,omitempty"`
	Shown bool     `cbor:"3,keyasint,omitempty"`
}

// Warnings are those at the entry, and those at its signature.
type Warnings struct {
	Clerk  []Warning `cbor:"1,keyasint,omitempty"`
	Signer []Warning `cbor:"2,keyasint,omitempty"`
}

// Additions are what an entry's own row leaves out, except for its remarks.
type Additions struct {
	Honorifics    map[string]string       `cbor:"1,keyasint,omitempty"` // by identity number
	Organisations map[string]Organisation `cbor:"2,keyasint,omitempty"` // by that of the representative
	Contract      Contract                `cbor:"3,keyasint,omitzero"`
	Warnings      Warnings                `cbor:"4,keyasint"`
}

// IsEmpty tells whether there is nothing to store.
func (a Additions) IsEmpty() bool {
	n := len(a.Honorifics) + len(a.Organisations) + len(a.Warnings.Clerk) + len(a.Warnings.Signer)
	return n == 0 && a.Contract == Contract{}
}

// Additions returns those of an entry.
func (e Entry) Additions() Additions {
	a := Additions{map[string]string{}, map[string]Organisation{}, e.Contract, e.Warnings}
	for _, p := range e.Everybody() {
		if p.Honorific != "" {
			a.Honorifics[p.Identity] = p.Honorific
		}
		if p.For.Name != "" {
			a.Organisations[p.Identity] = p.For
		}
	}
	return a
}

// With returns an entry with its additions.
func (e Entry) With(a Additions) Entry {
	e.Contract = a.Contract
	e.Warnings = a.Warnings
	return e.withPersons(func(p *Person) {
		p.Honorific = a.Honorifics[p.Identity]
		p.For = a.Organisations[p.Identity]
	})
}

// withPersons returns a copy in which persons and witnesses are changed.
func (e Entry) withPersons(change func(*Person)) Entry {
	changed := func(all []Person) []Person {
		all = slices.Clone(all)
		for i := range all {
			change(&all[i])
		}
		return all
	}
	e.Persons = changed(e.Persons)
	if e.Deed != nil {
		e.Deed = new(*e.Deed)
		e.Deed.Witnesses = changed(e.Deed.Witnesses)
	}
	return e
}

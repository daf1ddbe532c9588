// Package wordform writes answers into the Word file of a prescribed form, and keeps its wording. It is pure.
package wordform

import (
	"motcua/crypto/digest"
	"motcua/node/document/docx"
)

// Original is a Word file of the catalogue, with the answer that belongs in each of its blanks.
type Original struct {
	File digest.Digest `json:"file"`
	Ties []Tie         `json:"ties"`
}

// Tie puts an answer into a blank.
type Tie struct {
	// At are the dots, leader, box or empty cell. Further spots are the lines on which the blank goes on.
	At []docx.Spot `json:"at"`
	// ID names the answer as package form does: mother.name, members.2.born. Several, with commas between them, are
	// printed as a list of those that are given.
	ID   string `json:"id"`
	Part Part   `json:"part,omitempty"`
	// Option is the one for which a [Tick] is set. Without it the answer is a box.
	Option string `json:"option,omitempty"`
}

// Unticked is the option of a [Tick] that says no to a box.
const Unticked = "false"

// Part is what a blank shows of an answer. The zero part is all of it.
type Part string

// The parts.
const (
	Day      Part = "day"
	Month    Part = "month"
	Year     Part = "year"
	Capitals Part = "capitals"
	InWords  Part = "words"   // of a date or an amount
	Letters  Part = "letters" // one character in each spot
	Tick     Part = "tick"

	Street   Part = "street"
	Commune  Part = "commune"
	District Part = "district" // a place has none, so its blank stays
	Province Part = "province" // or the country, of a place abroad
)

// OfPlace tells whether it is a part of the shared block "place".
func (p Part) OfPlace() bool { return p == Street || p == Commune || p == District || p == Province }

// The ids of what the office knows without asking.
const (
	Addressee = "@to"
	Place     = "@place"
	Today     = "@day"
	Issuer    = "@issuer"    // of a result
	Above     = "@above"     // the body above the issuer
	Number    = "@number"    // of a result
	Head      = "@head"      // who decides, above the grounds of a result
	Role      = "@role"      // the title of its signatory
	Signatory = "@signatory" // of a result
)

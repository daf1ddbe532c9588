package quota

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/replication/spool"
)

// The bounds, in bytes. Everybody together has a quarter of the disk's room above blob.Reserve.
const (
	PersonBytes  = ledger.MaxHeld
	AddressBytes = 2 * PersonBytes
	GuestBytes   = 4 << 30
	// Floor is how much of the disk the files of applicants leave free, and textFloor the same for their forms.
	Floor     = 2 * blob.Reserve
	textFloor = 256 << 20
	// textBytes are there for forms even where the disk has no room for files.
	textBytes = 64 << 20
	// crowdedShare divides the bounds of a person and an address once half of a common bound is used. So it takes
	// many addresses to use the other half.
	crowdedShare = 10
)

// What things count for, in bytes. This also bounds their number.
const (
	fileCost   = 16 << 10 // beside its own bytes
	draftCost  = 128 << 10
	recordCost = 512 << 10 // of a submission, reply or complaint
)

// EndedLife is how long a submission counts after it has ended without being accepted.
const EndedLife = 30 * 24 * time.Hour

// Payer is who is charged. It holds digests: no name, number or address.
type Payer struct {
	Person  string `cbor:"1,keyasint,omitempty"`
	Address string `cbor:"2,keyasint,omitempty"` // "" where no address is bounded
	Guest   bool   `cbor:"3,keyasint,omitempty"`
}

// PayerOf is a person at a network address; either may be zero. A guest is known by number and phone together: a
// new visit is the same person, but who knows only somebody's number cannot use up their room. An account whose
// number is proved does not share the bound of its address.
func PayerOf(a directory.Account, address string) (p Payer) {
	key := func(s string) string { return digest.Of([]byte("motcua payer v1\n" + s)).String()[:24] }
	switch p.Guest = a.ID.IsGuest(); {
	case p.Guest && a.Phone != "":
		p.Person = key("guest " + a.Identity + " " + a.Phone)
	case a.ID != "":
		p.Person = key("account " + string(a.ID))
	}
	if address != "" && !a.Proved() {
		p.Address = key("address " + address)
	}
	return p
}

// need is what somebody asks to store.
type need struct {
	Payer
	bytes   int64
	text    bool // a form and no file
	parcel  bool // a copy of what is stored, for another office
	arrives bool // from another portal
}

// usage is the bytes that are charged to a payer's person and address, to all guests, and to everybody.
type usage struct{ person, address, guests, all int64 }

// judge refuses a need that would pass a bound. It is pure but for hasRoom, which tells whether so much is free.
func judge(n need, u usage, hasRoom func(uint64) bool) error {
	floor := int64(Floor)
	switch {
	case n.parcel: // its files were judged when they came, so only who is beyond a bound already is refused
		floor, n.bytes = Floor+n.bytes, 0
	case n.text:
		floor = textFloor
	case n.arrives:
		floor += n.bytes
	}
	u = usage{u.person + n.bytes, u.address + n.bytes, u.guests + n.bytes, u.all + n.bytes}
	if n.text || n.parcel || n.arrives { // who has no room for another file can still hand in
		u = usage{u.person * 15 / 16, u.address * 15 / 16, u.guests * 15 / 16, u.all * 15 / 16}
	}
	if n.arrives { // the last quarter is for the visitors of this portal
		u.guests, u.all = u.guests*4/3, u.all*4/3
	}
	within := func(parts int64) bool { // of the room that the disk would have without all that is charged
		return n.text && u.all <= textBytes || hasRoom(uint64(blob.Reserve+(parts-1)*u.all))
	}
	share := int64(1)
	if !n.parcel && (n.Guest && u.guests > GuestBytes/2 || !within(8)) {
		share = crowdedShare
	}
	switch {
	case !hasRoom(uint64(floor)):
		return &Refusal{Disk: true, key: "quota.disk"}
	case !within(4):
		return &Refusal{key: "quota.all"}
	case n.Guest && u.guests > GuestBytes:
		return &Refusal{key: "quota.guests"}
	case n.Person != "" && u.person > PersonBytes/share:
		return &Refusal{key: "quota.person", args: []any{PersonBytes / share >> 20, int(EndedLife.Hours() / 24)}}
	case n.Address != "" && u.address > AddressBytes/share:
		return &Refusal{key: "quota.address", args: []any{AddressBytes / share >> 20}}
	}
	return nil
}

// Refusal says which bound is reached, and what to do. It is also a *dossier.Rule, and spool.ErrNoRoom.
type Refusal struct {
	Disk bool // the disk is short of room, whoever has filled it

	key  string
	args []any
}

// In words the refusal for an applicant.
func (r *Refusal) In(l i18n.Lang) string { return l.T(r.key, r.args...) }

func (r *Refusal) Error() string { return r.In(i18n.EN) }

// Unwrap lets pages and the courier treat it as they treat its kin.
func (r *Refusal) Unwrap() []error {
	words := i18n.BothFrom(r.In)
	return []error{&dossier.Rule{Code: "quota", Message: words}, spool.ErrNoRoom}
}

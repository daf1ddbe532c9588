package archive

import (
	"cmp"
	"fmt"
	"math"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/evidence"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Register is that of one office. It is safe for concurrent use, but only one hand-over is worked on at a time.
type Register struct {
	*env.Env
	Ledger *ledger.Ledger
}

// HandOver is one hand-over, and how far it has come. Keys are append only.
type HandOver struct {
	Year      int    `cbor:"1,keyasint" json:"year"`
	Turn      int    `cbor:"2,keyasint" json:"turn"` // among those of its year, from 1
	Recipient string `cbor:"3,keyasint" json:"recipient"`
	Begun     int64  `cbor:"4,keyasint" json:"begun"`            // Unix milliseconds
	Signed    int64  `cbor:"5,keyasint,omitempty" json:"signed"` // 0 while it is under way
	// Void tells that its packages were lost, so that its dossiers are to be handed over again.
	Void     bool  `cbor:"6,keyasint,omitempty" json:"void,omitempty"`
	Listed   bool  `cbor:"7,keyasint,omitempty" json:"-"` // all its dossiers are in the list
	Total    int   `cbor:"8,keyasint,omitempty" json:"total"`
	Done     int   `cbor:"9,keyasint,omitempty" json:"done"` // dossiers in confirmed packages
	Packages int   `cbor:"10,keyasint,omitempty" json:"packages"`
	Bytes    int64 `cbor:"11,keyasint,omitempty" json:"bytes"`
	// Incomplete counts the dossiers that were packed without a damaged paper. Damaged counts those that damage keeps
	// out of the packages.
	Incomplete int `cbor:"12,keyasint,omitempty" json:"incomplete"`
	Damaged    int `cbor:"13,keyasint,omitempty" json:"damaged"`
	// Password encrypts its packages. It is stored, so that a hand-over has one, however often it is interrupted.
	Password string `cbor:"14,keyasint,omitempty" json:"-"`

	office string // of an inherited one
}

// Number names a hand-over: "2026-1". That of an inherited one names its office too.
func (h HandOver) Number() string {
	return custody.Qualify(fmt.Sprintf("%d-%d", h.Year, h.Turn), h.office)
}

// Open tells whether it is under way.
func (h HandOver) Open() bool { return h.Signed == 0 && !h.Void }

// Item is a dossier of a hand-over.
type Item struct {
	Code  string        `cbor:"1,keyasint" json:"code"`
	Chain digest.Digest `cbor:"2,keyasint" json:"-"`
	Head  digest.Digest `cbor:"3,keyasint,omitzero" json:"-"` // its last event, once it is packed
	// Damage says why it could not be packed. It names no person and no paper's name.
	Damage string `cbor:"4,keyasint,omitempty" json:"damage,omitempty"`
}

func (it Item) name(number string) string { return number + "/" + it.Code + "/" + it.Chain.String() }

// mark says in which hand-over a dossier was packed last, and how it stood then.
type mark struct {
	Number string        `cbor:"1,keyasint"`
	Head   digest.Digest `cbor:"2,keyasint"`
}

// offer is a package that was written and is not confirmed.
type offer struct {
	Package evidence.ArchivePackage `cbor:"1,keyasint"`
	Items   []Item                  `cbor:"2,keyasint"`
}

const (
	handOvers store.Book[HandOver]                = "archive/hand-overs" // by number
	listed    store.Book[Item]                    = "archive/listed"     // by Item.name, until it is in a package
	offers    store.Book[offer]                   = "archive/offers"     // by number
	packages  store.Book[evidence.ArchivePackage] = "archive/packages"   // by number and place
	marks     store.Book[mark]                    = "archive/marks"      // by chain
	records   store.Book[signed.Record]           = "archive/records"    // by number

	op = "archive"
)

// HandedOver tells whether a dossier, as it stands, is in a package of a signed hand-over.
func HandedOver(t *store.Tx, root digest.Digest) (bool, error) {
	last, known, err := archivedHead(t, root)
	if !known {
		return false, err
	}
	head, err := t.Head(root)
	return err == nil && (head.ID == last || head.Length == 0), err // a destroyed chain has no head
}

// archivedHead is the last event of a dossier that the archive has, from this office or from a closed one.
func archivedHead(t *store.Tx, root digest.Digest) (_ digest.Digest, known bool, _ error) {
	m, marked, err := marks.Get(t, root.String())
	if err != nil {
		return m.Head, false, err
	}
	if marked {
		h, _, err := handOvers.Get(t, m.Number)
		if err != nil || h.Signed != 0 && !h.Void {
			return m.Head, err == nil, err
		}
	}
	return inheritedMarks.Get(t, root.String())
}

// HandOvers lists all hand-overs, the latest year and turn first.
func (r *Register) HandOvers() (out []HandOver, err error) {
	out, err = lifecycle.List(r.Store, handOvers, "", math.MaxInt)
	sorting.SortFunc(out, func(a, b HandOver) int { return cmp.Or(b.Year-a.Year, b.Turn-a.Turn) })
	return out, err
}

// Find returns a hand-over with its confirmed packages.
func (r *Register) Find(number string) (h HandOver, all []evidence.ArchivePackage, err error) {
	number, office := custody.Split(number)
	err = r.Store.View(func(t *store.Tx) error {
		t = t.Inherited(office)
		if h, err = find(t, number); err == nil {
			all, err = packages.List(t, number+"/", math.MaxInt)
		}
		return err
	})
	h.office = office
	return h, all, err
}

func find(t *store.Tx, number string) (HandOver, error) {
	h, ok, err := handOvers.Get(t, number[:min(len(number), 20)])
	if err == nil && !ok {
		err = directory.Errorf(op, directory.NotFound, "there is no hand-over %.20q", number)
	}
	return h, err
}

// Waiting returns at most n dossiers of a hand-over that are in no package, in the order of their codes: those that
// were found damaged, or the others.
func (r *Register) Waiting(number string, damaged bool, n int) (out []Item, err error) {
	number, office := custody.Split(number)
	err = r.Store.View(func(t *store.Tx) error {
		return listed.Each(t.Inherited(office), number+"/", "", func(_ string, it Item) (bool, error) {
			if damaged == (it.Damage != "") {
				out = append(out, it)
			}
			return len(out) < n, nil
		})
	})
	return out, err
}

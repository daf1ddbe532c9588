package personfact

import (
	"slices"

	"golang.org/x/crypto/argon2"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/pointerset"
)

// Every office keeps a pointer to what any other has decided about a person. Only the person's name with an identity
// number finds it and opens it. Numbers alone are few enough to try them all, and each try is slow: so a stolen node
// gets no list of people.

const (
	index   pointerset.Index[pointer] = "person-index"
	tagged  store.Book[bool]          = "person-index/tags"   // by tag and the name of a pointer
	chained store.Book[bool]          = "person-index/chains" // by [pointer.Chain] and the name of a pointer
)

// pointer stands for one dossier, or ends an earlier pointer. Keys are append only.
type pointer struct {
	pointerset.Head
	Chain   string   `cbor:"3,keyasint,omitempty"` // see [chainName]
	Salt    string   `cbor:"4,keyasint,omitempty"`
	Entries []sealed `cbor:"5,keyasint,omitempty"`
}

// sealed is an encrypted [statement].
type sealed struct {
	Tag  directory.Tag `cbor:"1,keyasint"`
	Body []byte        `cbor:"2,keyasint"`
}

// statement is what a dossier says of one person. It names nobody. Keys are append only.
type statement struct {
	Code      string         `cbor:"1,keyasint"`
	Procedure string         `cbor:"2,keyasint"`
	Version   uint32         `cbor:"3,keyasint"`
	Day       directory.Date `cbor:"4,keyasint"`
	At        int64          `cbor:"5,keyasint"`
	Granted   bool           `cbor:"6,keyasint,omitempty"`
	Facts     []statedFact   `cbor:"7,keyasint"`
}

type statedFact struct {
	Fact  string         `cbor:"1,keyasint"`
	Since directory.Date `cbor:"2,keyasint,omitempty"`
	Dated bool           `cbor:"3,keyasint,omitempty"` // the form has asked for Since
	// Spouse finds the death that ends a marriage.
	Spouse secret `cbor:"4,keyasint,omitzero"`
}

// The bounds of a pointer.
const (
	maxEntries = 16
	maxBody    = 1 << 10 // bytes
	maxName    = 64      // bytes of a chain's name, or of a salt
)

// IsWellFormed implements [pointerset.Pointer].
func (p pointer) IsWellFormed() bool {
	isLarge := func(s sealed) bool { return len(s.Body) > maxBody }
	if len(p.Entries) > maxEntries || slices.ContainsFunc(p.Entries, isLarge) {
		return false
	}
	return max(len(p.Chain), len(p.Salt)) <= maxName && (len(p.Entries) == 0) == (p.End != nil)
}

// Weight implements [pointerset.Pointer].
func (p pointer) Weight() int { return 10 + 10*len(p.Entries) }

// chainName lets an office find the pointers to a chain, and tells others nothing of it.
func chainName(chain digest.Digest) string {
	return digest.Of([]byte("pointer\n"+chain.String())).Short() + "/"
}

func indexPointer(name string, p pointer) (all []lifecycle.Entry) {
	for _, s := range p.Entries {
		all = append(all, lifecycle.EntryIn(tagged, string(s.Tag[:])+name, true))
	}
	if p.End == nil {
		all = append(all, lifecycle.EntryIn(chained, p.Chain+name, true))
	}
	return all
}

// secret is worked out from a mark of a person.
type secret [32]byte

// The cost of a secret, by Argon2id: some milliseconds. All offices must agree on it.
const (
	secretSalt   = "motcua person v1"
	secretPasses = 2
	secretKiB    = 4 << 10
)

func secretOf(mark string) secret {
	return secret(argon2.IDKey([]byte(mark), []byte(secretSalt), secretPasses, secretKiB, 1, uint32(len(secret{}))))
}

func (s secret) tag() directory.Tag {
	sum := digest.Of(append(s[:], "tag"...))
	return directory.Tag(sum[:])
}

func (s secret) cipher(salt string) *encrypt.Cipher {
	return encrypt.NewCipher(encrypt.Key(digest.Of(append(s[:], "key\n"+salt...))))
}

// seal gives the same bytes for the same salt. So store only one statement under each.
func (s secret) seal(salt string, said statement) sealed {
	plain, _ := cbor.Marshal(said) // its types all encode
	return sealed{s.tag(), s.cipher(salt).Seal(0, true, plain)}
}

// open returns what a pointer says under a secret, false for nothing that can be read.
func (s secret) open(p pointer) (said statement, ok bool) {
	i := slices.IndexFunc(p.Entries, func(e sealed) bool { return e.Tag == s.tag() })
	if i < 0 {
		return said, false
	}
	plain, err := s.cipher(p.Salt).Open(0, true, p.Entries[i].Body)
	return said, err == nil && cbor.Unmarshal(plain, &said) == nil
}

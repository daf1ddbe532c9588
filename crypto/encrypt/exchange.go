package encrypt

import (
	"crypto/rand"
	"slices"
	"sync"

	"github.com/cloudflare/circl/hpke"

	"motcua/crypto/digest"
)

// Most of the price of a sealed key is X-Wing's. Keys that go to the same recipient one after the other can share it:
// suite 2 is one exchange for many keys, and for each a secret exported from it (RFC 9180, section 5.3) by a random
// salt, which encrypts the key with AES-256-GCM. A sealed key holds all of it, and opens whether or not others of its
// exchange have come:
//
//	1 byte  1,120 bytes                 16 bytes  48 bytes
//	suite   what X-Wing encapsulated    salt      encrypted key
const (
	shared    = 2
	saltSize  = 16
	maxShared = 256 // keys of one exchange: who learns its secret learns them all
	maxKnown  = 256 // exchanges that a private key remembers to have opened
)

var sharedInfo = []byte("motcua seal v2")

// exchange is what keys are sealed to a public key with.
type exchange struct {
	mu   sync.Mutex
	may  bool // the recipient opens suite 2
	sent []byte
	c    hpke.Context
	left int // keys that it is good for
}

// MayShare notes whether the program that holds the private key is known to open suite 2. Until then keys are sealed
// with suite 1, which every version opens.
func (p *PublicKey) MayShare(may bool) {
	p.exchange.mu.Lock()
	defer p.exchange.mu.Unlock()
	p.exchange.may = may
}

// share returns the exchange for the next key, nil if the recipient may not open it.
func (p *PublicKey) share() (c hpke.Context, sent []byte, err error) {
	e := &p.exchange
	e.mu.Lock()
	defer e.mu.Unlock()
	if !e.may {
		return nil, nil, nil
	}
	if e.left == 0 {
		if e.sent, e.c, err = begin(p, sharedInfo); err != nil {
			return nil, nil, err
		}
		e.left = maxShared
	}
	e.left--
	return e.c, e.sent, nil
}

// sealShared seals a key within an exchange.
func sealShared(c hpke.Context, sent []byte, purpose string, k Key) []byte {
	salt := make([]byte, saltSize)
	rand.Read(salt)
	return slices.Concat([]byte{shared}, sent, salt, exported(c, purpose, salt).Seal(0, true, k[:]))
}

// exported is the cipher of one key of an exchange.
func exported(c hpke.Context, purpose string, salt []byte) *Cipher {
	return NewCipher(Key(c.Export(slices.Concat(salt, []byte(purpose)), KeySize)))
}

// openShared opens what sealShared has sealed, without the suite.
func (p *PrivateKey) openShared(purpose string, sealed []byte) (k Key, err error) {
	at := xwing.CiphertextSize()
	if len(sealed) != at+saltSize+KeySize+Overhead {
		return k, ErrOpen
	}
	c, err := p.known.find(p, sealed[:at])
	if err != nil {
		return k, ErrOpen
	}
	b, err := exported(c, purpose, sealed[at:at+saltSize]).Open(0, true, sealed[at+saltSize:])
	if err != nil {
		return k, err
	}
	return Key(b), nil
}

// known are the exchanges that a private key has opened last.
type known struct {
	mu   sync.Mutex
	by   map[digest.Digest]hpke.Context
	ring []digest.Digest
	next int
}

func (k *known) find(p *PrivateKey, sent []byte) (hpke.Context, error) {
	id := digest.Of(sent)
	k.mu.Lock()
	c, ok := k.by[id]
	k.mu.Unlock()
	if ok {
		return c, nil
	}
	c, err := p.begun(sharedInfo, sent)
	if err == nil {
		k.add(id, c)
	}
	return c, err
}

func (k *known) add(id digest.Digest, c hpke.Context) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if _, twice := k.by[id]; twice {
		return
	}
	if k.by == nil {
		k.by, k.ring = map[digest.Digest]hpke.Context{}, make([]digest.Digest, maxKnown)
	}
	delete(k.by, k.ring[k.next])
	k.by[id], k.ring[k.next] = c, id
	k.next = (k.next + 1) % maxKnown
}

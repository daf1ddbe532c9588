package directory

import (
	"fmt"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory/lazy"
)

// Genesis is what a province begins with: the same bytes on every server and every node. Trust in editions starts from
// its members. It holds a secret, the gossip key, so it is kept where only its owner reads.
type Genesis struct {
	Version  uint8      `cbor:"1,keyasint"` // 1
	Province Text       `cbor:"2,keyasint"`
	Prefix   OfficeCode `cbor:"3,keyasint"` // of every office of the province, as in H32
	Members  []Member   `cbor:"4,keyasint"`
	// GossipKey is shared by all nodes and servers; it keeps strangers out of the gossip and protects nothing else.
	GossipKey []byte `cbor:"5,keyasint"`
	Created   int64  `cbor:"6,keyasint"` // Unix seconds
	// Recovery is the public key (signed.PublicKey) that may name new members when a majority of the old ones is lost
	// for good. Its secret lies in a safe. None: a province without one cannot be recovered without enrolling every
	// node anew.
	Recovery []byte `cbor:"7,keyasint,omitempty"`
	// Level is the upgrade level (command.Level) that all its first servers understand; 0 for 1.
	Level uint32 `cbor:"8,keyasint,omitempty"`
	// BackupKey is the signed record of the first key for backups. A province that was founded before 0.8 has none.
	BackupKey []byte `cbor:"9,keyasint,omitempty"`
}

// Bounds of a genesis.
const (
	MaxMembers    = 9
	GossipKeySize = 32
	MaxGenesis    = 64 << 10 // of its bytes
)

var memberName = lazy.Regexp(`^[a-z][a-z0-9-]{0,31}$`)

// Validate checks names, keys and numbers. A member's name is never an office code.
func (g Genesis) Validate() error {
	switch {
	case g.Version != 1:
		return Errorf("read genesis", Newer, "it is of format %d, this version reads format 1; upgrade", g.Version)
	case g.Province.VI == "" || len(g.Province.VI) > 200 || len(g.Province.EN) > 200:
		return fmt.Errorf("genesis: province name missing or over 200 bytes")
	case len(g.GossipKey) != GossipKeySize:
		return fmt.Errorf("genesis: gossip key of %d bytes, want %d", len(g.GossipKey), GossipKeySize)
	}
	return validFounding("genesis", g.Prefix, g.Recovery, g.Members)
}

// validFounding checks what a genesis and its charter have in common.
func validFounding(what string, prefix OfficeCode, recovery []byte, members []Member) error {
	if err := prefix.Validate(); err != nil {
		return fmt.Errorf("%s: prefix: %w", what, err)
	}
	if len(recovery) > 0 {
		if _, err := signed.ParsePublicKey(recovery); err != nil {
			return fmt.Errorf("%s: recovery key: %w", what, err)
		}
	}
	return ValidMembers(members)
}

// ValidMembers checks the names, addresses and keys of the directory's servers, and that there are 1 to MaxMembers.
func ValidMembers(members []Member) error {
	if len(members) == 0 || len(members) > MaxMembers {
		return fmt.Errorf("genesis: %d members, want 1 to %d", len(members), MaxMembers)
	}
	return validMembers(members)
}

func validMembers(members []Member) error {
	names, keys := map[string]bool{}, map[string]bool{}
	for _, m := range members {
		if !memberName().MatchString(m.Name) || names[m.Name] {
			return fmt.Errorf("genesis: member %q: malformed or repeated name, want a-z 0-9 - as in dir-1", m.Name)
		}
		if m.Addr == "" || len(m.Addr) > 200 {
			return fmt.Errorf("genesis: member %s: no address host:port", m.Name)
		}
		if _, err := m.Identity.Keys(); err != nil {
			return fmt.Errorf("genesis: member %s: %w", m.Name, err)
		}
		if keys[string(m.Identity.TLS)] {
			return fmt.Errorf("genesis: member %s: its key is another member's", m.Name)
		}
		names[m.Name], keys[string(m.Identity.TLS)] = true, true
	}
	return nil
}

// Bytes returns the one encoding of the genesis.
func (g Genesis) Bytes() ([]byte, error) {
	if err := g.Validate(); err != nil {
		return nil, err
	}
	return cbor.Marshal(g)
}

// ReadGenesis reads and validates what Bytes returns.
func ReadGenesis(b []byte) (Genesis, error) {
	var g Genesis
	if len(b) > MaxGenesis {
		return g, fmt.Errorf("genesis of %d bytes, at most %d", len(b), MaxGenesis)
	}
	if err := cbor.Unmarshal(b, &g); err != nil {
		return g, fmt.Errorf("genesis: %w; take the file from another server", err)
	}
	return g, g.Validate()
}

// Digest names the genesis; the zero Digest if it is not valid.
func (g Genesis) Digest() digest.Digest {
	b, err := g.Bytes()
	if err != nil {
		return digest.Digest{}
	}
	return digest.Of(b)
}

// Member returns the member of a name.
func (g Genesis) Member(name string) (Member, bool) {
	return MemberNamed(g.Members, name)
}

// Below tells whether an office code lies within the province.
func (g Genesis) Below(c OfficeCode) bool {
	return c == g.Prefix || strings.HasPrefix(string(c), string(g.Prefix)+".")
}

// TLSID names the TLS key of the member, as links are pinned to it.
func (m Member) TLSID() digest.Digest { return machinekey.TLSID(m.Identity.TLS) }

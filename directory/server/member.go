package server

import (
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/edition"
	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

// The names in a server's data folder of what makes it a member.
const (
	IdentityFile     = "identity.pem"
	NextIdentityFile = "identity.next.pem" // keys that will replace it with the next succession
	WelcomeFile      = "welcome.kept"
)

// welcomeType is the PEM type of a welcome; its number is the version of the format.
const welcomeType = "MOTCUA WELCOME V1"

// maxWelcome bounds a welcome, in bytes.
const maxWelcome = 32 << 20

// Welcome is what a new server needs to join a province: the genesis, and the successions that lead to the members of
// today. It holds the genesis' secret, so it is carried like a key.
type Welcome struct {
	Version uint8                      `cbor:"1,keyasint"` // 1
	Genesis []byte                     `cbor:"2,keyasint"` // directory.Genesis.Bytes
	Chain   []edition.SignedSuccession `cbor:"3,keyasint"`
	Self    directory.Member           `cbor:"4,keyasint"` // whom it is for
}

// Encode returns the text of a welcome.
func (w Welcome) Encode() ([]byte, error) {
	b, err := cbor.Marshal(w)
	if err != nil {
		return nil, err
	}
	return pem.EncodeToMemory(&pem.Block{Type: welcomeType, Bytes: b}), nil
}

// ReadWelcome reads what Encode returns and follows the successions. It also reads the bytes of a genesis alone: the
// welcome is then nil.
func ReadWelcome(text []byte) (directory.Genesis, *Welcome, error) {
	block, _ := pem.Decode(text)
	if block == nil {
		g, err := directory.ReadGenesis(text)
		return g, nil, err
	}
	w := new(Welcome)
	if block.Type != welcomeType || len(block.Bytes) > maxWelcome {
		return directory.Genesis{}, nil,
			fmt.Errorf("read welcome: it is a %q, not a %q; take the file that motcua directory join wrote, "+
				"and if its number is higher, upgrade", block.Type, welcomeType)
	}
	if err := cbor.UnmarshalVersioned(block.Bytes, w, 1); err != nil {
		return directory.Genesis{}, nil, fmt.Errorf("read welcome: %w", err)
	}
	g, err := directory.ReadGenesis(w.Genesis)
	if err != nil {
		return g, nil, fmt.Errorf("read welcome: %w", err)
	}
	_, err = edition.TrustOf(g).Follow(w.Chain)
	return g, w, err
}

// membership is who this server is among the members: its name, address and keys, and the files that keep them.
type membership struct {
	store   *store
	log     *slog.Logger
	dir     string
	genesis directory.Genesis
	addr    string // as in Config

	self        directory.Member
	identity    *machinekey.Private
	welcome     *Welcome
	next        nextKeys
	placed      bool          // the tables have the address that this server was started with
	tended      uint64        // state.MembersIndex up to which nothing about the members is to be done
	keptEpoch   uint64        // of the successions kept in the folder
	rotated     chan struct{} // closed when the keys were replaced
	rotatedOnce sync.Once
}

// readWelcome takes the welcome that was given, or the one that is kept in the folder.
func (s *membership) readWelcome() error {
	path := filepath.Join(s.dir, WelcomeFile)
	text, err := os.ReadFile(path)
	switch {
	case err == nil:
		_, kept, err := ReadWelcome(text)
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		s.welcome = kept // it has gone on since the one that was carried here
	case !errors.Is(err, os.ErrNotExist):
		return err
	case s.welcome != nil:
		return s.keepWelcome(*s.welcome)
	}
	return nil
}

func (s *membership) keepWelcome(w Welcome) error {
	text, err := w.Encode()
	if err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(s.dir, WelcomeFile), text)
}

// base is the members known before there are tables.
func (s *membership) base() []directory.Member {
	if s.welcome == nil {
		return s.genesis.Members
	}
	t, err := edition.TrustOf(s.genesis).Follow(s.welcome.Chain)
	if err != nil {
		return s.genesis.Members // readWelcome has followed it
	}
	return t.Members
}

// whoAmI finds which member this server's identity is. A server that stopped in the middle of changing its keys has
// two: if the members go by the next one already, it is taken into use.
func (s *membership) whoAmI() (directory.Member, error) {
	if err := s.genesis.Validate(); err != nil {
		return directory.Member{}, err
	}
	if err := s.readWelcome(); err != nil {
		return directory.Member{}, err
	}
	if err := s.loadNext(); err != nil {
		return directory.Member{}, err
	}
	me := s.identity.Public().ID()
	if m, ok := directory.MemberOf(s.base(), me); ok {
		return m, nil
	}
	if m, ok, err := s.whoIsNext(); ok || err != nil {
		return m, err
	}
	if m, ok := directory.MemberOf(s.genesis.Members, me); ok {
		return m, nil
	}
	if w := s.welcome; w != nil && w.Self.Identity.ID() == me {
		return w.Self, nil
	}
	return directory.Member{},
		errors.New("this identity is none of the genesis' members, and has no welcome: " +
			"use the identity whose card was given to motcua directory found or join")
}

// whoIsNext finds which member the next identity is, and has it take the place of the present one.
func (s *membership) whoIsNext() (m directory.Member, ok bool, err error) {
	s.next.Lock()
	defer s.next.Unlock()
	if s.next.id == nil {
		return m, false, nil
	}
	if m, ok = directory.MemberOf(s.base(), s.next.id.Public().ID()); !ok {
		return m, false, nil
	}
	if err := TakeNextIdentity(s.dir); err != nil {
		return m, false, err
	}
	s.identity, s.next.id = s.next.id, nil
	return m, true, nil
}

// members are the directory's servers that sign, as the tables have them.
func (s *membership) members() (all []directory.Member) {
	s.store.lookOrLog("members", func(r state.Reader) error {
		at, err := state.StandingOf(r)
		all = at.Members
		return err
	})
	if len(all) == 0 {
		all = s.base()
	}
	return all
}

// servers are all of the directory's servers: those that join and leave, too.
func (s *membership) servers(r state.Reader) ([]directory.Server, error) {
	all, err := state.Servers(r)
	if err == nil && len(all) == 0 {
		all = s.firstServers()
	}
	return all, err
}

// firstServers are the servers known before there are tables, this one included.
func (s *membership) firstServers() (all []directory.Server) {
	for _, m := range append(s.base(), s.self) {
		if _, twice := directory.MemberNamed(membersOf(all), m.Name); !twice {
			all = append(all, directory.Server{Member: m, State: directory.Voting})
		}
	}
	return all
}

// cardType is the PEM type of a server's card.
const cardType = "MOTCUA CARD V1"

// validCard checks what a person has typed before others rely on it: a genesis keeps names and addresses for ever.
func validCard(m directory.Member) error {
	host, port, err := net.SplitHostPort(m.Addr)
	if n, wrong := strconv.ParseUint(port, 10, 16); err != nil || wrong != nil || n == 0 || host == "" ||
		strings.ContainsAny(host, " /") {
		return fmt.Errorf("address %q: want host:port, at which other machines reach the server, "+
			"as in dir-1.example.vn:8600", m.Addr)
	}
	return directory.ValidMembers([]directory.Member{m})
}

// WriteCard returns the text of a server's card: its name, address and public keys.
func WriteCard(m directory.Member) ([]byte, error) {
	if err := validCard(m); err != nil {
		return nil, err
	}
	b, err := cbor.Marshal(m)
	return pem.EncodeToMemory(&pem.Block{Type: cardType, Bytes: b}), err
}

// ReadCard reads what WriteCard returns.
func ReadCard(text []byte) (m directory.Member, err error) {
	block, _ := pem.Decode(text)
	if block == nil || block.Type != cardType {
		return m, errors.New("this is not a card; use the .card file that motcua directory init wrote")
	}
	if err := cbor.Unmarshal(block.Bytes, &m); err != nil {
		return m, fmt.Errorf("card: %w", err)
	}
	return m, validCard(m)
}

func membersOf(all []directory.Server) (out []directory.Member) {
	for _, s := range all {
		out = append(out, s.Member)
	}
	return out
}

// keys are the identities that this server signs with: its own, and the one that will replace it.
func (s *membership) keys() []*machinekey.Private {
	s.next.Lock()
	defer s.next.Unlock()
	keys := []*machinekey.Private{s.identity}
	if s.next.id != nil {
		keys = append(keys, s.next.id)
	}
	return keys
}

func (s *membership) addresses() (out admin.Servers) {
	for _, m := range s.members() {
		out = append(out, directory.TokenServer{Addr: m.Addr, TLSID: m.TLSID()})
	}
	return out
}

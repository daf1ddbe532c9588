package replica

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/reform"
	"motcua/replication"
)

// view is one edition with its indexes. Only its cache of deltas changes.
type view struct {
	e      *edition.Edition
	digest digest.Digest  // of the body; zero for none
	signed edition.Signed // with the whole chain; its body is on the disk
	// signedNodes are those of the body. Those of e also have the revocations that a recovery has lost.
	signedNodes  []directory.Node
	contradicted []byte // see Replica.Contradicted
	stored       stored

	offices   map[directory.OfficeCode]directory.Office
	formerly  map[directory.OfficeCode][]directory.Office
	catalogue *catalogue // shared by the editions that leave it as it is
	withdrawn map[string][]directory.Withdrawal
	nodes     map[directory.OfficeCode]directory.Node
	peers     map[replication.Name]replication.Peer
	byTLS     map[digest.Digest]replication.Peer
	bySign    map[digest.Digest]replication.Peer

	packing sync.Mutex
	packed  map[edition.Held][]byte // deltas to this edition
}

// contradicts tells whether the edition fails to go on from the one before. One that comes several numbers later
// cannot be compared.
func (v *view) contradicts(before *view) bool {
	isNext := before.e.Number > 0 && v.e.Number == before.e.Number+1
	return isNext && v.e.Prev != before.digest
}

// keyring keeps parsed keys from one edition to the next: parsing is the costly part of a new edition.
type keyring struct {
	mu   sync.Mutex
	keys map[digest.Digest]*machinekey.Keys
}

func newKeyring() *keyring { return &keyring{keys: map[digest.Digest]*machinekey.Keys{}} }

func (k *keyring) parse(p machinekey.Public) (*machinekey.Keys, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	id := p.ID()
	if known := k.keys[id]; known != nil {
		return known, nil
	}
	parsed, err := p.Keys()
	if err == nil {
		k.keys[id] = parsed
	}
	return parsed, err
}

// newView indexes an edition, whose procedures are in c.
func newView(e *edition.Edition, c *catalogue, keys *keyring) (*view, error) {
	v := &view{
		e:         e,
		catalogue: c,
		offices:   map[directory.OfficeCode]directory.Office{},
		formerly:  map[directory.OfficeCode][]directory.Office{},
		withdrawn: map[string][]directory.Withdrawal{},
		nodes:     map[directory.OfficeCode]directory.Node{},
		peers:     map[replication.Name]replication.Peer{},
		byTLS:     map[digest.Digest]replication.Peer{},
		bySign:    map[digest.Digest]replication.Peer{},
	}
	for _, o := range e.Offices {
		v.offices[o.Code] = o
		for _, s := range o.Successors {
			v.formerly[s] = append(v.formerly[s], o)
		}
	}
	rules, _ := directory.AnnexOn(c.annexes, reform.Annex, "")
	parts := reform.ReadRules(rules).Parts
	for _, o := range e.Offices {
		for _, s := range parts[o.Code] {
			v.formerly[s] = append(v.formerly[s], o)
		}
	}
	for _, w := range e.Withdrawn {
		v.withdrawn[w.Code] = append(v.withdrawn[w.Code], w)
	}
	for _, m := range e.Members {
		if err := v.addPeer(replication.Name(m.Name), m.Identity, m.Addr, 0, 0, keys); err != nil {
			return nil, err
		}
	}
	for _, n := range e.Nodes {
		if _, replaced := v.nodes[n.Office]; !replaced { // the node in use comes first
			v.nodes[n.Office] = n
		}
		if err := v.addPeer(replication.Name(n.Office), n.Identity, n.Addr, n.Revoked, n.Retired, keys); err != nil {
			return nil, err
		}
	}
	return v, nil
}

func (v *view) addPeer(
	name replication.Name, id machinekey.Public, addr string, revoked, retired int64, keys *keyring,
) error {
	k, err := keys.parse(id)
	if err != nil {
		return fmt.Errorf("keys of %s: %w", name, err)
	}
	p := replication.Peer{Name: name, Addr: addr, Keys: k}
	if revoked != 0 {
		p.Revoked = time.Unix(revoked, 0)
	}
	if retired != 0 {
		p.Retired = time.Unix(retired, 0)
	}
	if _, ok := v.peers[name]; !ok {
		v.peers[name] = p
	}
	v.byTLS[machinekey.TLSID(id.TLS)] = p
	v.bySign[k.Sign.ID()] = p
	return nil
}

// Resolve implements replication.Resolver: the key that a name has now, or the revoked one it had last.
func (r *Replica) Resolve(name replication.Name) (replication.Peer, error) {
	p, ok := r.now.Load().peers[name]
	if !ok {
		return p, fmt.Errorf("%s: %w", name, replication.ErrUnknown)
	}
	return p, nil
}

// Identify implements replication.Resolver, for keys once in use too.
func (r *Replica) Identify(tlsID digest.Digest) (replication.Peer, error) {
	p, ok := r.now.Load().byTLS[tlsID]
	if !ok {
		return p, fmt.Errorf("key %s: %w", tlsID.Short(), replication.ErrUnknown)
	}
	return p, nil
}

// Signer returns whose signing key this is or was, by signed.Record.Signer. A key that was revoked or replaced has
// Revoked set: what it signed before stays valid.
func (r *Replica) Signer(key digest.Digest) (replication.Peer, bool) {
	p, ok := r.now.Load().bySign[key]
	return p, ok
}

// Members returns the directory's servers.
func (r *Replica) Members() []directory.Member { return slices.Clone(r.now.Load().e.Members) }

// Node returns the node an office has now, or the revoked one it had last.
func (r *Replica) Node(office directory.OfficeCode) (directory.Node, bool) {
	n, ok := r.now.Load().nodes[office]
	return n, ok
}

// KeysEver counts the keys that an office's nodes have had, with the one in use.
func (r *Replica) KeysEver(office directory.OfficeCode) (count int) {
	for _, n := range r.now.Load().e.Nodes {
		if n.Office == office {
			count++
		}
	}
	return count
}

// Retired returns the keys that an office's node had before and has itself put others in the place of, newest first,
// without those that were revoked since.
func (r *Replica) Retired(office directory.OfficeCode) (out []replication.Peer) {
	v := r.now.Load()
	for _, n := range v.e.Nodes {
		if n.Office != office || n.Retired == 0 || n.Revoked != 0 {
			continue
		}
		if p, ok := v.byTLS[machinekey.TLSID(n.Identity.TLS)]; ok {
			out = append(out, p)
		}
	}
	slices.SortFunc(out, func(a, b replication.Peer) int { return b.Retired.Compare(a.Retired) })
	return out
}

// Predecessors counts the machines that were the office's before the one it has, on the day that one was enrolled; on
// every other day it is 0.
func (r *Replica) Predecessors(office directory.OfficeCode, on directory.Date) (count int) {
	v := r.now.Load()
	now, ok := v.nodes[office]
	if !ok || directory.DateOf(time.Unix(now.Enrolled, 0)) != on {
		return 0
	}
	for _, n := range v.e.Nodes {
		if n.Office == office && n.Retired == 0 && !bytes.Equal(n.Identity.Sign, now.Identity.Sign) {
			count++ // retired keys were of a machine that is counted by its last
		}
	}
	return count
}

// Replacements returns when each machine of an office but its first was enrolled, in Unix seconds, ascending.
func (r *Replica) Replacements(office directory.OfficeCode) (times []int64) {
	for _, n := range r.now.Load().e.Nodes {
		if n.Office == office && n.Retired == 0 {
			times = append(times, n.Enrolled)
		}
	}
	slices.Sort(times)
	return times[min(1, len(times)):]
}

// Nodes returns the nodes in use, in the order of their offices.
func (r *Replica) Nodes() []directory.Node {
	v := r.now.Load()
	out := make([]directory.Node, 0, len(v.e.Nodes))
	for _, n := range v.e.Nodes {
		if n.Revoked == 0 && n.Retired == 0 {
			out = append(out, n)
		}
	}
	return out
}

// Levels returns the levels of a date, nearest to the citizen first.
func (r *Replica) Levels(on directory.Date) []directory.Level {
	var out []directory.Level
	for _, l := range r.now.Load().e.Levels {
		if l.Valid.Contains(on) {
			out = append(out, l)
		}
	}
	slices.SortStableFunc(out, func(a, b directory.Level) int { return cmp.Compare(a.Rank, b.Rank) })
	return out
}

// Offices returns the offices of a date, in the order of their codes.
func (r *Replica) Offices(on directory.Date) []directory.Office {
	all := slices.Clone(r.now.Load().e.Offices) // one allocation: many pages of the portal ask
	return slices.DeleteFunc(all, func(o directory.Office) bool { return !o.Valid.Contains(on) })
}

// Office returns an office, also one that is no more.
func (r *Replica) Office(code directory.OfficeCode) (directory.Office, bool) {
	o, ok := r.now.Load().offices[code]
	return o, ok
}

// Formerly returns the offices that an office takes over, or has taken over, in the order of their codes; then those
// that stay and give it a part of their area.
func (r *Replica) Formerly(code directory.OfficeCode) []directory.Office {
	return slices.Clone(r.now.Load().formerly[code])
}

// Fields returns the fields of work. They have no dates yet: a field is listed while a procedure names it.
func (r *Replica) Fields(directory.Date) []directory.Field {
	return slices.Clone(r.now.Load().e.Fields)
}

// Calendar returns the calendar in force, false before the first is published.
func (r *Replica) Calendar() (directory.Calendar, bool) {
	c := r.now.Load().e.Calendar
	if c == nil {
		return directory.Calendar{}, false
	}
	return *c, true
}

// IsMember tells whether a name is that of a directory server.
func (r *Replica) IsMember(name replication.Name) bool {
	_, ok := directory.MemberNamed(r.now.Load().e.Members, string(name))
	return ok
}

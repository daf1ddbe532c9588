package invariants

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/directory/server/cluster"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/replication"
)

// Node is what is read of one office.
type Node struct {
	Store   *store.Store
	Replica *replica.Replica
}

// Nodes are those that are counted.
type Nodes map[directory.OfficeCode]Node

// Take reads the nodes. The caller adds what the directory has: its tables, editions and tracks.
func Take(nodes Nodes, said Promises) (*Census, error) {
	return take(context.Background(), nodes, said)
}

func take(ctx context.Context, nodes Nodes, said Promises) (*Census, error) {
	c := &Census{
		Said: said, Offices: map[directory.OfficeCode]*Holdings{}, Tracks: map[string]map[string]string{},
		Tables: map[string]map[string]digest.Digest{}, Editions: map[string][]byte{},
	}
	for code, n := range nodes {
		h, errStore := n.holdings()
		s, err := edition.Read(n.Replica.Bytes())
		if err = errors.Join(errStore, err, ctx.Err()); err != nil {
			return nil, fmt.Errorf("census of %s: %w", code, err)
		}
		c.Offices[code], c.Editions[string(code)] = h, s.Body
	}
	for code, h := range c.Offices {
		if err := cmp.Or(nodes.sentBy(code, h, c), ctx.Err()); err != nil {
			return nil, fmt.Errorf("parcels of %s: %w", code, err)
		}
	}
	return c, nil
}

// OfFolders is [Take] for the data folders of stopped nodes. It also returns one of their replicas.
func OfFolders(
	genesisFile string, folders map[directory.OfficeCode]string, said Promises,
) (*Census, *replica.Replica, error) {
	return OfFoldersContext(context.Background(), genesisFile, folders, said)
}

// OfFoldersContext is [OfFolders] that stops at the next office once ctx has ended.
func OfFoldersContext(
	ctx context.Context, genesisFile string, folders map[directory.OfficeCode]string, said Promises,
) (*Census, *replica.Replica, error) {
	b, errRead := os.ReadFile(genesisFile)
	genesis, err := directory.ReadGenesis(b)
	if err = cmp.Or(errRead, err); err != nil {
		return nil, nil, err
	}
	nodes := Nodes{}
	var n Node
	for code, dir := range folders {
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		if n.Replica, err = replica.Open(filepath.Join(dir, "replica"), genesis); err != nil {
			return nil, nil, err
		}
		if n.Store, err = store.Open(filepath.Join(dir, "store"), store.Options{NoMerging: true}); err != nil {
			return nil, nil, err
		}
		defer n.Store.Close()
		nodes[code] = n
	}
	c, err := take(ctx, nodes, said)
	return c, n.Replica, err
}

// holdings reads the store of an office.
func (n Node) holdings() (*Holdings, error) {
	h := &Holdings{
		Chains:  map[digest.Digest][]dossier.Signed{},
		Key:     ledger.KeysOfStored(n.Replica.Signer),
		offices: n.Replica.Office,
	}
	err := n.Store.View(func(t *store.Tx) (err error) {
		ws, err := t.Parcels().WaitingFor("", 1000)
		if err != nil {
			return err
		}
		troubles, err := ledger.Troubles(t)
		if err != nil {
			return err
		}
		h.Waiting, h.Troubles = len(ws), len(troubles)
		if h.Rows, _, err = t.Rows().Newest("", math.MaxInt32); err != nil {
			return err
		}
		for _, r := range h.Rows {
			if err := h.readChains(t, r.Chain); err != nil {
				return err
			}
		}
		return nil
	})
	return h, err
}

// readChains reads a chain and those of its children.
func (h *Holdings) readChains(t *store.Tx, id digest.Digest) error {
	records, err := t.Chain(id)
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	chain, err := dossier.ReadChain(records)
	if err != nil {
		return err
	}
	h.Chains[id] = chain
	s, err := dossier.Replay(chain)
	if err != nil {
		return fmt.Errorf("chain %s: %w", id.Short(), err)
	}
	forks, err := t.Forks(id, 10)
	h.Forks += len(forks)
	for _, c := range s.Children {
		err = errors.Join(err, h.readChains(t, c.ID))
	}
	return err
}

// sentBy finds what both ends know of the parcels that an office must have sent.
func (nodes Nodes) sentBy(code directory.OfficeCode, h *Holdings, c *Census) error {
	return nodes[code].Store.View(func(t *store.Tx) error {
		for _, handed := range c.Said.Handed {
			if handed.Portal == code && handed.Office != code {
				row, err := t.Rows().ByCode(handed.Alias)
				if err != nil {
					return err
				}
				h.Sent = append(h.Sent, nodes.parcel(t, "submission", row.Chain, handed.Office))
			}
		}
		for id, chain := range h.Chains {
			for _, e := range chain {
				b, err := dossier.BodyOf[dossier.Requested](e.Event)
				if e.Event.Kind == action.Requested && err == nil && e.Event.Office == string(code) {
					h.Sent = append(h.Sent, nodes.parcel(t, "request", b.Child, directory.OfficeCode(b.To)))
				}
			}
			s, err := dossier.Replay(chain)
			if err == nil && s.Office == string(code) && s.Status == dossier.StatusReported {
				if to := directory.OfficeCode(c.lastNotedBy(s)); to != code { // a hand-over may bring both to one office
					h.Sent = append(h.Sent, nodes.parcel(t, "report", id, to))
				}
			}
		}
		return nil
	})
}

// lastNotedBy is notedBy for all of a child's chain. A successor may have taken note of its last amendment.
func (c *Census) lastNotedBy(child dossier.State) string {
	for _, e := range c.Longest(child.Asker) {
		if e.Event.Kind != action.AmendmentNoted {
			continue
		}
		if b, err := dossier.BodyOf[dossier.AmendmentNoted](e.Event); err == nil && b.Head == child.Head {
			return e.Event.Office
		}
	}
	return c.notedBy(child)
}

// notedBy is the office that has taken note of a child's report, or else the one that must.
func (c *Census) notedBy(child dossier.State) string {
	for _, e := range c.Longest(child.Asker) {
		if e.Event.Kind != action.Noted {
			continue
		}
		if b, err := dossier.BodyOf[dossier.Noted](e.Event); err == nil && b.Child == child.Chain {
			return e.Event.Office
		}
	}
	return c.StateOf(child.Asker).Office
}

// parcel looks one up by what it carries, at the sender and at the recipient.
func (nodes Nodes) parcel(t *store.Tx, kind string, about digest.Digest, to directory.OfficeCode) SentParcel {
	p := SentParcel{What: fmt.Sprintf("%s %s to %s", kind, about.Short(), to)}
	b, ok, err := t.Get("sent/" + kind + "/" + about.String())
	if err != nil || !ok {
		return p
	}
	id := digest.Digest(b)
	out, err := t.Parcels().Outgoing(id)
	p.Found, p.Settled = err == nil, out.Outcome == replication.Delivered
	if n, ok := nodes[to]; ok {
		n.Store.View(func(t *store.Tx) error {
			_, p.Taken, _ = t.Parcels().Receipt(id)
			return nil
		})
	}
	return p
}

// ReadTables reads the tables of a directory server that is off.
func ReadTables(dir string) (map[string]digest.Digest, error) {
	out := map[string]digest.Digest{}
	index, err := cluster.Folder{Dir: dir}.Rows(func(key string, value []byte) error {
		out["s/"+key] = digest.Of(value)
		return nil
	})
	out["c/applied"] = digest.Of(fmt.Append(nil, index))
	return out, err
}

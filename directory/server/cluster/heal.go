package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"

	"motcua/directory/server/tables"
	"motcua/replication"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

// The bounds of fetching all tables.
const (
	healPatience = 2 * time.Minute // for a server that has them
	healPause    = time.Second     // between two rounds of asking
	healStall    = 10 * time.Second
	maxTables    = int64(64) << 30 // bytes
)

// healer opens the tables. It fetches lost ones from another server, and sends its own to a server that asks.
type healer struct {
	*member
	roster  *roster
	witness *witness
	restore bool       // at the start: the tables are in a file that came from another server
	sending sync.Mutex // held while the tables are sent to another server
}

// openTables opens the tables, or those of another server if they are damaged or lost.
func (h *healer) openTables() (err error) {
	if h.db, err = h.folder.openTables(len(h.roster.base()) > 1); err != nil {
		return err
	}
	if err := h.catchUp(); err != nil {
		return err
	}
	if err := h.folder.dropClearDamage(); err != nil {
		return err
	}
	if h.m, err = newMachine(h.db); err != nil {
		return err
	}
	h.places.tables, h.m.restored = h.m.t, h.places.inUse
	if h.restore {
		return nil
	}
	return h.places.inUse()
}

// openTables opens the tables, or empty ones in the place of damaged ones. Tables that were damaged while in use are
// mended only where no other server has any: entries may have been applied to rows that were misread.
func (u *unlocked) openTables(others bool) (*tables.DB, error) {
	dir, why := u.path(tablesFolder), errors.New("damage was found while they were in use")
	if !others || !tables.Suspect(dir) {
		var db *tables.DB
		if db, why = tables.OpenDB(dir, u.key, u.Log); why == nil {
			return db, nil
		}
	}
	if err := u.setAside(why); err != nil {
		return nil, err
	}
	return tables.OpenDB(dir, u.key, u.Log)
}

// setAside moves away tables that did not open, unless the reason is not in them.
func (u *unlocked) setAside(why error) error {
	for _, e := range []error{
		tables.ErrBusy, fs.ErrPermission, syscall.ENOSPC, syscall.EDQUOT, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM,
	} {
		if strings.Contains(why.Error(), e.Error()) { // Badger keeps only the words of an error
			return why
		}
	}
	dir, aside := u.path(tablesFolder), u.path(damagedFolder)
	err := errors.Join(os.RemoveAll(aside), os.Rename(dir, aside), os.Mkdir(dir, 0o700), disk.SyncDir(u.Dir))
	if err != nil {
		return errors.Join(why, err)
	}
	u.Log.Error("the tables are damaged: they are set aside and rebuilt from the log or from another server",
		"folder", aside, "err", why)
	return nil
}

// catchUp makes sure that the tables stand where the log can go on from.
func (h *healer) catchUp() error {
	want, filed := h.places.stands()
	have, err := h.db.Applied()
	if err != nil {
		return err
	}
	switch {
	case have >= want:
		return nil
	case filed:
		h.log.Warn("the tables are older than the newest snapshot and are rebuilt from it", "tables", have, "snapshot", want)
		h.restore = true
		return nil
	}
	h.log.Error("the tables were lost: they are fetched from another server, and this one takes no part until then",
		"tables", have, "log_begins", want)
	return h.heal(want)
}

// heal fetches tables that stand at a place or beyond from whichever server has them.
func (h *healer) heal(want uint64) error {
	patience := time.After(healPatience)
	for {
		var all []error
		for _, m := range h.roster.base() {
			if m.Name == h.cfg.Self {
				continue
			}
			index, err := h.fetchTables(h.ctx, m.Name, want)
			if err == nil {
				h.log.Warn("the tables were fetched from another server", "peer", m.Name, "tables", index)
				return nil
			}
			if failed := h.db.Err(); failed != nil {
				return failed
			}
			all = append(all, err)
		}
		select {
		case <-time.After(healPause):
		case <-patience:
			return fmt.Errorf("the tables of this server are lost and no other server could give them: "+
				"start the others first, or restore a backup: %w", errors.Join(all...))
		}
	}
}

// fetchTables takes the tables of one server into the place of this server's.
func (h *healer) fetchTables(ctx context.Context, name string, want uint64) (uint64, error) {
	s, err := h.cfg.Link.Dial(ctx, replication.Name(name), askProtocol)
	if err != nil {
		return 0, err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(healStall)
	if err := s.Send(ask{Read: wholeTables}); err != nil {
		return 0, err
	}
	var r reply
	if err := s.Receive(&r, maxReply); err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	if r.Size <= 0 || r.Size > maxTables || r.Index < want {
		return 0, fmt.Errorf("%s has no tables to give that stand at %d", name, want)
	}
	if err := h.mayTake(r.Origin); err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	h.log.Warn("fetching the tables", "peer", name, "bytes", r.Size, "tables", r.Index)
	index, err := h.db.Restore(io.LimitReader(s, r.Size), nil)
	if err == nil && index < want {
		err = fmt.Errorf("they stand at %d, before %d", index, want)
	}
	if err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	return index, nil
}

// mayTake judges whose tables another server offers. This server's own are lost: what it knows of its founding, it
// noted beside them.
func (h *healer) mayTake(o *origin) error {
	known := h.witness.known()
	switch {
	case o == nil:
		return errors.New("it does not say which directory its tables belong to: upgrade it")
	case o.Genesis != h.genesis:
		return errors.New("its tables are of another genesis: give every server the same genesis file")
	case !known.IsZero() && o.Founding != known:
		return errors.New("its tables are of another founding or recovery of the same province, " +
			"whose data must not mix with this server's")
	}
	return nil
}

// sendTables answers who has lost the tables, one at a time.
func (h *healer) sendTables(s *transport.Stream, from transport.Caller) {
	if !h.sending.TryLock() {
		s.Send(reply{})
		return
	}
	defer h.sending.Unlock()
	f, size, index, err := h.places.writeOut()
	if err != nil {
		h.log.Error("the tables cannot be sent to a server that has lost its own", "peer", from.Peer.Name, "err", err)
		s.Send(reply{})
		return
	}
	defer f.Close()
	s.SetStall(healStall)
	if err = s.Send(reply{Index: index, Size: size, Origin: &origin{h.genesis, h.roster.founding()}}); err == nil {
		_, err = io.Copy(s, f)
	}
	h.log.Warn("tables sent to a server that has lost its own", "peer", from.Peer.Name, "bytes", size, "err", err)
}

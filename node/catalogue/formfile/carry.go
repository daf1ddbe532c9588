package formfile

import (
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory/datadir"
	"motcua/replication"
	"motcua/replication/bundle"
)

// An office that cannot reach the directory lists its files in each bundle. The reader keeps the list, and its own
// bundles for that office carry the files that are not on it. So a lost bundle loses nothing.

// listedFor is how long a list counts: its office may have gone online.
const listedFor = 180 * 24 * time.Hour

type heldList struct {
	Read time.Time       `json:"read"`
	Held []digest.Digest `json:"held,omitempty"`
}

func (f Folder) listOf(office replication.Name) datadir.JSONFile {
	name := "held-" + digest.Of([]byte(office)).Short() + ".json"
	return datadir.JSONFile{Path: filepath.Join(string(f), name), Required: true}
}

// NoteHeld keeps the list of an office, in place of its last one.
func (f Folder) NoteHeld(office replication.Name, held []digest.Digest, now time.Time) error {
	if err := os.MkdirAll(string(f), 0o700); err != nil {
		return err
	}
	return f.listOf(office).Save(heldList{now, held})
}

// Owed returns the named files that are here, and not on the list of an office. Without a list there are none.
func (f Folder) Owed(office replication.Name, named []digest.Digest, now time.Time) []digest.Digest {
	var list heldList
	if f.listOf(office).Load(&list) != nil || now.Sub(list.Read) > listedFor {
		return nil // the office's next bundle brings another
	}
	held := map[digest.Digest]bool{}
	for _, id := range list.Held {
		held[id] = true
	}
	return slices.DeleteFunc(slices.Clone(named), func(id digest.Digest) bool { return held[id] || !f.Has(id) })
}

// ForBundle lists the named files that are here, and carries those that are owed to some offices.
func (f Folder) ForBundle(offices []replication.Name, named []digest.Digest, now time.Time) bundle.Files {
	out := bundle.Files{Read: f.Read}
	owed := map[digest.Digest]bool{}
	for _, office := range offices {
		ids := f.Owed(office, named, now)
		if len(ids) > 0 {
			out.To = append(out.To, office)
		}
		for _, id := range ids {
			owed[id] = true
		}
	}
	for _, id := range named {
		if f.Has(id) {
			out.Held = append(out.Held, id)
		}
		if !owed[id] {
			continue
		}
		if file, err := f.Read(id); err == nil { // a damaged file must not hold up the transfers
			out.Carried = append(out.Carried, bundle.File{ID: id, Size: int64(len(file))})
		}
	}
	return out
}

// Package settingscopy keeps a copy of a node's files of settings in its store, so that they are in its backup.
//
// Settings name other files: secrets and trusted roots. These are copied too. A restored machine gets them in a folder
// of its data folder, and the settings are changed to name them there. So does one to which the office has moved.
//
// A file that is moved, emptied or unreadable keeps its last copy for as long as a setting names it.
// A file above 255 KiB, such as a long revocation list, is not copied.
package settingscopy

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory/input"
	"motcua/node/base/sorting"
	"motcua/node/store"
)

// settings are the files of the data folder that come back.
var settings = []string{
	"bank.json", "limits.json", "national.json", "notices.json", "payment.json", "receipts.json", "signing.json",
	"tax.json", "zalo.json",
}

// references are the keys in them whose values name a file or a folder.
var references = []string{
	"secret", "admin_secret", "lookup_secret", "push_secret", "secret_file", "token", "roots", "roots_folder",
}

// Folder takes the secrets and roots of a restored node.
const Folder = "restored"

const (
	indexName = "backup/settings"
	maxFile   = store.MaxSetting - 1<<10 // bytes
	maxRoots  = 500                      // files of one folder
)

// index lists what is copied. The bytes of each file are a row of their own.
type index struct {
	Settings map[string]digest.Digest `cbor:"1,keyasint,omitempty"`
	// Named has the files by what the settings call them, then by their names in that folder; "" for a single file.
	Named map[string]map[string]digest.Digest `cbor:"2,keyasint,omitempty"`
	// Lacking are the files that could not be copied.
	Lacking []string `cbor:"3,keyasint,omitempty"`
}

func rowOf(d digest.Digest) string { return indexName + "/" + d.String() }

func (x index) rows() []digest.Digest {
	all := slices.Collect(maps.Values(x.Settings))
	for _, files := range x.Named {
		all = slices.AppendSeq(all, maps.Values(files))
	}
	return all
}

// Unread is a file or folder of the settings that cannot be read.
type Unread struct {
	Path string `json:"path"`
	Kept bool   `json:"kept"` // the store has its last copy
}

// copier reads the files of one data folder.
type copier struct {
	index
	store    *store.Store
	old      index
	contents map[digest.Digest][]byte
	unread   []Unread
}

// read copies a file. If that fails, it keeps the last copy, which is zero for none.
func (c *copier) read(path string, last digest.Digest) (d digest.Digest, ok bool) {
	info, err := os.Stat(path)
	var b []byte
	if err == nil && info.Mode().IsRegular() {
		if info.Size() > maxFile {
			c.Lacking = append(c.Lacking, strings.ToValidUTF8(path, "?"))
			return d, false
		}
		b, err = os.ReadFile(path)
	}
	if err != nil || len(b) == 0 {
		kept := c.retain(last)
		c.noteUnread(path, kept)
		return last, kept
	}
	d = digest.Of(b)
	c.contents[d] = b
	return d, true
}

func (c *copier) noteUnread(path string, kept bool) {
	file := Unread{Path: strings.ToValidUTF8(path, "?"), Kept: kept}
	if slices.Contains(c.unread, file) {
		return
	}
	c.unread = append(c.unread, file)
	if !kept {
		c.Lacking = append(c.Lacking, file.Path)
	}
}

// retain keeps a file that the store has.
func (c *copier) retain(d digest.Digest) bool {
	b, err := content(c.store, d)
	if err != nil || len(b) == 0 {
		return false
	}
	c.contents[d] = b
	return true
}

// retainNamed keeps all that the store has of a file or folder, and tells whether there is anything.
func (c *copier) retainNamed(name string) bool {
	files := maps.Clone(c.old.Named[name])
	maps.DeleteFunc(files, func(_ string, d digest.Digest) bool { return !c.retain(d) })
	if len(files) > 0 {
		c.Named[name] = files
	}
	return len(files) > 0
}

func content(s *store.Store, d digest.Digest) (b []byte, err error) {
	err = s.View(func(t *store.Tx) (err error) { b, _, err = t.Get(rowOf(d)); return err })
	return b, err
}

// follow copies the file or folder that a setting names. A bare name is one of systemd's credentials.
func (c *copier) follow(name string) string {
	path := name
	if dir := os.Getenv("CREDENTIALS_DIRECTORY"); dir != "" && filepath.Base(name) == name {
		path = filepath.Join(dir, name)
	}
	var entries []os.DirEntry
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		entries, err = os.ReadDir(path)
	}
	if err != nil {
		c.noteUnread(path, c.retainNamed(name))
		return name
	}
	names := []string{""}
	if info.IsDir() {
		if len(entries) > maxRoots {
			c.Lacking = append(c.Lacking, path)
		}
		names = nil
		for _, e := range entries[:min(len(entries), maxRoots)] {
			if !e.IsDir() && e.Name() == strings.ToValidUTF8(e.Name(), "") {
				names = append(names, e.Name())
			}
		}
	}
	files := map[string]digest.Digest{}
	for _, file := range names {
		if d, ok := c.read(filepath.Join(path, file), c.old.Named[name][file]); ok {
			files[file] = d
		}
	}
	if len(files) > 0 || len(names) == 0 {
		c.Named[name] = files
	}
	return name
}

// eachReference decodes settings, and replaces each name of a file in them by what f returns.
func eachReference(b []byte, f func(name string) string) (v any, err error) {
	d := json.NewDecoder(bytes.NewReader(input.Decode(b)))
	d.UseNumber()
	err = d.Decode(&v)
	var walk func(any)
	walk = func(v any) {
		object, _ := v.(map[string]any)
		for _, key := range sorting.Keys(object) {
			if name, _ := object[key].(string); name != "" && slices.Contains(references, key) {
				object[key] = f(name)
			}
			walk(object[key])
		}
	}
	walk(v)
	return v, err
}

func readIndex(s *store.Store) (x index, raw []byte, err error) {
	err = s.View(func(t *store.Tx) (err error) { raw, _, err = t.Get(indexName); return err })
	if err == nil && raw != nil {
		err = cbor.Unmarshal(raw, &x)
	}
	return x, raw, err
}

// readAll reads the settings of a data folder and what they name.
func readAll(s *store.Store, old index, dir string) *copier {
	c := &copier{
		Settings: map[string]digest.Digest{}, Named: map[string]map[string]digest.Digest{},
		store: s, old: old, contents: map[digest.Digest][]byte{},
	}
	for _, name := range settings {
		path := filepath.Join(dir, name)
		if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if d, ok := c.read(path, old.Settings[name]); ok {
			c.Settings[name] = d
			eachReference(c.contents[d], c.follow) // settings that cannot be decoded are copied as they are
		}
	}
	return c
}

// Check lists the files that [Keep] cannot read. It writes nothing.
func Check(s *store.Store, dir string) []Unread {
	old, _, _ := readIndex(s) // with a damaged one, no copy counts as kept
	return readAll(s, old, dir).unread
}

// Lacking lists the files that the settings in a store name, and that it has no copy of.
func Lacking(s *store.Store) []string {
	x, _, _ := readIndex(s) // damage has its own alarm
	return x.Lacking
}

// Keep brings the copy in the store up to date. It writes nothing while no file has changed.
func Keep(ctx context.Context, s *store.Store, dir string) error {
	old, was, _ := readIndex(s) // a damaged one is written anew
	c := readAll(s, old, dir)
	now, err := cbor.Marshal(c.index)
	if err != nil || bytes.Equal(now, was) || was == nil && len(c.Settings) == 0 {
		return err
	}
	return s.Update(ctx, func(t *store.Tx) error {
		var errs []error
		for _, d := range old.rows() {
			if c.contents[d] == nil {
				errs = append(errs, t.Unset(rowOf(d)))
			}
		}
		for d, b := range c.contents {
			errs = append(errs, t.Set(rowOf(d), b))
		}
		return errors.Join(append(errs, t.Set(indexName, now))...)
	})
}

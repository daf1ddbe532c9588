// Package backuppolicy says who keeps each office's backup, and how much a guardian keeps. It is pure.
//
// The province's [Policy] is an annex, so every machine has it and works out the same [Plan]. Anybody can read an
// annex: the keys of an S3 store are deposited with the directory, and no node gets them.
package backuppolicy

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/settings"
	"motcua/replication"
)

// Annex is the name of the annex.
const Annex = "guardians"

// Builtin is the annex of a province that has set nothing.
func Builtin() []byte { return []byte(`{}`) }

// The defaults and bounds of the limits. A commune makes about 29 GB a year.
const (
	DefaultQuota   = 512 // GiB
	DefaultReserve = 4   // GiB
	DefaultShare   = 10  // offices
	MaxLimit       = 1 << 20
)

// Policy is what the province has set. A zero limit stands for its default.
type Policy struct {
	QuotaGiB   int64 `json:"quota_gib,omitempty"`   // that a guardian keeps of one office
	ReserveGiB int64 `json:"reserve_gib,omitempty"` // of its disk that a guardian leaves free
	Share      int64 `json:"share,omitempty"`       // offices that one node guards at most
	// All are the guardians over which the offices are spread; empty for the office above, then the servers.
	All    []replication.Name                        `json:"all,omitempty"`
	Chosen map[directory.OfficeCode]replication.Name `json:"chosen,omitempty"`
	Stores []Store                                   `json:"stores,omitempty"`
}

// In reads the policy in an annex; the defaults where there is none.
func In(a directory.Annex, found bool) (p Policy) {
	if !found || json.Unmarshal(a.Body, &p) != nil {
		return Policy{}
	}
	return p
}

// Limits returns quota and reserve in bytes.
func (p Policy) Limits() (quota int64, reserve uint64) {
	return cmp.Or(p.QuotaGiB, DefaultQuota) << 30, uint64(cmp.Or(p.ReserveGiB, DefaultReserve)) << 30
}

// Named lists the guardians that are chosen for any office.
func (p Policy) Named() []replication.Name {
	return slices.Concat(p.All, slices.Sorted(maps.Values(p.Chosen)))
}

// Store finds a store by its name as a guardian.
func (p Policy) Store(name replication.Name) (Store, bool) {
	i := slices.IndexFunc(p.Stores, func(s Store) bool { return s.Name == name })
	if i < 0 {
		return Store{}, false
	}
	return p.Stores[i], true
}

// Store is a bucket of an S3 store. Its Server is https://HOST/BUCKET, with or without a folder after it.
// Or it is a folder that a server of the directory has mounted: then Server is its full path.
type Store struct {
	Name replication.Name `json:"name"` // "s3:" and a word
	settings.Service
	Region string `json:"region,omitempty"` // empty: the store is asked
	// Directory has the servers keep the directory's own backup there too.
	Directory bool `json:"directory,omitempty"`
}

// IsFolder tells whether the store is a folder.
func (s Store) IsFolder() bool { return strings.HasPrefix(s.Server, "/") }

// Place is where a store's objects are.
type Place struct {
	Secure               bool
	Host, Bucket, Prefix string // the prefix is empty or ends with "/"
}

// Place reads the address of a store. The error does not repeat it, for somebody may have typed a key into it.
func (s Store) Place() (Place, error) {
	u, err := url.Parse(s.Server)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || strings.Trim(u.Path, "/") == "" {
		return Place{}, errors.New("the address of a store is https://HOST/BUCKET or https://HOST/BUCKET/FOLDER")
	}
	if strings.ContainsAny(s.Server, "@?#") {
		return Place{}, errors.New("anybody can read the address of a store: leave out user, password and query")
	}
	bucket, prefix, _ := strings.Cut(strings.Trim(u.Path, "/")+"/", "/")
	return Place{Secure: u.Scheme == "https", Host: u.Host, Bucket: bucket, Prefix: prefix}, nil
}

// Keys sign in at a store.
type Keys struct{ ID, Secret string }

// ReadKeys reads two lines: the access key's id, and its secret.
func ReadKeys(b []byte) (Keys, error) {
	words := strings.Fields(string(input.Decode(b)))
	if len(words) != 2 {
		return Keys{}, errors.New("want two lines: the access key's id, then its secret")
	}
	return Keys{words[0], words[1]}, nil
}

var storeName = regexp.MustCompile(`^s3:[a-z0-9][a-z0-9-]{0,31}$`)

// Validate checks a policy, and that it shows no secret.
func (p Policy) Validate() error {
	if min(p.QuotaGiB, p.ReserveGiB, p.Share) < 0 || max(p.QuotaGiB, p.ReserveGiB, p.Share) > MaxLimit {
		return fmt.Errorf("a limit is a number from 1 to %d", MaxLimit)
	}
	for i, s := range p.Stores {
		if err := s.validate(p.Stores[:i]); err != nil {
			return err
		}
	}
	for _, name := range p.Named() {
		if _, known := p.Store(name); !known && strings.HasPrefix(string(name), "s3:") {
			return fmt.Errorf("there is no store %s: add it with motcua guardian store", name)
		}
	}
	for office, name := range p.Chosen {
		if string(office) == string(name) {
			return fmt.Errorf("%s cannot guard itself", office)
		}
	}
	return nil
}

func (s Store) validate(others []Store) error {
	switch {
	case !storeName.MatchString(string(s.Name)):
		return errors.New("the name of a store is s3: and up to 32 small letters, digits and hyphens, as in s3:main")
	case !strings.HasPrefix(s.Secret, settings.ReferencePrefix) && (!s.IsFolder() || s.Secret != ""):
		return errors.New(
			"anybody can read a configuration table: give the keys of a store with motcua guardian store --keys")
	case strings.Contains(s.Roots, "PRIVATE KEY"):
		return errors.New("roots: want certificates as PEM, and no key among them")
	case slices.ContainsFunc(others, func(o Store) bool { return o.Name == s.Name || o.Server == s.Server }):
		return fmt.Errorf("another store has the name or the address of %s", s.Name)
	case s.IsFolder():
		return nil
	}
	_, err := s.Place()
	return err
}

// Lint checks the annex before it is published.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var p Policy
	err := catalogue.DecodeStrictly(body, &p)
	if err = cmp.Or(err, p.Validate()); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

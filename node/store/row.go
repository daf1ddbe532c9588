package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
)

// Row is the line of a dossier in lists: what this node knows of a chain, kept beside it in the same update. Package
// office gives its fields their meaning.
type Row struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	Kind  RowKind       `cbor:"2,keyasint"`
	// Code is the dossier code, empty before acceptance; Alias the submission code. Either finds the row. A dossier
	// code is never given to another chain, but see ShareCode.
	// A submission code is what a portal says it is: chains that share one do not keep each
	// other out.
	Code  string `cbor:"3,keyasint,omitempty"`
	Alias string `cbor:"4,keyasint,omitempty"`
	// Parent is the root chain of a child.
	Parent      digest.Digest `cbor:"5,keyasint,omitzero"`
	Root        string        `cbor:"6,keyasint"` // office that answers to the citizen
	Holder      string        `cbor:"7,keyasint"` // office whose chain is being worked on
	Procedure   string        `cbor:"8,keyasint"`
	ProcVersion uint32        `cbor:"9,keyasint,omitempty"`
	Applicant   string        `cbor:"10,keyasint"` // name as shown in lists
	Account     string        `cbor:"11,keyasint,omitempty"`
	Status      string        `cbor:"12,keyasint"`
	// Bucket is the list of the desk the row stands in, empty for none. It may differ from Status.
	Bucket   string `cbor:"13,keyasint,omitempty"`
	Step     string `cbor:"14,keyasint,omitempty"`
	Due      int64  `cbor:"15,keyasint,omitempty"` // Unix seconds
	Accepted int64  `cbor:"16,keyasint,omitempty"` // Unix milliseconds
	Updated  int64  `cbor:"17,keyasint"`           // Unix milliseconds
	// Terms are folded words a search finds the row by, at most MaxTerms, each at most 64 bytes.
	Terms []string `cbor:"18,keyasint,omitempty"`
	// Extra is the caller's own, small.
	Extra []byte `cbor:"19,keyasint,omitempty"`
	// Decided and Returned are Unix milliseconds, 0 before.
	Decided  int64 `cbor:"20,keyasint,omitempty"`
	Returned int64 `cbor:"21,keyasint,omitempty"`
	// Figure is what the figures of the office count the row by, nil for one that they leave out: the caller's own, at
	// most MaxFigure bytes, in whose order Figures lists the rows.
	Figure []byte `cbor:"22,keyasint,omitempty"`
	// Copy marks another office's dossier, which this node holds as its portal or beside a request.
	Copy     bool     `cbor:"90,keyasint,omitempty"`
	Handling Handling `cbor:"91,keyasint,omitzero"`
	// Born and Place tell applicants of one name apart: the year of birth, 0 if unknown, and the address.
	Born  int    `cbor:"92,keyasint,omitempty"`
	Place string `cbor:"93,keyasint,omitempty"`
	// Respelt is set by the store where the row is also found by its name as normalize.Respell writes it. Rows that an
	// earlier release wrote are not, until they change.
	Respelt bool `cbor:"330,keyasint,omitempty"`
	// Elsewhere tells of a child that its Step is done by yet another office.
	Elsewhere bool `cbor:"94,keyasint,omitempty"`
	// Entered tells that the chain has an entry in a ministry's register.
	Entered bool `cbor:"190,keyasint,omitempty"`
	// Unsigned tells that a result of the chain waits to be signed by hand.
	Unsigned bool `cbor:"350,keyasint,omitempty"`
	Withheld bool `cbor:"351,keyasint,omitempty"` // see dossier.Withheld
	// Grave is set once the chain is destroyed.
	Grave *Grave `cbor:"410,keyasint,omitempty"`
}

// RowKind tells what a chain is to this node. Append only.
type RowKind uint8

// The kinds of rows.
const (
	RowSubmission RowKind = 1 // handed in, not yet a dossier; its chain is the id of the submission record
	RowRoot       RowKind = 2
	RowChild      RowKind = 3
)

// MaxTerms bounds the words a row is found by.
const MaxTerms = 24

// MaxFigure bounds the bytes that figures count a row by.
const MaxFigure = 256

// Put stores a row and keeps every list in step. It fails with ErrTaken when its dossier code belongs to another
// chain.
func (rs Rows) Put(r Row) error {
	if len(r.Terms) > MaxTerms {
		return rs.tx.fail(fmt.Errorf("store: row of %d terms: %w", len(r.Terms), ErrTooLarge))
	}
	if len(r.Figure) > MaxFigure {
		return rs.tx.fail(fmt.Errorf("store: row with a figure of %d bytes: %w", len(r.Figure), ErrTooLarge))
	}
	if err := rs.claim(r); err != nil {
		return rs.tx.fail(err)
	}
	old, err := rs.Get(r.Chain)
	if old.Grave != nil {
		return rs.tx.unburied(r.Chain)
	}
	if err != nil && !errors.Is(err, ErrNotFound) {
		return rs.tx.fail(err)
	}
	r.Handling = old.Handling
	return rs.enter(r)
}

// claim binds the codes of a row to its chain.
func (rs Rows) claim(r Row) error {
	for i, code := range []string{r.Code, r.Alias} {
		if code == "" {
			continue
		}
		owner, ok, err := load[digest.Digest](rs.tx, tRowCode.named(code))
		switch {
		case err == nil && !ok:
			err = rs.tx.put(tRowCode.named(code), r.Chain)
		case err == nil && owner != r.Chain && i == 0:
			if _, ok, err = rs.tx.get(tRowAlias.named(code).id(r.Chain)); err == nil && !ok {
				err = fmt.Errorf("store: code %s: %w", code, ErrTaken)
			}
		case err == nil && owner != r.Chain:
			err = rs.tx.set(tRowAlias.named(code).id(r.Chain), mark)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Get returns the row of a chain, ErrNotFound if there is none. For a destroyed chain that error is also ErrDestroyed,
// and the row is what stays of it.
func (rs Rows) Get(chain digest.Digest) (Row, error) {
	r, ok, err := load[Row](rs.tx, rowKey(chain))
	if err == nil && !ok {
		err = fmt.Errorf("row of chain %s: %w", chain.Short(), ErrNotFound)
	}
	if r.Grave != nil {
		err = fmt.Errorf("row of chain %s: %w: %w", chain.Short(), ErrNotFound, ErrDestroyed)
	}
	return r, err
}

// AllByCode returns the rows of a dossier code or submission code, at most n, that which came first before the others;
// ErrNotFound if there is none.
func (rs Rows) AllByCode(code string, n int) ([]Row, error) {
	first, err := rs.ByCode(code)
	if err != nil {
		return nil, err
	}
	return rs.sharing(code, []Row{first}, n)
}

// sharing adds the further rows of a code, until there are n.
func (rs Rows) sharing(code string, out []Row, n int) ([]Row, error) {
	err := rs.tx.scan(tRowAlias.named(code), nil, func(k key) (bool, error) {
		if len(out) >= n {
			return false, nil
		}
		r, err := rs.Get(tail(k))
		if errors.Is(err, ErrNotFound) || len(out) > 0 && r.Chain == out[0].Chain {
			return true, nil
		}
		if r.Alias == code || r.Code == code {
			out = append(out, r)
		}
		return true, err
	})
	return out, err
}

// ByCode returns the row of a dossier code, or the first that came with a submission code; ErrNotFound if there is
// none.
func (rs Rows) ByCode(code string) (Row, error) {
	chain, ok, err := rs.lookup(tRowCode.named(code))
	if err != nil {
		return Row{}, err
	}
	if !ok {
		return Row{}, fmt.Errorf("code: %w", ErrNotFound)
	}
	r, err := rs.Get(chain)
	if r.Grave != nil {
		if others, err := rs.sharing(code, nil, 1); err != nil || len(others) > 0 {
			return append(others, Row{})[0], err
		}
	}
	return r, err
}

// maxCoders bounds Coders: the codes of an earlier system may have any form.
const maxCoders = 2000

// Coders lists what stands before the first hyphen in the codes that begin with a province's prefix: the offices that
// have given them. It reads one key for each.
func (rs Rows) Coders(province string) (offices []string, err error) {
	table := tRowCode.key()
	err = rs.tx.skipScan(slices.Concat(table, key(clean(province))), func(k key) key {
		office, _, _ := bytes.Cut(k[len(table):], []byte("-"))
		offices = append(offices, string(office))
		if len(offices) == maxCoders {
			return nil
		}
		return end(slices.Concat(table, office, key("-")))
	})
	return offices, err
}

func (rs Rows) lookup(k key) (digest.Digest, bool, error) {
	if len(k) > maxKey {
		return digest.Digest{}, false, nil
	}
	return load[digest.Digest](rs.tx, k)
}

// Figures calls fn with the figures that begin with a prefix and come no sooner than from, in their order, each with
// the chain of its row, until it returns false. It reads the index alone, and what fn is given is good until it
// returns.
func (rs Rows) Figures(prefix, from []byte, fn func(figure []byte, chain digest.Digest) (more bool)) error {
	table := derived(tRowFigure)
	return rs.tx.scan(slices.Concat(table, prefix), slices.Concat(table, from), func(k key) (bool, error) {
		return fn(k[len(table):len(k)-digest.Size], tail(k)), nil
	})
}

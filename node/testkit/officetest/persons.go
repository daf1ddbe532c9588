package officetest

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
	"motcua/directory/verdict"
	"motcua/node/base/sorting"
)

// PersonTables are the directory's tables of mandates, pointers and deposits, in memory. The zero value is empty.
type PersonTables struct {
	mu   sync.Mutex
	rows rows
}

// Dump is all keys and values.
func (p *PersonTables) Dump() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	var all strings.Builder
	for key, value := range p.rows {
		all.WriteString(key + " " + string(value) + "\n")
	}
	return all.String()
}

type rows map[string][]byte

func (r rows) Get(key string) ([]byte, error) { return r[key], nil }
func (r rows) Set(key string, value []byte)   { r[key] = value }
func (r rows) Delete(key string)              { delete(r, key) }

func (r rows) Scan(prefix string, f func(string, []byte) error) error {
	keys := slices.DeleteFunc(slices.Collect(maps.Keys(r)),
		func(k string) bool { return !strings.HasPrefix(k, prefix) })
	sorting.Sort(keys)
	for _, key := range keys {
		if err := f(key, r[key]); err != nil {
			return err
		}
	}
	return nil
}

// Persons are these tables as one office reaches them. They are changed by the directory's own rules.
type Persons struct {
	Tables *PersonTables
	From   directory.OfficeCode
	Line   func() error
	Now    func() time.Time
}

func (p Persons) with(f func(s state.Store, at int64) error) error {
	if err := p.Line(); err != nil {
		return err
	}
	p.Tables.mu.Lock()
	defer p.Tables.mu.Unlock()
	if p.Tables.rows == nil {
		p.Tables.rows = rows{}
	}
	err := f(p.Tables.rows, p.Now().UnixMilli())
	if refusal, ok := errors.AsType[*verdict.Verdict](err); ok {
		return refusal.Sentence("change")
	}
	return err
}

// GiveMandate implements mandate.Servers.
func (p Persons) GiveMandate(_ context.Context, m directory.Mandate) error {
	return p.with(func(s state.Store, at int64) error { return state.GiveMandate(s, at, m) })
}

// ChangeMandate implements mandate.Servers.
func (p Persons) ChangeMandate(_ context.Context, c command.ChangeMandate) error {
	return p.with(func(s state.Store, at int64) error { return state.ChangeMandate(s, at, c) })
}

// Mandates implements mandate.Servers.
func (p Persons) Mandates(_ context.Context, identity string) (out []directory.Mandate, err error) {
	err = p.with(func(s state.Store, _ int64) (err error) { out, err = state.Mandates(s, identity); return err })
	return out, err
}

// Point implements reuse.Servers.
func (p Persons) Point(_ context.Context, all directory.Pointers) error {
	return p.with(func(s state.Store, _ int64) error { return state.Point(s, p.From, all) })
}

// Follow implements reuse.Servers.
func (p Persons) Follow(_ context.Context, probes []directory.Probe) (out directory.Pointed, err error) {
	err = p.with(func(s state.Store, _ int64) (err error) { out, err = state.Follow(s, probes); return err })
	return out, err
}

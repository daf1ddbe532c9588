package printing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Register is a sheet that lists dossiers: a follow-up book or a hand-over sheet. An officer issues it by an act.
// It is stored: keys are append only.
type Register struct {
	ID     string          `cbor:"1,keyasint"` // KIND-YEAR-NUMBER
	Title  string          `cbor:"2,keyasint"`
	Number string          `cbor:"3,keyasint"`
	At     int64           `cbor:"4,keyasint"` // Unix milliseconds
	By     string          `cbor:"5,keyasint"`
	About  string          `cbor:"6,keyasint"` // field and period, or who took the dossiers
	Count  int             `cbor:"7,keyasint"`
	Chains []digest.Digest `cbor:"8,keyasint,omitempty"` // of its rows; in no list of registers
}

// Time is when it was issued.
func (r Register) Time() time.Time { return time.UnixMilli(r.At) }

// Registers are kept by their ID, and listed for the office and for each dossier that was handed over.
const issuedName = "issued/"

func registerName(id string) string         { return registerPrefix + id }
func carriedName(root digest.Digest) string { return carriedPrefix + root.String() + "/" }

// issue numbers, words and keeps a register in one commit, once for a token. It returns the ID.
func (p *Printer) issue(
	ctx context.Context, d draft, r Register, lists []string, token string,
) (id string, err error) {
	head, err := p.head(&d)
	if err != nil {
		return "", err
	}
	token = ledger.ActToken(string(d.kind), token)
	return p.Ledger.OnlyOnce(token, func() (string, error) {
		err := p.Store.Update(ctx, func(t *store.Tx) error {
			n, err := t.Prints().Next(string(p.Code), d.kind, r.At)
			if err != nil {
				return err
			}
			d.values["n"] = twoDigits(n)
			s, err := p.fill(d, head)
			if err != nil {
				return err
			}
			r.ID = fmt.Sprintf("%s-%d-%d", d.kind, d.at.In(directory.Zone).Year(), n)
			r.Title, r.Number = s.Title, s.Number
			if err := keepRegister(t.Prints(), r, s, lists); err != nil || token == "" {
				return err
			}
			return t.SetOnce(token, r.ID)
		})
		return r.ID, err
	})
}

func keepRegister(ps store.Prints, r Register, s layout.Sheet, lists []string) error {
	all := map[string]any{registerName(r.ID): r, wordsName(r.ID): s}
	r.Chains = nil
	for _, list := range append(lists, issuedName) {
		all[fmt.Sprintf("%s%016x/%s", list, math.MaxInt64-r.At, r.ID)] = r
	}
	for name, v := range all {
		b, err := cbor.Marshal(v)
		if err == nil {
			_, err = ps.Keep(name, b)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Issued lists the last n registers of the office, newest first.
func (p *Printer) Issued(actor directory.Account, n int) ([]Register, error) {
	if err := p.RequireStaff(op, actor); err != nil {
		return nil, err
	}
	return p.issued(issuedName, n)
}

func (p *Printer) issued(list string, n int) (out []Register, err error) {
	all, err := lifecycle.View(p.Store, func(t *store.Tx) ([][]byte, error) { return t.Prints().Under(list, n) })
	out, err = make([]Register, len(all)), ledger.UnlessDamaged(err) // the store has reported the damage
	for i, b := range all {
		err = errors.Join(err, cbor.UnmarshalKept(b, &out[i]))
	}
	return out, err
}

// PrintRegister is the PDF of a register, for staff who may see all its dossiers.
func (p *Printer) PrintRegister(ctx context.Context, actor directory.Account, id string,
	paper layout.Paper) (File, error) {
	if err := p.RequireStaff(op, actor); err != nil {
		return File{}, err
	}
	b, err := p.kept(registerName(id[:min(len(id), 64)]))
	if b == nil {
		return File{}, cmp.Or(err, noSuchSheet())
	}
	var r Register
	if err := cbor.UnmarshalKept(b, &r); err != nil {
		return File{}, err
	}
	for chains := range slices.Chunk(r.Chains, 64) { // looks that come together share a commit
		var wg sync.WaitGroup
		errs := make([]error, len(chains))
		for i, chain := range chains {
			wg.Go(func() { _, errs[i] = p.look(ctx, actor, chain) })
		}
		wg.Wait()
		if err := cmp.Or(errs...); err != nil {
			return File{}, err
		}
	}
	b, err = p.Keep(ctx, id, paper, func() (layout.Sheet, error) { return layout.Sheet{}, noSuchSheet() })
	return File{id + ".pdf", b}, err
}

// listing begins a register of these rows.
func (p *Printer) listing(k letter.Kind, actor directory.Account, rows []store.Row) (draft, Register, error) {
	d := draft{kind: k, office: string(p.Code), at: p.Now(), values: map[string]string{"officer": actor.Name}}
	r := Register{At: d.at.UnixMilli(), By: actor.Name, Count: len(rows)}
	err := p.Store.View(func(t *store.Tx) error {
		for _, row := range rows {
			_, s, err := ledger.ReadChain(t, rootOf(row))
			if err != nil {
				return err
			}
			d.rows, r.Chains = append(d.rows, p.entry(s)), append(r.Chains, row.Chain)
		}
		return nil
	})
	return d, r, err
}

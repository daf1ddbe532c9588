package signing

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"math"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/node/base/sorting"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// UseLabel is the label under which a node signs a [Use].
const UseLabel = "motcua key use v1"

// Use is the record that a key was asked for a signature or, with a Refusal, that it gave none. It also
// records that a certificate was bound to an account, or taken from it.
type Use struct {
	At          int64          `cbor:"1,keyasint" json:"at"` // Unix milliseconds
	Holder      string         `cbor:"2,keyasint" json:"holder"`
	Certificate string         `cbor:"3,keyasint" json:"certificate"` // the name in it
	Serial      string         `cbor:"4,keyasint" json:"serial"`      // hexadecimal
	Actor       string         `cbor:"5,keyasint,omitempty" json:"actor,omitempty"`
	Name        string         `cbor:"6,keyasint,omitempty" json:"name,omitempty"` // the actor's
	What        string         `cbor:"7,keyasint" json:"what"`
	Subject     string         `cbor:"8,keyasint" json:"subject"`
	Digest      []byte         `cbor:"9,keyasint" json:"digest"`
	Refusal     signer.Refusal `cbor:"10,keyasint,omitempty" json:"refusal,omitempty"`
}

func useOf(holder string, c *x509.Certificate, p Purpose) Use {
	return Use{
		Holder: holder, Certificate: c.Subject.CommonName, Serial: c.SerialNumber.Text(16),
		Actor: string(p.Actor.ID), Name: p.Actor.Name, What: p.What, Subject: p.Subject,
	}
}

func (ks *Keys) record(ctx context.Context, u Use) error {
	return ks.recordWith(ctx, u, func(*store.Tx) error { return nil })
}

// recordRefusal also records for a request that its sender has given up.
func (ks *Keys) recordRefusal(ctx context.Context, u Use, why error) error {
	u.Refusal = signer.RefusalOf(why)
	return ks.record(context.WithoutCancel(ctx), u)
}

// recordWith records a use in one commit with a change.
func (ks *Keys) recordWith(ctx context.Context, u Use, change func(*store.Tx) error) error {
	if err := ks.Clock.Ready(); err != nil {
		return err
	}
	u.At = ks.Now().UnixMilli()
	body, err := cbor.Marshal(u)
	if err != nil {
		return err
	}
	return ks.Store.UpdateSigned(ctx, store.Statement{Key: ks.Key(), Label: UseLabel, Body: body},
		func(t *store.Tx, r signed.Record) error {
			return errors.Join(change(t), store.KeyUsesOf(t).Add(u.At, r))
		})
}

// Uses returns at most n records up to a time in Unix milliseconds, the newest first. Among them are those of the
// closed offices whose books are kept here.
func (ks *Keys) Uses(until int64, n int) ([]Use, error) {
	var bodies [][]byte
	err := custody.EachBooks(ks.Store, func(t *store.Tx) error {
		if t.InheritedFrom() != "" {
			before := len(bodies)
			return copiedUses.Each(t, "", newestFirst(until), func(_ string, body []byte) (bool, error) {
				bodies = append(bodies, body)
				return len(bodies)-before < n, nil
			})
		}

		records, err := store.KeyUsesOf(t).Until(until, n)
		for _, r := range records {
			bodies = append(bodies, r.Body)
		}
		return err
	})

	uses := make([]Use, len(bodies))
	for i, body := range bodies {
		if err := cbor.Unmarshal(body, &uses[i]); err != nil {
			return nil, err
		}
	}
	sorting.SortStableFunc(uses, func(a, b Use) int { return cmp.Compare(b.At, a.At) })
	return uses[:max(0, min(n, len(uses)))], err
}

// copiedUses has the encoded uses of a closed office, without their signatures, by time and record.
const copiedUses store.Book[[]byte] = "signing/uses"

func newestFirst(at int64) string { return fmt.Sprintf("%016x", math.MaxInt64-max(0, at)) }

// extractUses reads in pages that overlap by a millisecond, because the signatures are large.
func (ks *Keys) extractUses() (map[string][]byte, error) {
	const page = 1000
	rows := map[string][]byte{}
	return rows, ks.Store.View(func(t *store.Tx) error {
		for until := int64(math.MaxInt64); ; {
			var last Use
			records, err := store.KeyUsesOf(t).Until(until, page)
			for _, r := range records {
				last = Use{}
				err = cmp.Or(err, cbor.Unmarshal(r.Body, &last))
				rows[newestFirst(last.At)+r.ID().String()] = slices.Clone(r.Body)
			}
			if err != nil || len(records) < page {
				return err
			}
			until = min(last.At, until-1)
		}
	})
}

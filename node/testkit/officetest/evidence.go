package officetest

import (
	"context"
	"errors"
	"io"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/node/dossier/evidence"
	"motcua/node/store"
	"motcua/node/store/peer"
)

// charted are the tables of a province as the directory signs them, and one of its servers.
type charted struct {
	p *Province
	n *Node
}

// Chart gives every office what evidence takes.
func (p *Province) Chart() directory.Fingerprint {
	g := directorytest.Genesis(3)
	for _, n := range p.Offices {
		n.Checker.Province = charted{p, n}
		n.Prover.Province, n.Prover.Witness = charted{p, n}, charted{p, n}
		n.Feed.Province = n.Prover.Province
	}
	return g.Charter().Fingerprint()
}

func (c charted) Genesis() directory.Genesis { return directorytest.Genesis(3) }

func (c charted) Update(edition.Held) ([]byte, error) {
	days, _ := c.p.Tables().Calendar()
	e := edition.Edition{Number: 7, Cut: c.p.now().UnixMilli(), Calendar: &days}
	for _, p := range c.p.Book.Signers() {
		o, ok := c.p.Tables().Office(directory.OfficeCode(p.Name))
		if !ok {
			continue // a server
		}
		n := directory.Node{
			Office: o.Code, Identity: machinekey.Public{Sign: p.Keys.Sign.Bytes()}, Enrolled: 1_760_000_000,
		}
		if !p.Revoked.IsZero() {
			n.Revoked = p.Revoked.Unix()
		}
		if !p.Retired.IsZero() {
			n.Retired = p.Retired.Unix()
		}
		e.Nodes, e.Offices = append(e.Nodes, n), append(e.Offices, o)
	}
	for v := range c.p.Version {
		p, _ := c.p.Tables().Procedure("1.001776", v+1)
		e.Procedures = append(e.Procedures, p)
	}
	e.Procedures = append(e.Procedures, c.p.Procedures...)

	if full := c.p.full; full != nil {
		e.Procedures = slices.Clone(full.Procedures)
		e.Offices = nil
		for _, o := range full.Offices {
			e.Offices = append(e.Offices, c.p.withMergers(o))
		}
	}
	return directorytest.Edition(c.p.T, c.Genesis(), e), nil
}

func (c charted) See(
	_ context.Context, grown func(uint64) (translog.Head, []digest.Digest, error),
) (signed.Record, error) {
	c.p.Locked(func() { c.p.LogsShown++ })
	log, _, err := grown(0)
	if c.p.isCut(c.n.Code) || err != nil {
		return signed.Record{}, errors.Join(ErrLine, err)
	}
	return directorytest.See(c.p.T, 1, c.Genesis(), c.n.Code, log, c.p.now().Add(-c.p.Behind).UnixMilli()), nil
}

// provable checks that every office which holds a chain can give good evidence of its dossier, in which each did what
// was its own.
func (p *Province) provable(chain digest.Digest) {
	p.T.Helper()
	known := p.Chart()
	for code, n := range p.Offices {
		root := chain
		err := n.Store.View(func(t *store.Tx) error {
			row, err := t.Rows().Get(chain)
			if row.Kind == store.RowChild {
				root = row.Parent
			}
			return err
		})
		if errors.Is(err, store.ErrNotFound) {
			continue
		}
		Must(p.T, err)
		info, r, err := n.Prover.EvidenceOf(p.T.Context(), root)
		if v := CheckEvidence(p.T, known, info, r, err); !v.Good ||
			slices.ContainsFunc(v.Doubts, func(d evidence.Finding) bool { return d.Code == evidence.DoubtPlace }) {
			p.T.Errorf("evidence of %s: %+v, doubts %+v", code, v.Faults, v.Doubts)
		}
	}
}

// CheckEvidence reads evidence and checks it by the fingerprint.
func CheckEvidence(
	t *testing.T, known directory.Fingerprint, info peer.File, r io.ReadCloser, err error,
) evidence.Report {
	t.Helper()
	Must(t, err)
	b := ReadAll(t, r)
	if int64(len(b)) != info.Size {
		t.Errorf("%d bytes, announced were %d", len(b), info.Size)
	}
	e, err := evidence.Read(b)
	Must(t, err)
	v, err := e.Check(evidence.Known{Province: &known})
	Must(t, err)
	return v
}

// Proofs returns none: no version retires here.
func (charted) Proofs([]replica.Use, directory.Date, ...string) ([][]byte, error) { return nil, nil }

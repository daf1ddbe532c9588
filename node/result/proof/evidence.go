package proof

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/base/workpool"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/evidence"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// Prover makes and checks the evidence of dossiers, and has the directory witness the log.
type Prover struct {
	*env.Env
	Looks    *ledger.Looks
	Province Province
	Witness  Witness
	Standing func(ctx context.Context, office directory.OfficeCode, ref string) (evidence.Standing, error)
	Asker    interface {
		FileFrom(
			ctx context.Context, c env.Citizen, root string, q peer.Question,
		) (peer.File, io.ReadCloser, error)
	}
	Desk interface {
		SeesChain(op string, a directory.Account, chain digest.Digest) error
	}
	Portal interface {
		RefuseUntold(root digest.Digest) error
		OwnRow(op string, c env.Citizen, code string) (store.Row, error)
		WhereIs(context.Context, env.Citizen, string, store.Row, bool) (string, directory.Track, bool, error)
	}

	proving sync.Mutex   // held while evidence is made
	shown   atomic.Int64 // Unix milliseconds of when the log was last shown to the directory
	ahead   atom.Pointer[time.Duration]
}

// Province is what outsiders check evidence by.
type Province interface {
	Genesis() directory.Genesis
	// Update returns the edition in use for a reader that holds another, or none.
	Update(held edition.Held) ([]byte, error)
	// Proofs returns the retired rows of some versions, and of the tables that were valid on a day.
	Proofs(of []replica.Use, on directory.Date, tables ...string) ([][]byte, error)
}

// Evidence is the file by which anybody can check a dossier of this office's desk: see package evidence. The look is
// recorded first.
func (pv *Prover) Evidence(
	ctx context.Context, actor directory.Account, chain digest.Digest,
) (peer.File, io.ReadCloser, error) {
	return pv.Proof(ctx, actor, chain, digest.Digest{})
}

// Proof is the slim proof of the result that has a blob, and Evidence for the zero blob.
func (pv *Prover) Proof(
	ctx context.Context, actor directory.Account, chain, result digest.Digest,
) (peer.File, io.ReadCloser, error) {
	if err := pv.RequireStaff("evidence", actor); err != nil {
		return peer.File{}, nil, err
	}
	if err := pv.Desk.SeesChain("evidence", actor, chain); err != nil {
		return peer.File{}, nil, err
	}
	root, err := pv.rootOf(chain)
	if err != nil {
		return peer.File{}, nil, env.AsNotFound("evidence", err)
	}
	if err := pv.Looks.Record(ctx, root, actor, pv.Looks.AtDesk(ledger.LookEvidence)); err != nil {
		return peer.File{}, nil, err
	}
	return pv.file(ctx, root, result)
}

// rootOf is the root chain of a row's dossier.
func (pv *Prover) rootOf(chain digest.Digest) (root digest.Digest, err error) {
	err = pv.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(chain)
		if root = chain; row.Kind == store.RowChild {
			root = row.Parent
		}
		return err
	})
	return root, err
}

// MyEvidence is Evidence for the applicant, from the office that answers for the dossier; where that is out of reach,
// of what is known here, which the file says. The signed events hold the data keys of all papers, and nobody can take
// them out: so the portal at which the applicant asks is given them, for as long as it hands the file on, which a look
// at the dossier (Sheet) never does.
func (pv *Prover) MyEvidence(ctx context.Context, c env.Citizen, code string) (peer.File, io.ReadCloser, error) {
	return pv.MyProof(ctx, c, code, digest.Digest{})
}

// MyProof is Proof for the applicant.
func (pv *Prover) MyProof(
	ctx context.Context, c env.Citizen, code string, result digest.Digest,
) (peer.File, io.ReadCloser, error) {
	normal, ok := dossier.NormalCode(code)
	if !ok {
		return peer.File{}, nil, directory.Errorf("evidence", directory.Invalid,
			"this is no dossier code or submission code")
	}
	row, rowErr := pv.Portal.OwnRow("evidence", c, normal)
	if rowErr != nil || row.Root != string(pv.Code) {
		info, r, err := pv.evidenceFrom(ctx, c, normal, result, row, rowErr == nil)
		if err == nil || rowErr != nil || !result.IsZero() { // a copy cannot say that a result holds
			return info, r, err
		}
	}
	if err := pv.Looks.RecordApplicant(ctx, row.Chain, c); err != nil {
		return peer.File{}, nil, err
	}
	return pv.ProofOf(ctx, row.Chain, result)
}

// evidenceFrom asks the office that answers for a dossier.
func (pv *Prover) evidenceFrom(
	ctx context.Context, c env.Citizen, code string, result digest.Digest, row store.Row, held bool,
) (peer.File, io.ReadCloser, error) {
	root, _, _, err := pv.Portal.WhereIs(ctx, c, code, row, held)
	if err != nil {
		return peer.File{}, nil, err
	}
	q := peer.Question{Version: 1, Kind: peer.AskEvidence, Code: code}
	if !result.IsZero() {
		q.Kind, q.Blob = peer.AskProof, result
	}
	return pv.Asker.FileFrom(ctx, c, root, q)
}

// EvidenceOf makes the evidence of a dossier by its root chain, or submission, as far as this node holds it.
func (pv *Prover) EvidenceOf(ctx context.Context, root digest.Digest) (peer.File, io.ReadCloser, error) {
	return pv.file(ctx, root, digest.Digest{})
}

// ProofOf makes for the applicant the slim proof of the result that has a blob, and is EvidenceOf for the zero blob.
// Signed events cannot be changed, so it refuses the evidence of a dossier that was another person's before.
func (pv *Prover) ProofOf(ctx context.Context, root, result digest.Digest) (peer.File, io.ReadCloser, error) {
	s, err := lifecycle.View(pv.Store, func(t *store.Tx) (dossier.State, error) {
		_, s, err := ledger.ReadChain(t, root)
		return s, err
	})
	if err == nil && result.IsZero() && dossier.OwnFrom(s.Corrections) > 0 {
		return peer.File{}, nil, directory.Errorf("evidence", directory.NotFound, "it names another person; ask the office")
	}
	if err := pv.Portal.RefuseUntold(root); err != nil && result.IsZero() {
		return peer.File{}, nil, err
	}
	return pv.file(ctx, root, result) // it reports an unreadable chain
}

func (pv *Prover) file(ctx context.Context, root, result digest.Digest) (peer.File, io.ReadCloser, error) {
	if err := pv.prepare(ctx); err != nil {
		return peer.File{}, nil, err
	}
	pv.proving.Lock() // one at a time: each packs the edition of the province
	defer pv.proving.Unlock()
	p, err := pv.prove(root, result)
	if err == nil {
		err = pv.addEdition(p)
	}
	if err != nil {
		return peer.File{}, nil, env.AsNotFound("evidence", err)
	}
	b, err := p.Encode()
	if err != nil {
		return peer.File{}, nil, err
	}
	info := peer.File{Name: p.code + evidence.Extension, Size: int64(len(b))}
	return info, io.NopCloser(bytes.NewReader(b)), nil
}

// WithoutEdition makes the evidence of a dossier for a package, whose files share one edition.
func (pv *Prover) WithoutEdition(ctx context.Context, root digest.Digest) (*evidence.Evidence, error) {
	if err := pv.prepare(ctx); err != nil {
		return nil, err
	}
	p, err := pv.prove(root, digest.Digest{})
	if err == nil {
		err = pv.addRetired(p)
	}
	return &p.Evidence, err
}

// prepare checks that evidence can be signed, and has the log witnessed if it can.
func (pv *Prover) prepare(ctx context.Context) error {
	if pv.Province == nil {
		return directory.Errorf("evidence", directory.NotFound, "this node gives none")
	}
	if _, ok := pv.Directory.Signer(pv.Key().Public().ID()); !ok {
		return directory.Errorf("evidence", directory.NoLeader,
			"edition %d does not have this office's key yet; try again in a few minutes", pv.Directory.Number())
	}
	if err := pv.Clock.Ready(); err != nil {
		return err
	}
	if err := pv.ShowLog(ctx, 0); err != nil {
		pv.Log.Debug("evidence goes without a newer witness", "err", err)
	}
	return nil
}

// proof is evidence in the making.
type proof struct {
	evidence.Evidence
	said     evidence.Statement
	code     string
	versions []replica.Use    // of the procedure
	begun    directory.Date   // when it was accepted; "" if it was not, and in a slim proof
	own      []dossier.Signed // events that this office has written
}

// prove collects what goes into the file but for the edition, and signs it.
func (pv *Prover) prove(root, result digest.Digest) (p *proof, err error) {
	p = &proof{Version: 1, Charter: pv.Province.Genesis().Charter()}
	p.said = evidence.Statement{Office: pv.Code, At: pv.Now().UnixMilli()}
	err = pv.Store.View(func(t *store.Tx) error {
		if !result.IsZero() {
			return p.slim(t, pv.Env, root, result)
		}
		chain, s, err := ledger.ReadChain(t, root)
		if errors.Is(err, store.ErrNotFound) {
			return p.submission(t, root)
		}
		if err != nil {
			return err
		}
		p.code = cmp.Or(s.Code, s.Submission.Code)
		p.said.Local = s.Submission.Local != nil
		p.noteVersion(&s)
		if err := p.noteBooks(t, &s); err != nil {
			return err
		}
		if err := p.chain(t, pv.Env, chain); err != nil {
			return err
		}
		kids, err := ledger.Children(t, s)
		dropOutdated(s, kids)
		for _, c := range dossier.Requests(s, kids) {
			if len(kids[c.ID]) > 0 {
				err = errors.Join(err, p.chain(t, pv.Env, kids[c.ID]))
			}
		}
		return err
	})
	if err == nil {
		err = pv.proveLogged(p)
	}
	if err != nil {
		return p, err
	}
	p.said.Borrowed = pv.borrowed(p.own)
	return p, p.Sign(pv.Key(), p.said)
}

// dropOutdated removes the copies that stop short of the report which their asker has noted. A closed office may have
// such a copy. It would make the evidence look forged, while a part that is missing is only noted.
func dropOutdated(root dossier.State, kids map[digest.Digest][]dossier.Signed) {
	for _, c := range dossier.Requests(root, kids) {
		hasReport := slices.ContainsFunc(kids[c.ID], func(e dossier.Signed) bool { return e.ID() == c.Head })
		if c.Noted && !c.Lapsed && !hasReport {
			delete(kids, c.ID)
		}
	}
}

// borrowed are those of this office's events that its own clock did not date.
func (pv *Prover) borrowed(own []dossier.Signed) (out []evidence.Borrowed) {
	for _, e := range own {
		if span, ok := pv.Clock.SpanOf(time.UnixMilli(e.Event.At)); ok {
			out = append(out, evidence.Borrowed{Event: e.ID(), Officer: span.By})
		}
	}
	return out
}

// submission enters a submission that has no chain.
func (p *proof) submission(t *store.Tx, id digest.Digest) error {
	r, err := t.Submission(id)
	if err != nil {
		return err
	}
	s, err := dossier.ReadSubmission(r)
	p.code, p.Submission, p.said.Submission = s.Code, &r, id
	p.versions = []replica.Use{{Code: s.Procedure, Version: s.ProcVersion}}
	return err
}

// chain enters a chain.
func (p *proof) chain(t *store.Tx, here *env.Env, chain []dossier.Signed) error {
	var rs []signed.Record
	for _, x := range chain {
		if rs = append(rs, x.Record); x.Event.Office == string(here.Code) {
			p.own = append(p.own, x)
		}
	}
	last := chain[len(chain)-1]
	p.Chains = append(p.Chains, rs)
	p.said.Ends = append(p.said.Ends, evidence.End{
		Chain: last.Event.Chain, Length: uint64(len(chain)), Head: last.ID(),
	})
	recalled, err := ledger.RecalledIn(t, here, p.code, chain)
	if err != nil {
		return err
	}
	s, _ := dossier.Replay(chain) // it was verified when it was stored
	return p.noteBehind(t, s.Issues, chain, recalled)
}

// proveLogged enters the places of this office's events in its node's log: each in the first log that a server of the
// directory has seen it in, and what none has seen yet in the log as it is.
func (pv *Prover) proveLogged(p *proof) error {
	var own []digest.Digest
	for _, e := range p.own {
		own = append(own, e.ID())
	}
	head, places, err := pv.Store.Logged(own)
	if err != nil {
		return err
	}
	p.said.Log = head
	seen := map[uint64]*evidence.Seen{}
	err = pv.Store.View(func(t *store.Tx) error {
		for _, id := range own {
			at, logged := places[id]
			if !logged {
				continue
			}
			size, word, ok, err := t.SeenWith(at.Index)
			if err != nil {
				return err
			}
			if !ok || size > head.Size {
				p.Entries = append(p.Entries, evidence.Entry{Event: id, Place: at})
				continue
			}
			if seen[size] == nil {
				seen[size] = &evidence.Seen{Head: word}
			}
			seen[size].Entries = append(seen[size].Entries, evidence.Entry{Event: id, Place: at})
		}
		return nil
	})
	for _, size := range sorting.Keys(seen) {
		for i := range seen[size].Entries {
			if e := &seen[size].Entries[i]; err == nil {
				e.Place, err = pv.Store.LoggedBy(size, e.Place)
			}
		}
		p.Seen = append(p.Seen, *seen[size])
	}
	return err
}

// CheckEvidence checks a file by what this node knows of the province, at least as new as the last edition that it has
// had, and asks whether its results still hold.
func (pv *Prover) CheckEvidence(ctx context.Context, b []byte) (evidence.Report, error) {
	var r evidence.Report
	err := pv.OpenEvidence(ctx, b, func(o evidence.Opened) error { r = o.Report; return nil })
	if err != nil {
		return r, err
	}
	return r, r.Learn(func(office directory.OfficeCode, ref string) (evidence.Standing, error) {
		return pv.Standing(ctx, office, ref)
	})
}

// OpenEvidence checks a file as CheckEvidence does, but asks nobody. Use must not keep the edition, which is large.
func (pv *Prover) OpenEvidence(ctx context.Context, b []byte, use func(evidence.Opened) error) error {
	return pv.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error {
		o, err := pv.open(b)
		if err != nil {
			return err
		}
		return use(o)
	})
}

func (pv *Prover) open(b []byte) (r evidence.Opened, err error) {
	if pv.Province == nil {
		return r, directory.Errorf("check evidence", directory.NotFound, "this node knows no province")
	}
	e, err := evidence.Read(b)
	if err != nil {
		return r, err
	}
	own, err := pv.Province.Update(edition.Held{})
	if err != nil {
		return r, err
	}
	province := pv.Province.Genesis().Charter().Fingerprint()
	return e.Open(evidence.Known{Province: &province, Edition: own})
}

// noteBooks says so if a dossier has ended at the counter, and its entries are unsigned or void. No chain tells that.
func (p *proof) noteBooks(t *store.Tx, s *dossier.State) error {
	if !s.Served {
		return nil
	}

	state, _, err := certification.StateOf(t, s.Chain)
	if certentry.Uncertified(state) {
		p.said.Books = state.Phase()
	}
	return err
}

package proof

import (
	"motcua/crypto/digest"
	"motcua/directory/replica"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/tombstone"
)

// slim enters the event that gave the result with a file, and nothing else of the dossier.
func (p *proof) slim(t *store.Tx, here *env.Env, root, file digest.Digest) error {
	chain, s, err := ledger.ReadChain(t, root)
	if err != nil {
		return err
	}
	kids, err := ledger.Children(t, s)
	if err != nil {
		return err
	}
	kids[root] = chain
	for _, chain := range kids {
		state, err := dossier.Replay(chain)
		if err != nil {
			return err
		}
		recalled, err := ledger.RecalledIn(t, here, s.Code, chain)
		if err != nil {
			return err
		}
		if is, ok := dossier.IssueOf(recalled.Mark(state.Issues), file); ok {
			e := chain[is.Seq]
			p.code, p.Result, p.own = s.Code+"-ket-qua", &e.Record, []dossier.Signed{e}
			p.versions = []replica.Use{{Code: s.Procedure, Version: s.ProcVersion}}
			p.said.Slim = &evidence.Slim{
				Event: e.ID(), Code: s.Code, Procedure: s.Procedure, ProcVersion: s.ProcVersion, Amended: is.Amended,
				Local: s.Submission.Local,
			}
			return p.noteBehind(t, []dossier.Issue{is}, chain, recalled)
		}
	}
	return store.ErrNotFound
}

// noteBehind has the statement say if the office cannot vouch for a result of its own that the file shows as valid.
func (p *proof) noteBehind(t *store.Tx, shown []dossier.Issue, chain []dossier.Signed, rc ledger.Recalled) error {
	for _, is := range shown {
		if !is.Amended.IsZero() || chain[is.Seq].Event.Office != string(p.said.Office) {
			continue
		}
		status, err := tombstone.StatusIn(t)
		if err != nil {
			return err
		}
		if !status.CaughtUp() || !rc[is.Ref].IsZero() {
			p.said.Behind = true
		}
	}
	return nil
}

package proof

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/evidence"
	"motcua/node/ledger"
	"motcua/node/store"
)

// slim enters the event that gave the result with a file, and nothing else of the dossier.
func (p *proof) slim(t *store.Tx, root, file digest.Digest) error {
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
		if is, ok := dossier.IssueOf(state.Issues, file); ok {
			e := chain[is.Seq]
			p.code, p.Result, p.own = s.Code+"-ket-qua", &e.Record, []dossier.Signed{e}
			p.said.Slim = &evidence.Slim{
				Event: e.ID(), Code: s.Code, Procedure: s.Procedure, ProcVersion: s.ProcVersion, Amended: is.Amended,
			}
			return nil
		}
	}
	return store.ErrNotFound
}

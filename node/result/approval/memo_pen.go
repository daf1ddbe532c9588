package approval

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/store/ledger"
)

// In an office that has a key, a memo that is signed by hand stays until somebody confirms the signature. So the next
// office gets the office's copy of the sheet, and no paper follows.

// UnsentMemo finds the memo of a chain that is issued, and waits for the pen.
func (ds *Drafts) UnsentMemo(h ledger.Held) (ledger.Memo, bool) {
	m, c := ds.unsent(h)
	return m, c != nil
}

// PassesMemo tells whether an action would send a memo on without its signature.
func PassesMemo(k action.Kind) bool { return k == action.StepDone || ledger.SendsMemo(k) }

// RequireSigned refuses such an action while a memo waits for the pen.
func (ds *Drafts) RequireSigned(k action.Kind, h ledger.Held) error {
	if !PassesMemo(k) {
		return nil
	}
	if _, waits := ds.UnsentMemo(h); waits {
		return label.Refusal(dossier.RuleKind, "memo.unsent")
	}
	return nil
}

// unsent returns a nil case if no memo waits.
func (ds *Drafts) unsent(h ledger.Held) (ledger.Memo, *Case) {
	for _, e := range slices.Backward(h.Chain) {
		switch kind := e.Event.Kind; {
		case ledger.SendsMemo(kind):
			return ledger.Memo{}, nil
		case kind == action.MemoIssued:
			m, _ := dossier.BodyOf[dossier.Memo](e.Event) // it was verified when it was stored
			c := &Case{Held: h}
			isAtHand := ds.findMemo(c) == nil && c.memo.Step == m.Step && c.Checks == 0
			if !isAtHand || h.Plan.WithoutNode[m.To] != "" {
				return ledger.Memo{}, nil
			}
			return ledger.Memo{Memo: m, Event: e.Event}, c
		}
	}
	return ledger.Memo{}, nil
}

// SendMemo sends the [Drafts.UnsentMemo] of a batch in the name of its signatory. The copy of its sheet may be nil.
// Confirmer is who has made that.
func (ds *Drafts) SendMemo(
	ctx context.Context, b *ledger.Batch, confirmer dossier.Act, copied *dossier.Attachment,
) error {
	m, c := ds.unsent(b.Held)
	if c == nil {
		return ErrChanged
	}

	signatory := confirmer
	signatory.Account, signatory.Name = m.Event.Actor.Account, m.Event.Actor.Name
	signatory.Roles, signatory.Acting = []directory.Role{directory.Signatory}, nil
	if principal := m.Event.Actor.For; principal != nil {
		signatory.Roles, signatory.Acting = nil, []dossier.Acting{{Role: directory.Signatory, For: *principal}}
	}

	if copied != nil {
		m.Files[0] = *copied
		m.Files[0].Requirement = dossier.MemoCopy
		e, err := dossier.CopyMemo(b.State, confirmer, m.Memo)
		if err != nil {
			return err
		}
		if err := ds.Acts.Add(ctx, b, e); err != nil {
			return err
		}
	}
	return ds.send(ctx, b, c, signatory, m.Memo)
}

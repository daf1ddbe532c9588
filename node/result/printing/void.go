package printing

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// slipTopic asks a dossier's office what has become of a slip.
const slipTopic = "printing/slip"

// slipQuestion names a slip by what its stamp says.
type slipQuestion struct {
	Code   string `cbor:"1,keyasint"`
	At     int64  `cbor:"2,keyasint"` // Unix milliseconds, of a whole minute
	Digest string `cbor:"3,keyasint"`
}

// SlipState is what has become of a slip. Keys are append only.
type SlipState struct {
	VoidedAt int64 `cbor:"1,keyasint,omitempty"` // when slips were last made void, Unix milliseconds; 0 for never
	IsVoid   bool  `cbor:"2,keyasint,omitempty"` // this slip is one of them
}

// SlipState asks the office that answers for the dossier of a genuine slip.
func (p *Printer) SlipState(ctx context.Context, asker *peer.Asker, slip *signedqr.Claim) (SlipState, error) {
	q := slipQuestion{slip.Code, slip.At.UnixMilli(), slip.Digest}
	if state, err := p.serveSlipState(ctx, string(p.Code), q); directory.CodeOf(err) != directory.NotFound {
		return state, err
	}

	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()

	office, err := p.Portal.OfficeOf(ctx, slip.Code)
	if err != nil { // the directory is out of reach
		code, _ := dossier.ParseCode(slip.Code)
		office = p.Routes.StandsFor(code.Office)
	}
	return peer.Call[SlipState](ctx, asker, string(office), slipTopic, q)
}

// serveSlipState answers for a dossier of this office.
func (p *Printer) serveSlipState(ctx context.Context, _ string, q slipQuestion) (SlipState, error) {
	row, err := p.Ledger.RowByCode("check slip", q.Code, p.Ledger.AnswersFor)
	if err != nil {
		return SlipState{}, err
	}
	t, err := p.tree(row.Chain)
	if err != nil || t.Root.SlipFrom == 0 {
		return SlipState{}, err
	}

	voided := t.Chain[t.Root.SlipFrom].Event.At
	minute := time.UnixMilli(voided).Truncate(time.Minute).UnixMilli()
	isVoid := q.At < minute || t.Root.IsInError() || q.At == minute && p.isEarlierSlip(ctx, t, q.Digest)
	return SlipState{VoidedAt: voided, IsVoid: isVoid}, nil
}

// isEarlierSlip tells a void slip from the valid one of the same minute, by the digest of its words.
func (p *Printer) isEarlierSlip(ctx context.Context, t ledger.Tree, printed string) bool {
	for _, l := range letter.All(t.Chain[:t.Root.SlipFrom], nil) {
		if l.Kind != letter.Receipt && l.Kind != letter.Rectified {
			continue
		}
		d, err := p.draft(t.Root.Chain, letter.Which{Kind: l.Kind, N: l.N})
		if err != nil {
			continue
		}
		sheet, err := p.worded(ctx, d.name, p.wording(d))
		if err == nil && signedqr.DigestOf([]byte(sheet.Text())) == printed {
			return true
		}
	}
	return false
}

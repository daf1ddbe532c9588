package query

import (
	"context"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/party"
	"motcua/node/store/peer"
)

// ProcedureOf tells whether a dossier is a citizen's, and of which procedure. It records no look. Other offices are
// asked only with ask; the procedure is zero where the one that has the dossier does not answer.
func (pt *Portal) ProcedureOf(
	ctx context.Context, c env.Citizen, code string, ask bool,
) (p directory.Procedure, own bool) {
	code, valid := dossier.NormalCode(code)
	row, err := pt.OwnRow("dossier", c, code)
	if err == nil || !ask || !valid {
		p, _ = pt.Catalogue.Procedure(row.Procedure, row.ProcVersion)
		return p, err == nil
	}
	root, _, _, err := pt.WhereIs(ctx, c, code, row, false)
	if err != nil {
		return p, false
	}
	if a, err := pt.Asker.AskFor(ctx, c, root, peer.Question{Kind: peer.AskLine, Code: code}); err == nil {
		p, _ = pt.Catalogue.Procedure(a.Procedure, a.ProcVersion)
	} else if copied, ok := pt.Copies.Find(c, root, code); ok {
		p, _ = pt.Catalogue.Procedure(copied.Sheet.ProcCode, copied.Sheet.ProcVersion)
	}
	return p, true
}

// Concerns says in one line whom and what a dossier is about.
func (v Dossier) Concerns() string {
	return party.About(dossier.Submission{Applicant: v.Applicant, Answers: v.Answers}).String()
}

package inbox

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Centre is the office that receives for this one, "" for none.
func (s *Service) Centre() string {
	if centre := For(s.Env, string(s.Code)); centre != string(s.Code) {
		return centre
	}
	return ""
}

// IsOwn tells whether this office answers for the submission or dossier of a code.
func (s *Service) IsOwn(code string) bool {
	_, err := s.Ledger.RowByCode("inbox", code, s.Ledger.AnswersFor)
	return err == nil
}

// row is the line as lists and the API take it. It is not stored.
func (l line) row(centre string) store.Row {
	r := store.Row{
		Chain: l.Chain, Kind: store.RowRoot, Code: l.Code, Alias: l.Alias, Root: centre, Holder: l.Holder, Copy: true,
		Procedure: l.Procedure, ProcVersion: l.Version, Applicant: l.Applicant,
		Status: l.Status, Updated: l.Updated, Due: l.Due,
	}
	if ledger.RowSummary(&r).Phase.Filed() {
		r.Kind = store.RowSubmission
		r.Bucket = string(ledger.BucketNew)
	}
	return r
}

// Waiting lists the filings that wait at the centre for this office, and that an officer may see.
func (s *Service) Waiting(ctx context.Context, actor directory.Account) (rows []store.Row, _ error) {
	centre := s.Centre()
	if centre == "" {
		return nil, nil
	}

	lines, err := peer.Glance[[]line](ctx, s.Asker, centre, topicList, "")
	if err != nil {
		return nil, fmt.Errorf("list the inbox of office %s: %w", centre, err)
	}
	for _, l := range lines {
		if s.Rights.RequireSight("inbox", actor, l.Procedure, l.Version) == nil {
			rows = append(rows, l.row(centre))
		}
	}
	return rows, nil
}

// Find finds a filing of the centre for this office, also after its acceptance. The id is its submission code, or
// that of its chain. The error's code is NotFound if there is none, or no centre receives for this office.
func (s *Service) Find(ctx context.Context, actor directory.Account, id string) (store.Row, error) {
	centre := s.Centre()
	if centre == "" {
		return store.Row{}, env.AsNotFound("inbox", store.ErrNotFound)
	}
	if err := s.RequireStaff("inbox", actor); err != nil {
		return store.Row{}, err
	}

	a, err := s.ask(ctx, centre, topicRead, request{ID: id})
	if err != nil {
		return store.Row{}, err
	}
	return a.Line.row(centre), s.Rights.RequireSight("inbox", actor, a.Line.Procedure, a.Line.Version)
}

// ask puts a question to the centre. Where the line fails, the error's code is NoLeader.
func (s *Service) ask(ctx context.Context, centre, topic string, q request) (answer, error) {
	a, err := peer.Call[answer](ctx, s.Asker, centre, topic, q)
	if directory.CodeOf(err) == directory.Internal {
		err = env.NoAnswerFrom("office " + centre)
	}
	return a, err
}

func requestOf(actor directory.Account, found store.Row) request {
	return request{ID: found.Chain.String(), Officer: actor.Name, Login: string(actor.ID)}
}

// Read returns what was filed, of a row of [Service.Find]. The centre records the access. The error's code is Conflict
// once the filing is accepted or refused.
func (s *Service) Read(ctx context.Context, actor directory.Account, found store.Row) (overview.Overview, error) {
	a, err := s.ask(ctx, found.Root, topicRead, requestOf(actor, found))
	if err != nil {
		return overview.Overview{}, err
	}
	if a.Sheet == nil {
		return overview.Overview{}, directory.Errorf("inbox", directory.Conflict, "the filing was accepted or refused")
	}
	return *a.Sheet, nil
}

// File opens a document of a row of [Service.Find]. Close the reader.
func (s *Service) File(
	ctx context.Context, actor directory.Account, found store.Row, blob digest.Digest,
) (peer.File, io.ReadCloser, error) {
	body, err := cbor.Marshal(requestOf(actor, found))
	if err != nil {
		return peer.File{}, nil, err
	}

	q := peer.Question{Version: 1, Kind: peer.AskInbox, Blob: blob, Behalf: &peer.SignedBehalf{Body: body}}
	a, r, err := s.Peers.Ask(ctx, replication.Name(found.Root), q)
	switch {
	case err != nil:
		return peer.File{}, nil, env.NoAnswerFrom("office " + found.Root)
	case r == nil || a.File == nil:
		return peer.File{}, nil, cmp.Or(a.Fault(), env.AsNotFound("file", store.ErrNotFound))
	}
	return *a.File, r, nil
}

// Forbidden is the rule that keeps an officer of this office from accepting a filing, nil for none.
func (s *Service) Forbidden(actor directory.Account, found store.Row) *dossier.Rule {
	p, _ := s.Catalogue.Procedure(found.Procedure, found.ProcVersion)
	work := account.Accepting(p)
	actions := s.Rights.NameRules(dossier.Allowed(dossier.State{}, dossier.Plan{}, s.Rights.ActOn(actor, work)), work)
	return actions[slices.IndexFunc(actions, func(a dossier.Action) bool { return a.Kind == action.Accepted })].Why
}

// Accept is [Service.AcceptWithFee] for an officer who has chosen no fee.
func (s *Service) Accept(ctx context.Context, a directory.Account, found store.Row, token string) (store.Row, error) {
	return s.AcceptWithFee(ctx, a, found, payment.Choice{}, token)
}

// AcceptWithFee has the centre accept a row of [Service.Find], and returns the row of the dossier. This office's part
// arrives soon after. The same token has no second effect.
func (s *Service) AcceptWithFee(
	ctx context.Context, actor directory.Account, found store.Row, fee payment.Choice, token string,
) (store.Row, error) {
	if why := s.Forbidden(actor, found); why != nil {
		return store.Row{}, why
	}

	q := requestOf(actor, found)
	q.Fee = feeOf(fee)
	q.Token = cmp.Or(token, rand.Text())
	a, err := s.ask(ctx, found.Root, topicAccept, q)
	if err == nil && a.Refusal.VI != "" {
		err = &dossier.Rule{Code: dossier.RuleAsked, Message: a.Refusal}
	}
	return a.Line.row(found.Root), err
}

package office

import (
	"cmp"
	"context"
	"errors"
	"io"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/centrecopy"
	"motcua/node/casework/filing"
	"motcua/node/casework/inbox"
	"motcua/node/casework/reuse"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/records/privacy"
	"motcua/node/result"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// Answers serves the questions of other offices.
type Answers struct {
	*env.Env
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Mover    *filing.Mover
	Ratings  *Ratings
	Topics   peer.Topics // of the office's own services
	added    *module.Set // see [Office.Declare]
	copies   *centrecopy.Service
	inbox    *inbox.Service
	guard    *vouched.Guard
	Recalls  *result.Recalls
	Personal *privacy.Service
	Accounts interface {
		Account(context.Context, directory.AccountID) (directory.Account, error)
	}
	Asker interface {
		Admit(replication.Name, directory.AccountID) bool
		VerifyBehalf(from replication.Name, code string, s *peer.SignedBehalf) (peer.Behalf, error)
	}
	Holder *reuse.Holder
	Keeper interface {
		ServeHeld(context.Context, replication.Name, peer.Question) (peer.Answer, io.ReadCloser, error)
	}
	Links interface {
		Serve(context.Context, replication.Name, peer.Question) (peer.Answer, error)
		NoteVerified(context.Context, store.Row)
	}
	Portal interface {
		LineAnswer(store.Row) peer.Answer
		OpenOwn(context.Context, digest.Digest, []dossier.Attachment, digest.Digest) (peer.File, io.ReadCloser, error)
		OwnSheet(store.Row) (overview.Overview, error)
		ServeTrack(replication.Name, peer.Question) (peer.Answer, error)
	}
	packHeadline func(store.Row) []byte

	Press interface {
		Serve(context.Context, digest.Digest, peer.Printed) (peer.File, io.ReadCloser, error)
	}
	Prover interface {
		ProofOf(ctx context.Context, root, result digest.Digest) (peer.File, io.ReadCloser, error)
	}
}

// Serve answers a question of another office's node. The reader, if any, is the file's plain bytes; close it.
func (an *Answers) Serve(ctx context.Context, from replication.Name, q peer.Question) (peer.Answer, io.ReadCloser) {
	a, r, err := an.serve(an.guard.Answering(ctx, string(from), q.Proof), from, q)
	a.Version = 1
	if err != nil {
		a = peer.Answer{
			Version: 1, Error: &directory.Error{Op: "ask", Code: directory.CodeOf(err), Message: plainError(err)},
		}
		if _, lost := errors.AsType[*ledger.FileLost](err); lost {
			a.Error.Op = ledger.LostFileOp
		} else if errors.Is(err, blob.ErrMalware) {
			a.Error = &directory.Error{Op: ledger.BlockedFileOp, Code: directory.NotFound, Message: "the file has malware"}
		} else if ledger.SaysLost(err) {
			a.Error.Op = ledger.LostDossierOp
		} else if e, ok := errors.AsType[*directory.Error](err); ok && e.Op == ledger.DestroyedDossierOp {
			a.Error.Op = ledger.DestroyedDossierOp
		}
	}
	return a, r
}

// plainError is what another office is told; the text of a fault of ours stays here.
func plainError(err error) string {
	if directory.CodeOf(err) == directory.Internal {
		return "the office could not answer; its log says why"
	}
	return err.Error()
}

func (an *Answers) serve(
	ctx context.Context, from replication.Name, q peer.Question,
) (peer.Answer, io.ReadCloser, error) {
	if q.Version != 1 {
		return peer.Answer{}, nil, directory.Errorf("ask", directory.Newer,
			"question of format %d, this node reads format 1", q.Version)
	}
	switch q.Kind {
	case peer.AskTopic:
		topics := an.Topics
		if topics[q.After] == nil {
			topics = an.added.Answering(q.After)
		}
		a, err := topics.Serve(ctx, string(from), q)
		return a, nil, err
	case peer.AskRecalls:
		a, err := an.Recalls.Serve(q)
		return a, nil, err
	case peer.AskHeld, peer.AskChain, peer.AskSealed, peer.AskAnew:
		return an.Keeper.ServeHeld(ctx, from, q)
	case peer.AskDraftFile:
		return an.Mover.ServeFile(ctx, from, q)
	case peer.AskOwnFile:
		return an.Personal.ServeFile(ctx, string(from), q)
	case peer.AskCopied:
		info, r, err := an.copies.ServeFile(ctx, string(from), q)
		return peer.Answer{File: &info}, r, err
	case peer.AskInbox:
		info, r, err := an.inbox.ServeFile(ctx, string(from), q)
		return peer.Answer{File: &info}, r, err
	case peer.AskReused:
		return an.Holder.ServeFile(ctx, string(from), q)
	case peer.AskLink, peer.AskConfirmed:
		a, err := an.Links.Serve(ctx, from, q)
		return a, nil, err
	}
	if _, err := an.Ledger.RowByCode("ask", q.Code, an.Ledger.AnswersFor); err != nil {
		code, _ := dossier.NormalCode(q.Code)
		return peer.Answer{}, nil, cmp.Or(an.Ledger.LostHere(code, ledger.AnyTrack), err)
	}
	switch q.Kind {
	case peer.AskTrack:
		a, err := an.Portal.ServeTrack(from, q)
		return a, nil, err
	case peer.AskSheet, peer.AskFile, peer.AskLine, peer.AskPrinted, peer.AskEvidence, peer.AskProof, peer.AskRate:
		return an.serveApplicant(ctx, from, q)
	}
	return peer.Answer{}, nil, directory.Errorf("ask", directory.Newer,
		"question of kind %d is not known to this node", q.Kind)
}

// askedRow is the dossier of an applicant, or of an account that was merged into his: then the directory tells, where
// this node has not heard.
func (an *Answers) askedRow(ctx context.Context, code string, id directory.AccountID) (store.Row, error) {
	find := func(a directory.Account) (store.Row, error) {
		return an.Ledger.RowByCode("ask", code, func(r store.Row) bool {
			return an.Ledger.AnswersFor(r) && slip.Opens(an.Ledger, a, r)
		})
	}
	row, err := find(directory.Account{ID: id})
	if directory.CodeOf(err) != directory.NotFound || id.IsGuest() {
		return row, err
	}
	a, unknown := an.Accounts.Account(ctx, id)
	if unknown != nil || len(a.Former) == 0 {
		return row, err
	}
	return find(a)
}

// serveApplicant answers an applicant who is signed in at another node. A look at more than the line is recorded
// first.
func (an *Answers) serveApplicant(
	ctx context.Context, from replication.Name, q peer.Question,
) (peer.Answer, io.ReadCloser, error) {
	b, err := an.Asker.VerifyBehalf(from, q.Code, q.Behalf)
	if err != nil {
		return peer.Answer{}, nil, err
	}
	row, err := an.askedRow(ctx, q.Code, b.Account)
	if err != nil {
		return peer.Answer{}, nil, err
	}
	if err := an.demandVoucher(ctx, from, q.Kind, b.Account, row); err != nil {
		return peer.Answer{}, nil, err
	}
	if !an.Asker.Admit(from, b.Account) {
		an.Log.Warn("an office asks for too many people", "peer", from)
		return peer.Answer{}, nil, directory.Errorf("ask", directory.Exhausted,
			"office %s has asked for %d people within an hour; try again later", from, peer.MaxAskedFor)
	}
	if q.Kind == peer.AskLine {
		a := an.Portal.LineAnswer(row)
		if an.demandVoucher(ctx, from, peer.AskSheet, b.Account, row) == nil { // the outcome is not for any agent
			a.Body = an.packHeadline(row)
		}
		return a, nil, nil
	}
	if q.Kind == peer.AskRate {
		return peer.Answer{}, nil, an.Ratings.keep(ctx, row, q.Opinion)
	}

	who := an.looker(b, row)
	if err := an.Looks.Record(ctx, row.Chain, who, ledger.LookOrigin{
		Office: string(from), SignedIn: string(b.SignedInAt), Purpose: ledger.LookApplicant,
	}); err != nil {
		return peer.Answer{}, nil, err
	}
	if q.Kind == peer.AskSheet {
		an.Links.NoteVerified(ctx, row)
		s, err := an.Portal.OwnSheet(row)
		s.Written = overview.Millis(an.Now().UnixMilli())
		return peer.Answer{Sheet: &s}, nil, err
	}
	info, r, err := an.fileFor(ctx, row, q)
	if err != nil {
		return peer.Answer{}, nil, err
	}
	return peer.Answer{File: &info}, r, nil
}

// demandVoucher lets the applicant pass, an agent, and the office through which the dossier was filed. Any agent gets
// the line: it tells the portal whether the mandate covers the dossier.
func (an *Answers) demandVoucher(
	ctx context.Context, from replication.Name, kind peer.QuestionKind, id directory.AccountID, row store.Row,
) error {
	if vouched.Follows(an.Env, string(from), row.Chain) {
		return nil
	}

	p, _ := an.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	covers := func(m directory.Mandate) bool { return kind == peer.AskLine || m.Covers(p) }
	return vouched.Demand(ctx, vouched.Account(id, covers))
}

// looker is who looks at a dossier through another office: an agent, its filer, or the person concerned.
func (an *Answers) looker(b peer.Behalf, row store.Row) directory.Account {
	who := directory.Account{ID: b.Account, Name: row.Applicant, Kind: directory.Citizen}
	if b.Agent != nil {
		who.ID, who.Name = b.Agent.Account, b.Agent.Name
		return who
	}
	s, err := lifecycle.View(an.Store, func(t *store.Tx) (dossier.Submission, error) {
		return ledger.HandedIn(t, row.Chain)
	})
	if err == nil && s.Filer != nil && s.Filer.Person.Account == s.Applicant.Account {
		who.Name = s.Filer.Person.Name
	}
	return who
}

// fileFor is the file that an applicant asks for.
func (an *Answers) fileFor(ctx context.Context, row store.Row, q peer.Question) (peer.File, io.ReadCloser, error) {
	if q.Kind == peer.AskEvidence || q.Kind == peer.AskProof {
		return an.Prover.ProofOf(ctx, row.Chain, q.Blob)
	}
	if q.Kind == peer.AskPrinted {
		return an.Press.Serve(ctx, row.Chain, q.Printed)
	}
	files, _, err := an.Ledger.FilesOf(row.Chain)
	if err != nil {
		return peer.File{}, nil, env.AsNotFound("file", err)
	}
	info, r, err := an.Portal.OpenOwn(ctx, row.Chain, files, q.Blob)
	if why, ok := errors.AsType[*dossier.Rule](err); ok { // a receipt that is not signed yet
		err = directory.Errorf("file", directory.Conflict, "%s", why.Message.EN)
	}
	return info, r, err
}

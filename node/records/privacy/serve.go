package privacy

import (
	"cmp"
	"context"
	"io"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// The topics of questions. A file is asked for by [peer.AskOwnFile].
const (
	HeldTopic    = "personal/held"
	DossierTopic = "personal/dossier"
)

// Topics says who answers them.
func (s *Service) Topics() peer.Topics {
	return peer.Topics{HeldTopic: peer.Serving(s.holding), DossierTopic: peer.Serving(s.content)}
}

// wish names a dossier, draft or kind of record of a person, and perhaps one of its files.
type wish struct {
	Subject Subject       `cbor:"1,keyasint"`
	Chain   digest.Digest `cbor:"2,keyasint,omitzero"`
	Draft   string        `cbor:"3,keyasint,omitempty"`
	Blob    digest.Digest `cbor:"4,keyasint,omitzero"`
	Kind    string        `cbor:"5,keyasint,omitempty"` // of a [Record]
}

// About is [Subject.About].
func (w *wish) About() vouched.Subject { return w.Subject.About() }

// About says which voucher the question needs. That of a desk needs none.
func (s *Subject) About() vouched.Subject {
	return vouched.Subject{Accounts: s.Accounts, Identity: &s.Identity, Name: s.Name, Exempt: s.AtDesk()}
}

// Content is a dossier as its person may see it.
type Content struct {
	Sheet  overview.Overview `cbor:"1,keyasint"`
	Rating *store.Rating     `cbor:"2,keyasint,omitempty"`
}

// Files are its papers, results and the files of its messages.
func (c Content) Files() []overview.File {
	all := slices.Concat(c.Sheet.Papers, c.Sheet.Results)
	for _, m := range c.Sheet.Messages {
		all = append(all, m.Files...)
	}
	return all
}

// maxAccounts is one account with all that can be merged into it.
const maxAccounts = 17

// check refuses a question that is malformed, not an office's, or one of too many.
func (s *Service) check(from string, who Subject) error {
	badID := func(id directory.AccountID) bool { return id == "" || len(id) > 64 }
	_, isOffice := s.Directory.Office(directory.OfficeCode(from))
	switch {
	case !isOffice:
		return directory.Errorf(op, directory.Denied, "only an office may ask")
	case len(who.Accounts) == 0 && who.Identity == "", who.Identity != "" && !directory.ValidIdentity(who.Identity),
		len(who.Accounts) > maxAccounts, slices.ContainsFunc(who.Accounts, badID), len(who.Clerk) > 64,
		max(len(who.Name), len(who.ClerkName)) > directory.MaxAccountName, who.AtDesk() != (who.ClerkName != ""),
		who.SignedIn != "" && who.SignedIn.Validate() != nil, len(who.Accounts) == 0 && !who.AtDesk():
		return directory.Errorf(op, directory.Invalid, "the question names no person, or not who asks")
	case from != string(s.Code) && !s.limits.Allow(s.Now(), questions.Of(from)):
		return ErrTooOften
	}
	return nil
}

// admit counts a person of whom something was found, so that a question to all offices uses up the share of few. Each
// account and the number count: otherwise one account could be sent along with everybody's number.
func (s *Service) admit(ctx context.Context, from string, who Subject) error {
	if who.AtDesk() {
		if err := s.Proofs.CheckDeclared(ctx, from, directory.ForData, who.Identity, who.Accounts); err != nil {
			return err
		}
	}
	refused := func(id directory.AccountID) bool { return !s.Asker.Admit(replication.Name(from), id) }
	if from == string(s.Code) || !slices.ContainsFunc(who.keys(), refused) {
		return nil
	}
	s.Log.Warn("an office asks for too many people", "peer", from)
	return ErrTooOften
}

var errNotTheirs = directory.Errorf(op, directory.NotFound, "this person has no such dossier or file here")

// content answers a question of [DossierTopic]. The look is recorded first.
func (s *Service) content(ctx context.Context, from string, w wish) (out Content, err error) {
	if err := s.check(from, w.Subject); err != nil {
		return out, err
	}
	var row store.Row
	var tie Tie
	err = s.Store.View(func(t *store.Tx) (err error) {
		if row, err = t.Rows().Get(w.Chain); err != nil {
			return err
		}
		in, err := ledger.HandedIn(t, w.Chain)
		rating, rated, errRating := t.RatingOf(w.Chain)
		if tie = w.Subject.tieOf(row, in); rated && tie == ByAccount && !w.Subject.AtDesk() { // it may be of the clerk
			out.Rating = &rating
		}
		return cmp.Or(err, errRating)
	})
	if ledger.UnlessNotFound(err) != nil {
		return Content{}, err
	}
	if tie != ByAccount && tie != ByNumber {
		return Content{}, errNotTheirs
	}
	if err := s.admit(ctx, from, w.Subject); err != nil {
		return Content{}, err
	}
	if err := s.record(ctx, from, w.Subject, w.Chain); err != nil {
		return Content{}, err
	}
	if out.Sheet, err = s.Portal.OwnSheet(row); tie == ByNumber {
		hideFiler(&out.Sheet)
	}
	out.Sheet.Exact = nil              // the dossier's Line has it, for an office that can read it
	for i := range out.Sheet.History { // officers write these for each other
		out.Sheet.History[i].Note = ""
	}
	return out, err
}

// hideFiler leaves only the name of somebody who filed for the person, and drops the papers that prove their relation.
func hideFiler(s *overview.Overview) {
	if in := s.Intake; in != nil && in.Filer.Name+in.Helper.Name != "" {
		shown := *in
		shown.Filer, shown.Helper = dossier.Applicant{Name: in.Filer.Name}, dossier.Applicant{Name: in.Helper.Name}
		s.Intake, s.Corrections = &shown, nil
	}
	if s.Filer != nil {
		shown := *s.Filer
		shown.Person = dossier.Applicant{Name: shown.Person.Name}
		s.Filer, s.Corrections, s.Applicant.Account = &shown, nil, ""
		s.Papers = slices.DeleteFunc(s.Papers, func(f overview.File) bool {
			return slices.ContainsFunc(shown.Papers, func(r directory.Requirement) bool { return r.ID == f.Requirement })
		})
	}
}

// ServeFile answers a question of the kind [peer.AskOwnFile].
func (s *Service) ServeFile(ctx context.Context, from string, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	var w wish
	if q.Behalf == nil || cbor.Unmarshal(q.Behalf.Body, &w) != nil {
		return peer.Answer{}, nil, directory.Errorf(op, directory.Newer, "this node cannot read the question")
	}
	if err := vouched.Demand(ctx, w.About()); err != nil {
		return peer.Answer{}, nil, err
	}
	info, r, err := s.file(ctx, from, w)
	if err != nil {
		return peer.Answer{}, nil, err
	}
	return peer.Answer{File: &info}, r, nil
}

func (s *Service) file(ctx context.Context, from string, w wish) (peer.File, io.ReadCloser, error) {
	files, err := s.filesOf(ctx, from, w)
	if err != nil {
		return peer.File{}, nil, env.AsNotFound(op, err)
	}
	return s.Portal.Desk.Open(ctx, files, w.Blob)
}

// filesOf are the files among which a wish may choose.
func (s *Service) filesOf(ctx context.Context, from string, w wish) ([]dossier.Attachment, error) {
	if w.Kind != "" {
		return s.recordFiles(ctx, from, w)
	}
	if w.Draft != "" {
		if err := s.check(from, w.Subject); err != nil {
			return nil, err
		}
		var d ledger.Draft
		err := s.Store.View(func(t *store.Tx) (err error) {
			d, _, err = ledger.GetDraft(t, w.Subject.owner(), w.Draft)
			return err
		})
		if err != nil {
			return nil, err
		}

		if err := s.admit(ctx, from, w.Subject); err != nil {
			return nil, err
		}
		return d.Papers, nil
	}
	c, err := s.content(ctx, from, w)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(c.Files(), func(f overview.File) bool { return f.Blob == w.Blob }) {
		return nil, errNotTheirs
	}
	files, _, err := s.Ledger.FilesOf(w.Chain)
	return files, err
}

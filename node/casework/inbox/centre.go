package inbox

import (
	"context"
	"errors"
	"fmt"
	"io"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Service is one office's part: as the centre, or as a department.
type Service struct {
	*peer.Asker
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Portal interface {
		OwnSheet(store.Row) (overview.Overview, error)
		OpenOwn(context.Context, digest.Digest, []dossier.Attachment, digest.Digest) (peer.File, io.ReadCloser, error)
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
		NameRules([]dossier.Action, ...directory.Work) []dossier.Action
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
	}
	// AcceptFor accepts a submission of this office in the name of an officer of another, and returns its code.
	AcceptFor func(ctx context.Context, officer, code string, fee payment.Choice, token string) (string, error)
	// HasPrograms tells whether anybody reads this office's events.
	HasPrograms func() (bool, error)
}

const (
	topicList   = "inbox/list"
	topicRead   = "inbox/read"
	topicAccept = "inbox/accept"
)

// Module declares the questions that the centre answers, and a department's job.
func (s *Service) Module() module.Module {
	return module.Module{
		Name: "inbox",
		Questions: peer.Topics{
			topicList:   peer.Serving(s.serveList),
			topicRead:   peer.Serving(s.serveRead),
			topicAccept: peer.Serving(s.serveAccept),
		},
		Jobs: func() []job.Job {
			return []job.Job{{Name: "inbox/announce", Do: s.announce, Every: announceEvery, Quiet: true}}
		},
		Tables: []lifecycle.Table{lifecycle.Cache(lifecycle.Book(announced))},
	}
}

// line is what a department is told of a filing in a list.
type line struct {
	Chain     digest.Digest `cbor:"1,keyasint"`
	Alias     string        `cbor:"2,keyasint"`
	Code      string        `cbor:"3,keyasint,omitempty"` // once it is accepted
	Procedure string        `cbor:"4,keyasint"`
	Version   uint32        `cbor:"5,keyasint"`
	Applicant string        `cbor:"6,keyasint"`
	Status    string        `cbor:"7,keyasint"`
	Updated   int64         `cbor:"8,keyasint"` // Unix milliseconds
	Holder    string        `cbor:"9,keyasint"`
	Due       int64         `cbor:"10,keyasint,omitempty"` // Unix seconds
}

func lineOf(r *store.Row) line {
	return line{r.Chain, r.Alias, r.Code, r.Procedure, r.ProcVersion, r.Applicant, r.Status, r.Updated, r.Holder, r.Due}
}

// maxLines bounds a list. The centre's own desk sees all.
const maxLines = 100

func (s *Service) serveList(_ context.Context, department, _ string) (lines []line, _ error) {
	rows, err := s.Store.LiveRows(string(ledger.BucketNew))
	if err != nil {
		return nil, fmt.Errorf("list the inbox: %w", err)
	}

	for _, r := range rows {
		if len(lines) < maxLines && s.isFor(department, *r) {
			lines = append(lines, lineOf(r))
		}
	}
	return lines, nil
}

// isFor tells whether this office has received the filing of a row for a department, or for its predecessor.
func (s *Service) isFor(department string, r store.Row) bool {
	filed, err := lifecycle.View(s.Store, func(t *store.Tx) (dossier.Submission, error) {
		return ledger.SubmissionOf(t, r.Chain)
	})
	return err == nil && filed.InCharge != "" && s.Ledger.AnswersFor(r) &&
		s.Routes.HeirFor(filed.InCharge, filed, "") == department
}

// request is about one filing.
type request struct {
	ID      string `cbor:"1,keyasint"`           // the submission code, or the id of the chain
	Officer string `cbor:"2,keyasint,omitempty"` // the name of who asks; without it, only the line is told
	Login   string `cbor:"3,keyasint,omitempty"` // the id of that officer's account, for the access log
	Token   string `cbor:"4,keyasint,omitempty"`
	Fee     fee    `cbor:"5,keyasint,omitzero"` // a centre of release 0.6 refuses it until its upgrade
}

// fee is the part of a [payment.Choice] that an acceptance takes.
type fee struct {
	Amounts map[int]uint64 `cbor:"1,keyasint,omitempty"`
	Relief  string         `cbor:"2,keyasint,omitempty"`
	Reason  string         `cbor:"3,keyasint,omitempty"`
	Copies  uint64         `cbor:"4,keyasint,omitempty"`
	Pages   uint64         `cbor:"5,keyasint,omitempty"`
	Cases   uint64         `cbor:"6,keyasint,omitempty"`
}

func feeOf(ch payment.Choice) fee {
	if len(ch.Amounts) == 0 {
		ch.Amounts = nil // else the fee would not be zero, and be sent
	}
	return fee{ch.Amounts, ch.Relief, ch.Reason, ch.Copies, ch.Pages, ch.Cases}
}

func (f fee) choice() payment.Choice {
	return payment.Choice{
		Amounts: f.Amounts, Relief: f.Relief, Reason: f.Reason, Copies: f.Copies, Pages: f.Pages, Cases: f.Cases,
	}
}

type answer struct {
	Line    line               `cbor:"1,keyasint"`
	Sheet   *overview.Overview `cbor:"2,keyasint,omitempty"` // only of a filing that waits
	Refusal directory.Text     `cbor:"3,keyasint,omitzero"`
}

func (s *Service) rowFor(department, id string) (row store.Row, err error) {
	chain, notChain := digest.Parse(id)
	if notChain != nil {
		return s.Ledger.RowByCode("inbox", id, func(r store.Row) bool { return s.isFor(department, r) })
	}

	row, err = lifecycle.View(s.Store, func(t *store.Tx) (store.Row, error) { return t.Rows().Get(chain) })
	if err == nil && !s.isFor(department, row) {
		err = store.ErrNotFound
	}
	return row, env.AsNotFound("inbox", err)
}

func (s *Service) serveRead(ctx context.Context, department string, q request) (answer, error) {
	row, err := s.rowFor(department, q.ID)
	if err != nil || q.Officer == "" || row.Kind != store.RowSubmission {
		return answer{Line: lineOf(&row)}, err
	}
	if err := s.recordAccess(ctx, department, q, row, ledger.LookIntake); err != nil {
		return answer{}, err
	}

	whole, err := s.Portal.OwnSheet(row)
	whole.LookLog = nil
	return answer{Line: lineOf(&row), Sheet: &whole}, err
}

func (s *Service) recordAccess(ctx context.Context, department string, q request, row store.Row, why string) error {
	who := directory.Account{ID: directory.AccountID(q.Login), Name: q.Officer, Kind: directory.Staff}
	return s.Looks.Record(ctx, row.Chain, who, ledger.LookOrigin{Office: department, Purpose: why})
}

// ServeFile answers [peer.AskInbox]. Close the reader.
func (s *Service) ServeFile(
	ctx context.Context, department string, q peer.Question,
) (peer.File, io.ReadCloser, error) {
	var asked request
	if q.Behalf == nil || cbor.Unmarshal(q.Behalf.Body, &asked) != nil || asked.Officer == "" {
		return peer.File{}, nil, directory.Errorf("inbox", directory.Invalid, "the question names no officer")
	}

	row, err := s.rowFor(department, asked.ID)
	if err == nil && row.Kind != store.RowSubmission {
		err = env.AsNotFound("inbox", store.ErrNotFound)
	}
	if err == nil {
		err = s.recordAccess(ctx, department, asked, row, ledger.LookFile)
	}
	if err != nil {
		return peer.File{}, nil, err
	}

	files, _, err := s.Ledger.FilesOf(row.Chain)
	if err != nil {
		return peer.File{}, nil, env.AsNotFound("inbox", err)
	}
	return s.Portal.OpenOwn(ctx, row.Chain, files, q.Blob)
}

func (s *Service) serveAccept(ctx context.Context, department string, q request) (answer, error) {
	row, err := s.rowFor(department, q.ID)
	if err != nil {
		return answer{}, err
	}

	officer := fmt.Sprintf("%s (%s)", q.Officer, s.Ref(department, s.Today()).Name.VI)
	_, err = s.AcceptFor(ctx, officer, ledger.LineCode(row), q.Fee.choice(), department+"/"+q.Token)
	if why, refused := errors.AsType[*dossier.Rule](err); refused {
		return answer{Refusal: why.Message}, nil
	}
	if err != nil {
		return answer{}, err
	}

	row, err = s.rowFor(department, q.ID)
	return answer{Line: lineOf(&row)}, err
}

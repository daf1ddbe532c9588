package server

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/server/tables"
	"motcua/directory/state"
	"motcua/replication/transport"
)

// requestTime bounds one request.
const requestTime = 10 * time.Second

// errTooOld tells a machine that runs a release before the last. No other server would answer otherwise.
var errTooOld = directory.Errorf("answer", directory.Invalid,
	"the program on this machine is too old for the province: install the province's release")

// caller is an enrolled node with a question.
type caller struct {
	office directory.OfficeCode
	q      client.Request
	addr   string // for the journal

	tokenFits bool // see searchesByToken
}

// decode reads the body of the question.
func (c caller) decode(into any) error { return cbor.Unmarshal(c.q.Body, into) }

// nodeService answers the requests of enrolled nodes.
type nodeService struct {
	store    *store
	member   *membership
	accounts *accountService
	limits   *limits
	log      *slog.Logger
	now      func() time.Time

	passwords passwordChecker
	tokens    TokenChecker // may be nil

	sights   *sights
	sessions sessionCount
}

// serve answers one request of an enrolled node.
func (s *nodeService) serve(ctx context.Context, from transport.Caller, st *transport.Stream) {
	var q client.Request
	st.SetDeadline(time.Now().Add(requestTime))
	if err := st.Receive(&q, client.MaxRequest); err != nil {
		return
	}
	st.SetDeadline(time.Time{})
	r, err := s.respondTo(ctx, from.Addr, caller{office: directory.OfficeCode(from.Peer.Name), q: q})
	if err != nil {
		r = client.Response{Failure: failure(s.log, q, from, err)}
	}
	st.SetStall(requestTime)
	if err := st.Send(r); err != nil {
		s.log.Debug("answer not sent", "peer", from.Peer.Name, "err", err)
	}
}

// failure tells the caller what it may know of an error.
func failure(log *slog.Logger, q client.Request, from transport.Caller, err error) *directory.Error {
	if f, ok := errors.AsType[*directory.Error](err); ok {
		return f
	}
	if errors.Is(err, cbor.ErrNewer) {
		return directory.Errorf("read request", directory.Newer, "it comes from a newer version: upgrade this server")
	}
	if errors.Is(err, cbor.ErrMalformed) {
		return directory.Errorf("read request", directory.Invalid, "its body is malformed")
	}
	if errors.Is(err, tables.ErrClosed) || errors.Is(err, context.Canceled) {
		return directory.Errorf("answer", directory.NoLeader, "this server stops: ask another")
	}
	log.Error("request failed", "peer", from.Peer.Name, "op", q.Op, "err", err)
	return directory.Errorf("answer", directory.Internal, "this server failed: its log says why")
}

// allow tells whether the caller may ask now.
func (s *nodeService) allow(c caller) error {
	if c.office.Validate() != nil { // a server
		return directory.Errorf("answer", directory.Denied, "this is for offices")
	}
	if !s.limits.allow(c.office) {
		return directory.Errorf("answer", directory.Exhausted, "%s asks too often: wait a moment", c.office)
	}
	return nil
}

func (s *nodeService) respond(ctx context.Context, c caller) (client.Response, error) {
	if err := s.allow(c); err != nil {
		return client.Response{}, err
	}
	if c.q.Op.Retired() {
		return client.Response{}, errTooOld
	}

	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	switch c.q.Op {
	case client.OpGiveMandate, client.OpRestrictAgain:
		if err := s.accounts.mayChange(c); err != nil {
			return client.Response{}, err
		}
		return s.answerChange(ctx, c)
	case client.OpVouch:
		return s.vouch(ctx, c)
	case client.OpFind:
		c.tokenFits = s.searchesByToken(ctx, c)
	case client.OpSee:
		return s.see(c)
	case client.OpJoin, client.OpChangeAccount, client.OpReset, client.OpRecover,
		client.OpDeclare, client.OpUndo:
		if err := s.admitChange(ctx, c); err != nil {
			return client.Response{}, err
		}
		return s.accounts.answerAccount(ctx, c)
	case client.OpReport, client.OpAnnounce, client.OpReportOpen, client.OpReportFigures, client.OpRotate,
		client.OpChangeMandate, client.OpPoint, client.OpReportSought, client.OpFileDestruction, client.OpUnpoint,
		client.OpChangeDeposits, client.OpNoticeSent, client.OpSetContact:
		return s.answerChange(ctx, c)
	}
	return s.answerRead(ctx, c)
}

func respond(body any, index uint64) (client.Response, error) {
	b, err := cbor.Marshal(body)
	return client.Response{Body: b, Index: index}, err
}

// answerChange has a change made on behalf of the caller. The tables judge it: what counts is how they stand then.
func (s *nodeService) answerChange(ctx context.Context, c caller) (client.Response, error) {
	cmd, err := c.change()
	if err != nil {
		return client.Response{}, err
	}
	if c.q.Op == client.OpGiveMandate || c.q.Op == client.OpChangeMandate {
		defer s.accounts.raiseAlarms()
	}
	if give, ok := cmd.(*command.GiveMandate); ok {
		check := func(t state.Reader) error { return s.checkGiver(t, c, give.Mandate) }
		if err := s.store.read(ctx, cluster.AtLeast(c.q.AtLeast), check); err != nil {
			return client.Response{}, err
		}
	}
	if r, ok := cmd.(*command.Report); ok {
		s.logTracks(r)
	}
	moves := c.q.Op == client.OpAnnounce || c.q.Op == client.OpSetContact
	if moves && !s.limits.take(moving, string(c.office)) {
		return client.Response{}, directory.Errorf("announce", directory.Exhausted,
			"%s moves too often, and every move makes an edition: wait a minute", c.office)
	}
	return responseOf(s.store.submit(ctx, c.q.ID, cmd))
}

// responseOf passes the result of a command on to the node that asked.
func responseOf(r state.Result, err error) (client.Response, error) {
	if err != nil {
		return client.Response{}, err
	}
	return client.Response{Failure: r.Failure, Body: r.Value, Index: r.Index}, nil
}

// change reads the change that is asked for. Whose it is comes from the connection, never from the request.
func (c caller) change() (command.Command, error) {
	switch c.q.Op {
	case client.OpReport:
		cmd := &command.Report{From: c.office}
		return cmd, c.decode(&cmd.Tracks)
	case client.OpGiveMandate:
		cmd := new(command.GiveMandate)
		err := c.decode(&cmd.Mandate)
		cmd.Mandate.Given.Office = c.office
		return cmd, err
	case client.OpChangeMandate:
		cmd := new(command.ChangeMandate)
		err := c.decode(cmd)
		cmd.By.Office = c.office
		return cmd, err
	case client.OpPoint:
		cmd := &command.Point{Office: c.office}
		return cmd, c.decode(&cmd.Pointers)
	case client.OpFileDestruction:
		cmd := &command.FileDestruction{From: c.office}
		return cmd, c.decode(&cmd.Certificate)
	case client.OpChangeDeposits:
		cmd := &command.ChangeDeposits{Office: c.office}
		return cmd, c.decode(&cmd.Change)
	case client.OpRestrictAgain:
		cmd := &command.RestrictAgain{From: c.office}
		return cmd, c.decode(&cmd.Accounts)
	case client.OpNoticeSent:
		cmd := &command.NoticeSent{Office: c.office}
		return cmd, c.decode(&cmd.ID)
	case client.OpUnpoint:
		cmd := &command.Unpoint{Office: c.office}
		return cmd, c.decode(&cmd.Tags)
	case client.OpReportOpen:
		cmd := &command.ReportOpen{Office: c.office}
		return cmd, c.decode(&cmd.Counts)
	case client.OpSetContact:
		cmd := &command.SetContact{Office: c.office}
		return cmd, c.decode(&cmd.Contact)
	case client.OpReportSought:
		cmd := &command.ReportSought{Office: c.office}
		return cmd, c.decode(&cmd.Sought)
	case client.OpReportFigures:
		cmd := &command.ReportFigures{Office: c.office}
		return cmd, c.decode(&cmd.Months)
	case client.OpRotate:
		cmd := &command.TakeKeys{Office: c.office}
		return cmd, c.decode(&cmd.Rotation)
	default:
		var p client.Place
		err := c.decode(&p)
		return &command.Announce{Office: c.office, Addr: p.Addr, Portal: p.Portal}, err
	}
}

// freshness reads how fresh an answer the caller wants. What it has written itself it sees at every level but Local.
func (s *nodeService) freshness(ctx context.Context, c caller) (cluster.Freshness, error) {
	switch c.q.Fresh {
	case client.OwnWrites:
		return cluster.AtLeast(c.q.AtLeast), nil
	case client.Local:
		return cluster.Local, nil
	case client.Leader: // who may have been deposed before our own write
		return cluster.Leader, s.store.await(ctx, c.q.AtLeast)
	case client.Linearizable:
		return cluster.Linearizable, nil
	}
	return cluster.Freshness{}, directory.Errorf("answer", directory.Newer,
		"freshness %d is not known to this version: upgrade this server", c.q.Fresh)
}

// answerRead answers a question from this server's tables, as fresh as the caller wants them.
func (s *nodeService) answerRead(ctx context.Context, c caller) (r client.Response, err error) {
	fresh, err := s.freshness(ctx, c)
	if err != nil {
		return r, err
	}
	err = s.store.read(ctx, fresh, func(t state.Reader) error {
		r, err = respondTo(s.read(t, c))
		return err
	})
	return r, err
}

func (s *nodeService) read(t state.Reader, c caller) (any, error) {
	switch c.q.Op {
	case client.OpParams, client.OpEnter, client.OpPerson, client.OpHistory, client.OpAllParams, client.OpFind:
		return s.accounts.readAccount(t, c)
	case client.OpVersion:
		return find(c, "account version", "no such account", func(id directory.AccountID) (uint64, bool, error) {
			a, ok, err := state.AccountByID(t, id)
			return a.Version, ok, err
		})
	case client.OpErased:
		return withBody(c, func(q client.ErasedAfter) (any, error) { return state.ErasedAfter(t, q.At, q.ID) })
	case client.OpMandates, client.OpFollow:
		return s.accounts.readPersons(t, c)
	case client.OpDeclared:
		return readDeclared(t, c)
	case client.OpNotices:
		return state.NoticesFor(t, c.office, s.now())
	case client.OpDeposits:
		return withBody(c, func(q directory.DepositQuery) (any, error) { return state.DepositsOf(t, c.office, q) })
	case client.OpDestructions:
		return withBody(c, func(skip uint64) (any, error) { return state.Destructions(t, skip) })
	case client.OpLookup:
		return find(c, "lookup", "no dossier has this code, or it was not reported yet",
			func(code string) (directory.Track, bool, error) {
				return openTrack(t, code)
			})
	case client.OpMine:
		return withBody(c, func(id directory.AccountID) (any, error) {
			if err := s.mayList(t, c, id); err != nil {
				return nil, err
			}
			all, err := state.TracksOfPerson(t, id)
			for i := range all {
				all[i].Checks = nil
			}
			return all, err
		})
	case client.OpOwnTracks:
		if !s.limits.take(scanning, string(c.office)) {
			return nil, directory.Errorf("own tracks", directory.Exhausted, "asked for too often: wait a minute")
		}
		return withBody(c, func(q client.OwnTracks) (any, error) {
			return state.OwnTracks(t, c.office, q.Since, q.After)
		})
	case client.OpAppointments:
		return state.Appointments(t, c.office, directory.DateOf(s.now()))
	case client.OpRoster:
		return withBody(c, func(office directory.OfficeCode) (any, error) { return roll(t, c, office, s.now()) })
	case client.OpFigures:
		return withBody(c, func(m client.Months) (any, error) {
			return state.FiguresBeneath(t, c.office, m.From, m.To)
		})
	case client.OpProve:
		return find(c, "prove", "no dossier has this code, or it was not reported yet",
			func(p client.Proof) (bool, bool, error) {
				return s.prove(t, c.office, p)
			})
	}
	return nil, directory.Errorf("answer", directory.Newer,
		"operation %d is not known to this version: upgrade this server", c.q.Op)
}

// withBody decodes the body of a request and returns what f answers to it.
func withBody[Q any](c caller, f func(Q) (any, error)) (any, error) {
	var q Q
	if err := c.decode(&q); err != nil {
		return nil, err
	}
	return f(q)
}

// find is withBody for a request that may find nothing. It then fails with NotFound.
func find[Q, A any](c caller, op, missing string, f func(Q) (A, bool, error)) (any, error) {
	return withBody(c, func(q Q) (any, error) {
		a, ok, err := f(q)
		if err == nil && !ok {
			err = directory.Errorf(op, directory.NotFound, "%s", missing)
		}
		return a, err
	})
}

// openTrack returns a track as it may be shown: four digits could be guessed from its checks, and the applicant's id
// leads to the applicant.
func openTrack(t state.Reader, code string) (directory.Track, bool, error) {
	v, ok, err := state.TrackOf(t, code)
	v.Checks, v.Applicant = nil, ""
	return v, ok, err
}

// prove compares what somebody typed with the checks of a code. Wrong guesses are counted by office and code: ten
// thousand numbers are soon tried, but guesses at one portal must not close the others.
func (s *nodeService) prove(
	t state.Reader, asker directory.OfficeCode, p client.Proof,
) (right, found bool, err error) {
	v, ok, err := state.TrackOf(t, p.Code)
	if err != nil || !ok {
		return false, ok, err
	}
	tries := tryCode.Of(string(asker) + " " + v.Code)
	if !s.limits.tries.Allow(s.now(), tries) {
		return false, true, directory.Errorf("prove", directory.Exhausted,
			"too many wrong numbers for this code: try again in an hour, or sign in")
	}
	for _, d := range v.Checks {
		if d == p.Check && !d.IsZero() {
			s.limits.tries.Undo(s.now(), tries)
			return true, true, nil
		}
	}
	return false, true, nil
}

// decodeValue reads the answer that a change has given.
func decodeValue[T any](r state.Result) (v T, err error) {
	err = cbor.Unmarshal(r.Value, &v)
	return v, err
}

// logTracks notes under its trace that an office has told of a dossier. A flood is left out.
func (s *nodeService) logTracks(r *command.Report) {
	for _, t := range r.Tracks {
		if count, _ := t.Revocations(); count > 0 || t.IsReservation() || t.Code == directory.LeaseCode(r.From) {
			continue // no dossier; and a reservation's state holds a code
		}
		if !s.limits.take(tracing, string(r.From)) {
			return
		}
		s.log.Info("dossier reported", "trace", directory.Trace(t.Submission()), "peer", r.From,
			"state", t.State[:min(len(t.State), 32)])
	}
}

package server

import (
	"context"
	"crypto/rand"
	"log/slog"
	"net/http"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
)

// Accounts are named to the admin handler by login, by id, or by a citizen's identity number ("who").

// EditRequest is what POST /account/edit takes.
type EditRequest struct {
	Who     string          `json:"who"`
	Profile command.Profile `json:"profile"`
}

// GrantsRequest is what POST /account/grants takes.
type GrantsRequest struct {
	Who    string            `json:"who"`
	Add    []directory.Grant `json:"add,omitempty"`
	Remove []directory.Grant `json:"remove,omitempty"`
	Reason string            `json:"reason,omitempty"`
}

// DelegateRequest is what POST /account/delegate takes: a delegation to be made, or with End, the reason, the one of
// this ID to be ended.
type DelegateRequest struct {
	From     string          `json:"from"`
	To       string          `json:"to,omitempty"`
	Grant    directory.Grant `json:"grant,omitzero"`
	Decision string          `json:"decision,omitempty"`
	ID       string          `json:"id,omitempty"`
	End      string          `json:"end,omitempty"`
}

// CloseRequest is what POST /account/close takes.
type CloseRequest struct {
	Who    string `json:"who"`
	Open   bool   `json:"open,omitempty"`
	Reason string `json:"reason"`
}

// ResetRequest is what POST /account/reset takes. Hours is how long the code is good, 0 for 24.
type ResetRequest struct {
	Who   string `json:"who"`
	Hours int    `json:"hours,omitempty"`
}

// ResetAnswer is what it answers. The code is secret and shown once.
type ResetAnswer struct {
	Code    string            `json:"code"`
	Expires time.Time         `json:"expires"`
	Account directory.Account `json:"account"`
	// Proposal is set if the code works only once a second operator has approved the proposal of this id.
	Proposal string `json:"proposal,omitempty"`
}

// MergeRequest is what POST /account/merge takes.
type MergeRequest struct {
	Survivor string `json:"survivor"`
	Merged   string `json:"merged"`
	Reason   string `json:"reason"`
}

// FactorRequest is what POST /account/factor/remove takes.
type FactorRequest struct {
	Who    string `json:"who"`
	Factor string `json:"factor"`
}

// AccountList is what GET /accounts answers: the staff of ?office=, with ?twins=1 accounts of one identity number, or
// with ?resets=1 what offices (or the one of ?office=) have issued of reset codes to citizens since the day ?since=.
type AccountList struct {
	Accounts []directory.Account   `json:"accounts,omitempty"`
	Twins    []state.Twin          `json:"twins,omitempty"`
	Resets   []directory.DeskReset `json:"resets,omitempty"`
}

const resetHours = 24

// accountAdmin serves province IT's commands about accounts.
type accountAdmin struct {
	store *store
	log   *slog.Logger
	now   func() time.Time
}

func (s *accountAdmin) routes(mux *http.ServeMux) {
	mux.HandleFunc("POST /account", answer(s.putAccount))
	mux.HandleFunc("GET /account", s.getAccount)
	mux.HandleFunc("GET /accounts", s.listAccounts)
	mux.HandleFunc("GET /account/history", s.getHistory)
	mux.HandleFunc("POST /account/edit", answer(s.editAccount))
	mux.HandleFunc("POST /account/grants", answer(s.changeGrants))
	mux.HandleFunc("POST /account/delegate", answer(s.delegate))
	mux.HandleFunc("POST /account/close", answer(s.closeAccount))
	mux.HandleFunc("POST /account/reset", answer(s.issueReset))
	mux.HandleFunc("POST /account/merge", answer(s.mergeAccounts))
	mux.HandleFunc("POST /account/factor/remove", answer(s.removeFactor))
	mux.HandleFunc("GET /account/policy", query(s.factorPolicy))
	mux.HandleFunc("POST /account/policy", answer(s.setFactorPolicy))
}

// decree makes a change by province IT and returns the account it was about, or proposes the change.
func (s *accountAdmin) decree(ctx context.Context, c command.Command) (out accountAnswer, _ error) {
	ctx, cancel := context.WithTimeout(ctx, proposeTime)
	defer cancel()
	if err := c.Validate(); err != nil {
		return out, directory.Errorf(c.Kind().String(), directory.Invalid, "%v", err)
	}
	if err := s.requireSecondOperator(ctx, c); err != nil {
		return out, err
	}
	if id, err := s.store.proposeIfNeeded(ctx, s.now(), c); err != nil || id != "" {
		return accountAnswer{Proposal: id}, err
	}

	list, _, err := s.store.amend(ctx, cluster.NewRequest(), c)
	if err != nil || len(list) == 0 {
		return out, err
	}
	s.log.Info("account changed by province IT", "op", c.Kind().String(), "account", list[0])
	return accountAnswer{Account: list[0]}, nil
}

func (s *accountAdmin) putAccount(ctx context.Context, q AccountRequest) (accountAnswer, error) {
	a := normal(q.Account)
	a.Verifier = q.Verifier
	return s.decree(ctx, &command.MakeAccount{Account: a, Replace: true})
}

func (s *accountAdmin) getAccount(w http.ResponseWriter, r *http.Request) {
	a, err := s.store.who(r.Context(), r.FormValue("who"))
	reply(w, a, err)
}

func (s *accountAdmin) listAccounts(w http.ResponseWriter, r *http.Request) {
	var out AccountList
	err := s.store.consult(r.Context(), cluster.Leader, func(t state.Reader) (err error) {
		office := directory.OfficeCode(r.FormValue("office"))
		switch {
		case r.FormValue("twins") != "":
			out.Twins, err = state.Twins(t)
		case r.FormValue("resets") != "":
			out.Resets, err = state.DeskResets(t, office, directory.Date(r.FormValue("since")))
		default:
			out.Accounts, err = state.StaffOf(t, office)
		}
		return err
	})
	reply(w, out, err)
}

func (s *accountAdmin) getHistory(w http.ResponseWriter, r *http.Request) {
	a, err := s.store.who(r.Context(), r.FormValue("who"))
	if err != nil {
		fail(w, err)
		return
	}

	lines, err := s.history(r.Context(), a)
	reply(w, lines, err)
}

// history returns the changes of an account, as the leader knows them.
func (s *accountAdmin) history(ctx context.Context, a directory.Account) ([]directory.Change, error) {
	return readAt(ctx, s.store, cluster.Leader, func(t state.Reader) ([]directory.Change, error) {
		return state.HistoryOf(t, a)
	})
}

func (s *accountAdmin) editAccount(ctx context.Context, q EditRequest) (out accountAnswer, _ error) {
	a, err := s.store.who(ctx, q.Who)
	if err != nil {
		return out, err
	}
	for _, f := range []struct {
		v    *string
		fold func(string) string
	}{
		{q.Profile.Login, directory.NormalLogin}, {q.Profile.Identity, directory.NormalIdentity},
		{q.Profile.Phone, directory.NormalPhone}, {q.Profile.Email, directory.NormalEmail},
	} {
		if f.v != nil {
			*f.v = f.fold(*f.v)
		}
	}
	if to := q.Profile.Email; to != nil && *to != "" && !directory.Mailable(*to) {
		return out, directory.Errorf("edit account", directory.Invalid,
			"e-mail address has the wrong form: want name@example.com, without accented letters")
	}
	return s.decree(ctx, &command.EditAccount{ID: a.ID, Profile: q.Profile})
}

func (s *accountAdmin) changeGrants(ctx context.Context, q GrantsRequest) (out accountAnswer, _ error) {
	a, err := s.store.who(ctx, q.Who)
	if err != nil {
		return out, err
	}
	return s.decree(ctx, &command.ChangeGrants{ID: a.ID, Add: q.Add, Remove: q.Remove, Reason: q.Reason})
}

func (s *accountAdmin) delegate(ctx context.Context, q DelegateRequest) (out accountAnswer, _ error) {
	from, err := s.store.who(ctx, q.From)
	if err != nil {
		return out, err
	}
	d := directory.Delegation{ID: q.ID, From: from.ID, Grant: q.Grant, Decision: q.Decision}
	if q.End != "" {
		return s.decree(ctx, &command.Delegate{Delegation: d, End: q.End})
	}
	to, err := s.store.who(ctx, q.To)
	if err != nil {
		return out, err
	}
	d.ID, d.To = newID(), to.ID
	return s.decree(ctx, &command.Delegate{Delegation: d})
}

func (s *accountAdmin) closeAccount(ctx context.Context, q CloseRequest) (out accountAnswer, _ error) {
	a, err := s.store.who(ctx, q.Who)
	if err != nil {
		return out, err
	}
	return s.decree(ctx, &command.CloseAccount{ID: a.ID, Open: q.Open, Reason: q.Reason})
}

func (s *accountAdmin) issueReset(ctx context.Context, q ResetRequest) (out ResetAnswer, err error) {
	if q.Hours == 0 {
		q.Hours = resetHours
	}
	if q.Hours < 0 || q.Hours > directory.MaxResetHours {
		return out, directory.Errorf("issue reset", directory.Invalid, "%d hours: want 1 to %d", q.Hours,
			directory.MaxResetHours)
	}
	a, err := s.store.who(ctx, q.Who)
	if err != nil {
		return out, err
	}
	var random [10]byte
	rand.Read(random[:])
	out.Code = directory.OneTimeCode(random)
	out.Expires = s.now().Add(time.Duration(q.Hours) * time.Hour).Truncate(time.Second)
	changed, err := s.decree(ctx, &command.IssueReset{
		ID: a.ID, Hash: directory.ResetHash(out.Code), Expires: out.Expires.Unix(),
	})
	out.Account = changed.Account
	if changed.Proposal != "" {
		out.Account = a
		out.Proposal = changed.Proposal
	}
	return out, err
}

func (s *accountAdmin) mergeAccounts(ctx context.Context, q MergeRequest) (out accountAnswer, _ error) {
	into, err := s.store.who(ctx, q.Survivor)
	if err != nil {
		return out, err
	}
	gone, err := s.store.who(ctx, q.Merged)
	if err != nil {
		return out, err
	}
	return s.decree(ctx, &command.MergeAccounts{Survivor: into.ID, Merged: gone.ID, Reason: q.Reason})
}

func (s *accountAdmin) removeFactor(ctx context.Context, q FactorRequest) (out accountAnswer, _ error) {
	a, err := s.store.who(ctx, q.Who)
	if err != nil {
		return out, err
	}
	return s.decree(ctx, &command.ChangeFactor{ID: a.ID, Remove: q.Factor})
}

func (s *accountAdmin) factorPolicy(ctx context.Context) (directory.FactorPolicy, error) {
	p, err := readAt(ctx, s.store, cluster.Leader, state.FactorPolicy)
	p.Rules = new(p.Security())
	return p, err
}

func (s *accountAdmin) setFactorPolicy(ctx context.Context, p directory.FactorPolicy) (directory.FactorPolicy, error) {
	if _, err := s.store.change(ctx, &command.AccountRules{Policy: &p}); err != nil {
		return p, err
	}
	return s.factorPolicy(ctx)
}

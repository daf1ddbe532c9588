package server

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/securitylog"
	"motcua/directory/state"
)

// routine are the kinds of command that are no security events.
var routine = []command.Kind{
	command.KindReport, command.KindReportOpen, command.KindReportFigures, command.KindReportSought, command.KindPoint,
	command.KindUnpoint, command.KindChangeDeposits, command.KindStoreFile, command.KindRecordTyped,
	command.KindAnnounce,
}

// submit proposes a change that somebody has asked for, and writes its outcome to the journal.
func (s *store) submit(ctx context.Context, id command.RequestID, cmd command.Command) (state.Result, error) {
	isRoutine := slices.Contains(routine, cmd.Kind())
	if s.behind.Load() && !isRoutine { // the code lets offices keep their changes, and try again
		return state.Result{}, directory.Errorf(cmd.Kind().String(), directory.NoLeader,
			"this server takes no changes, because a backup target has the backup of a later directory: "+
				"run motcua restore, or stop this server for good if the directory was restored elsewhere")
	}

	proposed, err := attributed(ctx, cmd)
	if err != nil {
		return state.Result{}, err
	}
	r, err := s.cluster.Propose(ctx, id, proposed)
	if isRoutine {
		return r, err
	}

	outcome := securitylog.OK
	if err != nil {
		outcome = securitylog.Failed
	} else if r.Failure != nil {
		outcome = securitylog.Refused
	}
	actor := askerOf(ctx).Account
	if asked, ok := cmd.(command.Asked); ok && actor == "" {
		actor = asked.Asker().Actor.Account
	}
	event := strings.ReplaceAll(cmd.Kind().String(), " ", "_")
	securitylog.Write(ctx, s.log, event, outcome, actor, "target", targetOf(cmd, r))
	return r, err
}

// targetOf names the office or the account that a command has changed, "" for none.
func targetOf(cmd command.Command, r state.Result) string {
	switch c := cmd.(type) {
	case *command.Revoke:
		return string(c.Office)
	case *command.IssueToken:
		return string(c.Office)
	case *command.RegisterAccount:
		return string(c.Account.ID)
	}
	if v, err := decodeValue[state.Amended](r); err == nil && len(v.IDs) > 0 {
		return string(v.IDs[0])
	}
	return ""
}

// respondTo answers a node at an address, and writes a refusal to the journal. A flood of refusals is left out.
func (s *nodeService) respondTo(ctx context.Context, addr string, c caller) (client.Response, error) {
	c.addr = addr
	ctx = securitylog.WithOrigin(ctx, c.office, addr)
	r, err := s.respond(ctx, c)

	code := directory.CodeOf(err)
	refused := code == directory.Denied || code == directory.Exhausted
	if refused && !c.isProbe() && s.limits.take(tracing, "refused/"+string(c.office)) {
		securitylog.Write(ctx, s.log, "access", securitylog.Refused, "", "op", c.q.Op, "code", code)
	}
	return r, err
}

// isProbe tells a question for the staff of no office. By its refusal a node learns cheaply that a server answers.
func (c caller) isProbe() bool {
	var office directory.OfficeCode
	return c.q.Op == client.OpRoster && c.decode(&office) == nil && office == ""
}

// logEvent writes a node's question about an account to the journal.
func (s *accountService) logEvent(c caller, event, outcome string, id directory.AccountID, more ...any) {
	securitylog.Write(securitylog.WithOrigin(context.Background(), c.office, c.addr), s.log, event, outcome, id, more...)
}

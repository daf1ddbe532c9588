package warnings

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/dossier/warning"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// The kinds that come from the offices and bodies on a dossier's way. The fact of each is that one's name.
const (
	Objection          warning.Kind = "objection"
	opinionLacks       warning.Kind = "opinion_lacks"
	opinionLate        warning.Kind = "opinion_late"
	opinionMissing     warning.Kind = "opinion_missing"
	opinionSilent      warning.Kind = "opinion_silent"
	opinionUnsigned    warning.Kind = "opinion_unsigned"
	postingRemarked    warning.Kind = "posting_remarked"
	forwardingUnsigned warning.Kind = "forwarding_unsigned"
	memorandumOld      warning.Kind = "memorandum_old"
)

// ofOthers reads every chain of the dossier that this node holds. After the last decision only objections remain.
func (c checks) ofOthers(s warning.Subject) (warning.List, error) {
	chains, err := ledger.MemoChains(c.Store, *s.Root)
	if err != nil {
		return nil, err
	}

	states := []dossier.State{*s.Root}
	for _, chain := range chains[min(1, len(chains)):] {
		kid, _ := dossier.Replay(chain) // Chains has replayed it
		states = append(states, kid)
	}

	found := slices.Concat(c.opinions(states), c.unsigned(s, chains), c.memorandums(s, chains))
	for _, state := range states {
		if len(state.Remarks) > 0 {
			found = append(found, warning.New(postingRemarked, c.nameOf(state.Origin, state.Begun)))
		}
	}

	i, left := s.Plan.Next(*s.Dossier)
	if s.Dossier.Outcome != 0 && (!left || s.Plan.Procedure.Route[i].Kind == directory.StepReturn) {
		found = slices.DeleteFunc(found, func(w warning.Warning) bool { return w.Kind != Objection })
	}
	return found, nil
}

func (c checks) nameOf(code string, at int64) string {
	office, _ := c.Directory.Office(directory.OfficeCode(code))
	return cmp.Or(office.NameOn(directory.DateOf(env.Millis(at))).VI, code)
}

// answer is what became of a question.
type answer struct {
	who              string
	asked            int64
	verdict          dossier.Verdict
	lapsed, consents bool
}

// answers lists the questions of some chains in the order in which they were asked.
func (c checks) answers(states []dossier.State) (all []answer) {
	for _, s := range states {
		for _, k := range s.Children {
			if k.Consults() && !k.Void {
				all = append(all, answer{c.nameOf(k.To, k.At), k.At, k.Opinion.Verdict, k.Lapsed, k.Consents})
			}
		}
		for _, r := range s.Referrals {
			verdict := r.Answer.Opinion.Verdict
			redone := (r.Step != "" || r.Duty) && (r.Lapsed || verdict == dossier.Lacks)
			if r.Answer.Outcome == 0 && !r.Void && !redone { // a decision is no opinion
				all = append(all, answer{r.Body, r.At, verdict, r.Lapsed, r.Consents})
			}
		}
	}

	sorting.SortStableFunc(all, func(a, b answer) int { return cmp.Compare(a.asked, b.asked) })
	return all
}

// opinions finds who has not agreed in time when last asked. Only an agreement lifts an objection.
func (c checks) opinions(states []dossier.State) warning.List {
	kinds := map[string]warning.Kind{}
	for _, a := range c.answers(states) {
		switch {
		case a.verdict == dossier.Agrees && a.lapsed:
			kinds[a.who] = opinionLate
		case a.verdict == dossier.Agrees:
			delete(kinds, a.who)
		case a.verdict == dossier.Objects, kinds[a.who] == Objection:
			kinds[a.who] = Objection
		case a.verdict == dossier.Lacks:
			kinds[a.who] = opinionLacks
		case a.consents:
			kinds[a.who] = opinionSilent
		case a.lapsed:
			kinds[a.who] = opinionMissing
		}
	}
	return byName(kinds)
}

func byName(kinds map[string]warning.Kind) (found warning.List) {
	for _, who := range sorting.Keys(kinds) {
		found = append(found, warning.New(kinds[who], who))
	}
	return found
}

// unsigned finds the offices whose last opinion, or last forwarding in the place of a memorandum, is no signatory's.
func (c checks) unsigned(s warning.Subject, chains [][]dossier.Signed) warning.List {
	kinds := map[string]warning.Kind{}
	for _, chain := range chains {
		for i, signed := range chain {
			e, kind := signed.Event, opinionUnsigned
			forwarded := e.Kind == action.Requested && e.Actor.Role != dossier.SystemRole // the node only repeats a request
			if forwarded && e.Chain != s.Dossier.Chain && c.wantsMemorandum(*s.Plan, chain[:i], e) {
				kind = forwardingUnsigned
			} else if e.Kind != action.Opined {
				continue
			}

			who := c.nameOf(e.Office, e.At)
			kinds[who] = kind
			if e.Actor.Role == string(directory.Signatory) || chain[i-1].Event.Kind == action.MemoIssued {
				delete(kinds, who)
			}
		}
	}
	return byName(kinds)
}

// wantsMemorandum tells whether a request asks for a decision on its own chain's appraisal, where one is expected.
func (c checks) wantsMemorandum(pl dossier.Plan, before []dossier.Signed, request dossier.Event) bool {
	asked, route := dossier.FactsOf(request), pl.Procedure.Route
	i := status.StepIndex(route, asked.First)
	appraised := func(e dossier.Signed) bool {
		return e.Event.Kind == action.StepDone && dossier.FactsOf(e.Event).Step == route[i-1].ID
	}
	return ledger.MemoDecision(pl, i) != "" && slices.ContainsFunc(before, appraised) &&
		ledger.ExpectsMemo(c.Env, request.Office, asked.To)
}

// memorandums finds those of other offices that recommend a rejection, or that the dossier has outdated.
func (c checks) memorandums(s warning.Subject, chains [][]dossier.Signed) (found warning.List) {
	var changed int64
	for _, supplement := range s.Root.Supplements {
		changed = max(changed, supplement.At)
	}
	for _, correction := range s.Root.Corrections {
		changed = max(changed, correction.At)
	}

	for _, m := range ledger.MemosInForce(chains) {
		if m.Step == "" || m.Event.Office == string(c.Code) {
			continue
		}
		who := c.nameOf(m.Event.Office, m.Event.At)
		if m.Opinion.Verdict == dossier.Objects {
			found = append(found, warning.New(Objection, who))
		}
		if m.Event.At < changed {
			found = append(found, warning.New(memorandumOld, who))
		}
	}
	return found
}

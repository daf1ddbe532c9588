package offer

import (
	"context"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/eligibility"
	"motcua/node/store/peer"
	"motcua/replication/ratelimit"
)

// TrialTopic asks an office how many people some rules would find.
const TrialTopic = "offers/trial"

// Few is the least count that an office tells. It answers 0 for less, for a small count could point at a person.
const Few = 5

type question struct {
	Body []byte         `cbor:"1,keyasint"` // of the annex
	On   directory.Date `cbor:"2,keyasint"`
}

// counted is all that an office answers: a count for each rule.
type counted struct {
	Due []int `cbor:"1,keyasint"`
}

// Tried is the answer of one office to a trial.
type Tried struct {
	Office directory.OfficeCode
	Due    []int // by rule; see [Few]
	Err    error
}

const (
	trialTime   = 30 * time.Second
	askedAtOnce = 16
)

// trials bounds what one office may ask: each trial reads the list, and many could narrow a count down.
var trials = &ratelimit.Quota{Most: 20, Per: time.Hour}

// Try asks every office how many people the rules of an unpublished annex would find on a day, or on a rule's first
// day if that is later. It is for editors of the catalogue. Nothing is stored or sent to anybody.
func (s *Service) Try(ctx context.Context, actor directory.Account, body []byte, on directory.Date) ([]Tried, error) {
	if err := require(slices.Contains(actor.StewardRoles(s.Code, s.Today()), directory.Editor)); err != nil {
		return nil, err
	}
	rules, ok := eligibility.Read(body)
	if !ok {
		return nil, errBadRules
	}
	ctx, cancel := context.WithTimeout(ctx, trialTime)
	defer cancel()
	offices, q := s.Offices(), question{body, max(on, s.Today())}
	out, places := make([]Tried, len(offices)), make(chan struct{}, askedAtOnce)
	var asking sync.WaitGroup
	for i, office := range offices {
		places <- struct{}{}
		asking.Go(func() {
			defer func() { <-places }()
			a, err := s.ask(ctx, office, q)
			if err == nil && len(a.Due) != len(rules.Rules) {
				err = errBadRules
			}
			out[i] = Tried{office, a.Due, err}
		})
	}
	asking.Wait()
	return out, nil
}

var errBadRules = directory.Errorf(op, directory.Newer, "this node cannot use the rules")

func (s *Service) ask(ctx context.Context, office directory.OfficeCode, q question) (counted, error) {
	if office == s.Code {
		return s.count(ctx, string(s.Code), q)
	}
	ctx, cancel := context.WithTimeout(ctx, trialTime/3) // one that is silent must not hold up those behind it
	defer cancel()
	return peer.CallPatiently[counted](ctx, s.Asker, string(office), TrialTopic, q)
}

// ServeTrial answers [TrialTopic].
func (s *Service) ServeTrial() peer.Server { return peer.Serving(s.count) }

func (s *Service) count(ctx context.Context, from string, q question) (out counted, _ error) {
	if err := peer.RequireOffice(s.Env, from); err != nil {
		return out, err
	}
	if !s.limits.Allow(s.Now(), trials.Of(from)) {
		return out, directory.Errorf(op, directory.Exhausted, "at most %d trials an hour", trials.Most)
	}
	rules, ok := eligibility.Read(q.Body)
	if !ok || q.On.Validate() != nil {
		return out, errBadRules
	}
	days := make([]directory.Date, len(rules.Rules))
	for i, r := range rules.Rules {
		days[i] = max(q.On, r.Valid.From)
	}
	facts, err := s.trialFacts(ctx, newFinder(rules, slices.Compact(sorting.Sorted(append(days, q.On)))...))
	if err != nil {
		return out, err
	}
	return counted{s.dueOn(days, rules, facts)}, nil
}

func (s *Service) trialFacts(ctx context.Context, f finder) ([]eligibility.Fact, error) {
	l, err := s.ownList()
	if err != nil {
		return nil, err
	}

	if s.index(f.rules).Name != s.index(s.publishedRules()).Name {
		return f.everyFact(ctx, s, l)
	}
	return f.facts(ctx, s, l, 0)
}

// dueOn counts the open cases of each rule on its day.
func (s *Service) dueOn(days []directory.Date, rules eligibility.Body, facts []eligibility.Fact) []int {
	byDay, out := map[directory.Date]map[string]int{}, make([]int, len(days))
	for i, day := range days {
		if byDay[day] == nil {
			byDay[day] = map[string]int{}
			for _, c := range s.inCharge(rules, day).Cases(facts, day) {
				if c.Open(day) {
					byDay[day][c.Rule.ID]++
				}
			}
		}
		if n := byDay[day][rules.Rules[i].ID]; n >= Few {
			out[i] = n
		}
	}
	return out
}

package offer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/replication/ratelimit"
)

// The refusals of [Service.Open].
var (
	ErrNoFit   = directory.Errorf(op, directory.Denied, "the code and the digits do not fit")
	ErrGuessed = directory.Errorf(op, directory.Exhausted, "too many wrong digits for this code today")
	ErrEnded   = directory.Errorf(op, directory.NotFound, "the offer has ended")
)

var guesses = &ratelimit.Quota{Most: 10, Per: 24 * time.Hour}

// maxWrong ends the online life of a code. An offer can stay open for years, in which all digits could be tried.
const maxWrong = 30

// Knows tells whether somebody was given a code.
func (s *Service) Knows(code string) (known bool, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		o, _, err := offers.Get(t, code)
		known = o.Way != ""
		return err
	})
	return known, err
}

// Open finds an offer for whoever has its code, and the last four digits of [Item.Number].
func (s *Service) Open(ctx context.Context, code, last string) (Item, error) {
	if known, err := s.Knows(code); err != nil {
		return Item{}, err
	} else if !known {
		return Item{}, ErrNoFit
	}
	if !s.limits.Allow(s.Now(), guesses.Of(code)) {
		return Item{}, ErrGuessed
	}
	it, err := s.byCode(ctx, code)
	if it.Progress.Wrong >= maxWrong {
		return Item{}, ErrEnded
	}
	if err == nil && (len(last) != 4 || !strings.HasSuffix(it.Number(), last)) {
		return Item{}, cmp.Or(s.countWrong(ctx, code), error(ErrNoFit))
	}
	s.limits.Undo(s.Now(), guesses.Of(code))
	if errors.Is(err, errNoCase) || it.State == Lapsed || it.State == Doubtful || it.Dead || it.Offer.Answer == SetAside {
		return Item{}, ErrEnded
	}
	return it, err
}

func (s *Service) countWrong(ctx context.Context, code string) error {
	return s.write(context.WithoutCancel(ctx), func(t *store.Tx) error {
		p, _, err := progress.Get(t, code)
		if err != nil {
			return err
		}
		p.Wrong++
		return progress.Put(t, code, p)
	})
}

// Word is what is said about a case besides a yes. Pages post it.
type Word string

// The words. A person can say the first three.
const (
	Decline    Word = "no"
	DeclineAll Word = "never"
	Reopen     Word = "reopen" // takes any other back
	Unfit      Word = "aside"
	HasDied    Word = "dead"
	Finished   Word = "done" // of a task, with the number of the decision
)

// Words lists what an officer may note of a case as it stands.
func (it Item) Words() []Word {
	switch {
	case it.State == Closed:
		return []Word{Reopen}
	case !it.Answerable() && it.State != Doubtful:
		return nil
	case it.Rule.Action == eligibility.Task:
		return []Word{Finished, Unfit}
	case it.To.Identity == "":
		return []Word{Decline, Unfit}
	}
	return []Word{Decline, DeclineAll, Unfit, HasDied}
}

// Reply takes the word of whoever can open an offer.
func (s *Service) Reply(ctx context.Context, code, last string, w Word) error {
	s.acting.Lock()
	defer s.acting.Unlock()
	it, err := s.Open(ctx, code, last)
	if err != nil {
		return err
	}
	if w != Decline && w != DeclineAll && w != Reopen {
		return require(false)
	}
	return s.take(ctx, it, w, "", "")
}

// maxDecision bounds the number of a decision, in characters.
const maxDecision = 60

// Note takes an officer's word, or that of a person at the counter.
func (s *Service) Note(ctx context.Context, actor directory.Account, id string, w Word, decision string) error {
	s.acting.Lock()
	defer s.acting.Unlock()
	it, err := s.item(ctx, actor, id)
	if err != nil {
		return err
	}
	if decision = input.Line(decision); w != Finished {
		decision = ""
	} else if n := utf8.RuneCountInString(decision); n == 0 || n > maxDecision {
		return form.Wrong("decision", "offers.no_decision", maxDecision)
	}
	return s.take(ctx, it, w, actor.Name, decision)
}

func (s *Service) take(ctx context.Context, it Item, w Word, noter, decision string) error {
	if !slices.Contains(it.Words(), w) {
		return ErrOutdated
	}
	answer := map[Word]Answer{Decline: No, DeclineAll: No, Unfit: SetAside, HasDied: SetAside, Finished: Done}[w]
	o := s.answered(it, answer, noter)
	o.Decision = decision
	v, err := s.survey(ctx)
	if err != nil {
		return err
	}
	return s.write(ctx, func(t *store.Tx) (err error) {
		switch {
		case w == DeclineAll || w == HasDied:
			err = s.putStop(t, s.fingerprint(it.To.Identity), stop{Dead: w == HasDied, By: noter})
		case w == Reopen && (it.Dead || it.Offer.Answer != SetAside): // a no for all outlasts an officer's slip
			err = s.liftStops(t, v, it.To.Identity, noter)
		}
		if err != nil {
			return err
		}
		return s.record(t, entry{Name: o.Code, Offer: &o, Progress: it.Progress})
	})
}

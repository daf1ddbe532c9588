package bridge

import (
	"cmp"
	"context"
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Found is how the nation's dossier differs from the office's.
type Found struct {
	Missing bool                  `cbor:"1,keyasint,omitzero" json:"missing,omitempty"`
	Fields  []national.Difference `cbor:"2,keyasint,omitzero" json:"fields,omitempty"`
	Steps   int                   `cbor:"3,keyasint,omitzero" json:"missing_steps,omitempty"`
	// Another says that the nation has another dossier under the code. That one is not overwritten.
	Another bool `cbor:"4,keyasint,omitzero" json:"another,omitempty"`
}

func (f Found) any() bool { return f.Missing || f.Another || len(f.Fields) > 0 || f.Steps > 0 }

// sentSteps counts, by code, the steps that the nation has acknowledged. It is kept where the nation lists none.
const sentSteps store.Book[int] = "bridge/steps"

// sending is one attempt to make the nation agree about one dossier.
type sending struct {
	*Bridge
	record
	nation *Nation

	first, found Found // by the first comparison, and by the last
	lacking      []national.Step
	listed       bool // the nation lists the steps that it has
	unanswered   bool // a call that changes something got no answer
	err          error
}

func (s *sending) run(ctx context.Context, w Waiting) error {
	pushed, err := s.wasPushed()
	switch {
	case err != nil:
		return err
	case pushed && !w.Unsent && w.Next == 0: // a round has queued it, and there is nothing to compare
		return nil
	case pushed:
		return s.unverified(s.sendStatus(ctx))
	}
	if err := s.complete(ctx); err != nil {
		return err
	}
	if s.nation.byFront() {
		return s.unverified(s.sendToFront(ctx))
	}
	return s.reconcile(ctx, w.Unsent)
}

// unverified takes the outcome of calls that no comparison follows.
func (s *sending) unverified(err error) error {
	s.found, s.unanswered = Found{}, err != nil && !national.IsRefusal(err)
	return err
}

func (s *sending) reconcile(ctx context.Context, changed bool) error {
	if err := s.compare(ctx); err != nil {
		return err
	}
	if s.first = s.found; !s.found.any() && (s.listed || !changed) {
		return nil
	}
	if err := s.send(ctx); err != nil {
		s.unanswered = !national.IsRefusal(err)
		return err
	}
	if err := s.compare(ctx); err != nil || !s.found.any() {
		return err
	}
	return &national.Refusal{Service: "TraCuuHoSo", Message: "the nation took the dossier, but shows it otherwise"}
}

func (s *sending) compare(ctx context.Context) error {
	theirs, exists, err := s.nation.Dossiers.Find(ctx, s.Dossier.Code)
	if healthOf(s.Bridge).note(err) != nil {
		return err
	}
	s.found, s.lacking, s.listed = Found{Missing: !exists}, theirs.Lacks(s.Steps), theirs.Steps != nil
	if !exists {
		return nil
	}
	if s.found.Another = theirs.IsAnother(s.Dossier); s.found.Another {
		return &national.Refusal{Service: "TraCuuHoSo", Message: "the code is that of another dossier"}
	}
	if !s.StepsOnly {
		s.found.Fields = national.Compare(s.Dossier, theirs)
	}
	if !s.listed {
		var sent int
		sent, err = lifecycle.Get(s.Store, sentSteps, s.Dossier.Code)
		s.lacking = s.Steps[min(sent, len(s.Steps)):]
	}
	s.found.Steps = len(s.lacking)
	return err
}

// send sends the dossier and then its steps. Nothing is sent before the nation has taken what comes before it.
func (s *sending) send(ctx context.Context) error {
	if !s.StepsOnly {
		if err := s.nation.Dossiers.Put(ctx, s.Dossier, !s.found.Missing); healthOf(s.Bridge).note(err) != nil {
			return err
		}
	}
	return s.sendSteps(ctx)
}

// sendToFront is send without a comparison. A dossier that the front takes as unknown needs all its steps.
func (s *sending) sendToFront(ctx context.Context) error {
	sent, err := lifecycle.Get(s.Store, sentSteps, s.Dossier.Code)
	inserted := false
	if err == nil && !s.StepsOnly {
		inserted, err = s.nation.client.Upsert(ctx, s.Dossier)
		healthOf(s.Bridge).note(err)
	}
	if inserted && sent > 0 {
		sent, err = 0, lifecycle.Put(ctx, s.Store, sentSteps, s.Dossier.Code, 0)
	}
	if err != nil {
		return err
	}
	s.lacking = s.Steps[min(sent, len(s.Steps)):]
	return s.sendSteps(ctx)
}

func (s *sending) sendSteps(ctx context.Context) error {
	sent := len(s.Steps) - len(s.lacking)
	for steps := range slices.Chunk(s.lacking, national.MaxSteps) {
		err := healthOf(s.Bridge).note(s.nation.Dossiers.AddSteps(ctx, steps))
		if sent += len(steps); err == nil && !s.listed {
			err = lifecycle.Put(ctx, s.Store, sentSteps, s.Dossier.Code, sent)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// wasPushed tells whether the nation has pushed the dossier. Without a mailbox every filing from the Portal was
// pushed, so a bridge that has taken the role from another knows it too.
func (s *sending) wasPushed() (bool, error) {
	if !s.fromPortal() || !s.nation.hasMailbox() {
		return s.fromPortal(), nil
	}
	return s.hasPushed(s.Dossier.Code)
}

// sendStatus answers a pushed filing. It is silent while the office has done nothing.
func (s *sending) sendStatus(ctx context.Context) (err error) {
	d := &s.Dossier
	if d.State == national.Filed && len(s.Steps) == 0 {
		return nil
	}
	if err := s.addAddresses(ctx); err != nil {
		return err
	}
	status := national.Status{
		Code: d.Code, OwnCode: cmp.Or(d.Slip, s.Alias), State: d.State, At: national.TimeOf(s.Changed),
		Words: []string{d.State.Words(i18n.VI), d.Note}, Results: d.Results,
	}
	if d.State == national.Supplement && len(d.Asks) > 0 {
		status.Words = append(status.Words, d.Asks[len(d.Asks)-1].What)
	}
	if !s.nation.byFront() { // the Portal itself has named the tax code, so its account is the filer's
		status.TechID, err = s.nation.client.TechID(ctx, d.Identity)
		if healthOf(s.Bridge).note(err) != nil && !national.IsRefusal(err) {
			return err
		}
	}
	return healthOf(s.Bridge).note(s.nation.client.PutStatus(ctx, status))
}

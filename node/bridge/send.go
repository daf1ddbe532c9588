package bridge

import (
	"cmp"
	"context"
	"net/url"
	"slices"

	"motcua/node/national"
	"motcua/node/store"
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

func (s *sending) run(ctx context.Context, changed bool) error {
	if err := s.complete(ctx); err != nil {
		return err
	}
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

// complete adds what only the bridge knows: the nation's field of work, and the addresses of results.
func (s *sending) complete(ctx context.Context) error {
	d := &s.Dossier
	for i := range s.Steps {
		s.Steps[i].Code = d.Code
	}
	for i, r := range d.Results {
		d.Results[i].URL = s.Portal + ResultPath + url.PathEscape(d.Code) + "/" + r.URL
	}
	if s.StepsOnly {
		return nil
	}
	f, err := shelfOf(s.Bridge).fieldOf(ctx, s.nation, d.Procedure)
	d.Field, d.FieldName = cmp.Or(f.Code, d.Field), cmp.Or(f.Name, d.FieldName)
	return err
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
		sent, err = get(s.Line, sentSteps, s.Dossier.Code)
		s.lacking = s.Steps[min(sent, len(s.Steps)):]
	}
	s.found.Steps = len(s.lacking)
	return err
}

// send sends the dossier and then its steps. Nothing is sent before the nation has taken what comes before it.
func (s *sending) send(ctx context.Context) (err error) {
	if !s.StepsOnly {
		err = healthOf(s.Bridge).note(s.nation.Dossiers.Put(ctx, s.Dossier, !s.found.Missing))
	}
	sent := len(s.Steps) - len(s.lacking)
	for steps := range slices.Chunk(s.lacking, national.MaxSteps) {
		if err != nil {
			break
		}
		err = healthOf(s.Bridge).note(s.nation.Dossiers.AddSteps(ctx, steps))
		if sent += len(steps); err == nil && !s.listed {
			err = put(ctx, s.Line, sentSteps, s.Dossier.Code, sent)
		}
	}
	return err
}

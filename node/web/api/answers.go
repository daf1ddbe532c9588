package api

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"

	"motcua/directory/input"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store/blob"
	"motcua/node/web/api/schema"
)

// cleanAnswers returns answers as they are stored. Unless the whole form is needed, any may be left out.
func cleanAnswers(c *call, f *form.Form, answers json.RawMessage, whole bool) ([]byte, error) {
	typed, err := typing{}.read(f, answers)
	if err != nil {
		return nil, err
	}
	clean, problems := f.Take(typed, whole)
	return clean, c.badAnswers(problems)
}

// badAnswers turns problems into the API's refusal, with a pointer to each field. It is nil for none.
func (c *call) badAnswers(problems form.Problems) error {
	return invalid(each(problems, func(p form.Problem) schema.Fault {
		return schema.Fault{Pointer: pointerTo(p.Field), Detail: p.Message.In(langOf(c.r))}
	})...)
}

type completeInput struct {
	Answers json.RawMessage `json:"answers,omitempty" doc:"Those that were asked for and have changed."`
	Papers  []wantedPaper   `json:"papers,omitempty" max:"40"`
	noteInput
}

type wantedPaper struct {
	namedUpload
	Want int `json:"want" min:"0" doc:"Its place among the wants of the dossier, from 0."`
}

func (x *actCall) complete(in completeInput) error {
	h, err := x.office.Ledger.LoadOpen("complete", x.chain)
	if err != nil {
		return err
	}
	typed := url.Values{}
	if h.State.Paused() { // else the act is a repeat, or its rule refuses it
		if typed, err = x.amended(h.State, in.Answers); err != nil {
			return err
		}
	}
	if in.Note != "" {
		typed.Set("note", input.Text(in.Note))
	}
	err = x.acts.Complete(x.ctx, x.actor, x.chain, typed, x.brought(h.State.Pause.Wants, in.Papers), x.token)
	if bad, ok := errors.AsType[form.Problems](err); ok {
		return x.badAnswers(bad)
	}
	return err
}

// amended is the form of a dossier with some answers changed. Only those that were asked for can be.
func (x *actCall) amended(s dossier.State, changed json.RawMessage) (url.Values, error) {
	f, err := x.acts.FormOf(x.procedure)
	if err != nil {
		return nil, err
	}
	given, err := typing{}.read(f, changed)
	if err != nil {
		return nil, err
	}
	for _, q := range f.Fields() {
		asks := func(w dossier.Want) bool { return w.Field != "" && (q.Under(w.Field) || q.DependsOn(w.Field)) }
		if q.Among(given) && !slices.ContainsFunc(s.Pause.Wants, asks) {
			return nil, faultAt(pointerTo(q.ID), "was not asked for, and cannot be changed")
		}
	}
	after, problems := f.Change(s.Submission.Answers, given)
	return form.AsPosted(f.Values(after)), x.badAnswers(problems)
}

// brought yields the papers of a reply one by one, and then nil.
func (x *actCall) brought(wants []dossier.Want, papers []wantedPaper) func() (*blob.Upload, error) {
	i := -1
	return func() (*blob.Upload, error) {
		if i++; i >= len(papers) {
			return nil, nil
		}
		p := papers[i]
		if p.Want >= len(wants) || wants[p.Want].Field != "" {
			return nil, faultAt(fmt.Sprintf("/papers/%d/want", i), "is not the place of a document among the wants")
		}
		u, err := x.service.open(x.call, p.namedUpload)
		if err == nil {
			u.Field = query.Slot(p.Want, wants[p.Want])
		}
		return u, err
	}
}

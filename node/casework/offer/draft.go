package offer

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form"
	"motcua/node/store"
)

// Draft is the form of a case as far as the office can fill it in. It is made when it is shown, and never stored.
type Draft struct {
	Procedure directory.Procedure
	Form      *form.Form
	Answers   []byte
	// Asked are the questions that are left to the person.
	Asked  map[string]bool
	Papers []dossier.Attachment // that the office has made itself
}

// Draft fills in the form of a case whose rule prepares one.
func (s *Service) Draft(it Item) (d Draft, err error) {
	var ok bool
	if d.Procedure, ok = s.Catalogue.Current(it.Rule.Procedure, s.Today()); !ok || it.Rule.Action != eligibility.Prepare {
		return d, ErrOutdated
	}
	if d.Form, err = s.FormOf(d.Procedure); err != nil {
		return d, err
	}
	known, results, err := s.known(it)
	if err != nil {
		return d, err
	}
	for _, file := range results {
		if file.Requirement == dossier.PaperPrint {
			continue
		}
		if file.Requirement = it.Rule.Draft.Result; file.Requirement != "" {
			d.Papers = append(d.Papers, file)
		}
	}
	return d.Filled(it.Prefill(known), it.Rule.Draft.Asks), nil
}

func (s *Service) known(it Item) (k eligibility.Known, results []dossier.Attachment, err error) {
	k.Office = s.Ref(string(s.Code), cmp.Or(it.Cause.Day, it.Day)).Name.VI
	if it.Cause.Listed() {
		communes, _ := s.Routes.SharedLists().Named(codelist.Communes)
		if k.Street, k.Commune = communes.SplitAddress(it.Cause.Person.Address); k.Commune == "" {
			here, _ := s.Directory.Office(s.Code) // the list is of its residents
			k.Commune = here.Unit
		}
		return k, nil, nil
	}
	err = s.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(it.Cause.Chain)
		if err != nil {
			return err
		}
		source, err := readSource(t, row)
		results = source.results
		k.Answers = source.Answers
		return err
	})
	return k, results, err
}

// Filled gives a draft those of some answers that its form takes. It asks what is then missing, the questions of asks,
// and all that depends on either.
func (d Draft) Filled(known map[string]string, asks []string) Draft {
	answers, problems := d.Form.Decode(form.AsPosted(known))
	values := d.Form.Values(d.Form.Sound(answers, nil, problems))
	d.Answers, problems = d.Form.Decode(form.AsPosted(values))
	filled, missing := slices.Collect(maps.Keys(values)), slices.Clone(asks)
	for _, p := range problems {
		missing = append(missing, p.Field)
	}
	d.Asked = map[string]bool{}
	d.ask(d.Form.Parts(), false, filled, missing)
	return d
}

func (d Draft) ask(parts []form.Field, all bool, filled, missing []string) {
	for _, q := range parts {
		within := func(id string) bool { return form.Field{ID: id}.Under(q.ID) }
		empty := !slices.ContainsFunc(filled, within)
		asked := all || slices.Contains(missing, q.ID) && q.Kind != form.Group ||
			empty && slices.ContainsFunc(missing, within) ||
			slices.ContainsFunc(q.Shown, func(c form.Condition) bool { return d.Asked[c.Field] })
		if q.Kind == form.Group {
			d.ask(q.Parts, asked, filled, missing)
		} else if asked {
			d.Asked[q.ID] = true
		}
	}
}

// Mark names what a draft says, so that a yes is to what was shown.
func (d Draft) Mark() string { return digest.Of(d.Answers).Short() }

// With returns the values of the whole form, from those of the questions that are asked.
func (d Draft) With(typed url.Values) url.Values {
	out := url.Values{}
	maps.Copy(out, typed)
	for id, value := range d.Form.Values(d.Answers) {
		if !d.Asked[id] {
			out.Set(id, value)
		}
	}
	return out
}

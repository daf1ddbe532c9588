package api

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	corrections "motcua/node/casework/correction"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/api/schema"
)

type rectifyInput struct {
	Applicant personChange    `json:"applicant,omitzero"`
	Filer     personChange    `json:"filer,omitzero" doc:"An empty name removes the filer, with the authority."`
	Authority *authority      `json:"authority,omitempty" doc:"Replaces that of the filer."`
	Answers   json.RawMessage `json:"answers,omitempty" doc:"Those that change. Null takes one back, or all of a group."`
	Received  *[]received     `json:"received,omitempty" doc:"Replaces the whole list of documents received."`
	Seen      *int            `json:"corrections_seen,omitempty" doc:"Refuses the action if the dossier has another count."`
	reasonInput
}

// personChange has the details that change. An empty text takes one back.
type personChange struct {
	Name     *string `json:"name,omitempty"`
	Identity *string `json:"identity,omitempty"`
	Phone    *string `json:"phone,omitempty"`
	Email    *string `json:"email,omitempty"`
	Address  *string `json:"address,omitempty"`
}

// received converts to and from dossier.Handed.
type received struct {
	Requirement string `json:"requirement,omitempty" doc:"A document of the procedure. Give this or title."`
	Title       string `json:"title,omitempty" doc:"Another document."`
	Originals   uint8  `json:"originals,omitempty" max:"99"`
	Certified   uint8  `json:"certified,omitempty" max:"99"`
	Copies      uint8  `json:"copies,omitempty" max:"99"`
	Held        bool   `json:"held,omitempty" doc:"The office had it already."`
	Shown       bool   `json:"shown,omitempty" doc:"It was inspected and given back."`
}

type correction struct {
	At      time.Time            `json:"at"`
	Office  directory.OfficeCode `json:"asked_by,omitempty" doc:"The asked office that sent it to the root."`
	Actor   string               `json:"actor,omitempty"`
	Reason  string               `json:"reason,omitempty"`
	Changes []valueChange        `json:"changes"`
	// Declined is set only of a request.
	Declined string `json:"declined,omitempty" doc:"Of correction_sent: why the root has not recorded it."`
}

type valueChange struct {
	Value string `json:"value" doc:"Such as applicant.name, filer.phone, papers.ID or answers.ID."`
	Was   string `json:"was,omitempty" doc:"In Vietnamese words, like now."`
	Now   string `json:"now,omitempty"`
}

func (x *actCall) rectify(in rectifyInput) error {
	root := cmp.Or(x.row.Parent, x.chain)
	h, err := x.office.Ledger.LoadOpen("rectify", root)
	if err != nil {
		return err
	}
	e := corrections.Edit{Was: h.State.Details(), Reason: input.Text(in.Reason)}
	if e.Now, err = in.applyTo(e.Was); err != nil {
		return err
	}
	if e.Now.Answers, err = x.corrected(h.State.Submission, in.Answers); err != nil {
		return err
	}
	e.Outdated = in.Seen != nil && *in.Seen != len(h.State.Corrections)
	return x.storeCorrection(e, h.State)
}

// storeCorrection tells the person of another payee or contact. The job of package dualcontrol sends the notice.
func (x *actCall) storeCorrection(e corrections.Edit, s dossier.State) error {
	o := x.office
	store := func() error { return o.Corrections.Correct(x.ctx, x.actor, x.chain, e, x.token) }
	records := dualcontrol.Service{Env: o.Env, Proofs: &o.Proofs}
	action := records.ActionOf(dualcontrol.Correction{
		Procedure: x.procedure, Was: e.Was, Now: e.Now, Earlier: s.Corrections, Changed: s.Submission.Changed != nil,
	})
	if action.Kind == "" {
		return store()
	}
	key := directory.Account{ID: x.actor.ID, Name: x.actor.Name + " (API)"}
	return records.DoAlone(x.ctx, key, action, store)
}

func (in rectifyInput) applyTo(d dossier.Details) (_ dossier.Details, err error) {
	faults := slices.Concat(in.Applicant.applyTo(&d.Applicant, "/applicant"), in.Filer.applyTo(&d.Filer, "/filer"))
	if in.Authority != nil {
		d.Authority = in.Authority.cleaned()
	}
	if in.Filer.Name != nil && d.Filer.Name == "" {
		d.Filer, d.Authority = dossier.Applicant{}, dossier.Authority{}
	}
	if in.Received != nil {
		d.Papers, err = handedPapers(*in.Received)
	}
	if len(faults) > 0 {
		err = invalid(faults...)
	}
	return d, err
}

func (p personChange) applyTo(to *dossier.Applicant, at string) []schema.Fault {
	value := func(s *string) string {
		if s == nil {
			return ""
		}
		return *s
	}
	typed := person{value(p.Name), value(p.Identity), value(p.Phone), value(p.Email), value(p.Address)}
	clean, faults := typed.cleaned(at)
	set := func(given *string, old *string, now string) {
		if given != nil {
			*old = now
		}
	}
	set(p.Name, &to.Name, clean.Name)
	set(p.Identity, &to.Identity, clean.Identity)
	set(p.Phone, &to.Phone, clean.Phone)
	set(p.Email, &to.Email, clean.Email)
	set(p.Address, &to.Address, clean.Address)
	return faults
}

func handedPapers(all []received) (out []dossier.Handed, _ error) {
	for i, p := range all {
		p.Title = input.Line(p.Title)
		if out = append(out, dossier.Handed(p)); out[i].Validate() != nil {
			return nil, faultAt(fmt.Sprintf("/received/%d", i), "needs a requirement or a title, and a count, held or shown")
		}
	}
	return out, nil
}

// corrected is the form of a dossier with some answers changed; nothing where none is given.
func (x *actCall) corrected(s dossier.Submission, changed json.RawMessage) ([]byte, error) {
	if len(changed) == 0 {
		return nil, nil
	}
	f, err := x.acts.FormOf(x.procedure)
	if err != nil {
		return nil, err
	}
	typed, err := typing{erases: true}.read(f, changed)
	if err != nil {
		return nil, err
	}
	answers, problems := f.On(directory.DateOf(env.Millis(s.At))).Change(s.Answers, typed)
	return answers, x.badAnswers(problems)
}

func (c *call) receivedOf(h dossier.Handed) received {
	h.Title = c.private(h.Title)
	return received(h)
}

func (c *call) correctionsOf(v query.Dossier) []correction {
	return each(v.Corrections, func(k dossier.Correction) correction { return c.correctionOf(v, k) })
}

func (c *call) correctionOf(v query.Dossier, k dossier.Correction) correction {
	changes := each(corrections.Changes(i18n.VI, v.Procedure, k.Was, k.Now), func(ch corrections.Change) valueChange {
		if c.private(ch.ID) == "" && strings.HasPrefix(ch.ID, "papers.") { // the id may be a title
			ch.ID = "papers"
		}
		return valueChange{ch.ID, c.private(ch.Was), c.private(ch.Now)}
	})
	return correction{
		At: momentOf(k.At), Office: directory.OfficeCode(k.From.Office), Actor: c.name(k.By),
		Reason: c.private(k.Reason), Changes: changes,
	}
}

// sentCorrection is the correction of a child chain that the root has not recorded, nil for none.
func (s *service) sentCorrection(c *call, v query.Dossier) (*correction, error) {
	r, err := s.office.Corrections.Open(v.Chain)
	if err != nil || r.At == 0 {
		return nil, err
	}
	out := c.correctionOf(v, dossier.Correction{Rectified: r.Correction, At: r.At, By: r.Correction.From.Officer})
	out.Declined = r.Declined.In(langOf(c.r))
	return &out, nil
}

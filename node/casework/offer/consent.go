package offer

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// The names of the controls that stand beside a form. No question has such an id.
const (
	PhoneField    = "_phone"
	FilerField    = "_filer"
	RelationField = "_relation"
)

// Consent is a person's yes. What is wrong with it comes back as [form.Problems].
type Consent struct {
	Values url.Values // of the whole form: see [Draft.With]
	Mark   string     // of the draft that was shown
	Phone  string     // needed online
	Lang   string

	// At the counter. Filer is a relative who stands there in the applicant's place.
	Filer, Relation string
	CardSeen        bool
}

// agreed is a draft that somebody has said yes to, and that is whole.
type agreed struct {
	Draft
	applicant dossier.Applicant
}

func (s *Service) agree(it Item, yes Consent, online bool) (a agreed, err error) {
	if a.Draft, err = s.Draft(it); err != nil {
		return a, err
	}
	if yes.Mark != a.Mark() {
		return a, form.Wrong("", "offers.draft_changed")
	}
	var problems form.Problems
	a.Answers, problems = a.Form.Decode(yes.Values)
	phone := directory.NormalPhone(yes.Phone)
	if (online || phone != "") && !directory.ValidPhone(phone) {
		problems = append(problems, form.Wrong(PhoneField, "fault.phone")...)
	}
	if filer, relation := input.Line(yes.Filer), input.Line(yes.Relation); filer != "" && relation == "" {
		problems = append(problems, form.Wrong(RelationField, "offers.no_relation")...)
	} else if filer == "" && relation != "" {
		problems = append(problems, form.Wrong(FilerField, "offers.no_filer")...)
	}
	if len(problems) > 0 {
		return a, problems
	}
	a.applicant = a.applicantOf(it)
	a.applicant.Phone = phone
	return a, nil
}

// applicantOf is whom the form names, for it may have been corrected; or else the addressee.
func (a agreed) applicantOf(it Item) dossier.Applicant {
	p := it.To
	if group := it.Rule.Draft.Applicant; group != "" {
		named := eligibility.PersonIn(eligibility.ReadAnswers(a.Answers), group)
		if named.Address = a.Form.Say(a.Answers)[group+".residence"].VI; named.Identity == p.Identity {
			named.Email = p.Email
		}
		if named.Name != "" {
			p = named
		}
	}
	return dossier.Applicant{Name: p.Name, Identity: p.Identity, Email: p.Email, Address: p.Address}
}

// FileOnline files the draft of an offer, as a guest's. It returns the submission code, and the token of a visit that
// opens the dossier. See [Service.Open] for code and last.
func (s *Service) FileOnline(ctx context.Context, code, last string, yes Consent) (filed, visit string, _ error) {
	s.acting.Lock()
	defer s.acting.Unlock()
	it, err := s.Open(ctx, code, last)
	if err != nil {
		return "", "", err
	}
	if !it.Answerable() {
		return "", "", ErrOutdated
	}
	a, err := s.agree(it, yes, true)
	if err != nil {
		return "", "", err
	}
	d, err := s.Drafts.Renew(ledger.Draft{Procedure: a.Procedure.Code, Office: string(s.Code)})
	if err != nil {
		return "", "", err
	}
	guest, visit, err := s.Guests.Enter(ctx, a.applicant)
	if err != nil {
		return "", "", err
	}
	id := digest.Of([]byte(guest.ID)).String()[:32]
	d.Answers, d.Papers = a.Answers, a.Papers
	if err := s.Drafts.Add(ctx, guest, id, d); err != nil {
		return "", "", err
	}
	// A crash here leaves a draft that a sweep removes. After the next step the dossier itself settles the case.
	if filed, err = s.Drafts.Submit(ctx, guest, id, yes.Lang); err != nil {
		return "", "", err
	}
	return filed, visit, s.put(context.WithoutCancel(ctx), s.answered(it, Yes, ""))
}

// FileAtCounter receives the draft of a case from somebody who stands at the counter, and returns the dossier's chain.
// A doubt about a death does not stand in its way.
func (s *Service) FileAtCounter(
	ctx context.Context, actor directory.Account, id string, yes Consent, token string,
) (digest.Digest, error) {
	s.acting.Lock()
	defer s.acting.Unlock()
	it, err := s.item(ctx, actor, id)
	if err != nil {
		return digest.Digest{}, err
	}
	if !it.Answerable() && it.State != Doubtful {
		return digest.Digest{}, ErrOutdated
	}
	a, err := s.agree(it, yes, false)
	if err != nil {
		return digest.Digest{}, err
	}
	state, err := s.Reception.Receive(ctx, actor, a.visit(s.Code, yes), token)
	if err != nil {
		return digest.Digest{}, err
	}
	return state.Chain, s.put(context.WithoutCancel(ctx), s.answered(it, Yes, actor.Name))
}

func (a agreed) visit(here directory.OfficeCode, yes Consent) counter.Visit {
	v := counter.Visit{
		Procedure: a.Procedure.Code, InCharge: here, Applicant: a.applicant, Answers: a.Answers, Papers: a.Papers,
		Intake: dossier.Intake{
			Channel: dossier.Assisted, CardSeen: yes.CardSeen,
			Organisation: directory.KindOf(a.applicant.Identity) == directory.Business,
		},
	}
	if filer := input.Line(yes.Filer); filer != "" {
		v.Intake.Filer = dossier.Applicant{Name: filer}
		v.Intake.Authority = dossier.Authority{Kind: dossier.Related, Relation: input.Line(yes.Relation)}
		if v.Intake.Organisation {
			v.Intake.Authority.Kind = dossier.Representing
		}
	}
	if len(a.Papers) > 0 {
		v.Intake.Papers = []dossier.Handed{{Requirement: a.Papers[0].Requirement, Held: true}}
	}
	return v
}

func (s *Service) put(ctx context.Context, o Offer) error {
	return s.write(ctx, func(t *store.Tx) error { return o.put(t) })
}

// Answerable tells whether a case waits for the person's yes or no.
func (it Item) Answerable() bool { return it.State == Asked || it.State == Due }

// Number is the identity whose last four digits open an offer online: the addressee's, or for a family the subject's.
// It is "" where there is none.
func (it Item) Number() string {
	n := cmp.Or(it.To.Identity, it.Cause.Person.Identity)
	if len(n) < 4 || strings.Trim(n[len(n)-4:], "0123456789") != "" {
		return ""
	}
	return n
}

func (s *Service) byCode(ctx context.Context, code string) (Item, error) {
	v, err := s.survey(ctx)
	if err != nil {
		return Item{}, err
	}
	if i := slices.IndexFunc(v.items, func(it Item) bool { return it.Offer.Code == code }); i >= 0 {
		return v.items[i], nil
	}
	return Item{}, errNoCase
}

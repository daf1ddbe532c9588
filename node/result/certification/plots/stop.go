package plots

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/land"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/pointerset"
)

// Stop is a stop notice (văn bản ngăn chặn): an authority asks that some plots are not dealt in.
type Stop struct {
	Act
	Details
	Office directory.OfficeCode // that entered it
	// Lifted is when it was lifted. Holds says that it is neither lifted nor past its last day.
	Lifted time.Time
	Holds  bool
	// LiftedBy is the office that has lifted it. Who did, and on which ground, is recorded there.
	LiftedBy directory.OfficeCode
}

// Details are what stays at the office of a stop notice. After a restore there may be a notice without them.
type Details struct {
	ID      string      `cbor:"1,keyasint"` // the name of its pointer
	Plots   []land.Plot `cbor:"2,keyasint,omitempty"`
	Reason  string      `cbor:"3,keyasint,omitempty"`
	Entered Stamp       `cbor:"4,keyasint,omitzero"`
	// Ground is the paper or reason by which Lifter has lifted it.
	Ground string `cbor:"5,keyasint,omitempty"`
	Lifter Stamp  `cbor:"6,keyasint,omitzero"`
}

const details store.Book[Details] = "plots/stops" // by ID

const maxReason = 1000 // characters

// MayStop tells whether somebody enters and lifts stop notices: a specialist or signatory in certification.
func (r *Register) MayStop(a directory.Account) bool {
	act := r.Rights.ActOn(a, directory.Work{Field: field})
	for _, acting := range act.Acting {
		act.Roles = append(act.Roles, acting.Role)
	}
	return r.MayLook(a) &&
		(slices.Contains(act.Roles, directory.Specialist) || slices.Contains(act.Roles, directory.Signatory))
}

// RequireStopper refuses whoever fails [Register.MayStop].
func (r *Register) RequireStopper(a directory.Account) error {
	if !r.MayStop(a) {
		return directory.Errorf("stop notice", directory.Denied, "only a specialist or signatory in certification may")
	}
	return nil
}

// required checks a text that must be filled in. Missing is the key of the words for an empty one.
func required(field, value, missing string, most int) form.Problems {
	if value == "" {
		return form.Wrong(field, missing)
	}
	if utf8.RuneCountInString(value) > most {
		return form.Wrong(field, "plots.fault.long", most)
	}
	return nil
}

// Problems lists what is wrong with a notice that is to be entered, apart from the single plots.
func (s Stop) Problems(today directory.Date) form.Problems {
	all := slices.Concat(required("issuer", s.Issuer, "plots.fault.issuer", maxText),
		required("number", s.Number, "plots.fault.number", maxText))
	if s.Day.Validate() != nil || s.Day > today {
		all = append(all, form.Wrong("day", "plots.fault.day")...)
	}
	if s.Until != "" && (s.Until.Validate() != nil || s.Until < s.Day) {
		all = append(all, form.Wrong("until", "plots.fault.until")...)
	}
	return append(all, required("reason", s.Reason, "plots.fault.reason", maxReason)...)
}

// Enter records Issuer, Number, Day, Until, Plots and Reason of a stop notice, and returns its ID. A repeat with the
// same once has no second effect. The error for a wrong field is [form.Problems].
func (r *Register) Enter(ctx context.Context, a directory.Account, once string, in Stop) (id string, err error) {
	in.Act = Act{Number: input.Plain(in.Number), Day: in.Day, Issuer: input.Line(in.Issuer), Until: in.Until}
	in.Reason = input.Text(in.Reason)
	if err := cmp.Or(r.RequireStopper(a), r.Clock.Ready()); err != nil {
		return "", err
	}
	if r.HasClosed() {
		return "", form.Wrong("", "plots.fault.closed")
	}
	if problems := in.Problems(r.Today()); len(problems) > 0 {
		return "", problems
	}
	if len(in.Plots) == 0 {
		return "", land.Plot{}.Validate()
	}
	d := Details{Reason: in.Reason, Entered: r.stamp(a)}
	for _, plot := range in.Plots {
		d.Plots = append(d.Plots, plot.Clean())
	}
	token := ledger.ActToken("stop-notice", string(a.ID)+"/"+once)
	err = r.Store.Update(ctx, func(t *store.Tx) error {
		earlier, repeat, err := t.Once(token)
		if d.ID = earlier; repeat || err != nil {
			return err
		}
		p, err := r.pointerTo(t, in.Act, d.Plots)
		if err != nil {
			return err
		}
		d.ID = pointerset.Name(p)
		return cmp.Or(r.add(t, p), details.Put(t, d.ID, d), t.SetOnce(token, d.ID))
	})
	return d.ID, err
}

// Lift ends a stop notice on a ground: the paper that lifts it, or the mistake in it. A repeat changes nothing.
func (r *Register) Lift(ctx context.Context, a directory.Account, id, ground string) error {
	if err := cmp.Or(r.RequireStopper(a), r.Clock.Ready()); err != nil {
		return err
	}
	ground = input.Line(ground)
	if problems := required("ground", ground, "plots.fault.ground", maxReason); len(problems) > 0 {
		return problems
	}
	return r.Store.Update(ctx, func(t *store.Tx) error {
		s, err := r.stopAt(t, id)
		if err != nil || !s.Lifted.IsZero() {
			return err
		}
		if r.HasClosed() {
			return form.Wrong("", "plots.fault.closed")
		}
		s.Ground, s.Lifter = ground, r.stamp(a)
		return cmp.Or(r.end(t, id), details.Put(t, id, s.Details))
	})
}

// Stop returns a stop notice of this office, or of a closed one that it took over.
func (r *Register) Stop(a directory.Account, id string) (s Stop, err error) {
	if err := r.RequireLooker(a); err != nil {
		return s, err
	}
	return lifecycle.View(r.Store, func(t *store.Tx) (Stop, error) { return r.stopAt(t, id) })
}

func (r *Register) answersFor(id string) bool {
	return r.Routes.ActedFor(r.Code, pointerset.OfficeOf(id), r.Now())
}

func (r *Register) stopAt(t *store.Tx, id string) (Stop, error) {
	if _, is, err := stopped.Get(t, id); !is || !r.answersFor(id) {
		return Stop{}, cmp.Or(err, error(directory.Errorf("stop notice", directory.NotFound, "there is none such here")))
	}
	p, end, err := r.endedAct(t, id)
	d, _, errDetails := details.Get(t, id)
	if err = errors.Join(err, errDetails); err != nil {
		return Stop{}, err
	}
	d.ID = id
	return Stop{
		Act: *p.Act, Details: d, Office: p.Office, Lifted: env.Millis(end.At), LiftedBy: end.Office,
		Holds: end.At == 0 && !p.Act.hasRunOut(r.Today()),
	}, nil
}

// Stops lists the stop notices that [Register.Stop] returns and that have all the words: first those that hold, and
// then the latest.
func (r *Register) Stops(a directory.Account, words string) (out []Stop, err error) {
	if err := r.RequireLooker(a); err != nil {
		return nil, err
	}
	return r.stopsWith(strings.Fields(searchKey(words)))
}

// AllStops is [Register.Stops] for the export of the whole office. It checks nobody's rights.
func (r *Register) AllStops() ([]Stop, error) { return r.stopsWith(nil) }

func (r *Register) stopsWith(wanted []string) (out []Stop, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		return stopped.Each(t, "", "", func(id string, _ bool) (bool, error) {
			if !r.answersFor(id) {
				return true, nil
			}
			s, err := r.stopAt(t, id)
			if s.has(wanted) {
				out = append(out, s)
			}
			return true, err
		})
	})
	sorting.SortStableFunc(out, func(a, b Stop) int {
		return cmp.Or(first(a.Holds, b.Holds), cmp.Compare(b.Day, a.Day), cmp.Compare(b.Entered.At, a.Entered.At))
	})
	return out, err
}

// searchKey is [land.NumberKey] for a whole text, with what stands in brackets.
func searchKey(s string) string { return land.NumberKey(normalize.Name(input.Plain(s))) }

func (s Stop) has(wanted []string) bool {
	texts := []string{s.Issuer, s.Number, s.Reason, s.Ground}
	for _, plot := range s.Plots {
		texts = append(texts, plot.String(), land.SerialKey(plot.Serial))
	}
	words := strings.Fields(searchKey(strings.Join(texts, " ")))
	return !slices.ContainsFunc(wanted, func(w string) bool { return !slices.Contains(words, w) })
}

// packStops reads the details of all stop notices for the successor of a closed office. They go with no dossier.
func packStops(t *store.Tx, row store.Row) (out []Details, _ []dossier.Attachment, err error) {
	if row.Chain.IsZero() {
		out, err = details.List(t, "", math.MaxInt)
	}
	return out, nil, err
}

// takeStop stores such details at the successor, which may have lifted the notice before they came.
func takeStop(t *store.Tx, _ digest.Digest, d Details) error {
	own, _, err := details.Get(t, d.ID)
	if own.Ground != "" {
		d.Ground, d.Lifter = own.Ground, own.Lifter
	}
	return cmp.Or(err, details.Put(t, d.ID, d))
}

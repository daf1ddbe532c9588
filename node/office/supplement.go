package office

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/status"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// What a dossier misses is asked for here, and comes back by a reply: from a portal (reply.go), or over the counter.

// ReplyDays is how many working days an applicant is given to reply where nobody says otherwise.
const ReplyDays = 7

// ReplyDay is the last day that is proposed for a supplement to a dossier of a procedure.
func (ac *Acts) ReplyDay(p directory.Procedure) directory.Date {
	return ac.NextDay(cmp.Or(int(ac.Routes.Course(p, ac.Today()).ReplyDays), ReplyDays))
}

// Demand is what an applicant is asked for.
type Demand struct {
	Wants []dossier.Want
	Note  string
	Until directory.Date // the last day for the reply
}

// NextDay is the day on which so many working days have passed from now on.
func (ac *Acts) NextDay(working int) directory.Date {
	days, err := ac.Days()
	if err != nil {
		return ac.Today().AddDays(working)
	}
	return directory.DateOf(days.Add(ac.Now(), 4*working))
}

// The furthest days that can be chosen, from today on.
const (
	maxReplyDays  = 90
	maxExtendDays = 366
)

// lastMoment is the end of a working day that is not too far away, Unix seconds.
func (ac *Acts) lastMoment(d directory.Date, within int) (int64, error) {
	days, err := ac.Days()
	if err != nil {
		return 0, err
	}
	if d.Validate() != nil || d < ac.Today() || d > ac.Today().AddDays(within) || !days.Working(d) {
		return 0, &dossier.Rule{Code: dossier.RuleDate, Message: directory.Text{
			VI: fmt.Sprintf("Chọn một ngày làm việc trong vòng %d ngày tới.", within),
			EN: fmt.Sprintf("Choose a working day within %d days.", within),
		}}
	}
	return days.End(d).Unix(), nil
}

// Ask asks the applicant of a dossier, or of a submission, for what is missing.
func (ac *Acts) Ask(ctx context.Context, actor directory.Account, chain digest.Digest, in Demand, token string) error {
	return ac.perform(ctx, actor, action.Asked, chain,
		token, func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
			return ac.Asking(h, a, in.Wants, in.Note, in.Until)
		})
}

// Asking decides the event that asks for what is missing, by the end of a working day.
func (ac *Acts) Asking(
	h ledger.Held, by dossier.Act, wants []dossier.Want, note string, last directory.Date,
) (dossier.Event, error) {
	until, err := ac.lastMoment(last, maxReplyDays)
	if err = cmp.Or(err, known(h.Plan.Procedure, wants)); err != nil {
		return dossier.Event{}, err
	}
	return dossier.Ask(h.State, h.Plan, by, dossier.Asked{
		Wants: visibleWants(withTies(h, wants)), Note: strings.TrimSpace(env.Visible(note)), Until: until,
	})
}

// withTies also asks for the answers that change with those that are asked for, for the same reasons. The applicant
// must be able to change both.
func withTies(h ledger.Held, wants []dossier.Want) []dossier.Want {
	f, err := form.Compile(h.Plan.Procedure.Form)
	if err != nil {
		return wants
	}
	out := slices.Clone(wants)
	for _, tie := range slices.Backward(f.Ties(h.State.Submission.Answers, wantedFields(wants))) {
		i := slices.IndexFunc(out, func(w dossier.Want) bool { return w.Field == tie.To })
		out = slices.Insert(out, i+1, dossier.Want{Field: tie.ID, Reason: out[i].Reason})
	}
	return out
}

// SendBack gives work that another office asked for back to it, because the applicant must be asked for something
// first.
func (ac *Acts) SendBack(
	ctx context.Context, actor directory.Account, chain digest.Digest, wants []dossier.Want, note, token string,
) error {
	return ac.perform(ctx, actor, action.SentBack, chain,
		token, func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
			if err := known(h.Plan.Procedure, wants); err != nil {
				return dossier.Event{}, err
			}
			return dossier.SendBack(h.State, h.Plan, a, visibleWants(wants), env.Visible(note))
		})
}

// Extend gives a dossier a later due date, the end of a working day, with the reason that the applicant is told.
func (ac *Acts) Extend(
	ctx context.Context, actor directory.Account, chain digest.Digest, to directory.Date, reason, token string,
) error {
	return ac.perform(ctx, actor, action.Extended, chain,
		token, func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
			due, err := ac.lastMoment(to, maxExtendDays)
			if err != nil {
				return dossier.Event{}, err
			}
			if h.State.IsChild && incharge.WorksOn(h.Root, h.State) {
				return dossier.ExtendInCharge(h.Root, h.State, h.Plan, a, due, env.Visible(reason))
			}
			return dossier.Extend(h.State, h.Plan, a, due, env.Visible(reason))
		})
}

// Stop ends a dossier or submission without a result: withdrawn by its applicant, who says so at the desk, or not
// completed in time.
func (ac *Acts) Stop(
	ctx context.Context, actor directory.Account, chain digest.Digest, cause dossier.Cause, reason, token string,
) error {
	return ac.perform(ctx, actor, action.Stopped, chain,
		token, func(h ledger.Held, a dossier.Act) (e dossier.Event, err error) {
			if cause == dossier.Unanswered {
				e, err = dossier.GiveUp(h.State, h.Plan, a, env.Visible(reason))
				if err == nil {
					err = ac.copies.CheckUnanswered(ctx, h.State)
				}
			} else {
				e, err = dossier.Withdraw(h.State, h.Plan, a, env.Visible(reason), nil)
			}
			return e, err
		})
}

// KeepRest is set among the answers of [Acts.Complete] to go on waiting for what was not brought.
const KeepRest = "keep-rest"

// Complete records what an applicant has brought to the desk. Papers are read one after the other until there is none.
// A note alone ends the wait as well: what was asked for is not needed after all.
func (ac *Acts) Complete(
	ctx context.Context, actor directory.Account, chain digest.Digest, answers url.Values,
	papers func() (*blob.Upload, error), token string,
) error {
	return performer(ac)(ctx, actor, action.Supplemented, chain,
		token, func(b *ledger.Batch, a dossier.Act) (dossier.Event, error) {
			h := b.Held
			if why := reasonAgainst(dossier.Allowed(h.State, h.Plan, a), action.Supplemented); why != nil {
				return dossier.Event{}, why
			}
			p := h.State.Pause
			r := dossier.Reply{
				Version: 1, Chain: chain, Ask: p.Ask, Portal: string(ac.Code), At: ac.Now().UnixMilli(),
				Edition: ac.Directory.Number(), Note: strings.TrimSpace(env.Visible(answers.Get("note"))),
			}
			var err error
			if r.Answers, err = ac.changedAnswers(h, answers); err != nil {
				return dossier.Event{}, err
			}
			if r.Attachments, err = ac.sealBrought(ctx, papers); err != nil {
				return dossier.Event{}, err
			}
			r.Attachments = titled(p.Wants, r.Attachments)
			onPaper, rest := broughtOnPaper(h.Plan.Procedure, p.Wants, answers)
			brought := len(r.Answers)+len(r.Attachments)+len(onPaper) > 0
			if !brought && r.Note == "" {
				return dossier.Event{}, directory.Errorf("complete", directory.Invalid,
					"nothing was brought: choose a file or change an answer")
			}
			signed, err := dossier.SignReply(ac.Key(), r)
			if err != nil {
				return dossier.Event{}, err
			}
			var open []dossier.Want
			if answers.Get(KeepRest) != "" && brought {
				open = lacking(rest, h.State.Submission.Answers, r.Answers, r.Attachments)
			}
			if err := recordBrought(ctx, ac, b, a, onPaper); err != nil {
				return dossier.Event{}, err
			}
			return ac.complete(b.Held, signed, a, open)
		})
}

// complete is the event that takes a reply in, and lets the clock run from when it was sent. Open is what it lacks.
func (ac *Acts) complete(
	h ledger.Held, reply signed.Record, a dossier.Act, open []dossier.Want,
) (dossier.Event, error) {
	in := dossier.Resumption{Due: h.State.Due, Open: open}
	if h.State.Due > 0 && h.State.Paused() {
		days, err := ac.Days()
		if err != nil {
			return dossier.Event{}, err
		}
		deadline := status.Deadline{Days: days, Limit: h.Plan.Procedure.Limit}
		dueFrom := func(at int64) int64 {
			return deadline.After(h.State.Due, dossier.Stretch{From: h.State.Pause.At, To: at})
		}

		sent := a.At
		if r, err := dossier.ReadReply(reply); err == nil && r.Portal != string(ac.Code) {
			sent = min(max(r.At, h.State.Pause.At), a.At)
		}
		in.Due, in.Calendar = dueFrom(sent), days.Version()
		if in.Due != dueFrom(a.At) {
			in.Sent = sent
		}
	}
	return dossier.Complete(h.State, h.Plan, reply, a, in)
}

func (ac *Acts) sealBrought(
	ctx context.Context, papers func() (*blob.Upload, error),
) (out []dossier.Attachment, err error) {
	for {
		b, err := papers()
		if err != nil || b == nil {
			return out, err
		}
		if len(out) >= ledger.MaxPapers {
			return nil, tooManyPapers()
		}
		f, err := sealUpload(ctx, ac.Blobs, *b, b.Field, ledger.MaxPaper)
		if err != nil {
			return nil, err
		}
		out = append(out, f)
	}
}

// changedAnswers is the form with the answers that were asked for as they are now; nothing where none of them was
// changed.
func (ac *Acts) changedAnswers(h ledger.Held, values url.Values) ([]byte, error) {
	if !slices.ContainsFunc(h.State.Pause.Wants, func(w dossier.Want) bool { return w.Field != "" }) {
		return nil, nil
	}
	f, err := form.CompileWith(h.Plan.Procedure.Form, ac.Routes.SharedLists())
	if err != nil {
		return nil, err
	}
	f = f.On(ac.Today()).Amending(h.State.Submission.Answers, wantedFields(h.State.Pause.Wants))
	out, problems := f.Decode(values)
	switch {
	case len(problems) > 0:
		return nil, form.Problems(problems)
	case string(out) == string(h.State.Submission.Answers):
		return nil, nil
	}
	return out, nil
}

// wantedFields are the ids of the answers that are asked for.
func wantedFields(wants []dossier.Want) (ids []string) {
	for _, w := range wants {
		if w.Field != "" {
			ids = append(ids, w.Field)
		}
	}
	return ids
}

// titled gives the files of papers that the procedure does not know the titles by which they were asked for.
func titled(wants []dossier.Want, files []dossier.Attachment) []dossier.Attachment {
	out := slices.Clone(files)
	for i, w := range wants {
		n := 0
		for j := range out {
			if w.Title == "" || out[j].Requirement != query.Slot(i, w) {
				continue
			}
			name := w.Title
			if n++; n > 1 {
				name += " " + strconv.Itoa(n)
			}
			out[j].Name, out[j].Requirement = env.FileName(strings.ReplaceAll(name, "/", "-"),
				out[j].MediaType), ""
		}
	}
	return out
}

// known tells whether the procedure has what is asked for.
func known(p directory.Procedure, wants []dossier.Want) error {
	f, err := form.Compile(p.Form)
	for _, w := range wants {
		paper := slices.ContainsFunc(p.Requirements, func(r directory.Requirement) bool {
			return r.ID == w.Requirement
		})
		answer := err == nil && slices.ContainsFunc(f.Fields(), func(q form.Field) bool { return q.Under(w.Field) })
		if w.Title == "" && !paper && !answer {
			return directory.Errorf("ask", directory.Invalid, "procedure %s asks for no %q",
				p.Code, w.Requirement+w.Field)
		}
	}
	return nil
}

func visibleWants(ws []dossier.Want) []dossier.Want {
	out := slices.Clone(ws)
	for i := range out {
		out[i].Title, out[i].Reason = strings.TrimSpace(env.Visible(out[i].Title)),
			strings.TrimSpace(env.Visible(out[i].Reason))
	}
	return out
}

// StopFor ends a dossier at the request of somebody who acts for its applicant.
func (ac *Acts) StopFor(ctx context.Context, actor directory.Account, chain digest.Digest,
	by, reason, token string) error {
	return ac.perform(ctx, actor, action.Stopped, chain,
		token, func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
			return dossier.WithdrawFor(h.State, h.Plan, a, env.Visible(by), env.Visible(reason))
		})
}

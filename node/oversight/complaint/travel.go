package complaint

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication/job"
)

// The topics of messages and of the question.
const (
	CaseTopic = "complaint/case"
	WordTopic = "complaint/word"
	ShowTopic = "complaint/show"
)

// TakeCase keeps a version of a case that is for this office, or was sent from here.
func (r *Register) TakeCase(_ context.Context, from string, c Case) (ledger.Change, error) {
	if err := c.Validate(); err != nil {
		return ledger.Change{}, message.Unreadable(err)
	}
	if c.Entries[len(c.Entries)-1].Office != from || !r.holds(c) && c.Entries[0].Office != string(r.Code) {
		return ledger.Change{}, message.Refuse("the case is of another office or for another office", nil)
	}
	return ledger.Change{Extra: func(t *store.Tx) error {
		old, known, err := cases.Get(t, idOf(c.Code).String())
		if err != nil || !c.replaces(old, from) || known && (r.holds(old) || old.Head != c.Head) {
			return err
		}
		return put(t, c)
	}}, nil
}

// Show answers another portal, at which somebody has typed the code.
func (r *Register) Show(_ context.Context, _, code string) (Case, error) {
	c, err := r.loadLatest(code)
	return c.public(), err
}

// Find shows a case to whoever has its code. It follows the case from office to office; fresh is false where the one
// that holds it did not answer. The error is NotFound, or NoLeader where nobody who may know can be reached.
func (r *Register) Find(ctx context.Context, typed string) (c Case, fresh bool, err error) {
	code, at, ok := ParseCode(typed)
	if c, err = r.loadLatest(code); !ok || err != nil && directory.CodeOf(err) != directory.NotFound {
		return c, false, err
	}
	for at = cmp.Or(c.Holder(), at); at != string(r.Code); at = c.Holder() {
		later, fault := r.ask(ctx, at, code)
		switch _, known := r.Directory.Office(directory.OfficeCode(at)); {
		case err != nil && fault != nil && known && directory.CodeOf(fault) != directory.NotFound:
			return c, false, directory.Errorf("complaint", directory.NoLeader, "office %s cannot be reached now", at)
		case fault != nil || later.Code != code || later.Validate() != nil:
			return c.public(), false, err
		case !later.replaces(c, at):
			return c.public(), slices.Equal(later.Entries, c.Entries), nil
		case later.Holder() == at:
			return later.public(), true, nil
		}
		c, err = later, nil
	}
	return c.public(), true, err
}

// Word is an act of the sender on its way to the office that holds the case.
type Word struct {
	Code string `cbor:"1,keyasint"`
	Act  Act    `cbor:"2,keyasint"`
	At   int64  `cbor:"3,keyasint"` // Unix milliseconds
	Text string `cbor:"4,keyasint,omitempty"`
}

func (w Word) entry(c Case) Entry {
	return Entry{Act: w.Act, At: w.At, Text: w.Text, Office: c.Holder()}
}

func (w Word) isIn(c Case) bool {
	return slices.ContainsFunc(c.Entries, func(e Entry) bool { return w == Word{w.Code, e.Act, e.At, e.Text} })
}

// Say does an act of the sender.
func (r *Register) Say(ctx context.Context, code string, act Act, words, token string) error {
	token = ledger.ActToken("complaint", token)
	_, err := r.Ledger.OnlyOnce(token, func() (string, error) {
		c, _, err := r.Find(ctx, code)
		if err != nil {
			return "", err
		}
		w, ch := Word{c.Code, act, r.Now().UnixMilli(), words}, ledger.Change{Token: token}
		if _, err := c.with(w.entry(c)); err != nil {
			return "", err
		}
		if err := r.Post.Send(ctx, &ch, c.Holder(), WordTopic, w); err != nil {
			return "", err
		}
		return r.Post.Commit(ctx, ch)
	})
	return err
}

// TakeWord adds a sender's word to a case, or sends it after the case. One that comes after the answer is dropped.
func (r *Register) TakeWord(ctx context.Context, _ string, w Word) (ch ledger.Change, err error) {
	if !slices.Contains(SendersActs(), w.Act) {
		return ch, message.Refuse("this is no act of a sender", nil)
	}
	c, err := r.load(idOf(w.Code)) // where it is missing, the word has overtaken it and comes again
	if errors.Is(err, errNoCase) {
		if kept, fault := r.loadLatest(w.Code); fault == nil && !kept.Open() {
			return addToInherited(w), nil
		}
	}
	if err != nil || w.isIn(c) {
		return ch, err
	}
	if to := c.Holder(); r.Routes.Addressee(to) != string(r.Code) {
		err = r.Post.Send(ctx, &ch, to, WordTopic, w)
		return ch, err
	}
	if _, lost, err := r.lostForward(c); lost || err != nil {
		return ch, cmp.Or(err, errors.New("the case is about to be forwarded again"))
	}

	ch, err = r.append(ctx, c, w.entry(c))
	if _, refused := errors.AsType[form.Problems](err); refused {
		return ledger.Change{}, nil
	}
	return ch, err
}

// Jobs repeat lost forwardings, and hand the open cases over once the office has closed.
func (r *Register) Jobs() []job.Job {
	const every = env.RefreshEvery
	return []job.Job{{Name: "complaint/handover", Do: r.handOver, Delay: every, Every: every}}
}

// HandOver passes the open cases of an office that has closed to its successor. Where it has several and no plan names
// the first, a person must.
func (r *Register) HandOver(ctx context.Context) {
	if err := r.handOver(ctx); err != nil {
		r.Log.Error("complaints not handed over", "err", err)
	}
}

func (r *Register) handOver(ctx context.Context) error {
	if err := r.forwardAgain(ctx); err != nil {
		return err
	}

	to := string(r.Routes.StandsFor(r.Code))
	if !r.HasClosed() || !r.Routes.Receives(to) {
		return nil
	}
	all, err := r.waiting()
	for _, c := range all {
		err = errors.Join(err, r.commitEntry(ctx, c, Entry{Act: PassOn, To: to, Text: i18n.VI.T("complaint.closed")}))
	}
	return err
}

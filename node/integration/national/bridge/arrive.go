package bridge

import (
	"cmp"
	"context"
	"errors"

	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// filing is a submission that the office in charge signs as its own portal's. So the bridge gets no copy of the chain.
type filing struct {
	Code       string             `cbor:"1,keyasint,omitzero"` // the nation's
	Submission dossier.Submission `cbor:"2,keyasint,omitzero"`
}

func (br *Branch) takeFiling(_ context.Context, f filing) (ledger.Change, error) {
	s := f.Submission
	if _, known := br.Catalogue.Procedure(s.Procedure, s.ProcVersion); !known {
		return ledger.Change{}, errors.New("the procedure of a national filing is not in this node's edition yet")
	}
	s.Office, s.Portal, s.Edition = string(br.Code), string(br.Code), br.Directory.Number()
	s.At, s.Applicant.Account = min(s.At, br.Now().UnixMilli()), ""
	r, err := dossier.SignSubmission(br.Key(), s)
	if err != nil {
		return ledger.Change{}, message.Refuse("the filing is malformed", err)
	}
	c := br.Arrivals.Arrive(r, s)
	arrive := c.Extra
	c.Extra = func(t *store.Tx) error {
		_, err := t.Rows().ByCode(s.Code)
		if errors.Is(err, store.ErrNotFound) {
			err = arrive(t)
		}
		return cmp.Or(err, origins.Put(t, s.Code, f.Code))
	}
	return c, nil
}

// Origin is the nation's code of a submission that was filed at the Portal, else "".
func (br *Branch) Origin(submission string) string {
	code, _ := lifecycle.Get(br.Store, origins, submission) // a page does without it
	return code
}

// FiledAs is the submission code of what the Portal knows under a code, "" if this office has no such filing.
func (br *Branch) FiledAs(code string) string {
	if alias := aliasOf(code); br.Origin(alias) != "" {
		return alias
	}
	return ""
}

// wish is a supplement or withdrawal from the Portal.
type wish struct {
	ID      string            `cbor:"1,keyasint,omitzero"`
	Reply   dossier.Reply     `cbor:"2,keyasint,omitzero"`
	Answers map[string]string `cbor:"3,keyasint,omitzero"`
	Stray   Stray             `cbor:"4,keyasint,omitzero"` // goes back if the dossier does not allow it
}

// wishes are those that were judged, by chain and ID.
const wishes store.Book[bool] = "bridge/wishes"

func (br *Branch) takeWish(ctx context.Context, w wish) (c ledger.Change, err error) {
	name := w.Reply.Chain.String() + w.ID
	if judged, err := lifecycle.Get(br.Store, wishes, name); err != nil || judged {
		return c, err
	}
	c, err = br.reply(ctx, w)
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		c = ledger.Change{}
		err = br.Post.Send(ctx, &c, br.bridge(), topicStray, w.Stray.because(NotAllowed, rule.Message.VI))
	}
	c.Also(func(t *store.Tx) error { return wishes.Put(t, name, true) })
	return c, err
}

func (br *Branch) reply(ctx context.Context, w wish) (c ledger.Change, err error) {
	h, err := br.Ledger.LoadOpen("take reply", w.Reply.Chain)
	if err != nil {
		return c, err
	}
	r := w.Reply
	r.Portal, r.At, r.Edition = string(br.Code), br.Now().UnixMilli(), br.Directory.Number()
	if !r.Withdraw {
		r.Ask = h.State.LastAsk
	}
	if len(w.Answers) > 0 {
		if r.Answers, err = br.amended(h.State, w.Answers); err != nil {
			return c, err
		}
	}
	if r.Validate() != nil {
		return c, refusal("national.unasked")
	}
	return br.Replies.Take(ctx, h, r)
}

// amended is the form of a dossier with some answers changed.
func (br *Branch) amended(s dossier.State, changed map[string]string) ([]byte, error) {
	p, _ := br.Catalogue.Procedure(s.Procedure, s.ProcVersion)
	f, err := br.FormOf(p)
	if err != nil {
		return nil, err
	}
	answers, bad := f.Change(s.Submission.Answers, changed)
	if len(bad) > 0 {
		return nil, refusal("national.cause.field", faultyIDs(bad))
	}
	return answers, nil
}

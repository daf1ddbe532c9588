package approval

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/team"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/status"
	"motcua/node/result"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Queue is the signatory's side. It is safe for concurrent use.
type Queue struct {
	Drafts *Drafts
	Issuer *result.Issuer
}

// Signatory is who would sign, and on which day.
type Signatory struct {
	Name, Title string
	Day         directory.Date
	Refusal     signer.Refusal // why no certified key signs; "" if one does
	Place       signing.Place  // of the key
}

// Keyless tells that the signatory has no certified key here. Results are then given as they are, to be signed by
// hand. A key that only fails is no such case: nothing is given until it works.
func (s Signatory) Keyless() bool {
	return s.Refusal == signer.ErrNotSetUp || s.Refusal == signer.ErrNoKey
}

// Signatory asks the signing program about somebody.
func (q *Queue) Signatory(ctx context.Context, actor directory.Account) Signatory {
	return q.signatory(ctx, actor, nil)
}

func (q *Queue) signatory(ctx context.Context, actor directory.Account, l *signing.Listing) Signatory {
	keys := q.Issuer.Keys
	_, err := keys.BothKeys(ctx, l, signing.Purpose{Actor: actor}, "")
	s := Signatory{Name: actor.Name, Title: keys.TitleOf(actor.ID), Day: q.Drafts.Today(), Place: keys.PlaceOf(actor.ID)}
	if err != nil {
		s.Refusal = signer.RefusalOf(err)
	}
	return s
}

// Choice names a proposal exactly as it was shown.
type Choice struct{ Chain, Seen digest.Digest }

// String is the choice in a form or an address.
func (c Choice) String() string { return c.Chain.String() + "." + c.Seen.String() }

// ParseChoice reads what [Choice.String] wrote.
func ParseChoice(s string) (c Choice, err error) {
	chain, seen, _ := strings.Cut(s, ".")
	if c.Chain, err = digest.Parse(chain); err == nil {
		c.Seen, err = digest.Parse(seen)
	}
	return c, err
}

// substance stands for the proposal and its dossier, whoever reads them and on whichever day.
func (c *Case) substance() digest.Digest {
	p, notes := c.Proposal, c.Row.Handling.Notes
	if slices.Contains(p.Doubts, CorrectionWaits) {
		notes = -1 - notes // so a tick from before does not hold
	}
	return digest.Of(fmt.Appendf(nil, "%d %#v %s %s %d", p.Version, p.Content, p.File.Plain, basisOf(c.Held), notes))
}

// Choice is the case as a signatory is shown it.
func (c *Case) Choice(by Signatory) Choice {
	seen := fmt.Appendf(nil, "%s %q %q %s %t %q %t", c.substance(), by.Name, by.Title, by.Day, by.Keyless(),
		c.office, c.ByClerk())
	return Choice{c.State.Chain, digest.Of(seen)}
}

// Waiting is a dossier that has come to a decision of this office.
type Waiting struct {
	Row     *store.Row
	Decides bool // the actor has the role to
}

// Waiting lists the dossiers at a decision for which somebody drafts or decides: first what he or she can sign, then
// what was sent back, and each by its due date.
func (q *Queue) Waiting(actor directory.Account) (out []Waiting, err error) {
	rows, err := q.Drafts.Store.LiveRows(string(ledger.BucketWork))
	if err != nil {
		return nil, err
	}
	listed, mayDecide := q.rowTests(actor)
	for _, r := range rows {
		if listed(r) {
			out = append(out, Waiting{Row: r, Decides: mayDecide(r)})
		} else if r.Proposed() || r.SentBack() { // a memo
			p, _ := q.Drafts.Catalogue.Procedure(r.Procedure, r.ProcVersion)
			if q.Drafts.MayDraft(actor, p) {
				out = append(out, Waiting{Row: r, Decides: hasRole(q.Drafts.Rights, actor, p, p.Route, directory.Signatory)})
			}
		}
	}
	sorting.SortFunc(out, func(a, b Waiting) int {
		x, y := a.Row, b.Row
		if c := cmp.Or(a.rank()-b.rank(), cmp.Compare(x.Due, y.Due)); c != 0 {
			return c
		}
		return cmp.Or(cmp.Compare(ledger.LineCode(*x), ledger.LineCode(*y)), bytes.Compare(x.Chain[:], y.Chain[:]))
	})
	return out, err
}

// Signable tells whether it was proposed, and the actor decides. Only its [Case] knows whether it is outdated.
func (w Waiting) Signable() bool { return w.Decides && w.proposed() }

func (w Waiting) proposed() bool { return w.Row.Proposed() }

func (w Waiting) rank() int {
	return slices.Index([]bool{w.Signable(), w.Row.SentBack(), !w.proposed(), true}, true)
}

func (q *Queue) rowTests(actor directory.Account) (listed, mayDecide func(*store.Row) bool) {
	ds := q.Drafts
	test := func(may func(directory.Procedure, []directory.Step) bool) func(*store.Row) bool {
		return team.PerTask(func(r store.Row) bool {
			p, _ := ds.Catalogue.Procedure(r.Procedure, r.ProcVersion)
			i := status.StepIndex(p.Route, r.Step)
			return i >= 0 && decides(p.Route[i]) && may(p, p.Route[i:i+1])
		})
	}
	listed = test(func(p directory.Procedure, _ []directory.Step) bool { return ds.MayDraft(actor, p) })
	return listed, test(func(p directory.Procedure, at []directory.Step) bool {
		return hasRole(ds.Rights, actor, p, at, directory.Signatory)
	})
}

// Item is a case in the queue.
type Item struct {
	*Case
	Ticked bool // the signatory has read it as it is, and agrees
}

// Item loads a case with the actor's tick.
func (q *Queue) Item(actor directory.Account, chain digest.Digest) (it Item, err error) {
	if it.Case, err = q.Drafts.Case(actor, chain); err != nil {
		return it, err
	}
	return q.itemOf(actor, it.Case)
}

func (q *Queue) itemOf(actor directory.Account, c *Case) (it Item, err error) {
	it.Case = c
	err = q.Drafts.Store.View(func(t *store.Tx) error {
		read, ticked, err := ticks.Get(t, tickName(c.State.Chain, actor))
		if it.Ticked = read == it.substance(); ticked && !it.Ticked && c.Signable() {
			it.Proposal.Doubts = append(it.Proposal.Doubts, SinceRead)
		}
		return err
	})
	return it, err
}

func tickName(chain digest.Digest, a directory.Account) string { return chain.String() + string(a.ID) }

// MaxBatch bounds what is listed and signed at once.
const MaxBatch = 100

// Items loads the cases of a part of the list. It leaves out what has moved on, and what another office decides.
func (q *Queue) Items(actor directory.Account, some []Waiting) (out []Item, err error) {
	for _, w := range some {
		switch it, err := q.Item(actor, w.Row.Chain); {
		case err == nil && it.IsMemo() && it.Proposal.Stage == Missing:
		case err == nil:
			out = append(out, it)
		case !errors.Is(err, ErrNoDecision) && ledger.UnlessDamaged(err) != nil:
			return nil, err
		}
	}
	return out, nil
}

// maxJudged bounds the chains that are loaded for a count.
const maxJudged = 3 * MaxBatch

// ToSign counts the proposals of a list that the actor can sign. Beyond maxJudged of them, outdated ones count too.
func (q *Queue) ToSign(actor directory.Account, all []Waiting) (int, error) {
	all = slices.DeleteFunc(slices.Clone(all), func(w Waiting) bool { return !w.Signable() })
	judged := min(len(all), maxJudged)
	items, err := q.Items(actor, all[:judged])
	items = slices.DeleteFunc(items, func(it Item) bool { return !it.Signable() })
	return len(items) + len(all) - judged, err
}

// Next is the first proposal that a signatory has not ticked, behind a chain of the list; zero for none.
func (q *Queue) Next(actor directory.Account, after digest.Digest) (none digest.Digest, err error) {
	all, err := q.Waiting(actor)
	from := slices.IndexFunc(all, func(w Waiting) bool { return w.Row.Chain == after && w.Signable() }) + 1
	for i := from; err == nil && i < len(all) && all[i].Signable(); i++ {
		var one []Item
		if one, err = q.Items(actor, all[i:i+1]); len(one) > 0 && one[0].Signable() && !one[0].Ticked {
			return all[i].Row.Chain, nil
		}
	}
	return none, err
}

// chosen loads the case of a choice, if the actor may decide or review it and it is as it was shown.
func (q *Queue) chosen(actor directory.Account, by Signatory, choice Choice) (*Case, error) {
	c, err := q.Drafts.Case(actor, choice.Chain)
	if err != nil {
		return nil, err
	}
	if c.WhyNotDecide != nil && !c.Reviewable() {
		return c, c.WhyNotDecide
	}
	if c.Choice(by) != choice {
		return c, ErrChanged
	}
	return c, nil
}

// Tick notes that a signatory has read a proposal and agrees. It decides nothing. The tick of a head of division
// passes the proposal on.
func (q *Queue) Tick(ctx context.Context, actor directory.Account, choice Choice) error {
	c, err := q.chosen(actor, q.Signatory(ctx, actor), choice)
	if err != nil {
		return err
	}
	recordWarnings, err := warnings.Follow(ctx, q.Drafts.Ledger, choice.Chain, warnings.Review)
	if err != nil {
		return err
	}
	if c.Reviewable() && c.AwaitsReview() {
		if err := q.review(ctx, actor, c); err != nil {
			return err
		}
		c.Proposal.Version++ // as it is stored
		c.Row.Handling.Notes++
	}
	return q.Drafts.Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(recordWarnings(t), ticks.Put(t, tickName(choice.Chain, actor), c.substance()))
	})
}

// SendBack gives a dossier back to who drafted its result, or else to who checked it last. The clock runs on, and
// the applicant sees nothing of it.
func (q *Queue) SendBack(ctx context.Context, actor directory.Account, choice Choice, reason, token string) error {
	return q.sendBack(ctx, actor, reason, token, func() (*Case, error) {
		return q.chosen(actor, q.Signatory(ctx, actor), choice)
	})
}

func (q *Queue) sendBack(
	ctx context.Context, actor directory.Account, reason, token string, load func() (*Case, error),
) error {
	if reason = input.Text(reason); reason == "" || len(reason) > dossier.MaxNote {
		return form.Wrong("reason", "proposal.need_back")
	}
	token = ledger.ActToken("draft-back", token)
	_, err := q.Drafts.Ledger.OnlyOnce(token, func() (string, error) {
		c, err := load()
		if err != nil {
			return "", err
		}
		p := c.Proposal
		p.Stage, p.BackBy, p.BackFor, p.Doubts = SentBack, q.Drafts.Templates.hand(actor), reason, nil
		for _, e := range slices.Backward(c.Chain) {
			if v := e.Event; p.By.Account == "" && v.Kind == action.StepDone && v.Office == c.State.Office {
				p.By = Hand{v.Actor.Account, v.Actor.Name, v.At}
			}
		}
		note := team.Entry{
			At: p.BackBy.At, By: actor.ID, Assigns: p.By.Account != "", To: p.By.Account,
			Text: i18n.VI.T("proposal.noted_back", reason),
		}
		return q.Drafts.Post.Commit(ctx, ledger.Change{Token: token, Answer: "done", Extra: func(t *store.Tx) error {
			chain := c.State.Chain
			return cmp.Or(put(t, chain, p), ticks.Delete(t, tickName(chain, actor)), team.Write(t, chain, note))
		}})
	})
	return err
}

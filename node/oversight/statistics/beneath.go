package statistics

import (
	"context"
	"errors"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/overview"
	"motcua/node/integration/national/bridge"
)

// An office tells the directory what it has received and settled in each month, in numbers alone, and an office above
// reads them there: the two need not be up together.

// tellMonths tells the months that can be asked for, once all dossiers of before are counted. An office that has
// closed tells sooner what it has handed over, which counts elsewhere: its machine may be switched off then.
func (ct *Counter) tellMonths(ctx context.Context) error {
	if !ct.HasClosed() && toldWithin(ct, &ct.months, monthsEvery) {
		return nil
	}
	months, err := ct.countMonths()
	if err != nil {
		return err
	}
	return tellChanges(ctx, ct, &ct.months, months, ct.Numbers.ReportFigures)
}

// countMonths counts the last months, from the first on in which there was anything.
func (ct *Counter) countMonths() (out []directory.MonthFigures, err error) {
	mirrored, err := ct.mirroredMonths()
	for before := directory.MaxMonths - 1; before >= 0; before-- {
		t := indicator.TermOf(ct.Today(), indicator.Month, before)
		r := ct.reading(Query{From: t.From, To: t.To})
		r.all = true
		n := mirrored[before]
		err = errors.Join(err,
			r.each(func(_ indicator.Item, s indicator.Cells, _ *work, _ digest.Digest) error { n.Add(s); return nil }))
		if before == 0 || len(out) > 0 || n[indicator.Received] > 0 {
			out = append(out, indicator.Told(t, n))
		}
	}
	return out, err
}

// mirroredMonths counts the dossiers of other systems, this month first.
func (ct *Counter) mirroredMonths() (out [directory.MaxMonths]indicator.Count, err error) {
	var months [directory.MaxMonths]indicator.Period
	for before := range months {
		t := indicator.TermOf(ct.Today(), indicator.Month, before)
		months[before] = indicator.Days(t.From, t.To, ct.Now())
	}

	all := indicator.Period{From: months[len(months)-1].From, Until: months[0].Until}
	err = bridge.Lists{Env: ct.Env}.EachReported(all, func(m bridge.Mirror, _ indicator.Cells) {
		for before, p := range months {
			out[before].Add(m.Cells(p))
		}
	})
	return out, err
}

// OfficeLine is what an office beneath this one has told of a term.
type OfficeLine struct {
	overview.Ref
	At time.Time // zero: it has told nothing
	indicator.Count
}

// beneath keeps the last answers, for when the directory is out of reach.
type beneath struct {
	mu   sync.Mutex
	last map[client.Months]heardOf
}

type heardOf struct {
	all []directory.OfficeFigures
	at  time.Time
}

// maxHeard bounds the answers that are kept.
const maxHeard = 16

// Beneath returns what the offices beneath this one have told of a reporting month, quarter or year since it began,
// and as of when this node knows it. It is for who may see this office's own figures; numbers say nothing of any
// dossier.
func (ct *Counter) Beneath(
	ctx context.Context, actor directory.Account, t indicator.Term,
) (out []OfficeLine, asOf time.Time, err error) {
	if !ct.MaySee(actor) {
		return nil, asOf, directory.Errorf("figures", directory.Denied,
			"the account has no role that works on dossiers in office %s", ct.Code)
	}
	from, to := t.Months()
	v, err := ct.toldBeneath(ctx, client.Months{From: from, To: to})
	for _, f := range v.all {
		if f.At < t.From.Time().UnixMilli() { // it knew nothing of the term yet, which is not nothing in it
			continue
		}
		out = append(out, OfficeLine{
			Ref: ct.Ref(string(f.Office), ct.Today()), At: time.UnixMilli(f.At), Count: indicator.Sum(f.Months),
		})
	}
	return out, v.at, err
}

// toldBeneath asks the directory, and gives its last answer where it is out of reach.
func (ct *Counter) toldBeneath(ctx context.Context, m client.Months) (heardOf, error) {
	var all []directory.OfficeFigures
	err := ct.Reach.Consult(ctx, func(ctx context.Context) (err error) {
		all, err = ct.Numbers.Figures(ctx, m)
		return err
	})
	ct.beneath.mu.Lock()
	defer ct.beneath.mu.Unlock()
	last, known := ct.beneath.last[m]
	if err != nil && known {
		return last, nil
	}
	if err != nil {
		return last, err
	}
	if ct.beneath.last == nil || len(ct.beneath.last) >= maxHeard {
		ct.beneath.last = map[client.Months]heardOf{}
	}
	v := heardOf{all, ct.Now()}
	ct.beneath.last[m] = v
	return v, nil
}

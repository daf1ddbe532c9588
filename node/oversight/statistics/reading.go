package statistics

import (
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national/bridge"
	"motcua/node/store"
)

// reading is one way through the figures of a period.
type reading struct {
	counter *Counter
	actor   directory.Account
	in      Query
	period  indicator.Period
	all     bool // whoever the actor is
	now     time.Time
	days    *deadline.Calendar
	works   map[version]*work
	hidden  bool
	tx      *store.Tx

	byChains bool            // a dossier that goes on in another system counts as stopped here
	entered  indicator.Count // otherwise it is left out, and summed here
}

// version is one of a procedure.
type version struct {
	code   string
	number uint32
}

// work is what figures need to know of a procedure.
type work struct {
	seen      bool // by the officer, and asked for
	line      directory.Field
	procedure directory.Procedure
}

func (ct *Counter) readingFor(actor directory.Account, in Query) (*reading, error) {
	if !ct.MaySee(actor) {
		return nil, directory.Errorf("figures", directory.Denied,
			"the account has no role that works on dossiers in office %s", ct.Code)
	}
	if in.From.Validate() != nil || in.To.Validate() != nil || in.To < in.From || in.To >= in.From.AddDays(MaxDays) {
		return nil, directory.Errorf("figures", directory.Invalid, "from %s to %s is no period of up to %d days",
			in.From, in.To, MaxDays)
	}
	r := ct.reading(in)
	r.actor = actor
	var err error
	r.days, err = ct.Days()
	return r, err
}

func (ct *Counter) reading(in Query) *reading {
	now := ct.Now()
	return &reading{counter: ct, in: in, period: indicator.Days(in.From, in.To, now), now: now,
		works: map[version]*work{}}
}

// An itemFunc is given an item, the cells that it counts in, its procedure and its chain.
type itemFunc func(indicator.Item, indicator.Cells, *work, digest.Digest) error

// each calls fn for every item that counts.
func (r *reading) each(fn itemFunc) error {
	return r.counter.Store.View(func(t *store.Tx) (err error) {
		r.tx = t
		kind, from := r.period.First(r.in.Requests)
		for err == nil && from != nil {
			var fault error
			start := from
			from = nil
			err = t.Rows().Figures(kind, start, func(figure []byte, chain digest.Digest) bool {
				if from = r.period.Beyond(figure); from == nil {
					fault = r.ofRow(figure, chain, fn)
				}
				return from == nil && fault == nil
			})
			err = errors.Join(err, fault)
		}
		if err != nil || r.in.Requests || r.in.ForOthers {
			return err
		}

		closed := r.counter.HasClosed()
		return attribution.Each(t, r.period.From, func(figure []byte, root digest.Digest) error {
			i, err := indicator.Unpack(figure)
			if err != nil || closed && i.Settled == indicator.Never { // what is open counts at the successor
				return err
			}
			return r.one(i, root, fn)
		})
	})
}

// ofRow counts the figure of a row, unless an entry of package attribution stands for it.
func (r *reading) ofRow(figure []byte, chain digest.Digest, fn itemFunc) error {
	i, err := indicator.Unpack(figure)
	if err != nil || i.Settled < r.period.From {
		return err
	}

	var e attribution.Entry
	if i.Asked {
		e, err = attribution.OfPart(r.tx, chain)
	} else if i.Marks&indicator.Interlinked != 0 {
		e, err = attribution.Of(r.tx, chain)
	}
	if err != nil || e.Office == r.counter.Code || r.in.ForOthers != (e.Office != "") {
		return err
	}
	return r.one(i, chain, fn)
}

// rowAtDesk is the row under which the desk has a counted dossier. Of one that another counter received, that is this
// office's last part.
func (ct *Counter) rowAtDesk(t *store.Tx, chain digest.Digest) (store.Row, error) {
	e, err := attribution.Of(t, chain)
	if err != nil {
		return store.Row{}, err
	}
	if e.Office != ct.Code {
		return t.Rows().Get(chain)
	}

	for _, part := range slices.Backward(e.Parts) {
		if row, err := t.Rows().Get(part); row.Parent == chain {
			return row, err
		}
	}
	return attribution.Row(t, chain) // the dossier is still on its way
}

func (r *reading) one(i indicator.Item, chain digest.Digest, fn itemFunc) error {
	s := r.period.Cells(i)
	if s == 0 {
		return nil
	}
	of := r.workOf(i)
	if !of.seen {
		return nil
	}

	if !r.byChains && !i.Asked && i.Marks&indicator.Stopped != 0 {
		if mirrored, err := bridge.CountsAsMirror(r.tx, chain); mirrored || err != nil {
			r.entered.Add(s)
			return err
		}
	}
	return fn(i, s, of, chain)
}

// workOf looks a procedure up once.
func (r *reading) workOf(i indicator.Item) *work {
	key := version{i.Procedure, i.Version}
	if w := r.works[key]; w != nil {
		return w
	}
	p, known := r.counter.Catalogue.Procedure(i.Procedure, i.Version)
	sees := r.all || r.counter.Rights.Sees(r.actor, p)
	r.hidden = r.hidden || !sees
	w := &work{
		procedure: p,
		seen: sees && (r.in.Field == "" || r.in.Field == p.Field) &&
			(r.in.Procedure == "" || r.in.Procedure == i.Procedure),
	}
	switch {
	case r.in.Field != "" || r.in.Procedure != "" || !known:
		w.line = directory.Field{ID: i.Procedure, Name: p.Name}
	default:
		w.line = r.counter.field(p.Field)
	}
	if w.line.Name.VI == "" {
		w.line.Name.VI = w.line.ID
	}
	r.works[key] = w
	return w
}

// field is a field of work by its ID.
func (ct *Counter) field(id string) directory.Field {
	for _, f := range ct.Catalogue.Fields(ct.Today()) {
		if f.ID == id {
			return f
		}
	}
	return directory.Field{ID: id}
}

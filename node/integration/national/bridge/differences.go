package bridge

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/base/atom"
	"motcua/node/base/loosejson"
	"motcua/node/base/sorting"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Differences is where the province, or one office, and the nation do not agree. Times are Unix milliseconds.
type Differences struct {
	Connected bool   `cbor:"1,keyasint,omitzero" json:"connected"`
	Answered  int64  `cbor:"2,keyasint,omitzero" json:"answered"` // when the nation last did; 0: not since the start
	Down      int64  `cbor:"3,keyasint,omitzero" json:"down_since,omitempty"`
	Fault     string `cbor:"4,keyasint,omitzero" json:"fault,omitempty"` // why calls fail, or letters do not come
	// Count is the number of all differences. Each list holds one page of its kind.
	Count             int             `cbor:"5,keyasint,omitzero" json:"differences"`
	Dossiers          []Waiting       `cbor:"6,keyasint,omitzero" json:"dossiers,omitempty"`
	Strays            []Stray         `cbor:"7,keyasint,omitzero" json:"strays,omitempty"`
	Unheard           []Unheard       `cbor:"8,keyasint,omitzero" json:"offices,omitempty"`
	Catalogue         []Mismatch      `cbor:"9,keyasint,omitzero" json:"catalogue,omitempty"`
	More              bool            `cbor:"10,keyasint,omitzero" json:"more"` // there is a further page
	CatalogueCompared bool            `cbor:"11,keyasint,omitzero" json:"catalogue_compared"`
	Comparing         bool            `cbor:"12,keyasint,omitzero" json:"comparing"`        // a comparison is under way
	Compared          int64           `cbor:"13,keyasint,omitzero" json:"compared"`         // all, last begun; a front: 0
	Mended            []Waiting       `cbor:"14,keyasint,omitzero" json:"mended,omitempty"` // the latest
	Names             loosejson.Names `cbor:"15,keyasint,omitzero" json:"renamed,omitempty"`
	Bridge            string          `cbor:"16,keyasint,omitzero" json:"bridge"` // the office with the role
}

// Unheard is an office whose dossiers may have changed without the bridge's knowledge.
type Unheard struct {
	Office string `cbor:"1,keyasint,omitzero" json:"office"`
	Since  int64  `cbor:"2,keyasint,omitzero" json:"since"` // 0: since the bridge started
	Fault  string `cbor:"3,keyasint,omitzero" json:"fault,omitempty"`
}

// PageSize is the length of a list's page.
const PageSize = 50

// Differences returns a page, from 0 on, of the differences of an office; of all for "".
func (b *Bridge) Differences(office string, page int) (d Differences, err error) {
	n, err := b.connected()
	if err != nil {
		return Differences{Bridge: b.bridge()}, nil
	}
	d = healthOf(b).standing()
	if why := atom.Load(&mailOf(b).refusal); why != nil {
		d.Fault = *why
	}
	if office == "" {
		d.Catalogue, d.CatalogueCompared = shelfOf(b).mismatches()
		if why := atom.Load(&shelfOf(b).refusal); why != nil {
			d.Fault = cmp.Or(d.Fault, *why)
		}
	}
	d.Strays, err = b.strays(office)
	err = cmp.Or(err, b.Store.View(func(t *store.Tx) error { return d.read(t, office, b.Now()) }))
	if d.Comparing = d.Comparing || d.Compared == 0 && !n.byFront(); n.byFront() {
		d.Compared = 0
	}
	d.Dossiers, d.Strays = paged(&d, d.Dossiers, page), paged(&d, d.Strays, page)
	d.Unheard, d.Catalogue = paged(&d, visitsOf(b).unheard(office), page), paged(&d, d.Catalogue, page)
	return d, err
}

func paged[T any](d *Differences, all []T, page int) []T {
	from := min(min(max(page, 0), len(all))*PageSize, len(all))
	d.Count, d.More = d.Count+len(all), d.More || len(all) > from+PageSize
	return all[from:min(from+PageSize, len(all))]
}

func (d *Differences) read(t *store.Tx, office string, now time.Time) (err error) {
	d.Names, _, err = renamed.Get(t, "")
	for _, name := range []string{"", office} {
		r, begun, errRound := rounds.Get(t, name)
		d.Compared, d.Comparing, err = max(d.Compared, r.Begun), d.Comparing || begun && !r.Over, cmp.Or(err, errRound)
	}
	err = cmp.Or(err, waiting.Each(t, "", "", func(_ string, w Waiting) (bool, error) {
		switch {
		case office != "" && w.Office != office:
		case w.differs():
			d.Dossiers = append(d.Dossiers, w)
		case w.Next <= now.Add(time.Minute).UnixMilli():
			d.Comparing = true
		}
		return true, nil
	}))
	err = cmp.Or(err, inbound.Each(t, "", "", func(_ string, w Waiting) (bool, error) {
		if office == "" || w.Office == office {
			d.Dossiers = append(d.Dossiers, w)
		}
		return true, nil
	}))
	sorting.SortStableFunc(d.Dossiers, func(x, y Waiting) int { return cmp.Compare(x.Since, y.Since) })
	return cmp.Or(err, mended.Each(t, "", "", func(_ string, w Waiting) (bool, error) {
		recent := now.Sub(time.UnixMilli(w.Since)) < 7*day
		if recent && (office == "" || w.Office == office) {
			d.Mended = append(d.Mended, w)
		}
		return recent && len(d.Mended) < 10, nil
	}))
}

// Mend has every dossier of an office, or of all for "", compared and mended, and every stray tried again. It does
// not wait for that.
func (b *Bridge) Mend(ctx context.Context, office string) error {
	strays, err := b.strays(office)
	for _, s := range strays {
		if s.Cause == Unreadable || s.Cause == Behind {
			visitsOf(b).change(s.Office, func(o *visited) { o.again = true })
		}
	}
	shelfOf(b).refreshAt(time.Time{})
	visitsOf(b).ringAll()
	mailOf(b).hurry()
	return cmp.Or(err, queueOf(b).beginRound(ctx, office, true))
}

// scope is whose differences an office sees: the bridge's own sees all.
func (b *Bridge) scope(from string) string {
	if from == string(b.Code) {
		return ""
	}
	return from
}

func (b *Bridge) serveDifferences(_ context.Context, from string, page int) (Differences, error) {
	return b.Differences(b.scope(from), page)
}

func (b *Bridge) serveMend(ctx context.Context, from string, _ nothing) (nothing, error) {
	if _, err := b.connected(); err != nil {
		return nothing{}, err
	}
	return nothing{}, b.Mend(ctx, b.scope(from))
}

// Differences asks the bridge for a page of this office's differences.
func (br *Branch) Differences(ctx context.Context, actor directory.Account, page int) (Differences, error) {
	if err := br.RequireStaff("bridge", actor); err != nil {
		return Differences{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	return ask[Differences](ctx, br.Line, br.bridge(), topicDifferences, page)
}

// Mend asks the bridge to compare and mend this office's dossiers.
func (br *Branch) Mend(ctx context.Context, actor directory.Account) error {
	if err := br.RequireStaff("bridge", actor); err != nil {
		return err
	}
	_, err := ask[nothing](ctx, br.Line, br.bridge(), topicMend, nothing{})
	return err
}

// Steers tells whether somebody may settle strays and rename fields: a leader or admin of the bridge's office.
func (b *Bridge) Steers(a directory.Account) bool { return b.IsBridge() && b.Leads(a) }

func (b *Bridge) requireLeader(a directory.Account) error {
	if !b.Steers(a) {
		return directory.Errorf("bridge", directory.Denied, "this is for a leader or admin of the bridge's office")
	}
	return nil
}

var fieldName = lazy.Regexp(`^[A-Za-z][0-9A-Za-z_]{1,59}$`)

// Rename says what the nation calls a field from now on, and mends what has waited for it. An empty name undoes that.
func (b *Bridge) Rename(ctx context.Context, actor directory.Account, ours, theirs string) error {
	if err := b.requireLeader(actor); err != nil {
		return err
	}
	err := b.Store.Update(ctx, func(t *store.Tx) error {
		old, _, err := renamed.Get(t, "")
		names := loosejson.Names{}
		maps.Copy(names, old)
		delete(names, ours)
		if theirs = cmp.Or(theirs, ours); theirs != ours {
			if slices.Contains(slices.AppendSeq(national.FieldNames(), maps.Values(names)), theirs) {
				return refusal("national.name_taken", theirs)
			}
			names[ours] = theirs
		}
		if !fieldName().MatchString(ours) || !fieldName().MatchString(theirs) || len(names) > 200 {
			return refusal("national.bad_name")
		}
		return cmp.Or(err, renamed.Put(t, "", names))
	})
	if err != nil {
		return err
	}
	b.Log.Info("a national field is renamed", "account", actor.ID)
	return b.Mend(ctx, "")
}

// Names returns the fields that were renamed.
func (b *Bridge) Names(actor directory.Account) (loosejson.Names, error) {
	if err := b.requireLeader(actor); err != nil {
		return nil, err
	}
	return lifecycle.Get(b.Store, renamed, "")
}

// Stuck counts, for who steers, the differences that time does not mend.
func (b *Bridge) Stuck(a directory.Account) (int, error) {
	if !b.Steers(a) {
		return 0, nil
	}
	strays, err := b.strays("")
	n := len(strays)
	err = cmp.Or(err, lifecycle.Each(b.Store, waiting, "", func(_ string, w Waiting) (bool, error) {
		if w.Refused && w.Tries >= 3 {
			n++
		}
		return true, nil
	}))
	return n, err
}

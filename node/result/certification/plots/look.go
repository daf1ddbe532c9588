package plots

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/land"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/lifecycle"
	"motcua/replication/ratelimit"
)

// field is the field of work of the justice officers: certification.
const field = "authentication"

// MaxLooks is how many plots one account looks up in an hour.
const MaxLooks = 120

var (
	lookedPlots = &ratelimit.Quota{Most: MaxLooks, Per: time.Hour}
	// A page that is shown again, with the same plot, makes no further look.
	lookedPlot = &ratelimit.Quota{Most: 1, Per: 10 * time.Minute}
)

// Stamp says who did something, and when.
type Stamp struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Name    string              `cbor:"2,keyasint"`
	At      int64               `cbor:"3,keyasint"` // Unix milliseconds
}

func (r *Register) stamp(a directory.Account) Stamp { return Stamp{a.ID, a.Name, r.Now().UnixMilli()} }

// Look is a line of the access log.
type Look struct {
	By    Stamp       `cbor:"1,keyasint"`
	Plots []land.Plot `cbor:"2,keyasint"`
}

// looks is the access log, the latest first.
const looks store.Book[Look] = "plots/looks"

func lookPrefix(at int64) string { return fmt.Sprintf("%012x", dossier.MaxAt-at) }

// MayLook tells whether somebody has work in the field of certification.
func (r *Register) MayLook(a directory.Account) bool {
	return r.Rights.Sees(a, directory.Procedure{Field: field})
}

// RequireLooker refuses whoever fails [Register.MayLook].
func (r *Register) RequireLooker(a directory.Account) error {
	if !r.MayLook(a) {
		return &account.NotMine{Field: field, Op: "look a plot up"}
	}
	return nil
}

// recordLook counts and logs the plots that an account has not just looked up.
func (r *Register) recordLook(ctx context.Context, a directory.Account, on []land.Plot) (err error) {
	now, look := r.Now(), Look{By: r.stamp(a)}
	var taken []ratelimit.Use
	defer func() {
		if err != nil {
			r.looks.Undo(now, taken...)
		}
	}()
	for _, plot := range on {
		plot = plot.Clean()
		uses := []ratelimit.Use{lookedPlot.Of(string(a.ID) + "\n" + plot.String()), lookedPlots.Of(string(a.ID))}
		if r.looks.Used(now, uses[0]) > 0 {
			continue
		}
		if !r.looks.Allow(now, uses...) {
			return directory.Errorf("look a plot up", directory.Exhausted,
				"an account looks up at most %d plots in an hour; try later", MaxLooks)
		}
		look.Plots, taken = append(look.Plots, plot), append(taken, uses...)
	}
	if len(taken) == 0 {
		return nil
	}
	return lifecycle.Put(ctx, r.Store, looks, lookPrefix(look.By.At)+rand.Text(), look)
}

// Looks returns the access log of a day, the latest first. It is for those who lead the office.
func (r *Register) Looks(a directory.Account, day directory.Date) (out []Look, err error) {
	if !r.Rights.Leads(a) {
		return nil, directory.Errorf("read looks", directory.Denied, "only a signatory or admin of %s may", r.Code)
	}
	from, to := day.Time().UnixMilli(), day.AddDays(1).Time().UnixMilli()-1
	err = custody.EachBooks(r.Store, func(t *store.Tx) error {
		return looks.Each(t, "", lookPrefix(to), func(_ string, l Look) (bool, error) {
			if l.By.At < from {
				return false, nil
			}
			out = append(out, l)
			return true, nil
		})
	})
	sorting.SortStableFunc(out, func(a, b Look) int { return cmp.Compare(b.By.At, a.By.At) })
	return out, err
}

// agedLooks walks the access log, for the end of its retention.
func agedLooks() store.Walk {
	return looks.Walk(func(t *store.Tx, name string, l Look) (store.Aged, error) {
		return store.Aged{At: l.By.At, Delete: func() error { return looks.Delete(t, name) }}, nil
	})
}

package complaint

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/sorting"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/replication"
)

// MineTopic asks an office for the cases of an account.
const MineTopic = "complaint/mine"

// The bounds of one list: the offices that are asked, and the cases that each answers with.
const (
	maxAsked  = 20
	maxListed = 10
)

// ServeMine answers another office, at which the owner of an account is signed in. Package peer has checked the
// voucher.
func (r *Register) ServeMine(_ context.Context, from string, id directory.AccountID) ([]Case, error) {
	if _, ok := r.Directory.Office(directory.OfficeCode(from)); !ok || id == "" {
		return nil, directory.Errorf("complaint", directory.Denied, "only an office may ask, and for one account")
	}
	if !r.Asker.Admit(replication.Name(from), id) {
		return nil, directory.Errorf("complaint", directory.Exhausted, "office %s asks for too many people", from)
	}
	all, err := r.Mine(id)
	all = all[:min(len(all), maxListed)]
	for i, c := range all {
		all[i] = c.public()
	}
	return all, err
}

// MineAt is [Register.Mine] with what some other offices know. It has the latest version of each case. An office that
// does not answer is passed over.
func (r *Register) MineAt(
	ctx context.Context, id directory.AccountID, offices []directory.OfficeCode,
) ([]Case, error) {
	all, err := r.Mine(id)
	for _, c := range all {
		if c.Open() {
			offices = append(slices.Clip(offices), directory.OfficeCode(c.Holder()))
		}
	}
	offices = slices.DeleteFunc(slices.Compact(sorting.Sorted(offices)),
		func(o directory.OfficeCode) bool { return o == "" || o == r.Code })
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	lists := make([][]Case, min(len(offices), maxAsked))
	var asking sync.WaitGroup
	for i := range lists {
		key := fmt.Sprintln(MineTopic, offices[i], id, client.VoucherIn(ctx))
		ask := func(ctx context.Context) ([]Case, error) {
			return peer.Call[[]Case](ctx, r.Asker, string(offices[i]), MineTopic, id)
		}
		asking.Go(func() { lists[i], _, _ = env.Glance(ctx, r.Reach, key, ask) })
	}
	asking.Wait()
	all = append(all, slices.DeleteFunc(slices.Concat(lists...), func(c Case) bool { return c.Validate() != nil })...)
	sorting.SortStableFunc(all, func(a, b Case) int {
		return cmp.Or(cmp.Compare(b.Entries[0].At, a.Entries[0].At), cmp.Compare(a.Code, b.Code), Compare(b, a))
	})
	return slices.CompactFunc(all, func(a, b Case) bool { return a.Code == b.Code }), err
}

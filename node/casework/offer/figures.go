package offer

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/eligibility"
)

// Count is what has become of the cases of one rule.
type Count struct {
	Rule eligibility.Rule // only its id, if it is in the annex no longer
	Due  int
	// Of those due: Waiting are not asked yet, Missed have lapsed unasked, and Unfit were set aside, or want no offer.
	Offered, Waiting, Missed, Unfit int
	// Of those offered. Served are among the Filed, and for a task are those that are done.
	Declined, Filed, Served int
}

// Figures counts a year, for those who lead the office. A case belongs to the year in which it was first acted on, or
// has lapsed unasked. One that still waits belongs to this year. Those who applied unasked are not counted.
func (s *Service) Figures(ctx context.Context, actor directory.Account, year int) ([]Count, error) {
	if err := require(s.Rights.Leads(actor)); err != nil {
		return nil, err
	}
	v, err := s.survey(ctx)
	if err != nil {
		return nil, err
	}
	counts, noted := map[string]*Count{}, maps.Clone(v.progress)
	of := func(rule string, day directory.Date) *Count {
		if !strings.HasPrefix(string(day), strconv.Itoa(year)) {
			return new(Count)
		}
		if counts[rule] == nil {
			counts[rule] = &Count{Rule: eligibility.Rule{ID: rule}}
		}
		return counts[rule]
	}
	for _, it := range v.items {
		switch {
		case it.Offer.Code != "":
			noted[it.Offer.Code] = it.progressNow()
		case it.State == Lapsed:
			of(it.Rule.ID, it.Until).Missed++
		case it.State == Closed:
			of(it.Rule.ID, v.stamp.day).Unfit++
		default:
			of(it.Rule.ID, v.stamp.day).Waiting++
		}
	}
	for code, o := range v.offers {
		if !o.isVoid() && cmp.Or(o.From, s.Code) == s.Code {
			of(o.Rule, o.Day).add(o, noted[code])
		}
	}
	return ordered(counts, v.Rules), nil
}

func (n *Count) add(o Offer, p Progress) {
	switch {
	case o.Answer == Done:
		n.Offered++
		n.Served++
	case o.Answer == SetAside:
		n.Unfit++
	case o.Answer == Yes || p.Filed:
		n.Offered++
		if n.Filed++; p.Served {
			n.Served++
		}
	case o.Answer == No:
		n.Offered++
		n.Declined++
	case p.Failed:
		n.Waiting++
	default:
		n.Offered++
	}
}

// ordered puts counts in the order of the annex.
func ordered(counts map[string]*Count, b eligibility.Body) (out []Count) {
	for id, n := range counts {
		if r, ok := b.Rule(id); ok {
			n.Rule = r
		}
		n.Due = n.Offered + n.Waiting + n.Missed + n.Unfit
		out = append(out, *n)
	}
	place := func(n Count) uint { // one that is gone comes last
		return uint(slices.IndexFunc(b.Rules, func(r eligibility.Rule) bool { return r.ID == n.Rule.ID }))
	}
	sorting.SortFunc(out, func(a, b Count) int {
		return cmp.Or(cmp.Compare(place(a), place(b)), strings.Compare(a.Rule.ID, b.Rule.ID))
	})
	return out
}

package offer

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/dossier/eligibility"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// State is where a case stands. It is the end of a key of package i18n.
type State string

// The states.
const (
	Due      State = "due"
	Doubtful State = "doubtful" // somebody may have died, so nothing is sent
	Asked    State = "asked"
	Filed    State = "filed"
	Closed   State = "closed" // by an answer, a no for all, or an officer's word of a death
	Lapsed   State = "lapsed"
)

// Item is a case with what has been done about it.
type Item struct {
	eligibility.Case
	ID       string
	State    State
	Offer    Offer // zero while nothing is done
	Progress Progress
	// Silenced tells of a no for all, and Dead of an officer's word that the addressee has died.
	Silenced, Dead bool
	// Noted and NotedBy say when and by which officer either was last noted or taken back.
	Noted   directory.Date
	NotedBy string
	Paused  bool // see [Pause]

	keys  []string // fingerprints
	field string   // of work
}

// Survey is the cases of an office at one moment, but for those that lapsed over two years ago. Nobody may change it.
type Survey struct {
	Rules  eligibility.Body
	Usable bool // the published annex could be read
	List   List
	// Unnamed are the codes of this year's dossiers of a death that do not say who has died.
	Unnamed []string

	stamp    stamp
	revision uint64
	offices  []directory.OfficeCode // whose fingerprints the rows have
	cases    []Item                 // without what has been done
	items    []Item
	offers   map[string]Offer
	progress map[string]Progress
	stops    map[string]stop
	due      map[string]int    // by field
	waiting  map[string][]Item // that are asked, by the addressee's number
}

// stamp changes whenever the cases may.
type stamp struct {
	basis
	edition   uint64
	list      digest.Digest
	feed      store.Position
	deletions uint64
	pause     Pause
}

// basis is what a finder is made for.
type basis struct {
	day     directory.Date
	annex   digest.Digest
	repairs uint64
}

// survey returns the cases as they are now. It costs little while nothing has changed.
func (s *Service) survey(ctx context.Context) (*Survey, error) {
	s.reading.Lock()
	defer s.reading.Unlock()
	published, _ := s.Catalogue.Annex(eligibility.Annex, s.Today())
	v := &Survey{revision: s.revision.Load()}
	v.stamp = stamp{day: s.Today(), annex: digest.Of(published.Body), edition: s.Directory.Number()}
	if err := s.Store.View(func(t *store.Tx) error { return s.readStamp(t, v) }); err != nil {
		return nil, err
	}
	last := atom.Load(&s.last)
	switch {
	case last != nil && last.stamp == v.stamp && last.revision == v.revision:
		return last, nil
	case last != nil && last.stamp == v.stamp:
		v.Rules, v.Usable, v.Unnamed, v.cases = last.Rules, last.Usable, last.Unnamed, last.cases
	default:
		v.Rules, v.Usable = eligibility.Read(published.Body)
		// What was read for other rules, for another day, or before a repair is forgotten.
		if last == nil || last.stamp.basis != v.stamp.basis {
			s.finder = newFinder(v.Rules, v.stamp.day)
		}
		if err := s.findCases(ctx, v); err != nil {
			atom.Store(&s.last, nil) // the finder may be for other rules than it
			return nil, err
		}
	}
	if err := s.Store.View(func(t *store.Tx) error { return s.readBooks(t, v) }); err != nil {
		return nil, err
	}
	s.join(v)
	atom.Store(&s.last, v)
	return v, nil
}

func (s *Service) readStamp(t *store.Tx, v *Survey) error {
	var errs [6]error
	var arrived uint64
	v.List, _, errs[0] = lists.Get(t, "")
	v.stamp.list = v.List.File.Blob
	v.stamp.feed, errs[1] = t.Feed().Last()
	v.stamp.deletions, errs[2] = t.Deletions()
	v.stamp.repairs, errs[3] = t.Repairs()
	v.stamp.pause, errs[4] = s.readPause(t)
	arrived, _, errs[5] = arrivals.Get(t, "")
	v.revision += arrived
	return errors.Join(errs[:]...)
}

func (s *Service) readBooks(t *store.Tx, v *Survey) error {
	var errs [4]error
	v.offers, errs[0] = readOffers(t)
	v.progress, errs[1] = readAll(t, progress)
	v.stops, errs[2] = readStops(t)
	v.offices, errs[3] = s.knownOffices(t)
	return errors.Join(errs[:]...)
}

func (s *Service) findCases(ctx context.Context, v *Survey) error {
	facts, err := s.finder.facts(ctx, s, v.List, v.stamp.feed.Number)
	if err != nil {
		return err
	}
	v.Unnamed = eligibility.Unnamed(facts, v.stamp.day.AddDays(-listDays))
	since := v.stamp.day.AddDays(-offerDays)
	fields := map[string]string{}
	for _, c := range s.inCharge(v.Rules, v.stamp.day).Cases(facts, v.stamp.day) {
		if c.Until != "" && c.Until < since { // its offer is deleted, and the finder lacks its facts
			continue
		}

		code := c.Rule.Procedure
		if c.Rule.Action == eligibility.Remind {
			code = c.Cause.Procedure
		}
		if _, known := fields[code]; !known {
			p, _ := s.Catalogue.Current(code, v.stamp.day)
			fields[code] = p.Field
		}
		it := Item{Case: c, field: fields[code]}
		for _, key := range c.Keys {
			it.keys = append(it.keys, s.fingerprint(key))
		}
		it.ID = it.keys[0]
		v.cases = append(v.cases, it)
	}
	return nil
}

// inCharge leaves out the rules whose procedures this office cannot take.
func (s *Service) inCharge(b eligibility.Body, on directory.Date) eligibility.Body {
	b.Rules = slices.DeleteFunc(slices.Clone(b.Rules), func(r eligibility.Rule) bool {
		p, ok := s.Catalogue.Current(r.Procedure, on)
		return s.HasClosed() || r.Action != eligibility.Remind && !(ok && s.Drafts.InCharge(p, s.Code))
	})
	return b
}

// join gives each case its offer and state. It leaves out those who have applied without being asked.
func (s *Service) join(v *Survey) {
	byKey := map[string][]string{}
	for code, o := range v.offers {
		for _, key := range o.Keys {
			if !o.isVoid() {
				byKey[key] = append(byKey[key], code)
			}
		}
	}
	v.due, v.waiting = map[string]int{}, map[string][]Item{}
	for _, it := range v.cases {
		if code := v.codeOf(it, byKey); code != "" {
			it.Offer, it.Progress = v.offers[code], v.progress[code]
			if o := it.Offer; o.Answer == SetAside && o.Rule != it.Rule.ID { // who was not poor at 70 is due at 75
				it.Offer = Offer{Code: code, Keys: o.Keys, Rule: it.Rule.ID, Day: v.stamp.day, At: o.At}
			}
		} else if it.Filed != nil {
			continue
		}
		halt, inForce := v.stopOf(it.To.Identity)
		it.Noted = halt.Day
		it.NotedBy = halt.By
		it.Paused = v.Pause() != Pause{}
		if inForce {
			it.Silenced, it.Dead = !halt.Dead, halt.Dead
		}
		it.State = it.stateOn(v.stamp.day)
		v.items = append(v.items, it)
		switch it.State {
		case Due:
			v.due[it.field]++
		case Asked:
			v.waiting[it.To.Identity] = append(v.waiting[it.To.Identity], it)
		}
	}
}

// codeOf finds the offer of a case, "" for none. Where several offices have made one, a no counts first.
func (v *Survey) codeOf(it Item, byKey map[string][]string) string {
	var codes []string
	for _, key := range it.Keys {
		for _, name := range v.fingerprints(key) {
			codes = append(sorting.Sorted(byKey[name]), codes...)
		}
	}
	first := ""
	for _, code := range slices.Backward(codes) {
		if v.offers[code].Answer == No {
			return code
		}
		first = cmp.Or(first, code)
	}
	return first
}

func (it Item) stateOn(day directory.Date) State {
	switch {
	case it.Filed != nil || it.Offer.Answer == Yes:
		return Filed
	case !it.Open(day):
		return Lapsed
	case it.Offer.Answer != "" || it.Silenced || it.Dead:
		return Closed
	case it.Doubt:
		return Doubtful
	case it.Offer.Way == "" || it.Progress.Failed:
		return Due
	}
	return Asked
}

func (s *Service) sees(a directory.Account, field string) bool {
	return s.Rights.Sees(a, directory.Procedure{Field: field})
}

// Items returns the survey, and its cases in an officer's fields of work. Those that have lapsed are left out.
func (s *Service) Items(ctx context.Context, actor directory.Account) (_ *Survey, out []Item, _ error) {
	if err := require(s.MayWork(actor)); err != nil {
		return nil, nil, err
	}
	v, err := s.survey(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, it := range v.items {
		if it.State != Lapsed && s.sees(actor, it.field) {
			out = append(out, it)
		}
	}
	return v, out, nil
}

// item finds one of [Service.Items].
func (s *Service) item(ctx context.Context, actor directory.Account, id string) (Item, error) {
	_, all, err := s.Items(ctx, actor)
	if i := slices.IndexFunc(all, func(it Item) bool { return slices.Contains(it.keys, id) }); i >= 0 {
		return all[i], nil
	}
	if err == nil {
		err = errNoCase
	}
	return Item{}, err
}

// Item finds a case for an officer. It records a look at the dossier that has set the rule off.
func (s *Service) Item(ctx context.Context, actor directory.Account, id string) (Item, error) {
	it, err := s.item(ctx, actor, id)
	if err != nil || it.Cause.Listed() {
		return it, err
	}
	return it, s.Looks.Record(ctx, it.Cause.Chain, actor, s.Looks.AtDesk(ledger.LookOutreach))
}

// DueCount is how many cases were due in somebody's fields at the last survey. It reads nothing.
func (s *Service) DueCount(a directory.Account) (n int) {
	if v := atom.Load(&s.last); v != nil {
		for field, due := range v.due {
			if s.sees(a, field) {
				n += due
			}
		}
	}
	return n
}

// Waiting lists the offers that awaited the answer of a proved account at the last survey. It reads nothing.
func (s *Service) Waiting(a directory.Account) []Item {
	if v := atom.Load(&s.last); v != nil && a.Proved() {
		return v.waiting[a.Identity]
	}
	return nil
}

package history

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"motcua/directory"
)

// scene is the outline of a story.
type scene struct {
	at *Office // where it is handed in
	// Either procedure or certifies is set.
	procedure procedure
	certifies certification
	arrives   slot
	online    bool
	citizen   bool // it is of [Province.Citizen]
	offered   bool // the office comes to the person
	twist     twist
	// It waits at slow until it is late, and at rests until the present.
	slow, rests stage
	overdue     bool // it rests at its signature for longer than it may
	voice       voice
	talk        []exchange // while it rests
}

// stage is a wait in a story, named by what ends it.
type stage uint8

const (
	_            stage = iota
	acceptance         // of what came online
	check              // by the specialist
	reply              // of the applicant
	letter             // from the tax office
	forwarding         // to another office
	receipt            // by another office
	otherCheck         // by its specialist
	signature          // of a signatory
	collection         // of the result
	afterthought       // a rating
)

// twist is what makes a story differ from the plain course.
type twist uint8

const (
	_         twist = iota
	lacking         // a paper is asked for again
	sentBack        // by the signatory
	extended        // with an apology
	rejected        // with a signed notice
	withdrawn       // at the desk
	refused         // at the acceptance
	unpaid          // the fee is charged and not paid, and the applicant begins another draft
)

// load is how many dossiers of a kind an office gets in three months, and how many of each hundred come online.
type load struct {
	at            *Office
	procedure     procedure
	count, online int
}

// script lists all scenes.
func (d *director) script() ([]scene, error) {
	r := &dice{Rand: rand.New(rand.NewPCG(d.seed, 0))}
	all := append(d.visits(r), d.filings(r)...)
	staged, err := d.staged()
	return slices.Concat(all, staged, d.offerScenes()), err
}

// anyTime is a slot of the history, or of the rest of today. Mornings are busier, and so are the last days.
func (d *director) anyTime(r *dice) slot {
	all := slot(len(d.hours.Starts))
	for {
		s := r.slots(0, all-1)
		if r.percent(8) {
			s = r.slots(max(0, all-4*workday), all-1)
		}
		if at := d.hours.Starts[s].In(directory.Zone).Hour(); at < 11 || at < 16 && r.percent(60) {
			return s
		}
	}
}

// visits are the certifications.
func (d *director) visits(r *dice) (out []scene) {
	for _, x := range []struct {
		at                                      *Office
		copies, signatures, translations, deeds int
	}{{d.Home, 158, 58, 12, 22}, {d.Ward, 46, 16, 8, 4}, {d.Island, 5, 2, 0, 0}} {
		for kind, count := range []int{x.copies, x.signatures, x.translations, x.deeds} {
			for range count {
				out = append(out, scene{at: x.at, certifies: copies + certification(kind), arrives: d.anyTime(r)})
			}
		}
	}
	return out
}

// filings are the dossiers that go their route.
func (d *director) filings(r *dice) (out []scene) {
	for _, l := range []load{
		{d.Home, birth, 24, 60}, {d.Home, death, 11, 20}, {d.Home, marriage, 11, 20}, {d.Home, maritalStatus, 27, 60},
		{d.Home, extract, 24, 60}, {d.Home, landSale, 11, 20}, {d.Home, landExchange, 6, 20}, {d.Home, building, 8, 50},
		{d.Home, pension, 12, 0}, {d.Home, funeral, 7, 0}, {d.Home, shop, 11, 50},
		{d.Ward, birth, 9, 60}, {d.Ward, death, 3, 30}, {d.Ward, marriage, 4, 30}, {d.Ward, maritalStatus, 9, 70},
		{d.Ward, extract, 8, 70}, {d.Ward, landExchange, 4, 30}, {d.Ward, pension, 3, 0}, {d.Ward, shop, 7, 70},
		{d.Island, birth, 1, 0}, {d.Island, extract, 2, 0}, {d.Island, maritalStatus, 2, 0},
		{d.Finance, company, 12, 100}, {d.Centre, company, 5, 0},
	} {
		for range l.count {
			sc := scene{at: l.at, procedure: l.procedure, arrives: d.anyTime(r), online: r.percent(l.online)}
			if sc.arrives < d.hours.Last-8*workday { // what is open today is staged
				sc.addTrouble(r)
			}
			out = append(out, sc)
		}
	}
	return out
}

// addTrouble gives a few scenes a twist or a delay that suits their procedure.
func (sc *scene) addTrouble(r *dice) {
	is := func(p procedure) bool { return sc.procedure.code == p.code }
	switch n := r.IntN(100); {
	case n < 3:
		sc.slow = pick(r, check, signature)
	case n < 12 && (sc.online || is(building) || is(landSale)):
		sc.twist = lacking
	case n >= 90 && (is(maritalStatus) || is(pension) || is(funeral)):
		sc.twist = sentBack
	}
}

// staged are the scenes that every history has. Most are placed by their due dates.
func (d *director) staged() (out []scene, err error) {
	h, home := d.hours, d.Home
	ago := func(t slot) slot { return max(0, h.Last-t) }
	lateBy := func(p procedure, t slot) slot { return d.dueBy(p, h.Start(ago(t)), &err) }
	dueToday := func(p procedure) slot { return d.dueBy(p, h.Today(), &err) }
	return []scene{
		// Late, each for another reason.
		{at: home, procedure: maritalStatus, arrives: lateBy(maritalStatus, workday), rests: check},
		{at: home, procedure: pension, arrives: lateBy(pension, 2*workday), rests: signature, overdue: true},
		{at: home, procedure: landExchange, arrives: lateBy(landExchange, 4*workday), rests: otherCheck, voice: complains},
		{at: home, procedure: shop, arrives: lateBy(shop, workday), rests: letter},
		{at: d.Ward, procedure: extract, arrives: ago(2 * workday), online: true, rests: acceptance},
		// Due today, or on the next working day.
		{at: home, procedure: maritalStatus, arrives: dueToday(maritalStatus), rests: signature},
		{at: home, procedure: funeral, arrives: dueToday(funeral), rests: signature},
		{at: home, procedure: building, arrives: dueToday(building), rests: check},
		// Waiting for somebody, and in time.
		{at: home, procedure: birth, arrives: ago(2), online: true, rests: acceptance},
		{at: home, procedure: maritalStatus, arrives: ago(9), online: true, rests: acceptance, talk: aboutTheCollection},
		{at: home, procedure: shop, arrives: ago(17), online: true, rests: acceptance, talk: aboutTheReceipt},
		{at: home, procedure: pension, arrives: ago(workday), rests: check},
		{at: home, procedure: maritalStatus, arrives: ago(3 * hour), rests: check},
		{at: home, procedure: maritalStatus, arrives: ago(workday), rests: signature},
		{at: home, procedure: pension, arrives: ago(5 * workday), rests: signature},
		{at: home, procedure: building, arrives: ago(4 * workday), rests: signature},
		{at: home, procedure: marriage, arrives: ago(2 * workday), rests: collection},
		{at: home, procedure: maritalStatus, arrives: ago(4 * workday), rests: collection},
		{at: home, procedure: landExchange, arrives: ago(3 * hour), rests: forwarding},
		{at: home, procedure: landExchange, arrives: ago(4 * hour), rests: forwarding},
		{at: home, procedure: landExchange, arrives: ago(5 * hour), rests: receipt},
		{at: home, procedure: landSale, arrives: ago(7 * workday), rests: letter},
		{at: d.Ward, procedure: landExchange, arrives: ago(workday), rests: receipt},
		{at: home, certifies: copies, arrives: ago(1), rests: signature},
		{at: home, certifies: signatures, arrives: ago(3), rests: signature},
		{at: home, certifies: copies, arrives: ago(5), rests: signature},
		// The citizen's.
		{at: home, procedure: extract, arrives: ago(38 * workday), online: true, citizen: true, voice: proposes},
		{at: home, procedure: maritalStatus, arrives: ago(12 * workday), online: true, citizen: true, rests: afterthought},
		{
			at: home, procedure: landSale, arrives: ago(3 * workday), online: true, citizen: true, rests: otherCheck,
			talk: aboutTheOriginal,
		},
		{at: home, procedure: extract, arrives: ago(5 * hour), online: true, citizen: true, twist: lacking, rests: reply},
		// What has ended in other ways.
		{at: home, procedure: building, arrives: ago(44 * workday), twist: rejected},
		{at: home, procedure: building, arrives: ago(29 * workday), twist: extended, slow: check},
		{at: home, procedure: landExchange, arrives: ago(47 * workday), slow: otherCheck},
		{at: home, procedure: shop, arrives: ago(21 * workday), twist: withdrawn},
		{at: home, procedure: maritalStatus, arrives: ago(33 * workday), online: true, twist: refused},
		{at: home, procedure: maritalStatus, arrives: ago(25 * workday), slow: signature, voice: grumbles},
		{at: home, procedure: pension, arrives: ago(41 * workday), voice: praises},
		{at: home, procedure: birth, arrives: ago(3 * workday), voice: suggests},
		{at: d.Ward, procedure: maritalStatus, arrives: ago(18 * workday), slow: check, voice: grumbles},
		// What else waits for the citizen.
		{at: home, procedure: maritalStatus, arrives: ago(4 * workday), online: true, citizen: true, rests: collection},
		{at: home, procedure: extract, arrives: ago(hour), online: true, citizen: true, twist: unpaid, rests: check},
	}, err
}

// dueBy is the last slot in which a dossier can come that is due by a time. It keeps the first error.
func (d *director) dueBy(p procedure, by time.Time, first *error) slot {
	current, err := d.current(p)
	var s slot
	if err == nil {
		s, err = d.hours.DueBy(current.Limit, by)
	}
	*first = cmp.Or(*first, err)
	return s
}

func (d *director) current(p procedure) (directory.Procedure, error) {
	current, ok := d.Home.Catalogue.Current(p.code, d.Home.Today())
	if !ok {
		return current, fmt.Errorf("the catalogue has no procedure %s", p.code)
	}
	return current, nil
}

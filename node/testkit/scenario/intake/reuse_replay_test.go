package intake_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// The replay knows which sheet of paper a person would bring, by the ids of requirements. The offices know none of
// this: they go by the names of papers. A paper is held if any office has its very bytes, however old. It is not asked
// for again if these bytes are offered for this requirement and reach the dossier.
// deploy/manual/reference/measuring.md has the figures.

// sheets name the papers that serve several requirements, as ID or FIELD/ID. Any other serves one id in one field.
var sheets = map[string]string{
	"identity": "card", "passport": "passport", "criminal_record": "record", "health": "health", "diploma": "diploma",
	"marital_status": "single", "single_status": "single", "civil_status/old_certificate": "single",
	"child_birth": "birth", "heir_birth": "birth", "birth_certificate": "birth", "old_papers": "birth",
	"kinship": "birth", "civil_status/document": "birth", "marriage": "marriage", "death_record": "death",
	"ownership": "land", "land_papers": "land", "land/certificate": "land", "fisheries/certificate": "vessel",
	"household_certificate": "shop", "business_papers": "shop", "household_business/certificate": "shop",
	"disability_card": "disability", "social_protection/old_certificate": "disability",
	"poor_certificate": "poor", "poverty_certificate": "poor",
}

// issued are the results that take the place of such a paper.
var issued = map[string]string{
	"1.001193": "birth", "1.000689": "birth", "1.004884": "birth", "2.000528": "birth", "1.000894": "marriage",
	"1.004746": "marriage", "2.000806": "marriage", "1.000656": "death", "1.005461": "death", "1.004873": "single",
	"2.000488": "record", "1.013978": "land", "1.012817": "land", "1.012783": "land", "1.012790": "land",
	"1.003650": "vessel", "1.003634": "vessel", "1.001612": "shop", "2.000720": "shop", "1.001699": "disability",
	"1.001653": "disability", "1.011607": "poor",
}

// once are the papers that are another each time.
var once = strings.Fields("request draft birth_notice death_notice authorisation agent family_minutes care_statement")

// The shares of the replay, in per cent.
const (
	provedShare   = 60 // of people
	counterShare  = 40 // of dossiers
	awayShare     = 30 // of a commune's dossiers, filed at the other commune
	optionalShare = 35 // of optional papers, which are brought
	changedShare  = 10 // of papers, which are another than last time
	cutShare      = 5  // of the time in which each office's line is cut
)

type share struct{ part, of int }

func (s *share) count(yes bool) {
	if s.of++; yes {
		s.part++
	}
}

func (s share) String() string {
	return fmt.Sprintf("%d of %d (%.1f %%)", s.part, s.of, 100*float64(s.part)/float64(max(s.of, 1)))
}

// brought is a paper that a filing needs.
type brought struct{ requirement, content string }

func (b brought) plain() digest.Digest { return digest.Of(pdf(b.content)) }

type replay struct {
	province
	dice    *rand.Rand
	drawers map[string]string                 // the content of each person's sheets
	heldAt  map[string][]directory.OfficeCode // by content
	// Of all papers: held. Of those: spared; without cards; held by other offices only. Of the ticked ones: right.
	held, spared, noCards, afar, ticked share
}

func TestReplaySparesPapersThatAnOfficeHolds(t *testing.T) {
	people, dossiers := 24, 120
	if testenv.Long() {
		people, dossiers = 1000, 5000
	}
	r := replay{
		province: newProvince(t), dice: rand.New(rand.NewPCG(1, 2)), drawers: map[string]string{},
		heldAt: map[string][]directory.OfficeCode{},
	}
	all := make([]env.Citizen, people)
	for i := range all {
		all[i] = person(i, r.chance(provedShare))
	}
	open := slices.DeleteFunc(slices.Clone(r.Procedures), func(p directory.Procedure) bool {
		return !slices.Contains(p.Subjects, "citizen")
	})
	r.Now = time.Date(2026, 1, 5, 9, 0, 0, 0, directory.Zone)
	for i := range dossiers {
		r.Now = r.Now.Add(330 * 24 * time.Hour / time.Duration(dossiers))
		who, p, at := i, open[r.dice.IntN(len(open))], district
		if i >= people { // everybody files once, and then anybody
			who = r.dice.IntN(people)
		}
		if p.Level == "commune" {
			at = map[bool]directory.OfficeCode{true: commune, false: island}[(who%2 == 0) != r.chance(awayShare)]
		}
		for _, office := range []directory.OfficeCode{commune, district, island} {
			r.Cut[office] = r.chance(cutShare)
		}
		r.file(r.Offices[at], all[who], p)
	}
	t.Logf("%d dossiers of %d people in %d procedures\npapers that an office held: %v\nnot asked for again: %v\n"+
		"without identity cards: %v\nheld by other offices only: %v\nticked beforehand, and right: %v",
		dossiers, people, len(open), r.held, r.spared, r.noCards, r.afar, r.ticked)
	if r.spared.of < dossiers/4 || r.spared.part*100 < r.spared.of*60 || r.afar.part*2 <= r.afar.of {
		t.Error("want at least 60 % not asked for again, and most of what other offices hold")
	}
}

func (r *replay) chance(percent int) bool { return r.dice.IntN(100) < percent }

// sheet is the content of a person's paper. Anew replaces it by another.
func (r *replay) sheet(c env.Citizen, name string, anew bool) string {
	key := name + " of " + c.Identity
	if anew || r.drawers[key] == "" {
		r.drawers[key] = fmt.Sprint(key, " ", r.dice.Uint64())
	}
	return r.drawers[key]
}

func (r *replay) file(n *officetest.Node, c env.Citizen, p directory.Procedure) {
	var needs []brought
	for _, q := range p.Requirements {
		if name := p.Field + "/" + q.ID; !q.Optional || r.chance(optionalShare) {
			anew := slices.Contains(once, q.ID) || r.chance(changedShare)
			needs = append(needs, brought{q.ID, r.sheet(c, cmp.Or(sheets[name], sheets[q.ID], name), anew)})
		}
	}
	way := r.online
	if r.chance(counterShare) {
		way = r.atCounter
	}
	code, asked := way(n, c, p, needs)
	d, err := n.Ledger.ReadTree("replay", n.ChainOf(code))
	officetest.Must(r.T, err)
	for _, b := range needs {
		is := func(a dossier.Attachment) bool { return a.Plain == b.plain() && a.Requirement == b.requirement }
		if !slices.ContainsFunc(d.Root.Papers(), is) {
			r.T.Fatalf("%s lacks %v", code, b)
		}
		r.count(n, b, !slices.Contains(asked, b))
	}
	result := r.sheet(c, issued[p.Code], true)
	r.approve(n, code, result)
	for _, b := range append(needs, brought{content: result}) {
		r.heldAt[b.content] = append(r.heldAt[b.content], n.Code)
	}
}

func (r *replay) count(n *officetest.Node, b brought, spared bool) {
	holders := r.heldAt[b.content]
	if r.held.count(len(holders) > 0); len(holders) == 0 {
		return
	}
	if r.spared.count(spared); b.requirement != "identity" {
		r.noCards.count(spared)
	}
	if !slices.Contains(holders, n.Code) {
		r.afar.count(spared)
	}
}

// pick ticks what is right, as a person does who agrees and knows the own papers.
func (r *replay) pick(c env.Citizen, offer reuse.Offer, needs []brought) (picked reuse.Offer, asked []brought) {
	asked = slices.Clone(needs)
	for _, it := range offer {
		if it.From.Subject.Identity != c.Identity {
			r.T.Fatalf("%s is offered %+v", c.Identity, it)
		}
		i := slices.IndexFunc(asked, func(b brought) bool {
			return it.For.ID == b.requirement && it.Paper.Files[0].Plain == b.plain()
		})
		if it.Proposed {
			r.ticked.count(i >= 0)
		}
		if i >= 0 {
			picked, asked = append(picked, it), slices.Delete(asked, i, i+1)
		}
	}
	return picked, asked
}

func (r *replay) online(
	n *officetest.Node, c env.Citizen, p directory.Procedure, needs []brought,
) (string, []brought) {
	ctx := r.As(c)
	d, offer := r.begin(n, c, p.Code)
	picked, asked := r.pick(c, offer, needs)
	_, errUse := n.Whom.Use(ctx, c, d, picked)
	_, errSave := n.Drafts.SaveAnswers(ctx, c, d.ID, url.Values{"reason": {"x"}})
	for _, b := range asked {
		officetest.Must(r.T, n.Drafts.Attach(ctx, c, d.ID, b.requirement, upload(b.content)))
	}
	alias, errSubmit := n.Drafts.Submit(ctx, c, d.ID, "vi")
	code, err := n.Acts.Accept(ctx, r.Officer(n.Code), alias, alias)
	officetest.Must(r.T, errUse, errSave, errSubmit, err)
	return code, asked
}

// atCounter counts of the office's own papers only the one that the counter shows beside the requirement.
func (r *replay) atCounter(
	n *officetest.Node, c env.Citizen, p directory.Procedure, needs []brought,
) (code string, asked []brought) {
	ctx, officer, who := r.AtDesk(n.Code), r.Officer(n.Code), env.Details(c.Account)
	claim, need := reuse.ClaimAtDesk(officer, who), reuse.Need{Subject: who, Papers: p.Requirements}
	picked, rest := r.pick(c, n.Whom.Finder.Find(ctx, claim).Offer(n.Whom.Kinds.Book(), need, r.Now), needs)
	has := n.Whom.Finder.Take(ctx, claim, picked)
	own, errOffer := n.Holdings.Offer(ctx, officer, c.Identity, p)
	var picks []attachment.Pick
	for _, b := range rest {
		i := slices.IndexFunc(own, func(h attachment.Held) bool { return h.Fits == b.requirement })
		if i >= 0 && own[i].Sealed.Plain == b.plain() {
			picks = append(picks, attachment.Pick{ID: own[i].ID, Requirement: b.requirement})
		} else {
			asked, has.Papers = append(asked, b), append(has.Papers, r.scanned(n, b.requirement, b.content))
		}
	}
	kept, err := n.Holdings.Reuse(ctx, officer, c.Identity, picks)
	officetest.Must(r.T, errOffer, err)
	has.Papers = append(has.Papers, kept...)
	return r.receive(n, c, p.Code, has), asked
}

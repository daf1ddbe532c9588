package portal

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/status"
	"motcua/node/payment/unpaid"
	"motcua/node/store/env"
	"motcua/node/store/retention"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/present"
	"motcua/node/web/site"
)

// Need is something that waits for a citizen, with the one button that deals with it.
type Need struct {
	Text   string // what is needed: "Cần bổ sung hồ sơ"
	About  string // the dossier's title; "" on its own page
	Detail string
	Amount uint64 // đồng to pay, shown beside the button

	Page        string // the address that shows it
	Button, URL string // URL is "" where the button leads to Page
	Once        string // set where the button posts to URL

	rank  int
	until time.Time // of a supplement
}

// The order of needs.
const (
	rankSupplement = iota - 1
	_              // what later features add
	rankResult
	rankDraft
)

// affairs are all that a citizen has filed and begun.
type affairs struct {
	dossiers []query.Track
	drafts   []query.Draft
	complete bool // the directory has answered
	mandated bool // see [NeedsSlot]

	headlines headlines // needsOf fills it
}

// headlines are those of the dossiers that were read, by the codes of their lines.
type headlines map[string]headline.Headline

func (h *myPages) affairsOf(c *site.Request, who env.Citizen) (affairs, error) {
	mine, complete, errMine := h.portal.MyDossiers(c.R.Context(), who)
	drafts, errDrafts := h.drafts.List(c.R.Context(), who)
	filed, begun, whole, err := h.listOpened(c)
	if line := h.auth.Line; who.Local && line.Line() && line.DirectoryInReach() {
		complete = true // the connection is up, and the page's warning says what is missing
	}
	a := affairs{dossiers: append(mine, filed...), drafts: append(drafts, begun...), complete: complete && whole}
	a.headlines = headlines{}
	return a, cmp.Or(errMine, errDrafts, err)
}

// ownerOf is in whose name a dossier of the list is opened. A guest may have opened those of several visits.
func (h *myPages) ownerOf(c *site.Request, who env.Citizen, t query.Track) env.Citizen {
	if who.ID.IsGuest() {
		return h.auth.Guests.OwnerOfDossier(c.R.Context(), c.Visit, cmp.Or(t.Alias, t.Code))
	}
	return who
}

// readAtOnce bounds the dossiers that one page reads at the same time.
const readAtOnce = 8

// read reads the dossiers of some lines. Of one that cannot be read, it returns what its line says.
func (h *myPages) read(c *site.Request, who env.Citizen, lines []query.Track) []query.Dossier {
	out := make([]query.Dossier, len(lines))
	severalAtOnce(len(lines), func(i int) {
		t := lines[i]
		v, err := h.portal.MyDossier(c.R.Context(), h.ownerOf(c, who, t), t.Code)
		if err != nil {
			c.Log.Info("a dossier of a list was not read", "err", err)
			v = t.AsDossier()
		}
		if v.Procedure.Code == "" {
			v.Procedure.Name = t.Procedure
		}
		out[i] = v
	})
	return out
}

// severalAtOnce calls do for 0 to n-1, readAtOnce at a time, and waits for all.
func severalAtOnce(n int, do func(int)) {
	var group sync.WaitGroup
	places := make(chan struct{}, readAtOnce)
	for i := range n {
		places <- struct{}{}
		group.Go(func() {
			defer func() { <-places }()
			do(i)
		})
	}
	group.Wait()
}

// TitleOf names a dossier by the short name of its procedure, and by whom it is for if that is somebody else.
func TitleOf(c *site.Request, who env.Citizen, v query.Dossier) string {
	name := cmp.Or(c.Short(v.Procedure), c.Lang.T("label.dossier")+" "+cmp.Or(v.Code, v.Alias))
	return present.WithSubject(name, v.Concerns(), who)
}

// DossierURL is the address of a dossier's page.
func DossierURL(c *site.Request, v query.Dossier) string {
	return c.Base() + "/dossiers/" + cmp.Or(v.Code, v.Alias)
}

const (
	// maxNeeding bounds the dossiers that are read for one list of needs.
	maxNeeding = 20
	// homeNeeding is that bound on the home page, which shows two needs.
	homeNeeding = 4
	// homePatience is how long the home page waits for the directory and other offices, all together.
	homePatience = 300 * time.Millisecond
)

// mayNeed tells whether a dossier may wait for its applicant. The line of another office's does not say what is owed.
func mayNeed(c *site.Request, t query.Track) bool {
	elsewhere := t.Office.Code != c.Here && t.Fresh && !t.Status.Ended()
	return t.Summary().Turn == status.Applicant || t.Owed > 0 || elsewhere
}

// needRank orders lines as their needs are ordered. Those that may need nothing come last.
func needRank(t query.Track) int {
	switch {
	case t.Summary().Phase.Asked():
		return 0
	case t.Owed > 0:
		return 1
	case t.Summary().Phase == status.Ready:
		return 2
	}
	return 3
}

// needsOf lists what waits for a citizen: supplements, what later features add, results to collect, and drafts. It
// reads at most so many dossiers, the most urgent first.
func (h *myPages) needsOf(c *site.Request, who env.Citizen, a affairs, most int) (needs []Need, _ error) {
	lines := slices.DeleteFunc(slices.Clone(a.dossiers), func(t query.Track) bool { return !mayNeed(c, t) })
	sorting.SortStableFunc(lines, func(a, b query.Track) int { return needRank(a) - needRank(b) })
	open := h.read(c, who, lines[:min(len(lines), most)])
	asked := map[string]bool{}
	for i, v := range open {
		head, err := h.headlineOf(c, h.ownerOf(c, who, lines[i]), v)
		if err != nil {
			return nil, err
		}
		if !v.Chain.IsZero() { // else its line may know more
			a.headlines[lines[i].Code] = head
		}
		if !v.Ask.ID.IsZero() { // without its request, the need has no button that opens the reply
			asked[v.Alias] = true
		}

		switch {
		case head.Kind == headline.Send:
			needs = append(needs, supplementNeed(c, who, v, head))
		case head.Kind != headline.Pay && head.Kind != headline.Replied && v.Summary().Turn == status.Applicant:
			needs = append(needs, h.resultNeed(c, who, v, head))
		}
	}
	if err := h.slots.Needs.Fill(c, NeedsSlot{who, a.dossiers, open, &needs, a.mandated}); err != nil {
		return nil, err
	}
	for _, d := range a.drafts {
		isAccepted := func(t query.Track) bool { return t.Alias == d.Alias && !t.Summary().Phase.Filed() }
		isOvertaken := d.Corrects && slices.ContainsFunc(a.dossiers, isAccepted)
		if !asked[d.Alias] && !isOvertaken { // the supplement's button opens the one, and the other cannot be sent
			needs = append(needs, h.draftNeed(c, who, d))
		}
	}
	return needs, nil
}

func supplementNeed(c *site.Request, who env.Citizen, v query.Dossier, head headline.Headline) Need {
	n := Need{
		Text: head.In(c.Lang), About: TitleOf(c, who, v), Page: DossierURL(c, v),
		Button: c.Lang.T("need.open"), rank: rankSupplement, until: cmp.Or(v.Ask.Until, v.Due).Time(),
	}
	if !n.until.IsZero() {
		n.Detail = present.ReplyLabel(c, n.until) + " " + c.Lang.Date(n.until)
	}
	if v.Ask.ID.IsZero() { // its office does not answer
		return n
	}
	n.Button, n.URL, n.Once = c.Lang.T("ask.begin"), n.Page+"/reply", site.NewOnce()
	return n
}

// resultNeed leads to a dossier that waits for its applicant. Of a result it says where that waits, or how it comes.
func (h *myPages) resultNeed(c *site.Request, who env.Citizen, v query.Dossier, head headline.Headline) Need {
	n := Need{
		Text: head.In(c.Lang), About: TitleOf(c, who, v), Page: DossierURL(c, v),
		Button: c.Lang.T("need.open"), rank: rankResult,
	}
	if v.Summary().Phase != status.Ready || head.Kind == headline.NotGranted {
		return n
	}

	if n.Detail = unpaid.Explain(c.Lang, &v.Overview); n.Detail != "" {
		return n
	}

	n.Button = c.Lang.T("need.collect")
	switch wish := v.Delivery.Wished(v.Applicant, v.Intake); {
	case v.Chain.IsZero(): // only its state is known
	case wish.Method == dossier.ByPost:
		n.Button, n.Detail = c.Lang.T("need.open"), c.Lang.T("told.by_post")
	case wish.Method == dossier.AtDesk:
		desk := cmp.Or(directory.OfficeCode(wish.Desk), v.Office.Code)
		n.Detail = c.Lang.T("told.collect_at", c.Lookup.OfficeName(c, desk))
	}
	if v.Decided != 0 {
		n.Detail = strings.TrimSpace(c.Lang.T("need.decided", c.Lang.Date(v.Decided.Time())) + " " + n.Detail)
	}
	return n
}

func (h *myPages) draftNeed(c *site.Request, who env.Citizen, d query.Draft) Need {
	saved := i18n.Address(c.OfficeName(d.Office), c.Lang.T("mine.saved", c.Lang.Time(d.Updated)))
	return Need{
		Text: c.Lang.T("mine.drafts"), About: present.WithSubject(c.Short(d.Procedure), present.SubjectOf(who, d), who),
		Detail: saved + ". " + keptUntil(c, h.drafts.Env, d),
		Page:   c.Base() + "/drafts/" + d.ID, Button: c.Lang.T("need.go_on"), rank: rankDraft,
	}
}

// keptUntil names the last whole day of a draft.
func keptUntil(c *site.Request, here *env.Env, d query.Draft) string {
	days := retention.On(here.Catalogue, here.Today()).DraftDays()
	return c.Lang.T("mine.kept_until", c.Lang.Date(d.Updated.AddDate(0, 0, days-1)))
}

// hurry cancels what a request asks elsewhere after a time, until the returned function is called. It sets no
// deadline: an office that misses a deadline counts as silent, and other pages would not ask it.
func hurry(c *site.Request, within time.Duration) (end func()) {
	request := c.R
	ctx, cancel := context.WithCancel(request.Context())
	timer := time.AfterFunc(within, cancel)
	c.R = request.WithContext(ctx)
	return func() {
		timer.Stop()
		cancel()
		c.R = request
	}
}

// onHome tells who is signed in, or has a visit, what waits for them. Where others do not answer at once, it shows
// what is known here. The home page opens even if that fails.
func (h *myPages) onHome(c *site.Request, home *catalogue.Home) error {
	var who env.Citizen
	if visit, ok := h.auth.Guest(c); ok {
		who, c.Visit = visit.Citizen, visit
	} else if who, ok = h.auth.SignedIn(c); !ok || h.auth.Stage(c, who.Account) != site.StageNone {
		return nil
	}
	defer hurry(c, homePatience)()
	a, err := h.affairsOf(c, who)
	needs, errNeeds := h.allNeeds(c, who, a, homeNeeding)
	if err = cmp.Or(err, errNeeds); err != nil {
		c.Log.Warn("needs are not shown on the home page", "err", err)
	}
	for _, n := range needs {
		if n.Amount > 0 {
			n.Text += ": " + c.Lang.Money(n.Amount)
		}
		home.Needs = append(home.Needs, catalogue.Need{About: n.About, Text: n.Text, URL: n.Page})
	}
	return nil
}

package counter

import (
	"maps"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/search"
	"motcua/directory/catalogue/summary"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/casework/inbox"
	"motcua/node/catalogue/entered"
	"motcua/node/catalogue/finder"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/localterms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/unsent"
)

const (
	// enterControl is the button that leads to the page for entering a procedure. Its value is a code, or any other
	// word for a procedure that is not listed.
	enterControl = "enter"
	// enteredParameter leads back to the counter's form. Its value is the code that was saved, "" for none.
	enteredParameter = "entered"
	// waitingForm is the name under which the counter's form waits meanwhile. It is no page's path.
	waitingForm = "/desk/counter#waiting"
)

// leaveToEnter keeps the counter's form, and leads to the page for entering a procedure.
func (g *Form) leaveToEnter() error {
	c, code := g.Call, g.Values.Get(enterControl)
	if !localterms.IsNational(code) && !localterms.IsStandIn(code) {
		code = ""
	}

	g.Values.Del(enterControl)
	g.Values.Del("once")
	c.Unsent.Forms.Keep(c.Unsent.Stamps.Owner(g.actor.ID), unsent.Form{Page: waitingForm, Values: g.Values}, c.Now())
	c.NotDone()
	return c.Redirect(enterPath + "?code=" + code)
}

// resumeEntered goes on with the form that has waited, if the request comes back from entering a procedure.
func (g *Form) resumeEntered() {
	c, query := g.Call, g.Call.R.URL.Query()
	if g.Posts || !query.Has(enteredParameter) {
		return
	}

	owner := c.Unsent.Stamps.Owner(g.actor.ID)
	kept, _ := c.Unsent.Forms.Show(owner, waitingForm, c.Now())
	c.Unsent.Forms.Drop(owner, waitingForm)

	g.Values, g.Posts = url.Values{}, true
	maps.Copy(g.Values, kept.Values)
	g.Values.Set("look", "1")
	if code := query.Get(enteredParameter); code != "" {
		g.Values.Set("q", code)
		g.Values.Del("was-q")
	}
}

// levelsHere are the levels whose procedures this counter may enter: its own, and those of the offices for which
// it is the counter or receives online filings.
func (h *counterPages) levelsHere(c *site.Request) (levels []directory.LevelID) {
	for _, o := range h.offices.Offices(c.Date()) {
		if slices.Contains(levels, o.Level) {
			continue
		}

		served := o.Code == c.Here || incharge.OwnCounter(c.Here, o.Code, c.Date(), h.offices.Office)
		if served || inbox.For(h.memory.Env, string(o.Code)) == string(c.Here) {
			levels = append(levels, o.Level)
		}
	}
	return levels
}

func (h *counterPages) mayEnter(c *site.Request, l *summary.Listed) bool {
	return l.Agency == "" && !h.memory.IsPublished(l.Code) && slices.Contains(h.levelsHere(c), l.Level)
}

func listedIn(all *finder.Catalogue, code string) *summary.Listed {
	for i := range all.Listed {
		if all.Listed[i].Code == code {
			return &all.Listed[i]
		}
	}
	return nil
}

// withLocal adds the procedures that the office has entered to what a search has found. It also returns their entries,
// by code.
func (h *counterPages) withLocal(
	all *finder.Catalogue, words string, found search.Result,
) (_ search.Result, byCode map[string]entered.Remembered) {
	if l := listedIn(all, words); l != nil {
		found = search.Result{Hits: []search.Hit{{Listed: l}}}
	}

	remembered, err := h.memory.List()
	if err != nil { // the counter goes on with the catalogue
		h.memory.Log.Error("the entered procedures cannot be read", "err", err)
	}
	byCode = map[string]entered.Remembered{}
	for _, r := range remembered {
		e := &r.Entry
		at := slices.IndexFunc(found.Hits, func(hit search.Hit) bool { return hit.Code() == e.Code })
		exact := e.Code == words || entered.SameName(e.Name, directory.Text{VI: words})
		fits := exact || hasWords(e.Name.VI, words)
		if at < 0 && !fits || h.memory.Overruled(e, all) {
			continue
		}

		byCode[e.Code] = r
		hit := search.Hit{Procedure: new(e.Procedure())}
		switch {
		case e.Code == words, fits && found.Near:
			found = search.Result{Hits: []search.Hit{hit}, Clear: true}
		case at >= 0:
			found.Hits[at] = hit
		case exact, found.Unsure:
			found.Hits = slices.Insert(found.Hits, 0, hit)
			found.Clear = exact
		default: // the catalogue's best stays first
			found.Hits = slices.Insert(found.Hits, min(len(found.Hits), 1), hit)
			found.Clear = false
		}
	}

	if len(byCode) > 0 {
		found.Procedures = proceduresAmong(found.Hits)
	}
	return found, byCode
}

// proceduresAmong are those of the best hits that can be received at once.
func proceduresAmong(hits []search.Hit) (out []directory.Procedure) {
	for _, hit := range hits[:min(len(hits), maxHits)] {
		if hit.Procedure != nil {
			out = append(out, *hit.Procedure)
		}
	}
	return out
}

func hasWords(name, words string) bool {
	has := normalize.Words(name)
	return !slices.ContainsFunc(normalize.Words(words), func(w string) bool { return !slices.Contains(has, w) })
}

// enterable are the listed entries among the best hits that this counter may receive.
func (h *counterPages) enterable(c *site.Request, found search.Result) (out []ui.Option) {
	related := !found.Near || len(found.Matters) > 0
	for _, hit := range found.Hits[:min(len(found.Hits), maxHits)] {
		if l := hit.Listed; l != nil && related && h.mayEnter(c, l) {
			out = append(out, ui.Option{Value: l.Code, Label: c.In(l.Card.Name(l.Name))})
		}
	}
	return out
}

// useEntered gives the visit the office's entry, if the chosen procedure is one.
func (f *visitForm) useEntered() {
	r, entered := f.entered[f.procedure.Code]
	if !entered {
		return
	}

	f.visit.Local = &r.Entry
	f.Tell(i18n.Info, "local.source", f.Lang.Day(r.On), r.Entry.Decision)
}

// shownCode is a procedure's code as officers are shown it: "" for a stand-in.
func shownCode(code string) string {
	if localterms.IsStandIn(code) {
		return ""
	}
	return code
}

// suggestLocal adds what the office has entered or may enter to the suggestions for some words.
func (h *counterPages) suggestLocal(c *site.Request, out []suggestion, typed string) []suggestion {
	all := h.services.Catalogue.At(c.Date()).Catalogue
	found, entered := h.withLocal(all, typed, all.Search(typed, ""))
	for i, hit := range found.Hits[:min(len(found.Hits), maxHits)] {
		_, isEntered := entered[hit.Code()]
		if found.Near || !isEntered && (hit.Listed == nil || !h.mayEnter(c, hit.Listed)) {
			continue
		}

		s := h.services.Hits(c, []search.Hit{hit})[0]
		line := suggestion{s.Code, s.Name, i18n.Address(shownCode(s.Code), s.Level)}
		if i == 0 && !slices.ContainsFunc(out, func(o suggestion) bool { return hasWords(o.Name, typed) }) {
			out = slices.Insert(out, 0, line)
		} else {
			out = append(out, line)
		}
	}
	return out[:min(len(out), maxSuggested)]
}

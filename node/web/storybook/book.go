package storybook

import (
	"cmp"
	_ "embed"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

//go:embed index.html
var indexSource string

// state is a sample without its language.
type state struct{ Name, Template string }

func (s state) matches(query string) bool {
	return strings.Contains(normalize.Fold(s.Template+" "+s.Name), normalize.Fold(query))
}

// Book serves an index at /, and each sample alone at its name: /vi-search-none.
type Book struct {
	samples map[string]sampler.Sample
	states  []state
	index   *template.Template
}

// New returns the book of some samples, which must exist in both languages.
func New(all []sampler.Sample) *Book {
	b := &Book{samples: map[string]sampler.Sample{}, index: template.Must(template.New("").Parse(indexSource))}
	for _, s := range all {
		name := strings.TrimPrefix(s.Name, string(s.Frame.Lang)+"-")
		s.Frame.Path = "/sample/" + name // where the page's own link to the other language leads
		b.samples[s.Name] = s
		if s.Frame.Lang == i18n.VI {
			b.states = append(b.states, state{name, ui.TemplateOf(s.Page)})
		}
	}
	return b
}

// chapters lists the states that match a query, by template.
func (b *Book) chapters(query string) map[string][]string {
	found := map[string][]string{}
	for _, s := range b.states {
		if s.matches(query) {
			found[s.Template] = append(found[s.Template], s.Name)
		}
	}
	return found
}

// Size counts the states, and the pages that they are states of.
func (b *Book) Size() (states, pages int) { return len(b.states), len(b.chapters("")) }

// Handler serves the index, the samples, and their styles and scripts.
func (b *Book) Handler() http.Handler {
	mux := http.NewServeMux()
	file := func(f ui.Style, mediaType string) {
		mux.HandleFunc("GET "+f.Path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", mediaType+"; charset=utf-8")
			w.Write(f.Bytes)
		})
	}
	file(ui.CSS(ui.Portal), "text/css")
	file(ui.CSS(ui.Desk), "text/css")
	file(ui.Style{Path: "/favicon.svg", Bytes: ui.Mark()}, "image/svg+xml")
	for _, script := range ui.Scripts() {
		file(script, "text/javascript")
	}
	mux.HandleFunc("GET /{$}", b.showIndex)
	mux.HandleFunc("GET /{name}", b.showSample)
	mux.HandleFunc("GET /{lang}/sample/{state}", func(w http.ResponseWriter, r *http.Request) {
		r.SetPathValue("name", r.PathValue("lang")+"-"+r.PathValue("state"))
		b.showSample(w, r)
	})
	mux.HandleFunc("/", notFound)
	return mux
}

// notFound answers the links, forms and timed reloads of a sample with "no content", so the browser stays on it.
func notFound(w http.ResponseWriter, r *http.Request) {
	if r.Referer() != "" {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	http.Error(w, "No sample has this address. All are listed at /.", http.StatusNotFound)
}

func (b *Book) showSample(w http.ResponseWriter, r *http.Request) {
	s, ok := b.samples[r.PathValue("name")]
	if !ok {
		notFound(w, r)
	} else if err := ui.Templates().Render(w, s.Frame, s.Page); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// choose returns the state of a name, else the first that matches the query, else the very first.
func (b *Book) choose(name, query string) state {
	i := slices.IndexFunc(b.states, func(s state) bool { return s.Name == name })
	if i < 0 {
		i = slices.IndexFunc(b.states, func(s state) bool { return s.matches(query) })
	}
	return b.states[max(i, 0)]
}

func (b *Book) showIndex(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	name, query := q.Get("state"), q.Get("q")
	shown := b.choose(name, cmp.Or(query, name))
	if shown.Name != name { // a name that is not a state's is searched for
		query = cmp.Or(query, name)
	}
	err := b.index.Execute(w, map[string]any{
		"Chapters": b.chapters(query), "Query": query, "State": shown,
		"Langs": i18n.Langs(), "Width": cmp.Or(q.Get("width"), "phone"), "Widths": []string{"phone", "desktop"},
	})
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

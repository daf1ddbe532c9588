package formfield_test

import (
	"maps"
	"math/rand/v2"
	"net/url"
	"slices"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
	"motcua/node/web/ui/formfield"
)

// randomPost answers every question, with random choices. It leaves some optional topics out.
func randomPost(f *form.Form, samples []url.Values, dice *rand.Rand) url.Values {
	post := url.Values{}
	for _, sample := range slices.Backward(samples) {
		maps.Copy(post, sample)
	}

	for _, q := range f.Fields() {
		switch {
		case !q.Required && dice.IntN(2) == 0:
			post.Del(q.ID)
		case q.Kind == form.Boolean:
			post.Set(q.ID, "true")
		case len(q.Options) > 0:
			post.Set(q.ID, q.Options[dice.IntN(len(q.Options))].Value)
		}
	}

	for _, group := range f.Parts() {
		if !group.Required && dice.IntN(4) == 0 {
			maps.DeleteFunc(post, func(id string, _ []string) bool { return form.Field{ID: id}.Under(group.ID) })
		}
	}
	return post
}

func TestEveryProblemIsAskedOnSomePage(t *testing.T) {
	t.Parallel()
	tried := map[string]bool{}
	for _, procedure := range procedures() {
		if tried[string(procedure.Form)] {
			continue
		}
		tried[string(procedure.Form)] = true

		f := compile(t, procedure.Form)
		samples := formtest.Samples(f)
		for seed := range testenv.Seeds(2) {
			post := randomPost(f, samples, rand.New(rand.NewPCG(seed, 1)))
			var saved []byte
			for page := range formfield.Split(f) {
				saved = savePage(f, saved, page, post)
			}

			p := formfield.NewPager(f, saved)
			byPage := p.Problems()
			problems, _ := f.Validate(saved) // nothing may be saved
			for _, problem := range problems {
				asks := func(page int) bool {
					return slices.Contains(byPage[page], problem) && formfield.Among(problem.Field, p.Asked(page))
				}
				if !slices.ContainsFunc(p.Shown(), asks) {
					t.Errorf("%s, seed %d: no page asks %s: %s", procedure.Code, seed, problem.Field, problem.Message.EN)
				}
			}
		}
	}
}

func TestAProblemOfAHiddenQuestionIsOnThePageThatHidesIt(t *testing.T) {
	p := formfield.NewPager(formOf(t, "1.014027"), nil)
	byPage := p.ByPage([]form.Problem{{Field: "collector.name"}})
	if page := p.PageOf("collected_by"); len(byPage[page]) != 1 {
		t.Errorf("problems by page = %v, want one on page %d", byPage, page)
	}
}

func TestAChoiceThatCopiesAnAbsentPersonIsRefused(t *testing.T) {
	f := formOf(t, "1.014027")
	post := formtest.Sample(f)
	post.Del("has_guardian")
	post.Set("collected_by", "guardian")

	if _, problems := f.Decode(post); len(problems) != 1 || problems[0].Field != "collected_by" {
		t.Errorf("problems = %v, want one of collected_by", problems)
	}
}

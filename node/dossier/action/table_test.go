package action_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/dossier/action"
	"motcua/node/mail"
)

func TestEveryActIsWhole(t *testing.T) {
	seen := map[string]bool{}
	for e := range action.All() {
		for _, what := range lacks(e) {
			t.Errorf("act %d (%s) lacks %s", e.Kind, e.Event, what)
		}
		for _, own := range []string{fmt.Sprint("kind ", e.Kind), e.Words().Event, e.Words().Label} {
			if own != "" && seen[own] {
				t.Errorf("act %d (%s): %s is taken", e.Kind, e.Event, own)
			}
			seen[own] = true
		}
	}
}

// lacks names what is missing in an entry and in its words. Packages dossier and web look for the rest.
func lacks(e action.Entry) (out []string) {
	named := e.Name != ""
	// Many of these are done at once, on a page of their own.
	inPile := e.Kind == action.HandSigned || e.Kind == action.MemoIssued || e.Kind.OfPost()
	ownForm := !inPile && e.Kind != action.Apologised && e.Kind != action.ScanAdded && e.Kind != action.ReceivedAgain
	for what, missing := range map[string]bool{
		"a Kind":                             e.Kind == 0,
		"a Place":                            e.Place == 0,
		"Roles":                              len(e.Roles) == 0 && (named || !e.ByNode),
		"a Name":                             !named && (!e.ByNode && ownForm || e.On != 0 || e.Group != 0),
		"a Group":                            named && e.Group == 0,
		"On":                                 named && e.On == 0 && e.Place != action.First,
		"a Form":                             e.HasPage() && len(e.Form.Fields) == 0 && !e.Form.Lead,
		"Form.Text":                          len(e.Form.Fields) > 0 && e.Form.Text == "",
		"a Notice that package notice knows": e.Notice != "" && mail.ParseNews(e.Notice) == mail.None,
		"a Place before the acceptance": e.On&action.Submission != 0 && e.Place > action.UntilEnd &&
			e.Place != action.AnyTime,
	} {
		if missing {
			out = append(out, what)
		}
	}
	slices.Sort(out)
	w := e.Words()
	keys := []string{w.Event, w.Label, w.Lead, w.Button, w.Done}
	if e.Letter != "" {
		keys = append(keys, "letter."+e.Letter)
	}
	for _, key := range keys {
		for _, l := range i18n.Langs() {
			if s, _ := l.Message(key); key != "" && s == "" {
				out = append(out, fmt.Sprintf("the words %s in %s", key, l))
			}
		}
	}
	return out
}

func TestWhatAnEntryLacksIsNamed(t *testing.T) {
	for want, spoil := range map[string]func(*action.Entry){
		"a Kind":                             func(e *action.Entry) { e.Kind = 0 },
		"a Place":                            func(e *action.Entry) { e.Place = 0 },
		"Roles":                              func(e *action.Entry) { e.Roles = nil },
		"a Name":                             func(e *action.Entry) { e.Name = "" },
		"a Group":                            func(e *action.Entry) { e.Group = 0 },
		"On":                                 func(e *action.Entry) { e.On = 0 },
		"a Form":                             func(e *action.Entry) { e.Form = action.Form{} },
		"Form.Text":                          func(e *action.Entry) { e.Form.Text = "" },
		"a Notice that package notice knows": func(e *action.Entry) { e.Notice = "x" },
		"a Place before the acceptance":      func(e *action.Entry) { e.Place = action.InProgress },
		"the words act.x in vi":              func(e *action.Entry) { e.Event = "x" },
		"the words act.x_text in en":         func(e *action.Entry) { e.Name = "x" },
		"the words letter.x in vi":           func(e *action.Entry) { e.Letter = "x" },
	} {
		e := action.Of(action.Asked)
		if spoil(&e); !slices.Contains(lacks(e), want) {
			t.Errorf("an entry without %s is said to lack %q", want, lacks(e))
		}
	}
}

// TestEveryActKindHasAnEntry reads the constants from the source: a list here could forget one too.
func TestEveryActKindHasAnEntry(t *testing.T) {
	f, err := parser.ParseFile(token.NewFileSet(), "kind.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	kinds := 0
	for n := range ast.Preorder(f) {
		v, ok := n.(*ast.ValueSpec)
		if !ok || fmt.Sprint(v.Type) != "Kind" {
			continue
		}
		kinds++
		lit, ok := v.Values[0].(*ast.BasicLit)
		if !ok {
			t.Fatalf("kind %s must have its number written out", v.Names[0])
		}
		if number, _ := strconv.Atoi(lit.Value); !action.Kind(number).Known() {
			t.Errorf("kind %s lacks an entry", v.Names[0])
		}
	}
	if entries := len(slices.Collect(action.All())); entries != kinds {
		t.Errorf("%d entries for %d kinds", entries, kinds)
	}
}

// TestReleasedNamesStay: addresses and the tokens in a store hold them.
func TestReleasedNamesStay(t *testing.T) {
	for name, k := range map[string]action.Kind{
		"accept": 1, "refuse": 2, "step": 3, "forward": 4, "report": 5, "decide": 7, "return": 8, "receive": 9,
		"ask": 13, "complete": 14, "extend": 15, "stop": 16, "send_back": 17, "charge": 18, "pay": 19, "refund": 20,
		"": 0,
	} {
		if e, _ := action.Named(name); e.Kind != k {
			t.Errorf("%q names kind %d, want %d", name, e.Kind, k)
		}
	}
}

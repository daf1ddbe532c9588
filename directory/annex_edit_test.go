package directory_test

import (
	"strings"
	"testing"

	"motcua/directory"
)

// tableOf takes JSON with single quotes.
func tableOf(from directory.Date, body string) directory.Annex {
	return directory.Annex{Name: "t", From: from, Body: []byte(strings.ReplaceAll(body, "'", `"`))}
}

// afterEdit is what an edit of a body publishes, "conflict" if nothing.
func afterEdit(base, mine string, published ...directory.Annex) string {
	proposed := tableOf("2027-02-01", mine)
	edit, _ := directory.EditOf(tableOf("", base).Body, proposed)
	out, conflict := directory.MergeEdits(published, []directory.Annex{proposed}, []directory.AnnexEdit{edit})
	if conflict != "" {
		return "conflict"
	}

	var bodies []string
	for _, a := range out {
		bodies = append(bodies, strings.ReplaceAll(string(a.Body), `"`, "'"))
	}
	return strings.Join(bodies, " ")
}

func TestAnEditKeepsWhatOthersHavePublished(t *testing.T) {
	for name, c := range map[string]struct{ base, mine, theirs, want string }{
		"two removals":      {"{'l':[1,2,3]}", "{'l':[2,3]}", "{'l':[1,2]}", "{'l':[2]}"},
		"two additions":     {"{'l':[1]}", "{'l':[0,1,2]}", "{'l':[1,3]}", "{'l':[0,1,3,2]}"},
		"the first lines":   {"{}", "{'l':[1]}", "{'l':[2]}", "{'l':[2,1]}"},
		"an object":         {"{'o':{'a':1}}", "{'o':{'a':2}}", "{'o':{'a':1,'b':1}}", "{'o':{'a':2,'b':1}}"},
		"plain members":     {"{'a':1,'b':1}", "{'b':1}", "{'a':1,'b':2}", "{'b':2}"},
		"the same edit":     {"{'l':[1]}", "{'l':[2]}", "{'l':[2]}", "{'l':[2]}"},
		"another order":     {"{'l':[1,2]}", "{'l':[2,1]}", "{'l':[1,2]}", "{'l':[2,1]}"},
		"order and content": {"{'l':[1,2]}", "{'l':[2,1]}", "{'l':[1,2,3]}", "conflict"},
		"the same member":   {"{'a':1}", "{'a':2}", "{'a':3}", "conflict"},
		"the same id":       {"{}", "{'l':[{'id':'a','n':1}]}", "{'l':[{'id':'a','n':2}]}", "conflict"},
		"an unnamed line":   {"{'l':[{'n':1}]}", "{'l':[{'n':2}]}", "{'l':[{'n':3}]}", "conflict"},
	} {
		if got := afterEdit(c.base, c.mine, tableOf("", c.theirs)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestAnEditOutlastsATableOfALaterDay(t *testing.T) {
	got := afterEdit("{'a':1,'l':[]}", "{'a':2,'l':[1]}", tableOf("2027-03-01", "{'a':3,'l':[2]}"))
	if want := "{'a':2,'l':[1]} {'a':3,'l':[2,1]}"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

package party

import (
	"encoding/json"
	"strconv"
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/offers/eligibility"
)

// All is [Of], followed by whatever else has a name or a personal number in the form: the rows of a list, a business.
// Those have no role.
func All(s dossier.Submission) []Person {
	all := Of(s)
	seen := map[string]bool{"": true}
	note := func(p Person) {
		seen[p.Name] = true
		seen[p.Identity] = true
	}
	for _, p := range all {
		note(p)
	}
	answers := answersWithRows(s.Answers)
	for _, id := range sorting.Keys(answers) {
		if p := personAt(answers, id); !seen[p.Name] || !seen[p.Identity] {
			note(p)
			all = append(all, p)
		}
	}
	return all
}

// personAt is whom one answer names, zero for nobody.
func personAt(answers eligibility.Answers, id string) Person {
	for _, question := range []string{"_name", "_paper_number"} {
		if group, ok := strings.CutSuffix(id, question); ok {
			named := eligibility.PersonIn(answers, group)
			return Person{Name: named.Name, Identity: named.Identity}
		}
	}
	if eligibility.BirthYear(answers[id]) != "" {
		return Person{Identity: answers[id]}
	}
	return Person{}
}

// answersWithRows reads the texts of a form as if it had no groups or lists: "members_0_name". A commune is its name.
func answersWithRows(stored []byte) eligibility.Answers {
	out := eligibility.Answers{}
	var add func(id string, answer any)
	add = func(id string, answer any) {
		switch v := answer.(type) {
		case map[string]any:
			if strings.HasSuffix(id, "_commune") {
				add(id, v["name"])
				return
			}
			for name, part := range v {
				add(id+"_"+name, part)
			}
		case []any:
			for i, row := range v {
				add(id+"_"+strconv.Itoa(i), row)
			}
		case string:
			out[id] = v
		case float64:
			out[id] = strconv.FormatFloat(v, 'f', -1, 64)
		}
	}

	var form map[string]any
	_ = json.Unmarshal(stored, &form) // a dossier on paper has none
	for id, answer := range form {
		add(id, answer)
	}
	return out
}

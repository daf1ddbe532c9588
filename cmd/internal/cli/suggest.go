package cli

import (
	"flag"
	"strings"

	"motcua/directory/normalize"
)

// mostSuggestions bounds a "did you mean".
const mostSuggestions = 6

func didYouMean(prefix string, near []string) string {
	if len(near) == 0 {
		return ""
	}
	return "\n\nDid you mean?\n  " + prefix + strings.Join(near[:min(len(near), mostSuggestions)], "\n  "+prefix)
}

// suggest finds what an unknown first word may mean: a slip of the hand, or a command without its first word.
func (t Table) suggest(typed []string) (out []string) {
	for _, c := range t.Commands {
		if strings.HasSuffix(c.Name, " "+typed[0]) {
			out = append(out, c.Name)
		}
	}
	if len(out) > 0 {
		return out
	}
	if near := nearest(strings.Join(typed, " "), names(t.Commands)); len(typed) > 1 && len(near) > 0 {
		return near
	}
	var first []string
	for _, topic := range t.next(nil) {
		first = append(first, topic.Word)
	}
	return nearest(typed[0], first)
}

// suggestFlag reads the flag's name from the error's text, for package flag tells it in no other way.
func (c *Command) suggestFlag(err error) string {
	typed, unknown := strings.CutPrefix(err.Error(), "flag provided but not defined: -")
	if !unknown {
		return ""
	}
	var all []string
	c.Flags.VisitAll(func(f *flag.Flag) { all = append(all, f.Name) })
	return didYouMean("--", nearest(typed, all))
}

// nearest returns the known words that the fewest slips make of a typed one: two at most, and one in a short word.
// To stop early counts as one slip.
func nearest(typed string, known []string) (out []string) {
	typed = strings.ToLower(typed)
	best := 2
	if len(typed)-strings.LastIndex(typed, " ")-1 < 5 {
		best = 1
	}
	for _, k := range known {
		d := normalize.Distance(typed, k)
		if typed != "" && strings.HasPrefix(k, typed) {
			d = min(d, 1)
		}
		if d < best {
			best, out = d, nil
		}
		if d == best {
			out = append(out, k)
		}
	}
	return out
}

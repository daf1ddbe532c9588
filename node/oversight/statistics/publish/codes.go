package publish

import (
	"errors"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store"
)

// runsOf accounts for every code that an office gave in a term. Received has the codes of the dossiers that count in
// it, and tells which of them were accepted in it.
func runsOf(
	t *store.Tx, office directory.OfficeCode, term indicator.Term, received map[string]bool,
) (out []published.Run, err error) {
	highest := map[directory.Date]uint32{}
	for code := range received {
		if c, err := dossier.ParseCode(code); err == nil && c.Office == office {
			highest[c.Day] = max(highest[c.Day], c.Number)
		}
	}
	for day := term.From; day <= term.To; day = day.AddDays(1) {
		given, err := t.LastNumber(string(office), string(day))
		if err != nil {
			return nil, err
		}
		for n := uint32(1); ; n++ {
			fate, err := fateOf(t, dossier.NewCode(office, day, n), received)
			if err != nil {
				return nil, err
			}
			if fate == published.Unused && n > max(given, highest[day]) {
				break
			}
			if last := len(out) - 1; last < 0 || out[last].Day != day || out[last].Fate != fate {
				out = append(out, published.Run{Day: day, Fate: fate})
			}
			out[len(out)-1].Count++
		}
	}
	return out, nil
}

func fateOf(t *store.Tx, code string, received map[string]bool) (published.Fate, error) {
	if received[code] {
		return published.Counted, nil
	}
	_, err := t.Rows().ByCode(code)
	if errors.Is(err, store.ErrNotFound) {
		return published.Unused, nil
	}
	return published.Elsewhere, err
}

package bridge

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
	"motcua/node/integration/national"
)

// texts are the answers of a letter by their ids. The letter has them so, or nested as the form is.
type texts map[string]string

// UnmarshalJSON reads both ways.
func (t *texts) UnmarshalJSON(b []byte) error {
	var members map[string]any
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	if err := d.Decode(&members); err != nil {
		return fmt.Errorf("ToKhai: %w", err)
	}
	*t = texts{}
	return t.addAll("", members)
}

// maxID bounds the id of an answer, and so how deeply a letter may nest.
const maxID = 250

func (t texts) addAll(prefix string, members map[string]any) (err error) {
	for name, v := range members {
		err = cmp.Or(err, t.add(prefix+name, v))
	}
	return err
}

func (t texts) add(id string, value any) (err error) {
	if _, twice := t[id]; twice || len(id) > maxID {
		return fmt.Errorf("ToKhai: %.60q is given twice, or is too long", id)
	}
	switch v := value.(type) {
	case map[string]any:
		return t.addAll(id+".", v)
	case []any:
		var ticks []string
		for i, item := range v {
			if tick, ok := item.(string); ok {
				ticks = append(ticks, tick)
			} else {
				err = cmp.Or(err, t.add(fmt.Sprint(id, ".", i+1), item))
			}
		}
		t[id] = strings.Join(ticks, ",") // empty for a table: its rows replace all
	case nil:
		t[id] = ""
	default:
		t[id] = fmt.Sprint(v)
	}
	return err
}

type nestedFiling struct {
	national.Filing
	Answers texts `json:"ToKhai"`
}

func (f nestedFiling) flat() national.Filing {
	f.Filing.Answers = f.Answers
	return f.Filing
}

type nestedWish struct {
	national.Wish
	Answers texts `json:"ToKhai"`
}

func (w nestedWish) flat() national.Wish {
	w.Wish.Answers = w.Answers
	return w.Wish
}

// faultyIDs names the answers that cannot be taken.
func faultyIDs(problems []form.Problem) string {
	var ids []string
	for _, p := range problems {
		ids = append(ids, cmp.Or(p.Field, p.Message.VI))
	}
	sorting.Sort(ids)
	return strings.Join(ids, ", ")
}

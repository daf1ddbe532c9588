package bridge

import (
	"testing"

	"motcua/directory"
	"motcua/node/integration/national"
)

func TestAResultGetsANationalCodeOnlyWhereOneIsCertain(t *testing.T) {
	one := []national.Outcome{{Name: "Giấy chứng nhận", Code: "KQ.1"}}
	two := append(one[:1:1], national.Outcome{Name: "Thông báo", Code: "KQ.2"})
	for name, c := range map[string]struct {
		nations      []national.Outcome
		card         []string
		file, result string
		decisions    int
		state        national.State
		want         string
	}{
		"the nation's only one":     {nations: one, card: []string{"KQ.9"}, decisions: 1, want: "KQ.1"},
		"the card's only one":       {card: []string{"KQ.9"}, decisions: 1, want: "KQ.9"},
		"two on the card":           {card: []string{"KQ.8", "KQ.9"}, decisions: 1},
		"two at the nation":         {nations: two, card: []string{"KQ.9"}, decisions: 1},
		"by the procedure's result": {nations: two, result: "THÔNG BÁO.", decisions: 1, want: "KQ.2"},
		"by the file's name":        {nations: two, file: "thong-bao.pdf", decisions: 2, want: "KQ.2"},
		"one of two decisions":      {nations: one, decisions: 2},
		"a rejection":               {nations: one, decisions: 1, state: national.Stopped},
	} {
		ours := directory.Procedure{Result: directory.Text{VI: c.result}, Route: []directory.Step{{}}}
		for range c.decisions {
			ours.Route = append(ours.Route, directory.Step{Kind: directory.StepDecide})
		}
		d := national.Dossier{State: c.state, Results: []national.Result{{Name: c.file}}}
		if addCodes(&d, national.Procedure{Results: c.nations}, ours, c.card); d.Results[0].Code != c.want {
			t.Errorf("%s: got %q, want %q", name, d.Results[0].Code, c.want)
		}
	}
}

package status_test

import (
	"os"
	"regexp"
	"testing"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
)

// declaredPhases reads the constants, so that one without a row in the table is noticed.
func declaredPhases(t *testing.T) (all []status.Phase) {
	source, err := os.ReadFile("phase.go")
	if err != nil {
		t.Fatal(err)
	}

	for _, match := range regexp.MustCompile(`(?m)^\t\w+ +Phase = "(\w+)"`).FindAllSubmatch(source, -1) {
		all = append(all, status.Phase(match[1]))
	}
	if len(all) == 0 {
		t.Fatal("phase.go declares no phase")
	}
	return all
}

func TestEveryPhaseHasARowAndWordsOfItsOwn(t *testing.T) {
	byLabel := map[string]status.Phase{}
	for _, phase := range declaredPhases(t) {
		if !phase.Known() {
			t.Errorf("%s has no row in the table of phases", phase)
		}

		summary := status.Summary{Phase: phase}
		words := summary.Words()
		for _, lang := range []i18n.Lang{i18n.VI, i18n.EN} {
			for _, key := range []string{words.Label, words.Means, words.Do, summary.ListWords().Label} {
				if said, err := lang.Message(key); err != nil || said == "" {
					t.Fatalf("%s lacks the words %s in %s: %v", phase, key, lang, err)
				}
			}

			label := lang.T(words.Label)
			if other, taken := byLabel[label]; taken {
				t.Errorf("%s and %s are both called %q", other, phase, label)
			}
			byLabel[label] = phase
		}
	}
}

func TestAPhaseOfALaterVersionHasNotEnded(t *testing.T) {
	later := status.Summary{Phase: "appealed"}
	if later.Phase.Known() || later.Phase.Ended() {
		t.Errorf("known = %t, ended = %t, want neither", later.Phase.Known(), later.Phase.Ended())
	}
	if got := label.Summary(i18n.EN, later).Label; got != "A newer state" {
		t.Errorf("label = %q", got)
	}
}

// records has one of each kind that [status.FromRecord] tells apart.
func records() map[string]status.Record {
	const ward, district = "H32.22327", "H32.568"
	return map[string]status.Record{
		"empty":     {},
		"processed": {Code: dossier.StatusProcessing, Office: ward, Holder: ward, Due: 1000},
		"forwarded": {Code: dossier.StatusWaiting, Office: ward, Holder: district, Due: 1000},
		"on paper":  {Code: dossier.StatusWaiting, Office: ward, Holder: ward, Body: "Công an"},
		"unsigned":  {Code: dossier.StatusDone, Office: ward, Holder: ward, Unsigned: true, Withheld: true},
		"changed":   {Code: dossier.StatusStopped, ChangedTo: "H32.22327-261125-0002"},
		"continued": {Code: dossier.StatusStopped, GoesOn: "Đã nhập vào Bộ Thử với mã BT-1."},
	}
}

func TestARecordGivesBackAnySummary(t *testing.T) {
	var summaries []status.Summary
	for _, phase := range declaredPhases(t) {
		summaries = append(summaries, status.Summary{Phase: phase, Code: dossier.Status(phase)}, status.Summary{
			Phase: phase, Code: dossier.StatusWaiting, Holder: status.Holder{Office: "H32.10", Body: "Chi nhánh"},
			Turn: status.Applicant, Clock: status.PausedForDuty, Due: 2000, Unsigned: true, Partial: true,
			Next: status.Ref{System: "Bộ Thử", Code: "BT-1", Note: "Đã nhập"},
		})
	}
	for _, r := range records() {
		summaries = append(summaries, status.FromRecord(r))
	}

	for name, r := range records() {
		for _, want := range summaries { // r keeps the Exact of the summary before, as a row that is written again does
			r.Exact = stored(t, r.Beyond(want))
			if got := status.FromRecord(r); got != want {
				t.Errorf("the record %q gives back %+v, want %+v", name, got, want)
			}
		}
	}
}

// stored encodes a summary and decodes it.
func stored(t *testing.T, s *status.Summary) *status.Summary {
	if s == nil {
		return nil
	}

	encoded, err := cbor.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	decoded := new(status.Summary)
	if err := cbor.Unmarshal(encoded, decoded); err != nil {
		t.Fatal(err)
	}
	return decoded
}

func TestARecordKeepsNoSummaryThatItTellsByItself(t *testing.T) {
	for name, r := range records() {
		if beyond := r.Beyond(status.FromRecord(r)); beyond != nil {
			t.Errorf("the record %q keeps %+v", name, *beyond)
		}
	}
}

func TestADossierIsSolvedWhenItsResultIsSigned(t *testing.T) {
	const decided, signed, corrected, signedAgain, ended = 100, 200, 300, 400, 500
	plan := dossier.Plan{Places: []string{"ward", "ward"}, Procedure: directory.Procedure{Route: []directory.Step{
		{ID: "decide", Kind: directory.StepDecide}, {ID: "return", Kind: directory.StepReturn},
	}}}

	unsigned := dossier.Issue{Step: "decide", Unsigned: true}
	signedAt := func(at int64) dossier.Issue { return dossier.Issue{Step: "decide", SignedAt: at} }
	replaced := func(is dossier.Issue) dossier.Issue {
		is.Amended = dossier.Amendment{At: corrected, Corrected: true}
		return is
	}
	undone := signedAt(decided - 1)
	undone.Undone = true

	const open = dossier.StatusDecided
	for _, c := range []struct {
		name    string
		status  dossier.Status
		results []dossier.Issue
		want    int64
	}{
		{"signed digitally", open, []dossier.Issue{signedAt(decided)}, decided},
		{"rejected without a document", open, nil, decided},
		{"unsigned", open, []dossier.Issue{unsigned}, status.Never},
		{"signed late", open, []dossier.Issue{signedAt(signed)}, signed},
		{"corrected after the signature", open, []dossier.Issue{replaced(signedAt(signed)), unsigned}, signed},
		{"signed twice", open, []dossier.Issue{replaced(signedAt(signed)), signedAt(signedAgain)}, signed},
		{"corrected, and never signed", open, []dossier.Issue{replaced(unsigned), unsigned}, status.Never},
		{"corrected, and then signed", open, []dossier.Issue{replaced(unsigned), signedAt(signedAgain)}, signedAgain},
		{"decided again, and unsigned", open, []dossier.Issue{undone, unsigned}, status.Never},
		{"collected long after the signature", dossier.StatusReturned, []dossier.Issue{signedAt(signed)}, signed},
		{"returned unsigned", dossier.StatusReturned, []dossier.Issue{unsigned}, status.Never},
		{"returned unsigned, and recalled", dossier.StatusReturned, []dossier.Issue{replaced(unsigned)}, ended},
		{"signed after the return", dossier.StatusReturned, []dossier.Issue{signedAt(ended + 1)}, ended + 1},
		{"stopped unsigned", dossier.StatusStopped, []dossier.Issue{unsigned}, ended},
	} {
		s := dossier.State{Office: "ward", Status: c.status, Done: "decide", DoneAt: decided, Issues: c.results}
		if s.Ended() {
			s.EndedAt = ended
		}

		if got := status.SolvedAt(&s, &plan); got != c.want {
			t.Errorf("%s: solved at %d, want %d", c.name, got, c.want)
		}
	}
}

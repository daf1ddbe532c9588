package search_test

import (
	"slices"
	"testing"
)

func TestQuestionsAboutWhatIsLacking(t *testing.T) {
	rare := rareCodes()
	files := []string{"lacking-2025", "lacking-2025-kept-aside", "kept-aside-2025", "list-2025", "list-2025-kept-aside"}
	for _, file := range files {
		var lacking, denied, doubted, there, found, foundInDoubt, ofList, foundInList int
		for _, q := range readQuestions(t, "testdata/"+file+".tsv") {
			r := province2025().Search(q.text, "")
			right := slices.ContainsFunc(offered(r), func(code string) bool { return slices.Contains(q.answers, code) })
			switch first := q.answers[0]; {
			case first == aboutPortal:
			case rare[first]:
				ofList++
				foundInList += oneIf(right)
			case first == notThere:
				lacking++
				denied += oneIf(r.Near)
				doubted += oneIf(r.Unsure)
			default:
				there++
				found += oneIf(right)
				foundInDoubt += oneIf(right && r.Unsure)
			}
		}
		t.Logf("%s: of %d lacking, %d are said to be and %d may be; of %d others, %d are found, %d of them as unsure",
			file, lacking, denied, doubted, there, found, foundInDoubt)
		t.Logf("%s: of %d that only the province's list has, %d are found", file, ofList, foundInList)
		if foundInList*3 < ofList {
			t.Errorf("%s: less than a third of what only the list has is found", file)
		}
		if (denied+doubted)*100 < 70*lacking {
			t.Errorf("%s: less than 70 %% of what is lacking is told", file)
		}
		if (found-foundInDoubt)*100 < 80*there {
			t.Errorf("%s: less than 80 %% of what is there is found for sure", file)
		}
	}
}

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func TestNamesAndKeywordsAreSure(t *testing.T) {
	s := source2025()
	all := []string{"đất", "khai sinh", "land", "giấy phép", "1.001193", ""}
	for _, p := range s.Procedures {
		all = append(all, s.Cards.Name(p).VI)
	}
	for _, q := range all {
		if province2025().Search(q, "").Unsure {
			t.Errorf("%q is unsure", q)
		}
	}
}

func TestAMatterGetsNoChanceProcedures(t *testing.T) {
	for q, want := range map[string]string{
		"giấy phép karaoke": "entertainment", "lap dien nuoc moi": "utilities", "register a trademark": "trademark",
	} {
		if r := province2025().Search(q, ""); len(r.Hits) > 0 || !slices.Contains(offered(r), want) {
			t.Errorf("%q offers %v, want only %s", q, offered(r), want)
		}
	}
}

package khanhhoa

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
)

// businessOffers returns the codes and fields that the page for businesses links, also through its life events.
func businessOffers(t *testing.T) (ids []string) {
	t.Helper()
	b, err := os.ReadFile("../../../node/catalogue/topic/topics.json")
	if err != nil {
		t.Fatal(err)
	}
	var page struct {
		Business []struct{ Events, Procedures, Fields []string }
	}
	if err := json.Unmarshal(b, &page); err != nil {
		t.Fatal(err)
	}
	code := regexp.MustCompile(`\d\.\d{6}`)
	events := read[map[string]any]("2025/annexes/guides.json")["events"].([]any)
	for _, group := range page.Business {
		ids = slices.Concat(ids, group.Procedures, group.Fields)
		for _, e := range events {
			if slices.Contains(group.Events, e.(map[string]any)["id"].(string)) {
				text, _ := json.Marshal(e)
				ids = append(ids, code.FindAllString(string(text), -1)...)
			}
		}
	}
	return ids
}

func wantEnglish(t *testing.T, name string, parts ...any) {
	t.Helper()
	var whole any
	b, _ := json.Marshal(parts)
	if err := json.Unmarshal(b, &whole); err != nil {
		t.Fatal(err)
	}
	for _, text := range withoutEnglish(whole) {
		t.Errorf("%s: %.60q has no English", name, text)
	}
}

// Only the legal title may be in Vietnamese alone: the card gives the English name.
func TestWhatTheBusinessPageOffersIsInEnglish(t *testing.T) {
	offers := businessOffers(t)
	procedures := TwoTiers.Procedures()
	book := Cards(TwoTiers.Annexes(), today)
	checked := 0
	for _, p := range procedures {
		if slices.Contains(offers, p.Code) || slices.Contains(offers, p.Field) {
			c := book.Of(p)
			p.Name = c.Name(p.Name)
			wantEnglish(t, p.Code, p, c)
			checked++
		}
	}
	if checked < 140 {
		t.Errorf("checked %d procedures, want at least 140", checked)
	}
	for _, l := range book.Listed(procedures) {
		// The page of an entry that only the province's list has says that it has no English.
		if slices.Contains(offers, l.Code) || slices.Contains(offers, l.Field) && !l.FromList {
			l.Name = l.Card.Name(l.Name)
			wantEnglish(t, l.Code, l)
		}
	}
	wantEnglish(t, "fields", TwoTiers.Fields())
	wantEnglish(t, "guides", read[any]("2025/annexes/guides.json"))
	wantEnglish(t, "cases", read[any]("2025/annexes/cases.json"))
	wantEnglish(t, "courses", read[any]("2025/annexes/courses.json"))
}

func TestConditionsAreGivenOrSaidToBeUnknown(t *testing.T) {
	conditions := map[string]string{}
	for _, p := range TwoTiers.Procedures() {
		conditions[p.Code] = p.Conditions.EN
		if strings.Contains(p.Conditions.VI, "xem căn cứ pháp lý") {
			t.Errorf("%s only points to its legal basis", p.Code)
		}
	}
	for code, want := range map[string]string{
		"2.000806": "consular legalisation",
		"1.009664": "market access",
		"1.009729": "50% of charter capital",
		"1.013644": "not known",
	} {
		if !strings.Contains(conditions[code], want) {
			t.Errorf("%s: conditions %q lack %q", code, conditions[code], want)
		}
	}
}

func TestOfSeveralLimitsTheUsualOneIsTheProcedures(t *testing.T) {
	limits := map[string]directory.Limit{}
	for _, p := range TwoTiers.Procedures() {
		limits[p.Code] = p.Limit
	}
	for code, want := range map[string]directory.Limit{
		"1.012783": {Amount: 5, Unit: directory.WorkingDay},
		"1.012784": {Amount: 12, Unit: directory.WorkingDay},
		"1.013831": {Amount: 8, Unit: directory.WorkingDay},
		"1.013947": {Amount: 7, Unit: directory.WorkingDay},
		"1.013978": {Amount: 20, Unit: directory.WorkingDay},
		"3.000442": {Amount: 30, Unit: directory.Day},
	} {
		if limits[code] != want {
			t.Errorf("%s: limit = %v, want %v", code, limits[code], want)
		}
	}
}

package khanhhoa

import (
	"maps"
	"strings"
	"testing"

	"motcua/directory"
)

func TestReformLeads194UnitsTo65(t *testing.T) {
	kinds, open := map[string]int{}, map[directory.OfficeCode]bool{}
	for _, o := range Offices2025() {
		if err := o.Validate(); err != nil || open[o.Code] || o.Parent != "" && !open[o.Parent] {
			t.Errorf("%s: invalid (%v), listed twice, or before its parent", o.Code, err)
		}
		open[o.Code] = true
		if o.Level == "commune" {
			kinds[strings.Fields(o.Place.VI)[0]]++
		}
	}
	if !maps.Equal(kinds, map[string]int{"xã": 48, "phường": 16, "đặc": 1}) {
		t.Errorf("units by kind: %v", kinds)
	}
	became := Became()
	for _, o := range append(Offices(), OfficesBeforeReform()...) {
		if (o.Level == "commune" || o.Level == "department") && len(became[o.Code]) == 0 {
			t.Errorf("%s has no successor", o.Code)
		}
		for _, successor := range became[o.Code] {
			if !open[successor] {
				t.Errorf("%s became %s, which does not exist", o.Code, successor)
			}
		}
	}
	units, divided := 0, 0
	for _, o := range OfficesBeforeReform() {
		if o.Level == "commune" {
			units++
		}
		if len(became[o.Code]) > 1 {
			divided++
		}
	}
	if units != 194 || divided != 8 {
		t.Errorf("%d units, %d of them divided", units, divided)
	}
}

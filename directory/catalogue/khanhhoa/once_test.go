package khanhhoa

import (
	"reflect"
	"testing"
)

func TestACallerMayChangeWhatItGets(t *testing.T) {
	changed := TwoTiers.Procedures()
	for _, p := range changed {
		clear(p.Form)
		clear(p.Route)
		clear(p.Requirements)
	}
	clear(changed)

	if !reflect.DeepEqual(TwoTiers.Procedures(), readProcedures2025()) {
		t.Error("the next caller gets other procedures than the files have")
	}
}

package web

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/feature/portal"
	"motcua/node/internal/site"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

func TestTrackingDoesNotPlaceTheWorkAtAnOfficeThatWaits(t *testing.T) {
	ward := sheet.Ref{Code: "ward", Name: directory.Text{VI: "Phường"}}
	land := sheet.Ref{Code: "land", Name: directory.Text{VI: "Chi nhánh"}}
	for _, c := range []struct {
		status dossier.Status
		holder sheet.Ref
		want   string
	}{
		{dossier.StatusProcessing, ward, "Phường"},
		{dossier.StatusWaiting, land, "Chi nhánh"},
		{dossier.StatusWaiting, ward, ""},
	} {
		track := view.Track{Status: c.status, Office: ward, Holder: c.holder}
		if got := portal.TrackedSteps(&site.Request{Lang: text.VI}, track)[1].Where; got != c.want {
			t.Errorf("%s at %s: place = %q, want %q", c.status, c.holder.Code, got, c.want)
		}
	}
}

package web

import (
	"testing"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

func TestTrackingDoesNotPlaceTheWorkAtAnOfficeThatWaits(t *testing.T) {
	ward := overview.Ref{Code: "ward", Name: directory.Text{VI: "Phường"}}
	land := overview.Ref{Code: "land", Name: directory.Text{VI: "Chi nhánh"}}
	for _, c := range []struct {
		status dossier.Status
		holder overview.Ref
		want   string
	}{
		{dossier.StatusProcessing, ward, "Phường"},
		{dossier.StatusWaiting, land, "Chi nhánh"},
		{dossier.StatusWaiting, ward, ""},
	} {
		track := query.Track{Status: c.status, Office: ward, Holder: c.holder}
		if got := portal.TrackedSteps(&site.Request{Lang: i18n.VI}, track)[1].Where; got != c.want {
			t.Errorf("%s at %s: place = %q, want %q", c.status, c.holder.Code, got, c.want)
		}
	}
}

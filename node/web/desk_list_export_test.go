package web

import (
	"net/http/httptest"
	"testing"

	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/view"
)

func TestAWorkbookIsBounded(t *testing.T) {
	c := &site.Request{R: httptest.NewRequest("GET", "/vi/desk/raised?xlsx=all", nil)}
	c.Site = ui.Desk
	if site.FitsWorkbook(c, view.MaxWhole) != nil || site.FitsWorkbook(c, view.MaxWhole+1) == nil {
		t.Errorf("the bound is not at %d lines", view.MaxWhole)
	}
}

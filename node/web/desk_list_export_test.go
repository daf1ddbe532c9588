package web

import (
	"net/http/httptest"
	"testing"

	"motcua/node/casework/query"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func TestAWorkbookIsBounded(t *testing.T) {
	c := &site.Request{R: httptest.NewRequest("GET", "/vi/desk/raised?xlsx=all", nil)}
	c.Site = ui.Desk
	if site.FitsWorkbook(c, query.MaxWhole) != nil || site.FitsWorkbook(c, query.MaxWhole+1) == nil {
		t.Errorf("the bound is not at %d lines", query.MaxWhole)
	}
}

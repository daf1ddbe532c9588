package about

import (
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	s.Add("about-help", "", Help{[]catalogue.PortalAnswer{{Topic: "track", URL: "/x"}, {Topic: "queue"}}})
	s.Add("about-privacy", "", Privacy{})
	s.Add("about-accessibility", "", Accessibility{})
	s.Add("about-sitemap", "", Sitemap{fixedPages(s.Lang)})
	here := s.Frame(ui.Portal, "").Office
	s.Add("about-offices", "", Offices{Total: 2, Levels: []Level{{s.Say("Cấp xã", "Commune"), []Office{
		{Office: here, Formerly: "xã Vĩnh Phương", Portal: "/x"}, {Name: here.Name, Place: here.Place},
	}}}})
	s.Add("about-offices-none", "", Offices{Query: "xyz"})
}

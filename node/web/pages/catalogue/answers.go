package catalogue

import (
	"motcua/directory/catalogue/search"
	"motcua/node/web/site"
)

// PortalAnswer answers a question about the portal itself.
type PortalAnswer struct {
	Topic search.Topic // it names the words
	URL   string       // of the page that does it; "" if the answer is the office's address and hours
}

// topicPaths are the pages that answer the topics.
var topicPaths = map[search.Topic]string{
	"password": "/forgot", "sign_in": "/sign-in", "register": "/register", "account": "/account", "track": "/track",
	"pay": "/dossiers", "dossiers": "/dossiers", "filing": "/search", "complaint": "/complaints", "rate": "/rate",
	"verify": "/verify/sheet", "mandate": "/mandates", "queue": "/appointments",
}

// PortalAnswers returns the answers to questions about the portal.
func PortalAnswers(c *site.Request, topics []search.Topic) (out []PortalAnswer) {
	for _, t := range topics {
		a := PortalAnswer{Topic: t}
		switch path, ok := topicPaths[t]; {
		case ok:
			a.URL = c.Base() + path
		case t == "language" && c.Lang == "vi":
			a.URL = "/en/"
		case t == "language":
			a.URL = "/vi/"
		}
		out = append(out, a)
	}
	return out
}

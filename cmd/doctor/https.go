package doctor

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"motcua/node/https"
	"motcua/node/setup"
)

// HTTPS judges the certificate of a node's pages; nothing where the node does not serve HTTPS itself.
func HTTPS(s *https.Status, now time.Time) []Finding {
	if s == nil {
		return nil
	}
	from := map[string]string{
		https.FromFile: "a file", https.FromACME: "ACME", https.FromProvince: "the province's authority",
	}
	f := Finding{Check: "https", Grade: Fine, Do: strings.Join(s.Problems, "; ")}
	f.Words = fmt.Sprintf("%s, from %s, until %s", s.Host, from[s.Source], moment(s.Ends))
	remedy := "the province says once who certifies: motcua settings set --help"
	if s.Source == https.FromFile {
		remedy = "put a renewed certificate into the file of --certificate"
	}
	switch {
	case s.Source == "":
		f.Grade, f.Words = Wrong, s.Host+" has no certificate yet, and browsers warn"
	case !now.Before(s.Ends):
		f.Grade, f.Words = Wrong, f.Words+": it has ended"
	case s.Late || len(s.Problems) > 0:
		f.Grade = Doubt
	default:
		return []Finding{f}
	}
	f.Do = cmp.Or(f.Do, remedy)
	return []Finding{f}
}

// Settings tells whose settings hold; nothing where the province has made none.
func Settings(s setup.Status) []Finding {
	if len(s.Province) == 0 {
		return nil
	}
	f := Finding{Check: "settings", Grade: Fine, Words: "the province's: " + strings.Join(s.Province, ", ")}
	if len(s.Own) > 0 {
		f.Words += "; the office's own: " + strings.Join(s.Own, ", ")
	}
	if s.Problem != "" {
		f.Grade, f.Do = Doubt, "notices wait for a secret that has not come: "+s.Problem
	}
	return []Finding{f}
}

package doctor

import (
	"strings"

	"motcua/directory"
	"motcua/directory/health"
)

// Province has a finding for each trouble of a province, with the offices that have it.
func Province(p health.Province) (out []Finding) {
	for _, r := range health.Rules {
		who := p.Where(r, p.Directory.Server, func(o health.Office) string { return string(o.Code) })
		if len(who) > 0 {
			out = append(out, Found(r.Name, r.Grade, Say("%s: %s", "%s: %s", someOf(who), r.Words), r.Do))
		}
	}
	return out
}

func someOf(names []string) directory.Text {
	const most = 5
	if len(names) > most {
		return Say("%s and %d more", "%s và %d nơi khác", strings.Join(names[:most], ", "), len(names)-most)
	}
	return verbatim(strings.Join(names, ", "))
}

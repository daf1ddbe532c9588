package health

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
)

// MetricsType is the media type of [Province.Metrics].
const MetricsType = "text/plain; version=0.0.4; charset=utf-8"

var labelEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`)

func label(name, value string) string {
	return name + `="` + labelEscapes.Replace(strings.ToValidUTF8(value, "?")) + `"`
}

func (o Office) labels() string {
	return label("office", string(o.Code)) + "," + label("name", o.Name.VI)
}

func decimal(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// Metrics are all measures in the text format of Prometheus. What is not known is left out.
func (p Province) Metrics() []byte {
	var b bytes.Buffer
	head := func(name, help string) {
		kind := "gauge"
		if strings.HasSuffix(name, "_total") {
			kind = "counter"
		}
		fmt.Fprintf(&b, "# HELP motcua_%[1]s %[2]s\n# TYPE motcua_%[1]s %[3]s\n", name, help, kind)
	}
	for _, m := range Measures {
		head(m.Name, m.Help)
		if v, known := m.of(p, nil); known {
			fmt.Fprintf(&b, "motcua_%s %s\n", m.Name, decimal(v))
		}
		for _, o := range p.Offices {
			if v, known := m.of(p, &o); known {
				fmt.Fprintf(&b, "motcua_%s{%s} %s\n", m.Name, o.labels(), decimal(v))
			}
		}
	}
	head("office_info", "1, with the version that it runs as a label.")
	for _, o := range p.Offices {
		fmt.Fprintf(&b, "motcua_office_info{%s,%s} 1\n", o.labels(), label("version", o.Version))
	}
	return b.Bytes()
}

// Alerts are the Rules as a rule file of Prometheus.
func Alerts() []byte {
	b := bytes.NewBufferString("# Made by: motcua province alerts\n" +
		"# See manual/province/monitoring.md\n" +
		"groups:\n  - name: motcua\n    rules:\n")
	alert := func(r Rule, expr, who string) {
		severity := map[Grade]string{Wrong: "critical", Doubt: "warning"}[r.Grade]
		fmt.Fprintf(b, "      - alert: Motcua%s\n        expr: %s\n        for: %dm\n", r.Name, expr, r.Minutes)
		fmt.Fprintf(b, "        labels: {severity: %s}\n        annotations:\n", severity)
		fmt.Fprintf(b, "          summary: %q\n", "{{ $labels."+who+" }}: "+r.Words.EN)
		fmt.Fprintf(b, "          description: %q\n", r.Do.EN)
	}
	alert(Rule{
		Name: "NotScraped", Grade: Wrong, Minutes: 5, Words: both("", "a server of the directory tells no metrics"),
		Do: both("", "start it, with --metrics"),
	}, `up{job="motcua"} == 0`, "instance")
	for _, r := range Rules {
		metric, who := "motcua_"+r.Measure, "instance"
		if measure(r.Measure).OfOffices() { // the best that any server has seen: one that is cut off raises nobody
			best := map[string]string{"<": "max", ">": "min"}[r.Beyond]
			metric, who = best+" by (office, name) ("+metric+")", "name"
		}
		alert(r, metric+" "+r.Beyond+" "+decimal(r.Bound), who)
	}
	return b.Bytes()
}

//go:build e2e

package health

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

func promtool(t *testing.T, in []byte, args ...string) {
	t.Helper()
	testenv.Need(t, "promtool")
	cmd := exec.Command("promtool", args...)
	cmd.Stdin = bytes.NewReader(in)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("promtool %v: %v\n%s", args, err, out)
	}
}

type object = map[string]any

// trial has Prometheus see some metrics for an hour, and expects a query to find so many series then.
func trial(metrics []byte, query string, want int) object {
	var series []object
	for line := range strings.Lines(string(metrics)) {
		if i := strings.LastIndexByte(line, ' '); line[0] != '#' {
			series = append(series, object{"series": line[:i], "values": strings.TrimSpace(line[i:]) + "+0x13"})
		}
	}
	return object{"interval": "5m", "input_series": series, "promql_expr_test": []object{{
		"expr": "count(" + query + ") or vector(0)", "eval_time": "65m",
		"exp_samples": []object{{"labels": "{}", "value": want}},
	}}}
}

func TestPrometheusFiresEveryAlert(t *testing.T) {
	promtool(t, sound().Metrics(), "check", "metrics")
	promtool(t, nil, "check", "config", "../../deploy/prometheus/prometheus.yml")
	firing := func(name string) string { return `ALERTS{alertstate="firing", alertname="Motcua` + name + `"}` }
	trials := []object{
		trial(sound().Metrics(), "ALERTS", 0), trial([]byte(`up{job="motcua"} 0`), firing("NotScraped"), 1),
	}
	for _, r := range Rules {
		trials = append(trials, trial(broken(r.Name).Metrics(), firing(r.Name), 1))
	}
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	if err := json.Unmarshal(deployed(t, "prometheus/dashboard.json"), &dashboard); err != nil {
		t.Fatal(err)
	}
	for _, panel := range dashboard.Panels {
		trials = append(trials, trial(broken("WorkOverdue").Metrics(), panel.Targets[0].Expr, 1))
	}
	rules, _ := filepath.Abs("../../deploy/prometheus/alerts.yml")
	b, _ := json.Marshal(object{"rule_files": []string{rules}, "evaluation_interval": "5m", "tests": trials})
	file := filepath.Join(t.TempDir(), "trials.yml")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	promtool(t, nil, "test", "rules", file)
}

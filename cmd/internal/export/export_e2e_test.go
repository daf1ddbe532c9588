//go:build e2e

package export

import (
	"context"
	"os/exec"
	"strings"
	"testing"

	"motcua/node/integration/dataset"
	"motcua/node/testkit/officetest"
)

const commune, district, island = officetest.Commune, officetest.District, officetest.Island

var (
	must     = officetest.Must
	births   = dataset.Terms{Purpose: dataset.Statistics, Fields: []string{"Hộ tịch"}}
	register = dataset.Terms{
		Purpose: dataset.Register, Fields: []string{"ho_tich", "social_protection"},
		Recipient: "Sở Tư pháp", Basis: "Luật Hộ tịch",
	}
)

func output(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd.Path, err, out)
	}
	return strings.TrimSpace(string(out))
}

// inProcess is a node without its socket.
type inProcess struct{ dataset.Source }

func (n inProcess) Settle(_ context.Context, t dataset.Terms) (dataset.Terms, error) {
	return n.Source.Settle(t)
}

func newJob(n *officetest.Node, to string, t dataset.Terms) *Job {
	return &Job{
		Node:   inProcess{dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks}},
		Target: officetest.MustOf(ParseTarget(to)), Terms: t, Once: true, Done: func(Report) {},
	}
}

func exported(n *officetest.Node, to string, t dataset.Terms) (r Report) {
	n.Province.T.Helper()
	j := newJob(n, to, t)
	j.Done = func(done Report) { r = done }
	must(n.Province.T, j.Run(n.Province.T.Context()))
	return r
}

func refused(t *testing.T, j *Job, why string) {
	t.Helper()
	if err := j.Run(t.Context()); err == nil || !strings.Contains(err.Error(), why) {
		t.Errorf("%v, want %q", err, why)
	}
}

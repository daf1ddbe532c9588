//go:build e2e

package simulator_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/node/dossier/action"
)

func (w *world) restart(name string) {
	w.off(w.machines[name])
	w.start(w.machines[name])
}

// closeFor switches all machines off for a time. One office is off already, and stays so.
func (w *world) closeFor(d time.Duration, dead directory.OfficeCode) {
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(w.machines)), func(n string) bool { return n == string(dead) })
	for _, name := range names {
		w.off(w.machines[name])
	}
	time.Sleep(d)
	for _, name := range slices.Backward(names) { // the servers first
		w.start(w.machines[name])
	}
}

func (w *world) health() health.Province {
	p, err := w.machines["dir-1"].server.Health(w.t.Context())
	w.fatal(err)
	return p
}

func (w *world) doctor() health.Grade {
	s, err := w.machines["dir-1"].server.Status()
	w.fatal(err)
	return doctor.Worst(doctor.Directory(s, time.Now()))
}

// TestAProvinceThatIsBrokenOnPurpose has an office die, work lie for two months, a clock run ahead, and a server stop.
func TestAProvinceThatIsBrokenOnPurpose(t *testing.T) {
	metrics := httptest.NewRecorder()
	inProvince(t, func(w *world) {
		a := w.apply(funeral, dienAn, dienAn)
		w.process(a, dienAn, action.Accepted)
		// The last office has its edition from any server. This one hears of it a moment later, by gossip.
		w.fatal(eventually(time.Minute, "all is well before anything is broken", func() error {
			if p := w.health(); p.Grade == health.Wrong || len(p.Offices) != len(offices) || w.doctor() == health.Wrong {
				return fmt.Errorf("%+v", p)
			}
			return nil
		}))
		died := time.Now()
		w.powerCut(string(locTho))
		w.apply(funeral, dienAn, locTho)
		w.machines[string(dienAn)].ahead = 10 * 24 * time.Hour
		w.closeFor(60*24*time.Hour, locTho)
		time.Sleep(3 * time.Minute)
		w.restart("dir-1")
		w.powerCut("dir-3")
		time.Sleep(2 * time.Minute)

		p := w.health()
		first, second := p.Offices[0], p.Offices[1]
		if first.Code != locTho || first.Up || first.Seen.Sub(died).Abs() > 2*time.Minute || w.doctor() != health.Wrong {
			w.t.Errorf("on top is %+v; it died at %v", first, died)
		}
		if second.Code != dienAn || second.Pulse.Overdue != 1 || p.Offices[2].Grade == health.Wrong {
			w.t.Errorf("then come %+v", p.Offices[1:3])
		}
		server.Metrics(w.machines["dir-1"].server).ServeHTTP(metrics, httptest.NewRequest("GET", "/metrics", nil))
	})
	prometheusFires(t, metrics.Body.Bytes(), "MotcuaOfficeAway "+string(locTho), "MotcuaServerAway ",
		"MotcuaClockWrong "+string(dienAn), "MotcuaWorkOverdue "+string(dienAn), "MotcuaParcelWaits "+string(dienAn))
}

// prometheusFires has the real Prometheus scrape metrics until some alerts fire. They do not wait their minutes here.
func prometheusFires(t *testing.T, metrics []byte, want ...string) {
	testenv.Need(t, "prometheus")
	w, dir := &world{t: t}, t.TempDir()
	target := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", health.MetricsType)
		w.Write(metrics)
	}))
	defer target.Close()
	config, err := os.ReadFile("../../deploy/prometheus/prometheus.yml")
	w.fatal(err)
	quick := strings.NewReplacer("1m", "1s", "127.0.0.1:9600", target.Listener.Addr().String()).Replace(string(config))
	w.fatal(os.WriteFile(filepath.Join(dir, "prometheus.yml"), []byte(quick), 0o600))
	atOnce := regexp.MustCompile(`for: \d+m`).ReplaceAll(health.Alerts(), []byte("for: 0m"))
	w.fatal(os.WriteFile(filepath.Join(dir, "alerts.yml"), atOnce, 0o600))
	l, err := net.Listen("tcp", "127.0.0.1:0")
	w.fatal(err)
	l.Close()
	cmd := exec.Command("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
		"--web.listen-address="+l.Addr().String())
	cmd.Dir = dir
	w.fatal(cmd.Start())
	defer cmd.Wait()
	defer cmd.Process.Kill()
	w.fatal(eventually(3*time.Minute, "alerts fire", func() error {
		got, err := firing("http://" + l.Addr().String())
		if err == nil && slices.ContainsFunc(want, func(a string) bool { return !slices.Contains(got, a) }) {
			return fmt.Errorf("%q fire, want %q", got, want)
		}
		return err
	}))
}

func firing(prometheus string) (out []string, err error) {
	r, err := http.Get(prometheus + "/api/v1/alerts")
	if err != nil {
		return nil, err
	}
	defer r.Body.Close()
	var answer struct {
		Data struct {
			Alerts []struct {
				State  string
				Labels map[string]string
			}
		}
	}
	err = json.NewDecoder(r.Body).Decode(&answer)
	for _, a := range answer.Data.Alerts {
		if a.State == "firing" {
			out = append(out, a.Labels["alertname"]+" "+a.Labels["office"])
		}
	}
	return out, err
}

func TestOneIDFollowsADossierThroughAllLogs(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	inProvince(t, func(w *world) {
		w.log = file
		for _, name := range append([]string{string(locTho), string(dienAn), string(dienKhanh)}, servers...) {
			w.restart(name)
		}
		time.Sleep(time.Minute)

		a := w.apply(funeral, locTho, dienAn)
		w.process(a, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(a, dienAn, action.Returned)

		time.Sleep(time.Minute)
		b, err := os.ReadFile(file.Name())
		w.fatal(err)
		for _, line := range []string{
			`"parcel queued" machine=` + string(locTho), `"parcel taken" machine=` + string(dienAn),
			`event machine=` + string(dienAn), `"parcel taken" machine=` + string(dienKhanh),
			`event machine=` + string(dienKhanh), `"parcel taken" machine=` + string(locTho), `reported" machine=dir-.`,
		} {
			if !regexp.MustCompile(line + " trace=" + directory.Trace(a.alias)).Match(b) {
				w.t.Errorf("no line %s with the trace", line)
			}
		}
		status, err := w.ask("dir-1", "GET", "/health", nil)
		w.fatal(err)
		all := string(slices.Concat(b, status, w.health().Metrics()))
		for _, c := range w.citizens {
			for _, personal := range []string{c.Name, c.Identity, c.Phone, c.Login, a.alias} {
				if strings.Contains(all, personal) {
					w.t.Errorf("%q is in logs, status or metrics", personal)
				}
			}
		}
	})
}

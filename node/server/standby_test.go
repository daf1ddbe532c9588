package server

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/account/session"
	"motcua/node/server/standby"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
	"motcua/replication/storage/badgerfiles/badgertest"
)

// numbers gives a dossier code, and a number of a book.
func (m *machine) numbers() (code string, number uint32) {
	m.w.t.Helper()
	const book = numbering.Book[string]("test/numbers")
	ctx, name, series := m.w.t.Context(), fmt.Sprint(time.Now().UnixNano()), numbering.Series{Year: 2026, Kind: "x"}
	time.Sleep(time.Millisecond)
	var change ledger.Change
	code, err := m.node.office.Auditor.CodeFor(ctx, &change, digest.Of([]byte(name)), "")
	m.w.must(err, m.node.store.Update(ctx, func(t *store.Tx) (err error) {
		if number, err = book.Next(t, series, nil); err == nil && change.Extra != nil {
			err = change.Extra(t)
		}
		return errors.Join(err, book.Take(t, series, numbering.Entry[string]{Number: number, At: time.Now().UnixMilli()}))
	}))
	return code, number
}

func TestAnOfficeMovesOutAndBack(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, server *machine) {
		files := []string{"bank.json", "secrets/bank", "guardian/other/segment", "of a later version/a/b"}
		for _, name := range files {
			path := filepath.Join(server.dir, name)
			w.must(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte("{}"), 0o600))
		}
		secret := filepath.Join(t.TempDir(), "zalo") // only the first machine has it
		w.must(os.WriteFile(secret, []byte("the secret"), 0o600),
			os.WriteFile(filepath.Join(server.dir, "zalo.json"), fmt.Appendf(nil, `{"secret": %q}`, secret), 0o600))
		_, number := server.numbers()
		var done []string
		move := func(from, to *machine) {
			c := w.clerk(from, 300*time.Millisecond)
			time.Sleep(time.Second)
			v := from.invite(true)
			w.must(os.Remove(secret), to.join(v))
			if err := w.machine().join(v); err == nil {
				t.Fatal("an invitation has admitted two machines")
			}
			to.follow(nil)
			to.arrive()
			c.stop()
			done = append(done, c.done...)
			to.mustHave(done...)
			_, next := to.numbers()
			if number++; next != number || time.Since(c.last) > 10*time.Second {
				t.Errorf("number %d, want %d, after a pause of %v", next, number, time.Since(c.last))
			}
			var zalo struct{ Secret string }
			settings, err := os.ReadFile(filepath.Join(to.dir, "zalo.json"))
			w.must(err, json.Unmarshal(settings, &zalo))
			secret = zalo.Secret
			if b, err := os.ReadFile(secret); string(b) != "the secret" || !strings.HasPrefix(secret, to.dir) {
				t.Fatalf("the settings name %s, which has %q: %v", secret, b, err)
			}
			from.awaitFarewell()
			w.until("the directory has the new address", func() bool {
				me, _ := to.node.replica.Node(twoOffice)
				return me.Addr == to.addr()
			})
			if s, err := to.node.Status(); err != nil || len(s.Data.Damage) > 0 || s.Standby != nil {
				t.Errorf("after the move: %+v, %+v, %v", s.Data.Damage, s.Standby, err)
			}
		}
		own := w.machine()
		move(server, own)
		if err := server.join(own.invite(true)); err == nil || !strings.Contains(err.Error(), "node wipe") {
			t.Errorf("into the old folder: %v", err)
		}
		if err := Wipe(own.dir, true); err == nil {
			t.Fatal("a working office was wiped")
		}
		w.must(Wipe(server.dir, false))
		move(own, server)
		for _, name := range files {
			if b, err := os.ReadFile(filepath.Join(server.dir, name)); string(b) != "{}" {
				t.Errorf("%s has not travelled: %v", name, err)
			}
		}
	})
}

var errKilled = errors.New("killed")

// killer ends a standby at each step that it reaches for the first time, and does something else then.
type killer struct{ steps []string }

// run starts a machine again and again, until it has taken the office over.
func (k *killer) run(m *machine, started, killed func()) {
	for StandsBy(m.dir) {
		dead := make(chan struct{})
		m.follow(func(step string) error {
			select {
			case <-dead:
				return errKilled
			default:
			}
			if slices.Contains(k.steps, step) {
				return nil
			}
			k.steps = append(k.steps, step)
			m.cut(true)
			close(dead)
			return errKilled
		})
		started()
		select {
		case <-dead:
			m.kill()
			killed()
		case <-m.ended:
			m.w.must(m.err)
		case <-time.After(2 * time.Minute):
			m.w.t.Fatalf("it hangs after %q: %+v", k.steps, m.standby.Status().Standby)
		}
	}
}

func (k *killer) mustHaveMet(t *testing.T, steps ...string) {
	for _, step := range steps {
		if !slices.Contains(k.steps, step) {
			t.Errorf("no kill at %q, only at %q", step, k.steps)
		}
	}
}

func TestAMoveSurvivesAKillAtEveryStep(t *testing.T) {
	for _, both := range []bool{false, true} {
		withOffice(t, func(t *testing.T, w *twoMachines, old *machine) {
			next, k, clerks := w.machine(), &killer{}, []*clerk{w.clerk(old, 2*time.Second)}
			w.must(next.join(old.invite(true)))
			k.run(next, func() {}, func() {
				if both && !old.hasEnded() {
					clerks[len(clerks)-1].stop()
					old.kill()
					if err := old.serve(); errors.Is(err, directory.ErrFinal) {
						old.err = err
					} else {
						w.must(err)
						clerks = append(clerks, w.clerk(old, 2*time.Second))
					}
				}
			})
			k.mustHaveMet(t, "before staged", "staged", "old rows removed", "paused", "before accepted", "accepted",
				"adopted", "placed store", "placed enrolment")
			w.must(next.serve())
			for _, c := range clerks {
				c.stop()
				next.mustHave(c.done...)
			}
			old.awaitFarewell()
		})
	}
}

func TestATakeoverSurvivesAKillAtEveryStep(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, old *machine) {
		c := w.clerk(old, time.Second)
		next, k := w.standbyOf(old), &killer{}
		c.stop()
		next.catchUp()
		old.kill()
		next.kill()
		k.run(next, func() { w.must(next.takeOver(true)) }, func() {})
		k.mustHaveMet(t, "before fencing", "fencing", "claimed", "before fenced", "fenced", "adopted", "placed enrolment")
		w.must(next.serve())
		next.mustHave(c.done...)
		next.kill() // the old machine must learn it from the directory alone
		w.must(old.serve())
		if _, err := act(old.node, "too late"); !errors.Is(err, store.ErrFenced) && !errors.Is(err, store.ErrClosed) {
			t.Errorf("an act on the old machine: %v", err)
		}
		old.awaitFarewell()
	})
}

func TestAMachineThatIsCutOffStopsBeforeItsStandbyBegins(t *testing.T) {
	for name, cut := range map[string]func(old, next *machine){
		"from all":         func(old, _ *machine) { old.cut(true) },
		"from its standby": func(old, next *machine) { old.w.network.Part(old.addr(), next.sockets[1]) },
	} {
		withOffice(t, func(t *testing.T, w *twoMachines, old *machine) {
			next := w.standbyOf(old)
			old.numbers()
			next.catchUp()
			cut(old, next)
			given, last := map[string]bool{}, uint32(0)
			for range 2 {
				code, number := old.numbers()
				given[code], last = true, number
			}
			c := w.clerk(old, 500*time.Millisecond)
			w.must(next.takeOver(false))
			w.until("it is refused", func() bool { return next.standby.Status().Standby.Refusal != "" })
			w.must(next.takeOver(true))
			next.arrive() // within a minute
			begun := time.Now()
			for range 3 {
				if code, number := next.numbers(); given[code] || number <= last {
					t.Errorf("%s: %s or %d is given twice", name, code, number)
				}
			}
			old.cut(false)
			w.until("the old node has ended", old.hasEnded)
			if c.stop(); len(c.done) == 0 || !c.last.Before(begun) {
				t.Errorf("%s: %d old acts, the last at %v; the new machine began at %v", name, len(c.done), c.last, begun)
			}
			old.awaitFarewell()
			if _, err := act(next.node, "goes on"); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		})
	}
}

func TestAnOfficePausesOnlyWithoutStandbyAndDirectory(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		works := func(when string, want bool) {
			t.Helper()
			time.Sleep(30 * time.Second)
			_, err := act(office.node, when)
			s := office.node.primary.Status()
			if (err == nil) != want || s != nil && s.Paused == want {
				t.Fatalf("%s: %v, %+v", when, err, s)
			}
		}
		second := w.standbyOf(office)
		w.network.Part(office.addr(), twoDirectory)
		works("with the line cut", true)
		second.kill()
		works("alone", false)
		var p health.Pulse
		if pulseOfStandby(office.node.parts, &p); p.Standby == nil || p.Standby.Lag < 30 {
			t.Errorf("the metrics have %+v", p.Standby)
		}
		w.network.Meet(office.addr(), twoDirectory)
		works("with the directory", true)
		w.network.Part(office.addr(), twoDirectory)
		err := w.order(office.node.Admin(), "/standby/drop", nil, nil)
		if err == nil || !strings.Contains(err.Error(), "--risk-two-writers") {
			t.Fatalf("a drop without the directory: %v", err)
		}
		w.must(w.order(office.node.Admin(), "/standby/drop", map[string]bool{"riskTwoWriters": true}, nil))
		works("alone, without a standby", true)

		w.network.Meet(office.addr(), twoDirectory)
		time.Sleep(90 * time.Second)
		office.kill()
		second.follow(nil)
		w.must(second.takeOver(true))
		w.until("a dropped standby is refused", func() bool {
			return strings.Contains(second.standby.Status().Standby.Refusal, "dropped")
		})
	})
}

func TestAStandbyForgetsWhatIsDestroyed(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		const marked = "Nguyễn Thị Hủy"
		paper, err := act(office.node, marked)
		w.must(err)
		second := w.standbyOf(office)
		remains := func() (rows, papers bool) {
			second.stop()
			defer second.follow(nil)
			dir := filepath.Join(standby.CopyIn(second.dir), storeFolder)
			key, err := os.ReadFile(filepath.Join(dir, "store.key"))
			w.must(err, filepath.WalkDir(second.dir, func(path string, _ fs.DirEntry, err error) error {
				if strings.Contains(path, blobFolder) {
					b, _ := os.ReadFile(path)
					papers = papers || bytes.Contains(b, sealedBytes(w, office, paper.Blob))
				}
				return err
			}))
			return bytes.Contains(badgertest.Remains(w.t, dir, key), []byte(marked)), papers
		}
		if rows, papers := remains(); !rows || !papers {
			t.Fatalf("before the destruction: rows %v, papers %v", rows, papers)
		}
		second.catchUp()
		w.must(office.node.store.Update(t.Context(), func(t *store.Tx) error {
			return errors.Join(acts.Delete(t, marked), t.ReleaseBlob(paper.Blob, marked), t.WantRewrite())
		}))
		second.catchUp()
		if _, papers := remains(); papers {
			t.Error("the paper is still there")
		}
		w.must(office.node.store.Rewrite(t.Context()))
		second.catchUp()
		if rows, _ := remains(); rows {
			t.Error("the standby's files still have the row")
		}
	})
}

func sealedBytes(w *twoMachines, m *machine, name digest.Digest) []byte {
	r, err := m.node.blobs.Raw(w.t.Context(), name)
	w.must(err)
	var b bytes.Buffer
	_, err = b.ReadFrom(r)
	w.must(err, r.Close())
	return b.Bytes()
}

func TestAStandbyThatHasMissedADeletionFetchesEverything(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		second := w.standbyOf(office)
		second.stop()
		s, err := store.Open(filepath.Join(standby.CopyIn(second.dir), storeFolder), store.Options{})
		w.must(err)
		w.must(s.Update(t.Context(), func(t *store.Tx) error { return t.Set("left over", []byte("x")) }), s.Close())
		second.follow(nil)
		w.must(second.takeOver(false))
		second.arrive()
		w.must(second.node.store.View(func(tx *store.Tx) error {
			_, found, err := tx.Get("left over")
			if found {
				t.Error("the copy has a row that the office had not")
			}
			return err
		}))
		office.awaitFarewell()
	})
}

func TestAWholeCopyIsWipedOnlyByForce(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		second := w.standbyOf(office)
		second.stop()
		if err := Wipe(second.dir, false); err == nil || !strings.Contains(err.Error(), "only copy") {
			t.Fatalf("without force: %v", err)
		}
		if w.must(Wipe(second.dir, true)); StandsBy(second.dir) {
			t.Error("the copy is still there")
		}
	})
}

func TestAHandOverThatMissesItsLastAnswerIsNotCalledRefused(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		second, missed := w.standbyOf(office), false
		second.stop()
		second.follow(func(step string) error {
			if step != "before accepted" || missed {
				return nil
			}
			missed = true
			return errors.New("the answer is lost")
		})
		w.must(second.takeOver(false))
		second.arrive()
		if s := second.standby.Status().Standby; !missed || s.Refusal != "" {
			t.Errorf("missed: %v, %+v", missed, s)
		}
		office.awaitFarewell()
	})
}

func TestTheHeadTakesOverByAClick(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		second := w.standbyOf(office)
		w.network.Part(office.addr(), twoDirectory) // which does not know these accounts
		time.Sleep(time.Second)
		_, err := act(office.node, "the last act")
		w.must(err)
		office.addStaff("head", "signatory", session.NewSecret())
		office.addStaff("clerk", "desk", session.NewSecret())
		codes := office.addRecovery("head", "clerk")
		second.catchUp()
		office.kill()
		time.Sleep(6 * time.Second)
		page := standby.Page(second.standby.follower, slog.New(slog.DiscardHandler))
		post := func(want string, form ...string) string {
			t.Helper()
			v := url.Values{}
			for i := 0; i < len(form); i += 2 {
				v.Set(form[i], form[i+1])
			}
			q, rec := httptest.NewRequest(http.MethodPost, "/en/desk/standby", nil), httptest.NewRecorder()
			q.PostForm = v
			if page.ServeHTTP(rec, q); !strings.Contains(rec.Body.String(), want) {
				t.Fatalf("no %q in %s", want, rec.Body)
			}
			return rec.Body.String()
		}
		post("is wrong", "login", "head", "password", "not the password", "code", codes["head"])
		post("is wrong", "login", "head", "password", headPassword)
		post("Only a signatory", "login", "clerk", "password", headPassword, "code", codes["clerk"])
		post("Sign in again", "ticket", "guessed", "force", "yes")
		if second.standby.Status().Standby.TakingOver {
			t.Fatal("it takes over without the head")
		}
		offer := post("A takeover loses what was done there after", "login", "head", "password", headPassword,
			"code", codes["head"])
		post("is wrong", "login", "head", "password", headPassword, "code", codes["head"]) // it is spent
		var form []string
		for _, m := range regexp.MustCompile(`name="(ticket|force)" value="([^"]+)"`).FindAllStringSubmatch(offer, -1) {
			form = append(form, m[1], m[2])
		}
		post("Taking over", form...)
		second.arrive()
		second.mustHave("the last act")
	})
}

// addRecovery gives accounts recovery codes, and returns one of each.
func (m *machine) addRecovery(logins ...string) map[string]string {
	codes := map[string]string{}
	m.w.must(m.node.store.Update(m.w.t.Context(), func(t *store.Tx) (err error) {
		for _, login := range logins {
			a, _, errRead := t.Accounts().ByLogin(login)
			var all []string
			a.Version++
			all, a.Recovery = session.NewRecovery(a.ID)
			codes[login], err = all[0], errors.Join(err, errRead, t.Accounts().Put(a))
		}
		return err
	}))
	return codes
}

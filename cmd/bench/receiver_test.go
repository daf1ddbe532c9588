package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"motcua/cmd/internal/demo/eventconsumer"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/integration/events/cloudevent"
	ot "motcua/node/testkit/officetest"
	"motcua/node/web/api"
)

// faultyProxy passes requests on to a node, and changes the first one for the stream.
func faultyProxy(t *testing.T, n *ot.Node, change func(*http.Request)) string {
	node, once := api.New(n.Office, nil, nil), sync.Once{}
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawQuery != "" {
			once.Do(func() { change(r) })
		}
		node.ServeHTTP(w, r)
	}))
	t.Cleanup(s.Close)
	return s.URL
}

// streamUntil receives up to a number, and returns the register and all that went wrong.
func streamUntil(t *testing.T, r *eventconsumer.Consumer, dir string, last uint64) (file []byte, failures error) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	r.Office, r.Register = ot.Commune, ot.MustOf(eventconsumer.OpenRegister(dir))
	defer r.Register.Close()
	r.Failed = func(err error) { failures = errors.Join(failures, err) }
	r.Applied = func(e cloudevent.Event) {
		if e.Number() == last {
			stop()
		}
	}
	r.Failed(r.Stream(ctx))
	return ot.MustOf(os.ReadFile(filepath.Join(dir, eventconsumer.FileName))), failures
}

func TestEachEventIsAppliedOnceWhateverTheLineDoes(t *testing.T) {
	p := ot.NewProvince(t)
	province, n, dir := p.Chart(), p.Offices[ot.Commune], t.TempDir()
	p.Returned()
	_, key := n.ReadingKey(apikey.PersonalAll)
	_, other := n.ReadingKey(apikey.PersonalNone)
	honest := faultyProxy(t, n, func(*http.Request) {})
	want, err := streamUntil(t, &eventconsumer.Consumer{Node: honest, Key: key, Province: province}, dir, 9)
	if err != nil || bytes.Count(want, []byte("\n")) != 9 {
		t.Fatalf("%v\n%s", err, want)
	}
	for noticed, change := range map[error]func(*http.Request){
		nil:                  func(r *http.Request) { r.URL.RawQuery = "after=0" },
		eventconsumer.ErrGap: func(r *http.Request) { r.URL.RawQuery = "after=8" },
		cloudevent.ErrForged: func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+other) },
	} {
		ot.Must(t, os.Truncate(filepath.Join(dir, eventconsumer.FileName), int64(len(want)/2))) // as a power cut leaves it
		got, err := streamUntil(t, &eventconsumer.Consumer{Node: faultyProxy(t, n, change), Key: key, Province: province},
			dir, 9)
		if !errors.Is(err, noticed) || !bytes.Equal(got, want) {
			t.Errorf("%v, want %v\n%s", err, noticed, got)
		}
	}

	stranger := &eventconsumer.Consumer{Node: honest, Key: key, Province: directory.Fingerprint{}}
	got, err := streamUntil(t, stranger, t.TempDir(), 9)
	if !errors.Is(err, cloudevent.ErrProvince) || len(got) > 0 {
		t.Errorf("for another province: %v, want %v\n%s", err, cloudevent.ErrProvince, got)
	}

	got, err = streamUntil(t, &eventconsumer.Consumer{Node: honest, Key: "wrong", Province: province}, t.TempDir(), 9)
	if !strings.Contains(fmt.Sprint(err), "the node refuses") || len(got) > 0 {
		t.Errorf("with a wrong key: %v, want a refusal\n%s", err, got)
	}
}

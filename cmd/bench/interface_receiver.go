package bench

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"motcua/cmd/internal/demo/eventconsumer"
	"motcua/node/integration/events/cloudevent"
)

// sampleReceiver is `motcua events receive` as a process of its own.
type sampleReceiver struct {
	name, dir, key string
	line           []string

	cmd     *exec.Cmd
	said    bytes.Buffer
	reading sync.WaitGroup
	lags    []float64 // ms from each act until this process had it on disk; read them after kill
}

func (s *sampleReceiver) start() error {
	s.cmd, s.lags = exec.Command(s.line[0], s.line[1:]...), nil
	s.said.Reset()
	s.cmd.Env, s.cmd.Stderr = append(os.Environ(), "MOTCUA_KEY="+s.key), &s.said
	out, err := s.cmd.StdoutPipe()
	if err != nil {
		return err
	}
	s.reading.Go(func() {
		for lines := bufio.NewScanner(out); lines.Scan(); {
			first, _, _ := strings.Cut(lines.Text(), " ")
			if at, err := time.Parse(time.RFC3339, first); err == nil {
				s.lags = append(s.lags, time.Since(at).Seconds()*1000)
			}
		}
	})
	return s.cmd.Start()
}

// kill is kill -9.
func (s *sampleReceiver) kill() {
	if s.cmd != nil && s.cmd.Process != nil {
		s.cmd.Process.Kill()
		s.reading.Wait()
		s.cmd.Wait()
	}
}

func (s *sampleReceiver) restart() error {
	s.kill()
	return s.start()
}

func (s *sampleReceiver) register() []byte {
	text, _ := os.ReadFile(filepath.Join(s.dir, eventconsumer.FileName)) // none yet is an empty one
	return text
}

// await waits until the register has the event of a cursor.
func (s *sampleReceiver) await(ctx context.Context, cursor string) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for ; ctx.Err() == nil; pause(ctx, 200*time.Millisecond) {
		if text := s.register(); bytes.Contains(text, []byte(`"`+cursor+`"`)) && bytes.HasSuffix(text, []byte("\n")) {
			return nil
		}
	}
	s.kill()
	return fmt.Errorf("the receiver by %s has not caught up: %w: %s", s.name, ctx.Err(), &s.said)
}

// faults counts the events that a register lacks, has twice, has out of order, or should not have.
func faults(register []byte, signed map[string]bool) (n int) {
	missing, position := maps.Clone(signed), map[string]uint64{}
	for line := range bytes.Lines(register) {
		var e cloudevent.Event
		if json.Unmarshal(line, &e) != nil || !missing[e.ID] || e.Data.Position != position[e.Data.Chain]+1 {
			n++
			continue
		}
		delete(missing, e.ID)
		position[e.Data.Chain]++
	}
	return n + len(missing)
}

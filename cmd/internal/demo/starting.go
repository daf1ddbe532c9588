package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"

	"motcua/cmd/internal/adminsocket"
)

// startingFolder is in a demo's folder while the demo starts, and has a socket of its own. If nothing answers there,
// the demo was killed before it was ready.
const startingFolder = "starting"

var errStarting = errors.New("the demo is still starting; try again when it says that it is ready")

// isStarting tells whether a demo starts in a folder, even one that is too busy to answer.
func isStarting(dir string) bool {
	_, err := answering(filepath.Join(dir, startingFolder))
	return err == nil || errors.Is(err, context.DeadlineExceeded)
}

// markStarting tells other terminals that the demo starts, until unmark is called.
func (d *Demo) markStarting() (unmark func(), err error) {
	dir := d.folder(startingFolder)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("demo folder: %w", err)
	}

	ctx, stop := context.WithCancel(context.Background())
	wait, err := adminsocket.Start(ctx, dir, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	if err != nil {
		stop()
		return nil, err
	}

	withdraw, err := announce(d.dir)
	if err != nil { // other terminals then find the demo only with --data
		withdraw = func() {}
	}
	return func() {
		withdraw()
		stop()
		wait()
		os.RemoveAll(dir)
	}, nil
}

// ownName matches what a founding writes at the top of its folder, with temporary files and the signers' sockets.
var ownName = regexp.MustCompile(`^(dir-\d+|H32[.\d]*(\.sign)?|\.new-\d+|signers\.json|tour\.json|` +
	`genesis|letters|nation|recovery-demo|roots|scans|starting|tax-office)$`)

// isAbandoned tells whether a folder without a plan holds a founding that was killed, and nothing else.
func isAbandoned(entries []os.DirEntry) bool {
	marked := false
	for _, e := range entries {
		if !ownName.MatchString(e.Name()) {
			return false
		}
		marked = marked || e.Name() == startingFolder
	}
	return marked
}

// mustBeUnused fails unless a province may be founded in a folder.
func mustBeUnused(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("demo folder: %w", err)
	}
	if len(entries) > 0 && !isAbandoned(entries) {
		return fmt.Errorf("demo folder %s: it holds other files, or a demo that was interrupted while it was "+
			"founded; empty it or choose another --data", dir)
	}
	return nil
}

// empty removes what an unfinished founding has left in the folder. The mark stays, so that a crash here leaves a
// folder that the next start empties.
func (d *Demo) empty() {
	entries, _ := os.ReadDir(d.dir)
	for _, e := range entries {
		if e.Name() != startingFolder {
			os.RemoveAll(d.folder(e.Name()))
		}
	}
}

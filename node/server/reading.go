package server

import (
	"context"
	"errors"

	"motcua/node/base/atom"
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/document/ocr"
)

// ReadingStatus tells whether the words of scans are read.
type ReadingStatus struct {
	Installed bool   `json:"installed"`         // Tesseract is
	Problem   string `json:"problem,omitempty"` // why nothing is read
}

// Recogniser looks for Tesseract, for the pages. The node's status tells what it found last.
func (n *Server) Recogniser(ctx context.Context) (textlayer.Recogniser, error) {
	found, err := ocr.Find(ctx)
	s := &ReadingStatus{Installed: !errors.Is(err, ocr.ErrNoProgram)}
	if err != nil {
		s.Problem = err.Error()
	}
	atom.Store(&n.reading, s)
	return found, err
}

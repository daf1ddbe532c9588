//go:build unix

package main

import (
	"context"
	"image"
	"path/filepath"
	"syscall"

	"motcua/crypto/digest"
	"motcua/directory/datadir"
	"motcua/node/document/ocr"
	"motcua/node/document/ocr/extract"
)

// timedEngine adds up the processor time of Tesseract, also of the runs that it answers from its cache.
type timedEngine struct {
	ocr.Engine
	cache   string // "" for none
	seconds float64
}

type cachedRun struct {
	Words   []extract.Word
	Seconds float64
}

func processorSeconds(who int) float64 {
	var used syscall.Rusage
	syscall.Getrusage(who, &used) // it fails only for another who
	return float64(used.Utime.Nano()+used.Stime.Nano()) / 1e9
}

// read also returns the processor time of decoding, preparing, recognising and extracting.
func (e *timedEngine) read(ctx context.Context, file []byte) (r ocr.Result, seconds float64, err error) {
	before := processorSeconds(syscall.RUSAGE_SELF)
	m, err := decode(file)
	if err == nil {
		r, err = ocr.Read(ctx, e, m)
	}
	return r, processorSeconds(syscall.RUSAGE_SELF) - before + e.seconds, err
}

func (e *timedEngine) Recognise(ctx context.Context, m *image.Gray, mode ocr.Mode) (_ []extract.Word, err error) {
	var run cachedRun
	defer func() { e.seconds += run.Seconds }()
	path := filepath.Join(e.cache, digest.Of(m.Pix).String()+"-"+mode.String()+".json")
	file := datadir.JSONFile{Path: path, Required: true}
	if e.cache != "" && file.Load(&run) == nil {
		return run.Words, nil
	}
	before := processorSeconds(syscall.RUSAGE_CHILDREN)
	run.Words, err = e.Engine.Recognise(ctx, m, mode)
	if run.Seconds = processorSeconds(syscall.RUSAGE_CHILDREN) - before; err != nil || e.cache == "" {
		return run.Words, err
	}
	return run.Words, file.Save(run)
}

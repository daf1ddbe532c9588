package checkout

import (
	"context"
	"encoding/json"
	"io"
	"net/http"

	"motcua/directory"
	"motcua/node/integration/national/paygate"
	"motcua/node/store/env"
)

// The addresses at which the platform calls the bridge. Their last parts are those that OpenCPS has.
const (
	resultPath = "/payment/dpnhankqthanhtoanhs"
	lookupPath = "/payment/{secret}/dptracuuthanhtoanhs"
)

const maxRequest = 64 << 10 // bytes

// Mount mounts what the platform calls. A node without a connection answers "not found".
func (s *Service) Mount(mux *http.ServeMux) {
	mux.Handle("POST "+resultPath, s.serve(s.answerResult))
	mux.Handle("POST "+lookupPath, s.serve(s.answerLookup))
}

// serve adapts a function that returns a JSON value, or nil for "not found".
func (s *Service) serve(answer func(*http.Request, *paygate.Client, []byte) any) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxRequest))
		if err != nil {
			http.Error(w, "the message is cut off, or larger than 64 KiB", http.StatusRequestEntityTooLarge)
			return
		}
		var out any
		if c := s.Client(); c != nil {
			out = answer(r, c, body)
		}
		if out == nil {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/json; charset=utf-8")
		w.Header().Set("Cache-Control", "no-store")
		json.NewEncoder(w).Encode(out)
	}
}

func (s *Service) answerResult(r *http.Request, c *paygate.Client, body []byte) any {
	result, err := c.ReadResult(body)
	if err == nil {
		err = s.take(context.WithoutCancel(r.Context()), result)
	}
	s.noteCall("result", err)
	return paygate.Acknowledge(body, err == nil)
}

func (s *Service) answerLookup(r *http.Request, c *paygate.Client, body []byte) any {
	if !c.MayLookUp(r.PathValue("secret")) {
		return nil
	}
	ctx, cancel := context.WithTimeout(r.Context(), env.CallTime)
	defer cancel()
	return c.Owes(body, s.Now(), func(code string) (paygate.Order, error) {
		office, own, err := s.Locate(code)
		if err != nil || office == "" {
			return paygate.Order{}, directory.Errorf("pay", directory.NotFound, "no such dossier")
		}
		b, err := s.askBill(ctx, string(office), billQuestion{Code: own})
		if b.NoAccount {
			err = directory.Errorf("pay", directory.Invalid, "the office has no account for fees")
		}
		return b.Order, err
	})
}

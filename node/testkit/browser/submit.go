package browser

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
)

// A File is chosen in a control of a form.
type File struct {
	Control string
	Name    string
	Content []byte
}

// Fill types in pairs of names and values. Each value replaces what its control held.
func (f Form) Fill(typed ...string) {
	for i := 0; i+1 < len(typed); i += 2 {
		f.Values.Set(typed[i], typed[i+1])
	}
}

// Request returns the request that posts the form, for [Load]. The action is relative to the address base.
// Only a multipart form sends the files.
func (f Form) Request(ctx context.Context, base string, files ...File) (*http.Request, error) {
	from, err := url.Parse(base)
	if err != nil {
		return nil, fmt.Errorf("address of the form's page: %w", err)
	}
	to, err := from.Parse(f.Action)
	if err != nil {
		return nil, fmt.Errorf("action of the form: %w", err)
	}

	mediaType, body := f.encode(files)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, to.String(), bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("post to %s: %w", to.Path, err)
	}
	r.Header.Set("Content-Type", mediaType)
	return r, nil
}

func (f Form) encode(files []File) (mediaType string, _ []byte) {
	if !f.Multipart {
		return "application/x-www-form-urlencoded", []byte(f.Values.Encode())
	}

	var body bytes.Buffer // writing to it cannot fail
	w := multipart.NewWriter(&body)
	writeFields := func(afterFile bool) {
		for _, name := range slices.Sorted(maps.Keys(f.Values)) {
			if slices.Contains(f.AfterFile, name) != afterFile {
				continue
			}
			for _, value := range f.Values[name] {
				w.WriteField(name, value)
			}
		}
	}

	// The server reads the parts as a stream, so each field stays on its side of the files.
	writeFields(false)
	for _, file := range files {
		part, _ := w.CreateFormFile(file.Control, file.Name)
		part.Write(file.Content)
	}
	writeFields(true)

	w.Close()
	return w.FormDataContentType(), body.Bytes()
}

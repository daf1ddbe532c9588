package history

import (
	"context"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"motcua/node/base/httpclient"
)

// browser posts the desk's forms, for work that only pages offer.
type browser struct{ *http.Client }

func newBrowser() browser {
	return browser{httpclient.Options{Timeout: parcelTime, Connections: httpclient.Connections{Direct: true}}.Client()}
}

var (
	hiddenField = regexp.MustCompile(`<input type="hidden" name="([^"]*)" value="([^"]*)"`)
	markup      = regexp.MustCompile(`(?s)^.*<main[^>]*>|(<[^>]*>|\s)+`)
)

// submit posts a form until it is stored, and returns the query of the page that follows. A form of the counter first
// comes back, to show what it would store.
func (b browser) submit(ctx context.Context, o *Office, by Officer, path string, form url.Values) (url.Values, error) {
	session, err := o.Session(by.Account)
	if err != nil {
		return nil, err
	}
	var page string
	for range 3 {
		var next *url.URL
		if next, page, err = b.send(ctx, o, session, http.MethodPost, path, form); err != nil {
			return nil, err
		}
		if next != nil && strings.HasSuffix(next.Path, "/sign-in") {
			return nil, fmt.Errorf("post %s: the session of %s is refused", path, by.Login)
		}
		if next != nil {
			return next.Query(), nil
		}
		takeHidden(form, page)
	}
	return nil, fmt.Errorf("post %s: it is not stored: %.600s", path, markup.ReplaceAllString(page, " "))
}

func takeHidden(form url.Values, page string) {
	for _, field := range hiddenField.FindAllStringSubmatch(page, -1) {
		form.Set(field[1], html.UnescapeString(field[2]))
	}
}

// confirm has an officer confirm what a colleague has asked for.
func (b browser) confirm(ctx context.Context, o *Office, by Officer) error {
	const path = "/desk/confirmations"
	session, err := o.Session(by.Account)
	if err != nil {
		return err
	}
	_, page, err := b.send(ctx, o, session, http.MethodGet, path, nil)
	if err != nil {
		return err
	}

	form := url.Values{}
	takeHidden(form, page)
	_, err = b.submit(ctx, o, by, path, form)
	return err
}

// send returns where the answer leads, or else its page.
func (b browser) send(
	ctx context.Context, o *Office, session, method, path string, form url.Values,
) (next *url.URL, page string, err error) {
	body := strings.NewReader(form.Encode())
	r, err := http.NewRequestWithContext(ctx, method, "http://"+o.Addr+"/vi"+path, body)
	if err != nil {
		return nil, "", err
	}
	r.Host = strings.TrimPrefix(o.Portal, "http://")
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Accept-Encoding", "identity")
	r.AddCookie(&http.Cookie{Name: "motcua-desk-" + string(o.Code), Value: session})
	answer, err := b.Do(r)
	if err != nil {
		return nil, "", err
	}
	defer answer.Body.Close()
	read, err := io.ReadAll(answer.Body)
	next, _ = answer.Location() // nil where it has none
	return next, string(read), err
}

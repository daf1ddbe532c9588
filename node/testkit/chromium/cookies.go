//go:build e2e

package chromium

import (
	"io"
	"net/http"
	"strings"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
)

// SetCookies gives the tab cookies for all paths of an address's host.
func (b *Tab) SetCookies(url string, cookies []*http.Cookie) {
	b.T.Helper()
	for _, c := range cookies {
		call(b, network.SetCookie, network.SetCookieParams{Name: c.Name, Value: c.Value, URL: url, Path: "/"})
	}
}

// DeleteCookie drops a cookie of an address, as the browser does when it expires.
func (b *Tab) DeleteCookie(url, name string) {
	b.T.Helper()
	call(b, network.DeleteCookies, network.DeleteCookiesParams{Name: name, URL: url})
}

// ClearCookies drops all cookies.
func (b *Tab) ClearCookies() {
	b.T.Helper()
	call(b, network.ClearBrowserCookies, cdp.Empty{})
}

// Download fetches an address through a client, with the cookies of the present page. The status must be 200.
func (b *Tab) Download(client *http.Client, url string) []byte {
	b.T.Helper()
	request, err := http.NewRequestWithContext(b.ctx, http.MethodGet, strings.Replace(url, LANHost, "127.0.0.1", 1), nil)
	if err != nil {
		b.T.Fatal(err)
	}
	for _, c := range call(b, network.GetCookies, network.GetCookiesParams{}).Cookies {
		request.AddCookie(&http.Cookie{Name: c.Name, Value: c.Value})
	}

	response, err := client.Do(request)
	if err != nil {
		b.T.Fatalf("download %s: %v", url, err)
	}
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		b.T.Fatalf("download %s: %s, %v: %.200s", url, response.Status, err, body)
	}
	return body
}

package notice

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/internal/httpclient"
)

// smsTime bounds one request to the gateway.
const smsTime = time.Minute

// smsLine posts one message after the other to a gateway.
type smsLine struct {
	url, token string
	client     *http.Client
}

func (g Gateway) open(context.Context) (Line, error) {
	if dir, ok := strings.CutPrefix(g.URL, InFolder); ok {
		return folderLine{dir, SMS}, nil
	}
	token, err := ReadSecret(g.Secret)
	if err != nil {
		return nil, fmt.Errorf("SMS gateway: %w", err)
	}
	c, err := trust("", g.Roots)
	if err != nil {
		return nil, fmt.Errorf("SMS gateway: %w", err)
	}
	options := httpclient.Options{Timeout: smsTime, MaxAnswer: maxWords, Connections: httpclient.Connections{TLS: c}}
	return &smsLine{g.URL, token, options.Client()}, nil
}

// Text is what a gateway is sent.
type Text struct {
	ID   string `json:"id"`
	To   string `json:"to"` // with the country's code and no sign: 84901234567
	Text string `json:"text"`
}

func international(phone string) string { return "84" + strings.TrimPrefix(phone, "0") }

// maxWords bounds what is read of a gateway's answer, in bytes.
const maxWords = 1 << 10

// Send implements Line.
func (l *smsLine) Send(ctx context.Context, to string, n Notice) error {
	body, err := json.Marshal(Text{n.ID(), international(to), n.Short()})
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, l.url, bytes.NewReader(body))
	if err != nil {
		return fmt.Errorf("SMS gateway: %w", err)
	}
	r.Header.Set("Content-Type", "application/json")
	if l.token != "" {
		r.Header.Set("Authorization", "Bearer "+l.token)
	}
	resp, err := l.client.Do(r)
	if err != nil {
		return fmt.Errorf("SMS gateway: %w", err)
	}
	defer resp.Body.Close()
	words, _ := io.ReadAll(resp.Body) // the status decides, and the words only explain it
	return judge(resp.StatusCode, string(words))
}

// judge tells what an answer says of the one message from what it says of all.
func judge(status int, words string) error {
	switch status {
	case http.StatusBadRequest, http.StatusUnprocessableEntity:
		return &Refusal{Code: fmt.Sprint(status), Final: true, words: words}
	}
	if status < 200 || status > 299 {
		return fmt.Errorf("SMS gateway: answer %d %s", status, http.StatusText(status))
	}
	return nil
}

// Close implements Line.
func (l *smsLine) Close() error {
	l.client.CloseIdleConnections()
	return nil
}

// Reachable tells whether an address of an account is one that a channel reaches: of telephones, the mobile ones of
// Việt Nam.
func (c Channel) Reachable(to string) bool {
	if c == Email {
		return directory.Mailable(to)
	}
	return len(to) == 10 && to[0] == '0' && strings.ContainsRune("35789", rune(to[1])) &&
		strings.Trim(to, "0123456789") == ""
}

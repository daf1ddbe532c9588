package mail

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/httpclient"
	"motcua/node/mail/sms"
)

// smsTime bounds one request to the gateway.
const smsTime = time.Minute

// smsLine posts one message after the other to a gateway.
type smsLine struct {
	url, token string
	client     *http.Client
}

// maxAnswer bounds a gateway's answer, in bytes. A list of templates is the longest.
const maxAnswer = 1 << 20

func (p *Post) openGateway(g Gateway) (Line, error) {
	if dir, ok := strings.CutPrefix(g.URL, InFolder); ok {
		return folderLine{dir, SMS}, nil
	}
	c, err := p.clientOf(g)
	switch {
	case err != nil:
		return nil, fmt.Errorf("SMS gateway: %w", err)
	case c.Provider != "":
		return providerLine{c, g}, nil
	}
	return &smsLine{g.URL, c.Secret, c.HTTP}, nil
}

func (p *Post) clientOf(g Gateway) (sms.Client, error) {
	c := sms.Client{Settings: sms.Parse(g.URL), Tokens: p.zaloTokens()}
	secret, errSecret := ReadSecret(g.Secret)
	roots, err := trust("", g.Roots)
	c.Secret, c.HTTP = secret, httpclient.Options{
		Timeout: smsTime, MaxAnswer: maxAnswer, Transport: p.Transport, Connections: httpclient.Connections{TLS: roots},
	}.Client()
	if c.Provider != "" && c.Name() == "" { // the province's settings may come from a later version
		return c, fmt.Errorf("this version does not know the provider %q; upgrade it", c.Provider)
	}
	return c, cmp.Or(errSecret, err)
}

// Text is what a gateway is sent.
type Text struct {
	ID   string `json:"id"`
	To   string `json:"to"` // with the country's code and no sign: 84901234567
	Text string `json:"text"`
}

func international(phone string) string { return "84" + strings.TrimPrefix(phone, "0") }

// maxWords bounds what is quoted of a gateway's answer, in bytes.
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
	answer, _ := io.ReadAll(resp.Body) // one that breaks off leaves the status to decide
	return judge(resp.StatusCode, answer)
}

// judge tells what an answer says of the one message from what it says of all.
func judge(status int, body []byte) error {
	words := string(body[:min(len(body), maxWords)])
	switch status {
	case http.StatusBadRequest, http.StatusUnprocessableEntity:
		return &Refusal{Code: fmt.Sprint(status), Final: true, words: words}
	}
	if status < 200 || status > 299 {
		return fmt.Errorf("SMS gateway: answer %d %s", status, http.StatusText(status))
	}
	if member := failureIn(body); member != "" { // its codes are not known, so the fault may pass
		return &Refusal{Code: fmt.Sprintf("%d (%s)", status, member), words: words}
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

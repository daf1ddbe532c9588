package entrypoint

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/account/oidc"
)

// Annex names the annex of the catalogue that holds the province's address. Offices trust no other door.
const Annex = "address"

type annex struct {
	Address string `json:"address"`
}

// Builtin is the annex of a province that has no address of its own.
func Builtin() []byte { return []byte(`{"address": ""}`) }

// Origin returns scheme and host of a site to which sessions may be sent.
func Origin(address string) (string, error) {
	u, err := url.Parse(strings.ToLower(strings.TrimSpace(address)))
	if err != nil || !oidc.Protected(u) || strings.Trim(u.Path, "/")+u.RawQuery != "" ||
		strings.Trim(u.Host, "abcdefghijklmnopqrstuvwxyz0123456789.-:[]") != "" {
		return "", fmt.Errorf("address %.100q: want https://HOST without a path", address)
	}
	return u.Scheme + "://" + u.Host, nil
}

// AddressIn returns the address in an annex, "" for none.
func AddressIn(a directory.Annex) string {
	var v annex
	if json.Unmarshal(a.Body, &v) != nil {
		return ""
	}
	origin, _ := Origin(v.Address)
	return origin
}

// Lint checks an annex before it is published.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var v annex
	err := catalogue.DecodeStrictly(body, &v)
	if err == nil && v.Address != "" {
		_, err = Origin(v.Address)
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

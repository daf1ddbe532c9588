package host

import (
	"fmt"
	"testing"
)

func TestProxiesAreAddressesAndNetworks(t *testing.T) {
	for list, want := range map[string]string{
		"":                              "[]",
		"none":                          "[]",
		"10.0.0.5, 10.1.2.3/16,fd00::5": "[10.0.0.5/32 10.1.0.0/16 fd00::5/128]",
	} {
		if got, err := ParseProxies(list); err != nil || fmt.Sprint(got) != want {
			t.Errorf("proxies of %q = %v, %v; want %s", list, got, err, want)
		}
	}

	for _, list := range []string{"proxy.example.vn", "10.0.0.5:443", "0.0.0.0", "0.0.0.0/0", "::/0", "10.0.0.5,none"} {
		if got, err := ParseProxies(list); err == nil {
			t.Errorf("proxies of %q = %v, want an error", list, got)
		}
	}
}

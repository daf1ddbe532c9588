package nodecmd

import (
	"testing"

	"motcua/node/server"
	"motcua/node/signing"
)

func TestSigningFlagsChangeOnlyWhatTheyName(t *testing.T) {
	smart := signing.Service{URL: "https://127.0.0.1/sca/sp769", Client: "a", Secret: "s"}
	was := server.SigningSettings{Socket: "/s", SmartCA: smart, NoOCSP: true}
	for _, c := range []struct {
		flags signingFlags
		want  server.SigningSettings // zero for a refusal
	}{
		{signingFlags{}, was},
		{signingFlags{ocsp: "on"}, server.SigningSettings{Socket: "/s", SmartCA: smart}},
		{
			signingFlags{phone: "mysign", service: smart},
			server.SigningSettings{Socket: "/s", SmartCA: smart, MySign: smart, NoOCSP: true},
		},
		{
			signingFlags{phone: "smartca", service: signing.Service{URL: "none"}},
			server.SigningSettings{Socket: "/s", NoOCSP: true},
		},
		{flags: signingFlags{ocsp: "yes"}},
		{flags: signingFlags{phone: "smartca"}},
		{flags: signingFlags{service: smart}},
	} {
		got := was
		if err := c.flags.change(&got); err != nil {
			got = server.SigningSettings{}
		}
		if got != c.want {
			t.Errorf("%+v: %+v", c.flags, got)
		}
	}
}

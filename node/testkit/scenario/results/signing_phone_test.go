package results_test

import (
	"testing"

	"motcua/node/signing"
)

func TestASecretGoesOnlyToAProperAddress(t *testing.T) {
	for address, good := range map[string]bool{
		"https://ca.example.vn/sca/sp769": true, "http://127.0.0.1:8700/sca/sp769": true,
		"http://ca.example.vn/sca/sp769": false, "https://a:b@ca.example.vn": false, "ca.example.vn": false, "": false,
	} {
		s := signing.Service{URL: address, Client: "a", Secret: "s"}
		if err := s.Validate(signing.SmartCA); (err == nil) != good {
			t.Errorf("%q: %v", address, err)
		}
		if s.Validate(signing.MySign) == nil {
			t.Errorf("%q: MySign is taken without a profile", address)
		}
	}
}

package signedqr

import (
	"testing"
)

func TestAStampStandsWithItsKeyAndItsOffice(t *testing.T) {
	_, e, s := fixture()
	for what, c := range map[string]struct {
		change func(*Keys)
		want   Verdict
	}{
		"revoked as it signed": {func(k *Keys) { k.All[0].Revoked = given.Unix() }, DeadKey},
		"expired as it signed": {func(k *Keys) { k.All[0].Expired = given.Unix() }, DeadKey},
		"revoked later":        {func(k *Keys) { k.All[0].Revoked = given.Unix() + 1 }, LostKey},
		"recalled":             {func(k *Keys) { k.Recalls = []Recall{{Office: "H32.1", Ref: "ab"}} }, Recalled},
		"recalled by another":  {func(k *Keys) { k.Recalls = []Recall{{Office: "H32.2", Ref: "AB"}} }, Genuine},
	} {
		keys := KeysOf(e)
		c.change(&keys)
		if got := keys.Check(must(Parse(s.QR))).Verdict; got != c.want {
			t.Errorf("%s: %s, want %s", what, got, c.want)
		}
	}
}

func TestAnOfficeVouchesOnlyForItself(t *testing.T) {
	key, e, _ := fixture()
	v := Vouched{Office: "H32.1", Ref: "AB", Word: must(Vouch(key, "AB", nil)), At: given}
	if KeysOf(e).Confirms(v) == "" {
		t.Error("its own word is not confirmed")
	}
	if v.Office = "H32.2"; KeysOf(e).Confirms(v) != "" {
		t.Error("its word counts for another office")
	}
}

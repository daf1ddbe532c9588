package command_test

import (
	"slices"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
)

// TestKeyCommandsKeepTheirForm holds the bytes of the commands of keys. A signature differs each time it is made:
// those here are of equal length and say nothing.
func TestKeyCommandsKeepTheirForm(t *testing.T) {
	old, next := directorytest.Identity(100), directorytest.Identity(110)
	r, err := directory.SignRotation(digest.Of(nil), "H32.22327", old, next)
	if err != nil {
		t.Fatal(err)
	}
	r.Old.Signature, r.New.Signature, r.TLS = make([]byte, signed.SignatureSize), make([]byte, signed.SignatureSize),
		make([]byte, 70)
	destruction, _ := cbor.Marshal(directory.Destruction{
		Office: "H32.22327", At: 2, Items: []directory.Destroyed{{Chain: digest.Of(nil), Code: "C", Alias: "A"}},
		Number: "1", Basis: "B", Proposer: "P", Approvers: []string{"X", "Y"}, Decided: 1,
	})
	for name, c := range map[string]command.Command{
		"kind-40": &command.TakeKeys{Office: "H32.22327", Rotation: r},
		"kind-100": &command.AddColleague{By: by(), Account: directory.Account{
			ID: "a2", Login: "hoa", Kind: directory.Staff, Name: "Hoa", Verifier: "verifier",
			Grants: []directory.Grant{{Office: "H32.22693", Role: directory.DeskOfficer}},
		}},
		"kind-101": &command.Appoint{
			ID: "a2", By: by(), Act: command.ActProposed, Reason: "12/QĐ",
			Grant: directory.Grant{Office: "H32.22327", Role: directory.Signatory},
		},
		"kind-110": &command.DemandVouchers{},
		"kind-120": &command.Retire{},
		"kind-52": &command.RestrictAgain{From: "H32.22327", Accounts: []command.Restriction{{
			ID: "a1", Version: 2, Erased: true, Since: 3, Disabled: &directory.Closed{Reason: "left"},
			Grants: []directory.Grant{{Office: "H32.22327", Role: directory.DeskOfficer}}, Delegations: []string{"d"},
		}}},
		"kind-51": &command.EraseAccount{ID: "a1", By: by()},
		"kind-50": &command.EndSessions{ID: "a1", By: by()},
		"kind-42": &command.RevokeAgain{At: 1, Revoke: command.Revoke{Office: "H32.22327", Reason: "stolen"}},
		"kind-41": &command.VoidToken{Hash: digest.Of([]byte("token"))},

		"kind-160": &command.ProveIdentity{
			ID: "a1", By: by(), Way: directory.ByDesk, Identity: "056090000001", Name: "A", Seen: 1,
			Reset: digest.Of(nil), Expires: 2,
		},
		"kind-161": &command.ChangeAccess{ID: "a1", By: by(), Confirm: "0905000123"},
		"kind-162": &command.Recover{
			ID: "a1", Office: "H32.22327", Way: directory.ByPhone, Shown: "0905000123", Verifier: "$argon2id$v$m$s$x",
		},
		"kind-163": &command.IndexContacts{},
		"kind-164": &command.Declare{Office: "H32.22327", Ground: directory.ForData, Person: "056090000001"},
		"kind-165": &command.NoticeSent{Office: "H32.22327", ID: "1/2/a1"},
		"kind-166": &command.Undo{Office: "H32.22327", ID: "a1", Code: digest.Of(nil)},

		"kind-233": &command.ChangeDeposits{Office: "H32.22327", Change: directory.DepositChange{
			Add:    []directory.Deposit{{ID: directory.Tag{1}, Encrypted: make([]byte, directory.MinDeposit)}},
			Remove: []directory.Tag{{2}},
		}},
		"kind-234": &command.StoreFile{File: digest.Of([]byte("form")), Size: 4, Bytes: []byte("form")},
		"kind-240": &command.FileDestruction{From: "H32.22327", Certificate: signed.Record{Body: destruction}},
		"kind-241": &command.Unpoint{Office: "H32.22327", Tags: []directory.Tag{{1}}},

		"kind-5-replace": &command.IssueToken{
			Hash: digest.Of([]byte("token")), Office: "H32.22327", Expires: 1_800_000_000, Replace: true,
		},
	} {
		b, err := command.Encode(command.RequestID{1}, 1_795_000_000_000, c)
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
		if e, again, err := command.Decode(b); err != nil || e.Kind != c.Kind() || again.Validate() != nil {
			t.Errorf("%s is not read back: %v", name, err)
		}
	}
}

func TestARotationIsBounded(t *testing.T) {
	good, err := directory.SignRotation(digest.Of(nil), "H32.22327", directorytest.Identity(100),
		directorytest.Identity(110))
	if err != nil {
		t.Fatal(err)
	}
	for what, change := range map[string]func(*command.TakeKeys){
		"of another office":  func(c *command.TakeKeys) { c.Office = "H32.1" },
		"a body of 9 KB":     func(c *command.TakeKeys) { c.Rotation.Body = make([]byte, 9<<10) },
		"a long signature":   func(c *command.TakeKeys) { c.Rotation.Old.Signature = make([]byte, 9<<10) },
		"a body given twice": func(c *command.TakeKeys) { c.Rotation.New.Body = slices.Clone(c.Rotation.Body) },
		"no body":            func(c *command.TakeKeys) { c.Rotation.Body = nil },
	} {
		c := &command.TakeKeys{Office: "H32.22327", Rotation: good}
		change(c)
		if _, err := command.Body(c); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("%s: %v, want invalid", what, err)
		}
	}
}

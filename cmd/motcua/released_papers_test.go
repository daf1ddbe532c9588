package main

import (
	"encoding/json"
	"flag"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/cmd/internal/commands"
	"motcua/crypto/testenv"
)

func TestReleasedDocumentsAreVerified(t *testing.T) {
	const (
		second  = "--province 5a68a0c7-6342b7d0-847dde6f-03366fbd-7734c032-1b6c752a-8b42ec4c-303c5a08"
		third   = "--province 7c8615f4-98b0541a-b86f56c3-35dde249-89d791f1-0ab43e75-1423494a-5eb5b62f"
		fourth  = "--province ec163cf0-809cd069-e183c61a-9c5a9863-50c2e7f8-6c0ada3f-13e730cd-cf92232a"
		fifth   = "--province 34a0da85-e53e4833-350030d1-e5b991ce-244c1a06-100de7d4-bb599611-dec7083e"
		sixth   = "--province 95eb0567-ebadf773-b783b564-350f28e4-28aead06-b04ef79d-e4029102-47ddb3a1"
		seventh = "--province 904656c3-08295b6e-95c08256-d257e732-cf2c603b-0e89ba41-cfd62705-4a4b94d5"
	)
	for release, lines := range map[string]map[string]string{
		"c30a3fc5": {
			second + " evidence.motcua result.pdf":        "đúng là kết quả của hồ sơ H32.22651-261226-0002",
			"--roots data/roots result.pdf":               "Chữ ký số hợp lệ: Nguyễn Thị Ngọc Ánh",
			second + " --edition motcua.keys receipt.pdf": "Mã hồ sơ: H32.22651-261226-0005",
		},
		"3e76347d": {
			third + " evidence.motcua result.pdf":                    "đúng là kết quả của hồ sơ H32.22651-261130-0003",
			"--roots data/roots result.pdf":                          "Chữ ký số hợp lệ: Phạm Thị Ngọc Ánh",
			third + " --edition motcua.keys receipt.pdf":             "Mã hồ sơ: H32.22651-261229-0017",
			third + " --edition motcua.keys H32.22651-2026-11.month": "133",
		},
		"b49c3aa2": {
			fourth + " evidence.motcua": "Lý Văn Nhâm",
		},
		"c76ddf16": {
			fifth + " evidence.motcua": "Trần Văn Già",
		},
		"4044b924": {
			sixth + " evidence.motcua": "Võ Thị Mai",
		},
		"5bcd7534": {
			seventh + " evidence.motcua":                       "Vũ Thị Ba",
			seventh + " --edition motcua.keys second-slip.pdf": "056191000222",
		},
	} {
		dir := t.TempDir()
		testenv.Unpack(t, release+"-papers.tar.zst", dir)
		t.Chdir(dir)
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Until(time.Date(2027, 1, 10, 0, 0, 0, 0, time.UTC))) // the certificates are valid then
			for line, want := range lines {
				if out := worked(t, strings.Fields("verify "+line)...); !strings.Contains(out, want) {
					t.Errorf("%s: verify %s does not say %q:\n%s", release, line, want, out)
				}
			}
		})
	}
}

func TestEveryReleasedOperationIsInTheAPI(t *testing.T) {
	document, err := os.ReadFile("../../deploy/openapi.json")
	noError(t, err)
	var api struct {
		Paths map[string]map[string]struct{ OperationID string }
	}
	noError(t, json.Unmarshal(document, &api))

	list, err := os.ReadFile(testenv.Released("5bcd7534-operations.txt"))
	noError(t, err)
	for line := range strings.Lines(string(list)) {
		fields := strings.Fields(line)
		path, method, want := fields[0], fields[1], fields[2]
		if got := api.Paths[path][method].OperationID; got != want {
			t.Errorf("%s %s is the operation %q, want %q", method, path, got, want)
		}
	}
}

func TestEveryReleasedCommandHasItsFlags(t *testing.T) {
	all := commands.Table()
	list, err := os.ReadFile(testenv.Released("5bcd7534-commands.txt"))
	noError(t, err)
	for line := range strings.Lines(string(list)) {
		name, flags, _ := strings.Cut(strings.TrimSpace(line), " --")
		c, _ := all.Find(strings.Fields(name))
		if c == nil || c.Name != name {
			t.Errorf("the command %q is gone", name)
			continue
		}
		for word := range strings.FieldsSeq(flags) {
			want, takesValue := strings.CutSuffix(strings.TrimPrefix(word, "--"), "=")
			if f := c.Flags.Lookup(want); f == nil || isSwitch(f) == takesValue {
				t.Errorf("%s --%s is gone, or of another kind", name, want)
			}
		}
	}
}

func isSwitch(f *flag.Flag) bool {
	value, ok := f.Value.(interface{ IsBoolFlag() bool })
	return ok && value.IsBoolFlag()
}

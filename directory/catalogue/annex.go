package catalogue

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"maps"
	"slices"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

var annexStart = lazy.Regexp(`^\s*\{\s*"(annex|from|body)"\s*:`)

// IsAnnex tells by its first bytes whether a file is meant as an annex.
func IsAnnex(file []byte) bool { return annexStart().Match(input.Decode(file[:min(len(file), 4<<10)])) }

// ReadAnnex reads the file of an annex: {"annex": NAME, "body": …}. The body comes compact and in NFC.
func ReadAnnex(file []byte) (a directory.Annex, err error) {
	if err := DecodeEdited(norm.NFC.Bytes(input.Decode(file)), &a); err != nil {
		return a, err
	}
	var body bytes.Buffer
	if json.Compact(&body, a.Body) == nil {
		a.Body = body.Bytes()
	}
	return a, a.Validate()
}

// DecodeStrictly reads JSON and refuses members that v has no place for: in an editor's file they are slips.
func DecodeStrictly(b []byte, v any) error {
	return input.JSON(b, v, jsonv2.RejectUnknownMembers(true))
}

// DecodePublished is [DecodeStrictly] for a table in force. Releases up to 0.7 have published repeated members.
func DecodePublished(b []byte, v any) error {
	return input.JSON(b, v, jsonv2.RejectUnknownMembers(true), jsontext.AllowDuplicateNames(true))
}

// AnnexChange is one difference between two bodies. Old and New are JSON; one is empty for what is added or removed.
type AnnexChange struct {
	Path string `json:"path"`
	Old  string `json:"old,omitempty"`
	New  string `json:"new,omitempty"`
}

// String tells the change in one line.
func (c AnnexChange) String() string {
	switch {
	case c.Old == "":
		return fmt.Sprintf("+ %s: %s", c.Path, c.New)
	case c.New == "":
		return fmt.Sprintf("- %s: %s", c.Path, c.Old)
	}
	return fmt.Sprintf("* %s: %s → %s", c.Path, c.Old, c.New)
}

// DiffAnnex compares the body of an annex with the one before it. It finds nothing only if they mean the same.
func DiffAnnex(before []byte, a directory.Annex) ([]AnnexChange, error) {
	var old, now any
	if err := errors.Join(json.Unmarshal(before, &old), json.Unmarshal(a.Body, &now)); err != nil {
		return nil, fmt.Errorf("configuration table %s: %w", a.Name, err)
	}
	return diffJSON(a.Name, old, now), nil
}

func diffJSON(path string, old, now any) (out []AnnexChange) {
	switch a := old.(type) {
	case map[string]any:
		if b, ok := now.(map[string]any); ok {
			both := maps.Clone(a)
			maps.Copy(both, b)
			for _, k := range slices.Sorted(maps.Keys(both)) {
				out = append(out, diffJSON(path+"."+k, a[k], b[k])...)
			}
			return out
		}
	case []any:
		if b, ok := now.([]any); ok {
			return diffLists(path, a, b)
		}
	}
	if a, b := jsonText(old), jsonText(now); a != b {
		return []AnnexChange{{path, a, b}}
	}
	return nil
}

func jsonText(v any) string {
	if v == nil {
		return ""
	}
	b, _ := json.Marshal(v) // it was read from JSON, or is a plain row
	return string(b)
}
